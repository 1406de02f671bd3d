----------------------------- MODULE MCBystanders -----------------------------
(***************************************************************************)
(* A bound for models that take each action next to data of other nodes,   *)
(* which the action must leave alone.  That takes a third node or a second *)
(* actor, so these models leave out failovers, which other models have.    *)
(* A step that crosses the bound, such as a resignation, is still checked. *)
(***************************************************************************)
EXTENDS MCClusterMembership

(* The first primary keeps its role and its lease, and only it watches other nodes. *)
PrimaryStays ==
  /\ term > 0 => primary # None
  /\ \A p \in Processes :
       IF NodeOf(p) = primary THEN heartbeatReceived[p] ELSE running[p] => silent[p] = {}

=============================================================================
