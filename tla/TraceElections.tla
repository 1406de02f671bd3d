---------------------------- MODULE TraceElections ----------------------------
(***************************************************************************)
(* The specification for validating journals with elections.  It adds the  *)
(* actions of Elections.  The steps that leave no event are the same as    *)
(* for actors.                                                             *)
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
  \/ ElectionActions
  \/ ElectionRequests

TraceElectionsSpec == TraceInit /\ [][TraceElectionsNext]_allVars

=============================================================================
