--------------------------- MODULE MCActorLiveness ---------------------------
(***************************************************************************)
(* What ActorMigration promises to do in the end.  As in MCLiveness: no    *)
(* bounds, no symmetry, and a budget for failures and for whatever users   *)
(* may do forever, which now is also to place and to deactivate actors, or *)
(* to find that they cannot be run.                                        *)
(***************************************************************************)
EXTENDS ActorProperties, MCLiveness

allLiveVars == <<allVars, budget>>

ActorLiveInit == ActorInit /\ budget = Budget

ActorLiveNext ==
  \/ /\ (Free /\ ActorsFollow) \/ ActorActions
     /\ UNCHANGED budget
  \/ /\ (Costly /\ ActorsFollow) \/ ("deactivate" \in Besides /\ ActorRequests)
     /\ Spend

-----------------------------------------------------------------------------
(* Fairness: that of MCLiveness, as far as actors depend on it, and of what  *)
(* the cluster alone decides about actors.  To activate a vacant one is a    *)
(* user's decision.                                                          *)

ActorProgress ==
  \/ (Service \/ LinksHeal) /\ ActorsFollow
  \/ \E p \in Processes : \E moves \in Batches(Actors) : MigrateActors(p, moves)   \* Tried while actors are due.
  \/ \E p \in Processes : \E a \in Actors : PlacedAt(a, p) /\ ActivateActor(p, a)  \* Tried while p does not run a.

ActorLiveSpec == ActorLiveInit /\ [][ActorLiveNext]_allLiveVars /\ WF_allVars(ActorProgress)

(* As in MCLiveness: the other steps alone cannot continue forever. *)
ActorFreeSpec == ActorLiveInit /\ [][ActorLiveNext]_allLiveVars

ActorProgressOrRest == []<><<ActorProgress>>_allVars \/ <>[][FALSE]_allVars

-----------------------------------------------------------------------------

(* A due actor is moved. *)
MigrationCompletes == []<>(Enough => due = {})

(* A placed actor runs, or is vacated. *)
DueActorsRun ==
  []<>(Enough => \A a \in Actors : host[a] # None => \E p \in Processes : Runs(p, a))

=============================================================================
