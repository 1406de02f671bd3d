---------------------------- MODULE TraceElections ----------------------------
(***************************************************************************)
(* What a journal can be, with elections.  They have one action that       *)
(* actors do not have; the others are the same, and so are all steps       *)
(* without an event.                                                       *)
(*                                                                         *)
(* The one actor of TraceActorMigration may be an election: before each    *)
(* event about it, its variables are set, `floor` too.  So nothing depends *)
(* on how ElectionsFollow differs from ActorsFollow: in both, a process    *)
(* holds the term in which the store names it.                             *)
(***************************************************************************)
EXTENDS TraceActorMigration, Elections

TraceElectionsNext ==
  \/ TraceSteps /\ ActorsFollow
  \/ ActorActions
  \/ ActorRequests
  \/ \E p \in Processes : \E a \in Actors : TakeDueActor(p, a)

TraceElectionsSpec == TraceInit /\ [][TraceElectionsNext]_allVars

=============================================================================
