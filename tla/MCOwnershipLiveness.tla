------------------------ MODULE MCOwnershipLiveness ------------------------
(***************************************************************************)
(* The liveness properties of OwnershipSystem, which apply once requests   *)
(* and faults have stopped.  A bound on epochs could make them vacuous.    *)
(* Instead, the steps that cause new epochs are disabled after MaxEpoch;   *)
(* steps that the properties depend on are never disabled.                 *)
(***************************************************************************)
EXTENDS OwnershipRefinement

CONSTANT MaxEpoch   \* The last epoch in which all steps are allowed.

(* A watch notifies the member of an arriving actor, or a candidate of a vacant election. *)
Invited == IF IsActor THEN arrival ELSE wish = "acquire" /\ host \in {"none", "due"}

(* An acquiring transaction begins only under a valid lease. *)
Transact == (lease \/ failed \/ claim = "releasing") /\ Commit

Deliver ==
  \/ result = "acquired" /\ Acquired(read)
  \/ result = "released" /\ Released
  \/ result = "denied" /\ Denied

Heartbeat == Joined /\ ~failed /\ Renew

(* No fairness for timers other than Retry, for joining, or for handing over a batch. *)
Fairness ==
  /\ WF_member(Acquire) /\ WF_member(Schedule) /\ WF_member(Cancel) /\ WF_member(Mark) /\ WF_member(Stop)
  /\ WF_member(Release) /\ WF_member(Grant) /\ WF_member(Refuse) /\ WF_member(Answer)
  /\ WF_member(Begin) /\ WF_member(Return) /\ WF_member(LateReturn)
  /\ WF_member(Retry) /\ WF_member(Invited /\ Arrive)
  /\ WF_reply(Transact) /\ WF_member(Deliver)
  /\ WF_member(Heartbeat) /\ WF_member(MustEnd /\ End)

(* The steps that could cause new epochs forever. *)
Upheaval ==
  \/ Requests \/ Yield \/ Lapse \/ Leave \/ Others \/ (~Invited /\ Arrive) \/ (~MustEnd /\ End)
  \/ Skip \/ Throw \/ Die \/ CallbackTimeout

UpheavalsEnd == epoch > MaxEpoch => ~Upheaval

LiveNext == Next /\ UpheavalsEnd
LiveSpec == Init /\ [][LiveNext]_vars /\ Fairness

(* Mutants use this with UpheavalsEnd as a constraint, so that counterexamples keep their action names. *)
FairSpec == Spec /\ Fairness

(* Overrides an action that a small model disables. *)
Never == FALSE

StoreFault == (result = "none" /\ Failed) \/ (Unknown /\ ~Deliver)

Calms == <>[][~Upheaval /\ ~StoreFault]_vars

(* The work runs if and only if the name is placed here, and the placement matches the last request. *)
Settled ==
  /\ claim \in {"free", "held"} /\ ending = "none"
  /\ work = (IF phase = "active" /\ host = "here" THEN "running" ELSE "idle")
  /\ phase = "active" /\ asked = "acquire" => host \in {"here", "other"} \/ (IsActor /\ host = "due")
  /\ phase = "active" /\ (asked \in {"release", "move"} \/ (IsElection /\ asked = "none")) => host # "here"

(* Eventually the application works on exactly the names placed on this member, and the *)
(* placement matches the latest request.  The exceptions are a request that timed out,  *)
(* a member that is no longer active, and a name that other members have placed since.  *)
(*                                                                                      *)
(* A closed member that has lost its lease can no longer find out what it has acquired. *)
LastRequestWins == Calms => <>[](Settled \/ (phase = "closed" /\ ~lease /\ work = "idle"))

(* Work that stopped because the lease expired starts again once the lease is regained, *)
(* unless the claim ends or the lease expires again first.  This holds even if faults   *)
(* continue.                                                                            *)
WorkResumes == Runs ~> (work = "running" \/ ~Runs)

(* Every request eventually completes.  A campaign completes with its start callback, *)
(* so it waits while another member is the leader.                                    *)
FuturesComplete == Calms => <>[](request = "none")

-----------------------------------------------------------------------------
(* Not proved: TLC checks small instances.  It checks WorkResumes only *)
(* without DrainTimeout and Close.                                     *)

THEOREM MaxEpoch \in Nat /\ LiveSpec =>
  /\ TransactionsAreProtocolSteps
  /\ LastRequestWins
  /\ FuturesComplete

=============================================================================
