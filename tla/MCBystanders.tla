----------------------------- MODULE MCBystanders -----------------------------
(***************************************************************************)
(* A bound for models that check that an action leaves the data of other   *)
(* nodes unchanged.  This needs a third node or a second actor, so to stay *)
(* small these models omit failovers, which other models cover.  A step    *)
(* that crosses the bound, such as a resignation, is still checked.        *)
(***************************************************************************)
EXTENDS MCClusterMembership

(* The first primary keeps its role and its lease, and only it watches other nodes. *)
PrimaryStays ==
  /\ term > 0 => primary # None
  /\ \A p \in Processes :
       IF NodeOf(p) = primary THEN heartbeatReceived[p] ELSE running[p] => silent[p] = {}

=============================================================================
