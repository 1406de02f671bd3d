----------------------------- MODULE MCLiveness -----------------------------
(***************************************************************************)
(* What ClusterMembership promises to do in the end.  No bound on views or *)
(* terms and no symmetry: either could make a promise vacuous.  Instead    *)
(* failures are finitely many: each spends from `budget`, and so does      *)
(* whatever a user may do forever.  All other steps are free.              *)
(*                                                                         *)
(* A crashed process may start again, and a process that cannot reach the  *)
(* store may reach it again.  Neither has to: the processes that are left  *)
(* make progress.                                                          *)
(***************************************************************************)
EXTENDS MembershipProperties

CONSTANTS
  Budget,     \* Failures, and what of Besides is to be had, in all.
  Besides     \* What else may happen: "leave", departures; "late", late heartbeats;
              \* "deactivate" in MCActorLiveness.

ASSUME Budget \in Nat /\ Besides \subseteq {"leave", "late", "deactivate"}

VARIABLE budget     \* Those still to be had.

liveVars == <<vars, budget>>

(* Each process has a node id of its own. *)
Self(p) == p

(* p can renew its lease, so that its end is a failure: p was late. *)
MayRenew(p) == Connected(p) /\ Owns(p) /\ State(p) \in Alive
DueEnd(p)   == ~MayRenew(p) /\ LeaseEnds(p)

Free ==
  \/ Actions
  \/ Observations
  \/ Repairs
  \/ \E p \in Processes : DueEnd(p)

Costly ==
  \/ Failures
  \/ "leave" \in Besides /\ Requests
  \/ "late" \in Besides /\ \E p \in Processes : MayRenew(p) /\ LeaseEnds(p)

Spend == budget > 0 /\ budget' = budget - 1

LiveInit == Init /\ budget = Budget

LiveNext ==
  \/ Free /\ UNCHANGED budget
  \/ Costly /\ Spend

-----------------------------------------------------------------------------
(* Fairness: while a step of Progress stays possible, one is taken some time. *)
(* Any of them will do, so this assumes less than that each is fair: steps    *)
(* outside Progress alone cannot continue forever.  Not in it:                *)
(* failures; NodeJoin and NodeLeave, which users decide; what restarts a dead *)
(* process does, NodeJoin, TakeOver and to watch its own record; HealStore;   *)
(* NodeForget.                                                                *)

(* What others wait for. *)
Service ==
  \/ \E p \in Processes :
       \/ DueEnd(p)                  \* Time passes.
       \/ SendHeartbeat(p)           \* A timer, several times in a lease.
       \/ NodeJoinComplete(p)        \* Tried again until it has a quorum.
       \/ ElectPrimary(p)            \* Tried while there is no holder.
  \/ \E d \in Processes : \E t \in Nodes \ {NodeOf(d)} :
       \/ FindSilent(d, t)           \* Detectors look again and again.
       \/ DetectFailure(d, t)        \* Tried while a node is called silent.
       \/ MarkNodeFailed(d, t)       \* Tried while a node is doomed.

Progress ==
  \/ Service
  \/ \E p \in Processes :
       \/ NodeLeaveComplete(p)       \* Actors are drained in the end.
       \/ running[p] /\ NodeRecover(p)  \* A failed process looks at its record.
       \/ SyncViews(p)               \* The view number is watched.

LinksHeal   == \E link \in Links : HealPartition(link)
HolderPolls == \E p \in Processes : PrimaryStepDown(p)   \* It finds out how many it reaches.

(* Links heal in the end. *)
LiveSpec == LiveInit /\ [][LiveNext]_liveVars /\ WF_vars(Progress \/ LinksHeal)

(* They need not, and a holder on the smaller side resigns. *)
SplitSpec == LiveInit /\ [][LiveNext]_liveVars /\ WF_vars(Progress \/ HolderPolls)

(* Nothing is fair: what the argument above rests on. *)
FreeSpec == LiveInit /\ [][LiveNext]_liveVars

(* Steps outside Progress alone do not continue forever. *)
ProgressOrRest == []<><<Progress>>_vars \/ <>[][FALSE]_vars

-----------------------------------------------------------------------------
(* Processes that take part. *)
Survivors ==
  {p \in Processes : Connected(p) /\ Owns(p) /\ State(p) \in {"Joining", "Active"}}

(* As many as there must be votes, or half of those that may vote, however many *)
(* others are permanently dead.  Stated without VotesNeeded, as MayObject is.   *)
Enough ==
  /\ Survivors # {}
  /\ \/ Cardinality(Survivors) >= Votes
     \/ 2 * Cardinality(Survivors) >= Cardinality(Voters)

(* Liveness: the surviving nodes make progress. *)
SurvivorsSuffice == []<>(Enough => \E p \in Processes : Claims(p))

(* Eventually there is always a primary that knows it is the primary. *)
EventualPrimary == <>[](Enough => \E p \in Processes : HoldsOffice(p))

(* Where links stay broken: a node that reaches most of its council has a primary *)
(* that reaches half of its own.                                                  *)
LargerSideGoesOn ==
  []<>((\E p \in Survivors : State(p) = "Active" /\ HasMajority(p)) =>
         \E p \in Processes : Claims(p) /\ HasHalf(p))

(* Each member that can reach the store knows the current view. *)
Converged ==
  \A p \in Processes :
    running[p] /\ Connected(p) /\ Owns(p) /\ State(p) \in {"Active", "Leaving"} =>
      viewNum[p] = viewNumber

EventualMembershipConvergence == <>[]Converged

(* No running process that reaches the store stays Joining, Leaving, failed or *)
(* superseded forever.                                                         *)
Waits(p) ==
  /\ running[p] /\ Connected(p)
  /\ \/ ~Owns(p) \/ State(p) \in {"Leaving", "Failed"}
     \/ State(p) = "Joining" /\ Enough

NobodyWaitsForever == []<>(\A p \in Processes : ~Waits(p))

(* The record of a process that is dead or cut off is not kept where others could *)
(* close it.                                                                      *)
Abandoned(n) ==
  /\ registry[n] \in Alive
  /\ owner[n] = None \/ owner[n] \in cut
  /\ Enough

EventualFailureDetection == []<>(\A n \in Nodes : ~Abandoned(n))

=============================================================================
