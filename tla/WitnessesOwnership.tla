------------------------- MODULE WitnessesOwnership -------------------------
(* Witnesses for one name at one member.  Together, their traces take every action of Ownership. *)
EXTENDS OwnershipProperties

(* A constraint that makes the shortest trace match the intended story. *)
Calm == ~(Skip \/ Throw \/ Die \/ CallbackTimeout \/ DrainTimeout \/ Yield \/ Close \/ End \/ Others \/ doubt' \/ failed')

-----------------------------------------------------------------------------

\* A running actor is deactivated.  It is vacated after its stop callback has returned, and then the future completes.
ActorStopsBeforeItIsVacated == Decides("granted") /\ wish = "release" /\ started = 1

\* Rebalancing moves an actor whose start callback outlasts the drain timeout. The callback is still running when the
\* actor is placed on another node.
SlowActorOutlastsItsDrain == Works /\ lease /\ host = "other" /\ wish = "none" /\ phase = "active" /\ request = "none"

\* A member learns that its node was marked as failed while one of its actors is still running.
FailedMemberStillWorks == Works /\ failed /\ End

\* An activation commits, but the member does not learn the outcome. Its next attempt finds the placement, and the
\* future completes.
UnknownActivationIsSettled == Decides("granted") /\ doubt /\ applied

\* The store stays unavailable until an activation has used all its attempts. The request is refused, and the actor is
\* not placed.
ActivationGivesUp == GiveUp /\ Decides("refused")

\* The store denies a request to move an actor. The request's future fails, and the primary must find the actor a new
\* host.
DeniedMoveIsRefused == txn = "move" /\ Denied /\ Decides("refused")

\* A start callback throws.  The actor is abandoned, and gets no stop callback.
ActorThatCannotStartIsAbandoned == started = 1 /\ txn = "abandon" /\ result = "released"

\* A start times out, and the actor is placed here again.  Its next start is skipped, because the first still hangs.
HungStartIsNotRepeated == overdue /\ held > started /\ Skip

\* A start callback returns after its timeout. By then the member has released the actor, so that the primary can move
\* it.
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

\* The lease expires and is renewed.  An actor stops, and starts again in the same epoch.
ActorRestartsInItsEpoch == Starts /\ told' = started

\* A running worker fails. The member decides to release its actor, so that the primary can move it.
FailedWorkerIsAbandoned == Die

=============================================================================
