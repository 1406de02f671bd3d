------------------------- MODULE WitnessesOwnership -------------------------
(* Witnesses for one name at one member.  Together, their traces take every action of Ownership. *)
EXTENDS OwnershipProperties

(* A constraint that makes the shortest trace match the intended story. *)
Calm == ~(Skip \/ Throw \/ Die \/ CallbackTimeout \/ DrainTimeout \/ Yield \/ Close \/ End \/ Others \/ doubt' \/ failed')

-----------------------------------------------------------------------------

\* A running actor is deactivated.  It is vacated after its stop callback has returned, and then the future completes.
ActorStopsBeforeItIsVacated == Decides("granted") /\ wish = "release" /\ started = 1

\* Rebalancing moves an actor whose start callback outlasts the drain timeout: it works while it is placed elsewhere.
SlowActorOutlastsItsDrain == Works /\ lease /\ host = "other" /\ wish = "none" /\ phase = "active" /\ request = "none"

\* The member finds out that its node was failed while an actor still works.
FailedMemberStillWorks == Works /\ failed /\ End

\* An activation commits with an unknown outcome.  The next try finds the placement, and the future completes.
UnknownActivationIsSettled == Decides("granted") /\ doubt /\ applied

\* The store is unavailable until an activation gives up.  It is refused, and nothing is placed.
ActivationGivesUp == GiveUp /\ Decides("refused")

\* A move is denied.  Its future says so, and the actor is left to the primary.
DeniedMoveIsRefused == txn = "move" /\ Denied /\ Decides("refused")

\* A start callback throws.  The actor is abandoned, and gets no stop callback.
ActorThatCannotStartIsAbandoned == started = 1 /\ txn = "abandon" /\ result = "released"

\* A start times out, and the actor is placed here again.  Its next start is skipped, because the first still hangs.
HungStartIsNotRepeated == overdue /\ Skip

\* A start returns after its timeout, when the actor has already been left to the primary.
StartOutlastsItsTimeout == LateReturn /\ host = "due"

\* A member leaves while an actor runs.  A batch hands the actor over after its stop callback has returned.
LeavingMemberHandsOverActor == HandOver /\ started = 1

\* A member that has not joined refuses an activation.
OutsiderRefusesActivation == Refuse

\* A member is closed while a start callback waits for its executor.  The callback is never invoked.
ClosedMemberStartsNothing == phase = "closed" /\ Cancel

\* A leader resigns.  The future completes after the stop callback has returned and the election is vacant.
LeaderStopsBeforeItResigns == Decides("granted") /\ started = 1 /\ lease /\ host = "none"

\* A leader's lease expires and is renewed.  It stops, and leads again only in the next term.
LateLeaderBeginsNextTerm == Starts /\ started = 1

\* The lease expires and is renewed.  A factory's worker is closed, and opened again in the same epoch.
WorkerReopensInItsEpoch == Starts /\ told' = started

\* A worker fails, and the member marks its actor to be left to the primary.
FailedWorkerIsAbandoned == Die

=============================================================================
