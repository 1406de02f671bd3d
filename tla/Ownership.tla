----------------------------- MODULE Ownership -----------------------------
(***************************************************************************)
(* What one member does about one name, an actor or an election, between   *)
(* the store and the application.  Two small state machines: `claim`       *)
(* towards the store, with one transaction at a time, and `work` towards   *)
(* the application, with one callback at a time.  Three rules connect      *)
(* them: start only under a held claim and a valid lease (Schedule,        *)
(* Begin); stop as soon as the claim is to end (Stop); release only after  *)
(* the work has stopped, or after the drain timeout (Release,              *)
(* DrainTimeout).                                                          *)
(*                                                                         *)
(* This module is the member alone.  Each action is the constant of the    *)
(* same name in dev.rollcall.runtime.ownership.Transition.                 *)
(* OwnershipSystem adds the store and the other members.                   *)
(***************************************************************************)
EXTENDS Naturals

(* Three policies.  When the lease expires, an election loses its work and its claim, an *)
(* actor keeps both, and an actor of a factory keeps its claim but stops its work.       *)
CONSTANTS IsElection, HasFactory

ASSUME IsElection \in BOOLEAN /\ HasFactory \in BOOLEAN /\ ~(IsElection /\ HasFactory)

VARIABLES
  (* Of the member, the same for all names. *)
  phase,    \* "out" without an incarnation, "active", "leaving", "closed".
  lease,    \* Whether the lease is valid.
  (* Towards the store. *)
  claim,    \* "free", "acquiring", "held", "releasing".
  txn,      \* The transaction in flight.  "none" while acquiring or releasing: a retry is due.
  doubt,    \* An earlier try of this acquisition or release may have been applied.
  held,     \* The epoch of the claim, or 0.
  ending,   \* How the claim is to end, whatever is requested later.
  (* Towards the application. *)
  wish,     \* What the latest request asks for.
  request,  \* Its future: "waiting", "sent" once a transaction serves it, then the answer.
  work,     \* "idle", "scheduled", "starting", "running", "stopping".
  told      \* The epoch that the start callback was given, until the work is idle again.

situation == <<phase, lease>>
claiming  == <<claim, txn, doubt, held, ending>>
asking    == <<wish, request>>
working   == <<work, told>>
member    == <<situation, claiming, asking, working>>

IsActor  == ~IsElection
IsOpen   == request \in {"waiting", "sent"}
IsPaused == claim \in {"acquiring", "releasing"} /\ txn = "none"
MayWork  == claim = "held" /\ ending = "none"

(* What runs(), isLeader() and fence() show. *)
Runs == MayWork /\ lease

(* An actor whose activation was confirmed starts, even if it has to stop right after. *)
MayBegin == claim = "held" /\ lease /\ (IsActor \/ ending = "none")

(* The answer for a request that the transaction in flight serves. *)
IfSent(answer) == IF request = "sent" THEN answer ELSE request

(* The claim has ended.  A candidacy outlasts it, and so does a request that still waits. *)
Freed(answer) ==
  /\ claim' = "free" /\ txn' = "none" /\ doubt' = FALSE /\ held' = 0 /\ ending' = "none"
  /\ request' = answer
  /\ wish' = IF IsElection \/ answer = "waiting" THEN wish ELSE "none"

(* The claim is to end in this way, unless it is ending already. *)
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
(* Requests of the application.  Those for an actor wait in a queue for their turn. *)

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
(* Decisions of the member's other tasks. *)

(* The store showed an actor that was moved here, or an election without a leader.  An *)
(* election for which the member is no candidate is taken only to be vacated.          *)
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

(* Rebalancing moves an actor that was not activated here; a leader's job has thrown. *)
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
  /\ UNCHANGED <<situation, claiming, asking, told>>

Cancel ==
  /\ work = "scheduled"
  /\ ~MayBegin
  /\ work' = "idle"
  /\ UNCHANGED <<situation, claiming, asking, told>>

(* A deactivation overrides any other end. *)
Mark ==
  /\ claim \in {"held", "releasing"}
  /\ (wish = "release" /\ ending # "vacate") \/ (wish = "move" /\ ending = "none")
  /\ ending' = IF wish = "release" THEN "vacate" ELSE "move"
  /\ UNCHANGED <<situation, claim, txn, doubt, held, asking, working>>

Stop ==
  /\ work = "running"
  /\ ~MayWork
  /\ work' = "stopping"
  /\ UNCHANGED <<situation, claiming, asking, told>>

Release ==
  /\ claim = "held"
  /\ ending # "none"
  /\ work = "idle"
  /\ Releasing
  /\ UNCHANGED <<situation, working>>

(* A member without a lease leads nothing, so its resignation need not wait for the store. *)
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

(* The future completes. *)
Answer ==
  /\ request \in {"granted", "refused", "unknown"}
  /\ request' = "none"
  /\ UNCHANGED <<situation, claiming, wish, working>>

-----------------------------------------------------------------------------
(* Callbacks. *)

(* An executor has got to the scheduled start. *)
Begin ==
  /\ work = "scheduled"
  /\ MayBegin
  /\ work' = "starting" /\ told' = held
  /\ UNCHANGED <<situation, claiming, asking>>

(* A start cannot be cut short.  If the lease has expired meanwhile, a factory's work stops now. *)
Return ==
  /\ work \in {"starting", "stopping"}
  /\ work' = IF work = "stopping" THEN "idle" ELSE IF HasFactory /\ ~lease THEN "stopping" ELSE "running"
  /\ told' = IF work = "starting" THEN told ELSE 0
  /\ UNCHANGED <<situation, claiming, asking>>

(* An actor that cannot start gets no stop callback, and is left to the primary. *)
Throw ==
  /\ IsActor
  /\ work = "starting"
  /\ work' = "idle" /\ told' = 0 /\ Ends("abandon")
  /\ UNCHANGED <<situation, claim, txn, doubt, held, asking>>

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

(* An earlier try may have been applied.  An actor that it placed is still here while the lease is valid. *)
MayBeApplied == doubt /\ (claim = "releasing" \/ (wish = "acquire" /\ ~lease))

(* A refusal that no retry would change. *)
Denied ==
  /\ txn # "none"
  /\ IF txn = "move" THEN Abandons(IfSent("refused")) /\ UNCHANGED doubt
     ELSE Freed(IfSent(IF MayBeApplied THEN "unknown" ELSE "refused"))
  /\ UNCHANGED <<situation, working>>

(* A conflict or an outage: this try changed nothing.  Only a request, or doubt, makes *)
(* the machine try to acquire again.                                                   *)
Failed ==
  /\ txn # "none"
  /\ IF claim = "acquiring" /\ ~doubt /\ request # "sent" THEN Freed(request)
     ELSE txn' = "none" /\ UNCHANGED <<claim, doubt, held, ending, asking>>
  /\ UNCHANGED <<situation, working>>

(* All transactions but a move can be repeated to find out. *)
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

(* The request has waited for enough tries.  The machine continues if it has to. *)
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

-----------------------------------------------------------------------------
(* The member's lease and lifecycle. *)

(* Another member may have won the election meanwhile, so this term has ended.  A factory's *)
(* work stops in this very step, so no renewal can come between; Schedule starts it again.  *)
Lapse ==
  /\ lease
  /\ lease' = FALSE
  /\ IF IsElection THEN Ends("vacate") ELSE UNCHANGED ending
  /\ work' = IF HasFactory /\ work = "running" THEN "stopping" ELSE work
  /\ UNCHANGED <<phase, claim, txn, doubt, held, asking, told>>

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

(* The result of a transaction in flight will be dropped. *)
Drops ==
  Freed(IF IsElection \/ ~IsOpen THEN request
        ELSE IF request = "sent" /\ (claim = "releasing" \/ MayPlace) THEN "unknown" ELSE "refused")

(* The incarnation has ended: the node was failed, or is about to take NodeLeave. *)
End ==
  /\ phase \in {"active", "leaving"}
  /\ phase' = "out"
  /\ Drops
  /\ UNCHANGED <<lease, working>>

(* An election is still vacated when its work has stopped, so that others need not wait *)
(* for the lease.                                                                       *)
Close ==
  /\ phase # "closed"
  /\ phase' = "closed"
  /\ IF IsElection THEN Ends("vacate") /\ UNCHANGED <<claim, txn, doubt, held, asking>> ELSE Drops
  /\ UNCHANGED <<lease, working>>

-----------------------------------------------------------------------------

MemberInit ==
  /\ phase = "out" /\ lease = FALSE
  /\ claim = "free" /\ txn = "none" /\ doubt = FALSE /\ held = 0 /\ ending = "none"
  /\ wish = "none" /\ request = "none" /\ work = "idle" /\ told = 0

=============================================================================
