------------------------ MODULE MCOwnershipLiveness ------------------------
(***************************************************************************)
(* What OwnershipSystem promises in the end, once requests and faults have *)
(* stopped.  A bound on epochs could make a promise vacuous.  Instead, the *)
(* steps that call for a new epoch stop after MaxEpoch; no step on which a *)
(* promise rests is ever cut off.                                          *)
(***************************************************************************)
EXTENDS OwnershipRefinement

CONSTANT MaxEpoch   \* The last one in which anything may happen.

(* A watch reports an actor's arrival, or an election without a leader to its candidates. *)
Invited == IF IsActor THEN arrival ELSE wish = "acquire" /\ host \in {"none", "due"}

(* A transaction that acquires begins only under a lease. *)
Transact == (lease \/ failed \/ claim = "releasing") /\ Commit

Deliver ==
  \/ result = "acquired" /\ Acquired(read)
  \/ result = "released" /\ Released
  \/ result = "denied" /\ Denied

Heartbeat == Joined /\ ~failed /\ Renew

(* Timers other than Retry need not fire, and nobody has to join or to hand over a batch. *)
Fairness ==
  /\ WF_member(Acquire) /\ WF_member(Schedule) /\ WF_member(Cancel) /\ WF_member(Mark) /\ WF_member(Stop)
  /\ WF_member(Release) /\ WF_member(Grant) /\ WF_member(Refuse) /\ WF_member(Answer)
  /\ WF_member(Begin) /\ WF_member(Return) /\ WF_member(Retry) /\ WF_member(Invited /\ Arrive)
  /\ WF_reply(Transact) /\ WF_member(Deliver)
  /\ WF_member(Heartbeat) /\ WF_member(MustEnd /\ End)

(* What could call for new epochs forever. *)
Upheaval == Requests \/ Yield \/ Throw \/ Lapse \/ Leave \/ Others \/ (~Invited /\ Arrive) \/ (~MustEnd /\ End)

UpheavalsEnd == epoch > MaxEpoch => ~Upheaval

LiveNext == Next /\ UpheavalsEnd
LiveSpec == Init /\ [][LiveNext]_vars /\ Fairness

(* For mutants, with UpheavalsEnd as a constraint: the steps of their counterexamples keep their names. *)
FairSpec == Spec /\ Fairness

(* For an action that a small model leaves out. *)
Never == FALSE

StoreFault == (result = "none" /\ Failed) \/ (Unknown /\ ~Deliver)

Calms == <>[][~Upheaval /\ ~StoreFault]_vars

(* The application works exactly for what is placed here, and that is as it asked. *)
Settled ==
  /\ claim \in {"free", "held"} /\ ending = "none"
  /\ work = (IF phase = "active" /\ host = "here" THEN "running" ELSE "idle")
  /\ phase = "active" /\ asked = "acquire" => host \in {"here", "other"} \/ (IsActor /\ host = "due")
  /\ phase = "active" /\ (asked \in {"release", "move"} \/ (IsElection /\ asked = "none")) => host # "here"

(* A closed member that has lost its lease can no longer find out what it has acquired. *)
LastRequestWins == Calms => <>[](Settled \/ (phase = "closed" /\ ~lease /\ work = "idle"))

(* Work that has stopped with the lease starts again, even if faults continue. *)
WorkResumes == Runs ~> (work = "running" \/ ~Runs)

FuturesComplete == Calms => <>[](request = "none")

=============================================================================
