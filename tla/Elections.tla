------------------------------ MODULE Elections ------------------------------
(***************************************************************************)
(* Named elections: one leader for each job, among the processes that      *)
(* campaign for it.  Extends ActorMigration: an election is an actor that  *)
(* the primary never moves.  A candidate acquires it with ActivateActor if *)
(* it is vacant, and with TakeDueActor if the leader is gone.  `host` is   *)
(* the leader's node, `epoch` is the current term, and `hosted` is the     *)
(* term that a process has won and not yet given up.                       *)
(*                                                                         *)
(* Like the primary role, an election fails over when a lease expires.  A  *)
(* returning leader has stopped working (see Ownership), and vacates its   *)
(* old term with DeactivateActor.  To confirm the term with ActivateActor  *)
(* would be safe too.  Both actions are enabled only if no other process   *)
(* has won the election.  After a return, `hosted` therefore holds only a  *)
(* current term, as `silent` does with heartbeats.                         *)
(*                                                                         *)
(* Left out: which processes campaign, as any may at any time; how         *)
(* candidates learn of a vacancy, and take turns.                          *)
(***************************************************************************)
EXTENDS ActorProperties

(* p renews an expired lease.  Another process may have become leader meanwhile. *)
Returns(p) == ~heartbeatReceived[p] /\ heartbeatReceived'[p]

(* The effect of a membership step on elections; compare ActorsFollow. *)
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
(* All of ActorProperties holds too, except the properties about moves by the primary. *)

(* The process that the store names as leader owns its node's record until that record *)
(* is closed.                                                                          *)
(* Why it holds: The election reads the record.                                        *)
LeaderOwnsItsRecord ==
  \A a \in Actors : \A p \in Processes :
    Holds(p, a) => IF a \in due THEN ~Owns(p) \/ State(p) = "Failed" ELSE Owns(p)

(* A process becomes leader only through its own action, under a valid lease. *)
(* Why it holds: Only a candidate's own actions can name it as leader.        *)
LeadersStood ==
  [][\A a \in Actors : Moved(a) \/ Activated(a) =>
       \E p \in Processes :
         /\ Owns(p) /\ host'[a] = NodeOf(p) /\ hosted'[p][a] = epoch'[a]
         /\ heartbeatReceived[p] \/ "pause" \in Faults]_allVars

(* Leadership is never taken from a process that may still act.                         *)
(* Why it holds: TakeDueActor reads the leader's record and the suspicions of its node. *)
LeadersAreLeftAlone ==
  [][\A a \in Actors : Moved(a) => a \in due \/ LeaseOver(host[a])]_allVars

(* A leader holds its term in the store until it vacates the term, leaves or dies.  So *)
(* it can still vacate the term after its lease has expired.                           *)
(* Why it holds: Nothing else ends the term.                                           *)
LeadersStay ==
  [][\A a \in Actors : \A p \in Processes :
       Holds(p, a) /\ hosted'[p][a] = 0 /\ host[a] # None =>
         Vacated(a) \/ ActorsStop(p)]_allVars

-----------------------------------------------------------------------------
(* Proved by Z3 for any finite sets of model values: *)
(* scripts/rollcall prove Elections                  *)

THEOREM ElectionsAreSafe == ElectionSpec =>
  /\ []ActorsTypeOK
  /\ []SingleActivation
  /\ []RunsWherePlaced
  /\ []FencePassesOne
  /\ []ActorsNeedIncarnation
  /\ []DueIsNotActive
  /\ NoActorLost
  /\ EpochsCountPlacements
  /\ FloorCoversTheForgotten
  /\ BatchesAreBounded
  /\ OwnersPlace
  /\ StartsWherePlaced
  /\ OutageMovesNothing
  /\ LeadersStood
  /\ LeadersAreLeftAlone
  /\ LeadersStay
  /\ ImplementsMembership

(* The right side of the theorem above, so that stock TLC checks whatever is added to it. *)
ElectionsConclusion == ElectionsAreSafe!2

=============================================================================
