----------------------------- MODULE Ownership -----------------------------
(***************************************************************************)
(* How one member owns one name, which is an actor or an election.  Two    *)
(* small state machines: `claim` faces the store, with one transaction at  *)
(* a time, and `work` faces the application, with one callback at a time.  *)
(* Three rules connect them: start only with a held claim and a valid      *)
(* lease (Schedule, Begin); stop as soon as the claim is marked as ending  *)
(* (Stop); release only after the work has stopped, or after the drain     *)
(* timeout (Release, DrainTimeout).                                        *)
(*                                                                         *)
(* This module has only the member.  Each action is the enum               *)
(* constant of the same name in the package                                *)
(* dev.rollcall.runtime.ownership.  OwnershipSystem adds the store         *)
(* and the other members.                                                  *)
(***************************************************************************)
EXTENDS Naturals

(* When the lease expires, an election loses its work and its claim, and an actor stops *)
(* its work but keeps its claim.  An actor's work is the worker that its factory opens. *)
CONSTANT IsElection

ASSUME IsElection \in BOOLEAN

VARIABLES
  (* The member's status, shared by all names. *)
  phase,    \* "out" without an incarnation, "active", "leaving", "closed".
  lease,    \* Whether the lease is valid.
  (* State that faces the store. *)
  claim,    \* "free", "acquiring", "held", "releasing".
  txn,      \* The transaction in flight.  "none" while acquiring or releasing: a retry is due.
  doubt,    \* Whether an earlier attempt to acquire or release may have been applied.
  held,     \* The epoch of the claim, or 0.
  ending,   \* How the claim will end; later requests cannot cancel this.
  (* State that faces the application. *)
  wish,     \* The intent of the latest request.
  request,  \* The request's future: "waiting", "sent" once a transaction serves it, then the result.
  work,     \* "idle", "scheduled", "starting", "running", "stopping".
  told,     \* The epoch passed to the start callback, until the work is idle again.
  overdue   \* A callback has passed its deadline.  It has not returned, but no longer counts as work.

situation == <<phase, lease>>
claiming  == <<claim, txn, doubt, held, ending>>
asking    == <<wish, request>>
working   == <<work, told, overdue>>
member    == <<situation, claiming, asking, working>>

IsActor  == ~IsElection
IsOpen   == request \in {"waiting", "sent"}
IsPaused == claim \in {"acquiring", "releasing"} /\ txn = "none"
MayWork  == claim = "held" /\ ending = "none"

(* The condition that runs(), isLeader() and fence() report. *)
Runs == MayWork /\ lease

(* An actor whose activation was confirmed starts, even if it has to stop right after. *)
(* But a leaving member opens no worker, which could take as long as the whole drain.  *)
StartsAnyway == IsActor /\ phase = "active"

MayBegin == claim = "held" /\ lease /\ (StartsAnyway \/ ending = "none")

(* Answers the request only if the transaction in flight serves it. *)
IfSent(answer) == IF request = "sent" THEN answer ELSE request

(* Frees the claim, but keeps a candidacy or a request that is still waiting. *)
Freed(answer) ==
  /\ claim' = "free" /\ txn' = "none" /\ doubt' = FALSE /\ held' = 0 /\ ending' = "none"
  /\ request' = answer
  /\ wish' = IF IsElection \/ answer = "waiting" THEN wish ELSE "none"

(* Marks the claim to end as `how` says, unless it is already ending. *)
Ends(how) == ending' = IF claim \in {"acquiring", "held"} /\ ending = "none" THEN how ELSE ending

(* "acquire" takes the name if it can; "adopt" only finds out whether it is placed here. *)
Acquiring ==
  /\ claim' = "acquiring"
  /\ txn' = IF wish = "acquire" /\ ending = "none" THEN "acquire" ELSE "adopt"
  /\ request' = IF IsActor /\ IsOpen THEN "sent" ELSE request
  /\ UNCHANGED <<doubt, held, ending, wish>>

Serves == (wish = "release" /\ ending = "vacate") \/ (wish = "move" /\ ending = "move")

(* A member that leaves hands its stopped actors over in batches, which need no claim. *)
Releasing ==
  IF ending = "leave" THEN Freed(request)
  ELSE /\ claim' = "releasing" /\ txn' = ending
       /\ request' = IF IsActor /\ IsOpen /\ Serves THEN "sent" ELSE request
       /\ UNCHANGED <<doubt, held, ending, wish>>

-----------------------------------------------------------------------------
(* Requests of the application.  Requests for one actor are queued, and served one at a time. *)

Asks(what) ==
  /\ request = "none"
  /\ wish' = what /\ request' = "waiting"
  /\ UNCHANGED <<situation, claiming, working>>

Activate   == IsActor /\ Asks("acquire")
Deactivate == IsActor /\ Asks("release")
Move       == IsActor /\ Asks("move") /\ (claim \in {"free", "acquiring"} \/ Runs)

(* The future of a campaign completes with Begin. *)
Campaign ==
  /\ IsElection
  /\ wish' = "acquire"
  /\ UNCHANGED <<situation, claiming, request, working>>

Resign ==
  /\ IsElection
  /\ wish' = "none" /\ request' = "waiting" /\ Ends("vacate")
  /\ UNCHANGED <<situation, claim, txn, doubt, held, working>>

-----------------------------------------------------------------------------
(* Events from the member's other tasks. *)

(* The store showed an actor that was moved here, or an election without a leader. *)
(* A member that is not a candidate acquires the election only to vacate it.       *)
Arrive ==
  /\ claim = "free"
  /\ work = "idle"
  /\ phase = "active"
  /\ lease
  /\ request = "none"
  /\ claim' = "acquiring"
  /\ txn' = IF IsElection THEN "acquire" ELSE "adopt"
  /\ ending' = IF IsElection /\ wish # "acquire" THEN "vacate" ELSE "none"
  /\ UNCHANGED <<situation, doubt, held, asking, working>>

(* Rebalancing moves an actor that was not activated here, or a leader's job or listener has thrown. *)
Yield ==
  /\ MayWork
  /\ IsElection \/ wish = "none"
  /\ ending' = IF IsElection THEN "vacate" ELSE "move"
  /\ UNCHANGED <<situation, claim, txn, doubt, held, asking, working>>

-----------------------------------------------------------------------------
(* Steps that the machine takes by itself. *)

Acquire ==
  /\ IsActor
  /\ request = "waiting"
  /\ claim = "free"
  /\ work = "idle"
  /\ phase = "active"
  /\ Acquiring
  /\ UNCHANGED <<situation, working>>

Schedule ==
  /\ work = "idle"
  /\ Runs
  /\ work' = "scheduled"
  /\ UNCHANGED <<situation, claiming, asking, told, overdue>>

Cancel ==
  /\ work = "scheduled"
  /\ ~MayBegin
  /\ work' = "idle"
  /\ UNCHANGED <<situation, claiming, asking, told, overdue>>

(* Marks the claim as ending.  A deactivation overrides any other kind of ending. *)
Mark ==
  /\ claim \in {"held", "releasing"}
  /\ (wish = "release" /\ ending # "vacate") \/ (wish = "move" /\ ending = "none")
  /\ ending' = IF wish = "release" THEN "vacate" ELSE "move"
  /\ UNCHANGED <<situation, claim, txn, doubt, held, asking, working>>

Stop ==
  /\ work = "running"
  /\ ~MayWork
  /\ work' = "stopping"
  /\ UNCHANGED <<situation, claiming, asking, told, overdue>>

Release ==
  /\ claim = "held"
  /\ ending # "none"
  /\ work = "idle"
  /\ Releasing
  /\ UNCHANGED <<situation, working>>

(* A member without a lease is not a leader, so its resignation need not wait for the store. *)
Grant ==
  /\ IsOpen
  /\ IF IsElection THEN claim = "free" \/ (claim # "held" /\ ~lease) ELSE wish = "acquire" /\ Runs
  /\ request' = "granted"
  /\ UNCHANGED <<situation, claiming, wish, working>>

Refuse ==
  /\ IsActor
  /\ IsOpen
  /\ \/ claim = "free" /\ (phase # "active" \/ (wish # "acquire" /\ work # "idle"))
     \/ claim = "held" /\ wish = "acquire" /\ (phase # "active" \/ (MayWork /\ ~lease))
  /\ request' = "refused"
  /\ wish' = IF claim = "free" THEN "none" ELSE wish
  /\ UNCHANGED <<situation, claiming, working>>

(* The request's future completes. *)
Answer ==
  /\ request \in {"granted", "refused", "unknown"}
  /\ request' = "none"
  /\ UNCHANGED <<situation, claiming, wish, working>>

-----------------------------------------------------------------------------
(* Callbacks. *)

(* An executor invokes the scheduled start callback. *)
Begin ==
  /\ work = "scheduled"
  /\ MayBegin
  /\ ~overdue
  /\ work' = "starting" /\ told' = held
  /\ UNCHANGED <<situation, claiming, asking, overdue>>

(* The member does not invoke the scheduled start, and leaves the actor to the primary. *)
Skip ==
  /\ IsActor
  /\ work = "scheduled"
  /\ MayBegin
  /\ work' = "idle" /\ Ends("abandon")
  /\ UNCHANGED <<situation, claim, txn, doubt, held, asking, told, overdue>>

(* A start callback is not interrupted.  If the lease expired during it, an actor's work stops now. *)
Return ==
  /\ work \in {"starting", "stopping"}
  /\ work' = IF work = "stopping" THEN "idle" ELSE IF IsActor /\ ~lease THEN "stopping" ELSE "running"
  /\ told' = IF work = "starting" THEN told ELSE 0
  /\ UNCHANGED <<situation, claiming, asking, overdue>>

(* An actor that cannot start gets no stop callback, and is left to the primary. *)
Throw ==
  /\ IsActor
  /\ work = "starting"
  /\ work' = "idle" /\ told' = 0 /\ Ends("abandon")
  /\ UNCHANGED <<situation, claim, txn, doubt, held, asking, overdue>>

(* An open worker reports its failure.  It is closed, and the actor is left to the primary. *)
Die ==
  /\ IsActor
  /\ work = "running"
  /\ MayWork
  /\ ending' = "abandon"
  /\ UNCHANGED <<situation, claim, txn, doubt, held, asking, working>>

(* An overdue callback returns.  If it was a start, its stop callback has returned too. *)
LateReturn ==
  /\ overdue
  /\ overdue' = FALSE
  /\ UNCHANGED <<situation, claiming, asking, work, told>>

-----------------------------------------------------------------------------
(* Results of the transaction in flight. *)

(* An activation that Leave has overtaken may have placed the actor, which then starts elsewhere. *)
Acquired(e) ==
  /\ txn \in {"acquire", "adopt"}
  /\ claim' = "held" /\ txn' = "none" /\ doubt' = FALSE /\ held' = e
  /\ request' = IfSent(IF wish # "acquire" THEN "waiting" ELSE IF ending = "none" THEN "granted" ELSE "unknown")
  /\ UNCHANGED <<situation, ending, wish, working>>

Released ==
  /\ txn \in {"vacate", "abandon", "move"}
  /\ Freed(IfSent("granted"))
  /\ UNCHANGED <<situation, working>>

(* A move that cannot succeed leaves the actor to the primary. *)
Abandons(answer) ==
  /\ txn' = "none" /\ request' = answer
  /\ ending' = IF ending = "move" THEN "abandon" ELSE ending
  /\ UNCHANGED <<claim, held, wish>>

(* An earlier attempt may have been applied.  An actor that it placed stays here while the lease is valid. *)
MayBeApplied == doubt /\ (claim = "releasing" \/ (wish = "acquire" /\ ~lease))

(* The transaction was refused, and a retry would be refused too. *)
Denied ==
  /\ txn # "none"
  /\ IF txn = "move" THEN Abandons(IfSent("refused")) /\ UNCHANGED doubt
     ELSE Freed(IfSent(IF MayBeApplied THEN "unknown" ELSE "refused"))
  /\ UNCHANGED <<situation, working>>

(* The attempt had no effect, because of a conflict or an outage.  An            *)
(* acquisition is retried only for an open request, or after an unknown outcome. *)
Failed ==
  /\ txn # "none"
  /\ IF claim = "acquiring" /\ ~doubt /\ request # "sent" THEN Freed(request)
     ELSE txn' = "none" /\ UNCHANGED <<claim, doubt, held, ending, asking>>
  /\ UNCHANGED <<situation, working>>

(* The commit outcome is unknown.  A retry resolves it, except for a move. *)
Unknown ==
  /\ txn # "none"
  /\ doubt' = TRUE
  /\ IF txn = "move" THEN Abandons(IfSent("unknown"))
     ELSE txn' = "none" /\ UNCHANGED <<claim, held, ending, asking>>
  /\ UNCHANGED <<situation, working>>

-----------------------------------------------------------------------------
(* Timers. *)

Retry ==
  /\ IsPaused
  /\ IF claim = "acquiring" THEN Acquiring ELSE Releasing
  /\ UNCHANGED <<situation, working>>

(* The request has used up its attempts.  The machine keeps retrying if the claim requires it. *)
GiveUp ==
  /\ IsActor
  /\ IsOpen
  /\ IsPaused
  /\ IF claim = "acquiring" /\ ~doubt THEN Freed("refused")
     ELSE /\ Abandons(IF claim = "acquiring" \/ wish = "release" THEN "unknown" ELSE "refused")
          /\ UNCHANGED doubt
  /\ UNCHANGED <<situation, working>>

DrainTimeout ==
  /\ claim = "held"
  /\ ending # "none"
  /\ work # "idle"
  /\ Releasing
  /\ UNCHANGED <<situation, working>>

(* The running callback reaches its deadline.  An actor that has not started is left to the primary. *)
CallbackTimeout ==
  /\ IsActor
  /\ work \in {"starting", "stopping"}
  /\ work' = "idle" /\ told' = 0 /\ overdue' = TRUE
  /\ IF work = "starting" THEN Ends("abandon") ELSE UNCHANGED ending
  /\ UNCHANGED <<situation, claim, txn, doubt, held, asking>>

-----------------------------------------------------------------------------
(* The member's lease and lifecycle. *)

(* Another member may have won the election meanwhile, so this term has ended.  An actor's *)
(* work stops in this very step, so no renewal can come between; Schedule starts it again. *)
Lapse ==
  /\ lease
  /\ lease' = FALSE
  /\ IF IsElection THEN Ends("vacate") ELSE UNCHANGED ending
  /\ work' = IF IsActor /\ work = "running" THEN "stopping" ELSE work
  /\ UNCHANGED <<phase, claim, txn, doubt, held, asking, told, overdue>>

Renew ==
  /\ ~lease
  /\ lease' = TRUE
  /\ UNCHANGED <<phase, claiming, asking, working>>

Join ==
  /\ phase = "out"
  /\ phase' = "active"
  /\ UNCHANGED <<lease, claiming, asking, working>>

Leave ==
  /\ phase = "active"
  /\ phase' = "leaving"
  /\ Ends(IF IsElection THEN "vacate" ELSE "leave")
  /\ UNCHANGED <<lease, claim, txn, doubt, held, asking, working>>

MayPlace == wish = "acquire" /\ (txn = "acquire" \/ doubt)

(* Frees the claim, and ignores the result of any transaction in flight. *)
Drops ==
  Freed(IF IsElection \/ ~IsOpen THEN request
        ELSE IF request = "sent" /\ (claim = "releasing" \/ MayPlace) THEN "unknown" ELSE "refused")

(* The incarnation has ended: the node was failed, or is about to take NodeLeave. *)
End ==
  /\ phase \in {"active", "leaving"}
  /\ phase' = "out"
  /\ Drops
  /\ UNCHANGED <<lease, working>>

(* A closed member still vacates an election once its work has stopped, so *)
(* that other candidates need not wait for the lease to expire.            *)
Close ==
  /\ phase # "closed"
  /\ phase' = "closed"
  /\ IF IsElection THEN Ends("vacate") /\ UNCHANGED <<claim, txn, doubt, held, asking>> ELSE Drops
  /\ UNCHANGED <<lease, working>>

-----------------------------------------------------------------------------

MemberInit ==
  /\ phase = "out" /\ lease = FALSE
  /\ claim = "free" /\ txn = "none" /\ doubt = FALSE /\ held = 0 /\ ending = "none"
  /\ wish = "none" /\ request = "none" /\ work = "idle" /\ told = 0 /\ overdue = FALSE

=============================================================================
