---------------------------- MODULE TraceElections ----------------------------
(***************************************************************************)
(* The specification for validating journals with elections.  It adds one  *)
(* action, TakeDueActor.  The other actions, and all steps that leave no   *)
(* event, are the same as for actors.                                      *)
(*                                                                         *)
(* The single actor of TraceActorMigration may represent an election: its  *)
(* variables, including `floor`, are set before each event about it.  The  *)
(* difference between ElectionsFollow and ActorsFollow is thus irrelevant: *)
(* in both, a process holds the term that the store records for it.        *)
(***************************************************************************)
EXTENDS TraceActorMigration, Elections

TraceElectionsNext ==
  \/ TraceSteps /\ ActorsFollow
  \/ ActorActions
  \/ ActorRequests
  \/ \E p \in Processes : \E a \in Actors : TakeDueActor(p, a)

TraceElectionsSpec == TraceInit /\ [][TraceElectionsNext]_allVars

=============================================================================
