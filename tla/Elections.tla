------------------------------ MODULE Elections ------------------------------
(***************************************************************************)
(* Named elections: one leader for each job, among the processes that      *)
(* campaign for it.  Extends ActorMigration: an election is an actor that  *)
(* no primary moves.  A candidate takes it itself, with ActivateActor      *)
(* where nobody leads, and with TakeDueActor where the leader is gone.     *)
(* So `host` is the node that leads, `epoch` counts the leaders, and       *)
(* `hosted` is the term that a process has won and not yet given up.       *)
(*                                                                         *)
(* Like the primary role, an election fails over when a lease expires.  A  *)
(* leader that comes back has stopped working (see Ownership), and vacates *)
(* its old term with DeactivateActor; an earlier release confirms the term *)
(* with ActivateActor instead.  Both are possible exactly if no other      *)
(* process has taken the election.  So from then on `hosted` holds only a  *)
(* term that still counts, as `silent` does with heartbeats.               *)
(*                                                                         *)
(* Left out: who campaigns, as any process may at any time; how candidates *)
(* learn that nobody leads, and take turns.                                *)
(***************************************************************************)
EXTENDS ActorProperties

(* p's lease had expired.  Another process may lead by now. *)
Returns(p) == ~heartbeatReceived[p] /\ heartbeatReceived'[p]

(* A step of the membership, as ActorsFollow. *)
ElectionsFollow ==
  /\ due' = due \cup {a \in Actors : host[a] # None /\ registry'[host[a]] # "Active"}
  /\ hosted' = [p \in Processes |-> [a \in Actors |->
       IF ActorsStop(p) \/ (Returns(p) /\ ~Holds(p, a)) THEN 0 ELSE hosted[p][a]]]
  /\ UNCHANGED <<host, epoch, floor>>

(* The store shows that the leader is gone, or that its lease has expired. *)
IsFree(p, a) ==
  \/ a \in due
  \/ host[a] \notin {None, NodeOf(p)} /\ Doomed(host[a])

TakeDueActor(p, a) ==
  /\ Connected(p)
  /\ Owns(p)
  /\ State(p) = "Active"
  /\ LeaseHolds(p)
  /\ IsFree(p, a)
  /\ host' = [host EXCEPT ![a] = NodeOf(p)]
  /\ epoch' = [epoch EXCEPT ![a] = @ + 1]
  /\ due' = due \ {a}
  /\ RunsAt(p, a, epoch'[a])
  /\ UNCHANGED <<vars, floor>>

ElectionActions ==
  \/ \E p \in Processes : \E a \in Actors : ActivateActor(p, a) \/ TakeDueActor(p, a)
  \/ \E p \in Processes : \E gone \in Some(Forgettable) : ForgetActors(p, gone)

(* A leader resigns, or its lease has expired meanwhile. *)
ElectionRequests == \E p \in Processes : \E a \in Actors : DeactivateActor(p, a)

ElectionNext == (Next /\ ElectionsFollow) \/ ElectionActions \/ ElectionRequests

ElectionSpec == ActorInit /\ [][ElectionNext]_allVars

-----------------------------------------------------------------------------
(* Of ActorProperties, all hold but those that speak of moves by a primary. *)

(* A process that leads as the store has it owns its record, until that is closed: then *)
(* the election is due.                                                                *)
LeaderOwnsItsRecord ==
  \A a \in Actors : \A p \in Processes :
    Holds(p, a) => IF a \in due THEN ~Owns(p) \/ State(p) = "Failed" ELSE Owns(p)

(* Nobody is made leader by others: who leads took it, under a live lease. *)
LeadersStood ==
  [][\A a \in Actors : Moved(a) \/ Activated(a) =>
       \E p \in Processes :
         /\ Owns(p) /\ host'[a] = NodeOf(p) /\ hosted'[p][a] = epoch'[a]
         /\ heartbeatReceived[p] \/ "pause" \in Faults]_allVars

(* Nobody takes an election from a process that may still act. *)
LeadersAreLeftAlone ==
  [][\A a \in Actors : Moved(a) => a \in due \/ LeaseOver(host[a])]_allVars

(* A leader keeps a term that the store has until it vacates it, or ends.  So it can *)
(* still vacate it after a time without a lease.                                     *)
LeadersStay ==
  [][\A a \in Actors : \A p \in Processes :
       Holds(p, a) /\ hosted'[p][a] = 0 /\ host[a] # None =>
         Vacated(a) \/ ActorsStop(p)]_allVars

=============================================================================
