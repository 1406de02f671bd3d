-------------------------- MODULE OwnershipSystem --------------------------
(***************************************************************************)
(* Ownership with its environment: the name's placement in the store, the  *)
(* member's transactions, and the other members.  A transaction commits in *)
(* one step, and its result is delivered in a later one or is lost.        *)
(* OwnershipRefinement shows that these transactions are steps of          *)
(* ActorMigration and Elections.                                           *)
(*                                                                         *)
(* Assumptions about the code that drives the machine: it takes Lapse no   *)
(* later than the lease expires, and it reports a refusal caused by a      *)
(* missing lease as Failed, not as Denied.                                 *)
(*                                                                         *)
(* Left out: a transaction that commits after End or Close has dropped it. *)
(* The member cannot distinguish that from a commit just before.           *)
(***************************************************************************)
EXTENDS Ownership

VARIABLES
  (* In the store. *)
  host,     \* "none", "here" (this incarnation), "other", or "due": its host is gone or gave it up.
  epoch,    \* The epoch of the latest placement.
  arrival,  \* Another member has placed the name here, and this one has not adopted it yet.
  failed,   \* The node was failed, and the member has not noticed.
  (* The reply in transit to the member. *)
  result,   \* The transaction's result: "none" before its commit, "acquired", "released", "denied".
  read,     \* The epoch of the result "acquired", or 0.
  (* History variables, which only the properties read. *)
  excused,  \* Since the work began, the lease has expired or the drain has timed out or was cut short.
  started,  \* The epoch of the latest start callback.
  applied,  \* A transaction has done what the open request asks for.
  asked     \* The intent of the latest request, unless it was overruled.

store   == <<host, epoch, arrival, failed>>
reply   == <<result, read>>
history == <<excused, started, applied, asked>>
vars    == <<member, store, reply, history>>

Works     == work \in {"starting", "running", "stopping"}
Placed(e) == host = "here" /\ epoch = e
Joined    == phase \in {"active", "leaving"}

(* The name was placed here again during its release, so a request may apply to either placement. *)
IsBack == arrival /\ (claim = "releasing" \/ work # "idle")

Fulfills ==
  /\ request = "sent" /\ result' # result /\ host' # host
  /\ txn = (CASE wish = "release" -> "vacate" [] wish = "move" -> "move" [] OTHER -> "acquire")

(* Updates the history variables. *)
Records(excuse, latest) ==
  /\ excused' = (excuse /\ Works')
  /\ started' = IF work' = "starting" THEN told' ELSE started
  /\ applied' = (IsActor /\ IsOpen' /\ (applied \/ Fulfills))
  /\ asked' = IF IsActor /\ (phase' # "active" \/ IsBack') THEN "none" ELSE latest

-----------------------------------------------------------------------------
(* The member's transactions. *)

Commits(what, e) == result = "none" /\ result' = what /\ read' = e /\ UNCHANGED <<member, failed>>

Places(where) == host' = where /\ epoch' = epoch + 1 /\ arrival' = FALSE

MayAcquire == host = "here" \/ (txn = "acquire" /\ (host = "none" \/ (IsElection /\ host = "due")))

(* The commit needs no lease: a process may pause between the lease check and the commit. *)
CommitAcquire ==
  /\ txn \in {"acquire", "adopt"}
  /\ ~failed
  /\ MayAcquire
  /\ IF host = "here" THEN arrival' = FALSE /\ UNCHANGED <<host, epoch>> ELSE Places("here")
  /\ Commits("acquired", epoch')

(* The host after a vacate or an abandon.  If it is already set, an earlier attempt was applied. *)
Destination == IF txn = "vacate" THEN "none" ELSE "due"
MayRelease  == epoch = held /\ host \in {"here", Destination}

(* A forgotten name has no epoch to compare. *)
CommitRelease ==
  /\ txn \in {"vacate", "abandon"}
  /\ ~failed
  /\ MayRelease \/ (txn = "vacate" /\ host = "none")
  /\ host' = Destination /\ UNCHANGED <<epoch, arrival>>
  /\ Commits("released", 0)

CommitMove ==
  /\ txn = "move"
  /\ host = "here"
  /\ Places("other")
  /\ Commits("released", 0)

(* Any move may be denied: its target may have left. *)
CommitNothing ==
  /\ txn # "none"
  /\ failed \/ txn = "move" \/ (IF txn \in {"acquire", "adopt"} THEN ~MayAcquire ELSE ~MayRelease)
  /\ UNCHANGED <<host, epoch, arrival>>
  /\ Commits("denied", 0)

Commit == CommitAcquire \/ CommitRelease \/ CommitMove \/ CommitNothing

(* A leaving member hands the actor over as part of a batch. *)
HandOver ==
  /\ IsActor
  /\ phase = "leaving"
  /\ claim = "free"
  /\ host = "here"
  /\ Places("other")
  /\ UNCHANGED <<member, failed, reply>>

-----------------------------------------------------------------------------
(* The other members. *)

(* An election can fail over as soon as its leader's lease has expired. *)
PlaceElsewhere ==
  /\ host # "here" \/ (IsElection /\ ~lease)
  /\ Places("other")
  /\ UNCHANGED <<member, failed, reply>>

PlaceHere ==
  /\ IsActor /\ Joined /\ ~failed
  /\ host # "here"
  /\ host' = "here" /\ epoch' = epoch + 1 /\ arrival' = TRUE
  /\ UNCHANGED <<member, failed, reply>>

VacateElsewhere  == host = "other" /\ host' = "none" /\ UNCHANGED <<member, epoch, arrival, failed, reply>>
AbandonElsewhere == host = "other" /\ host' = "due" /\ UNCHANGED <<member, epoch, arrival, failed, reply>>

Others == PlaceElsewhere \/ PlaceHere \/ VacateElsewhere \/ AbandonElsewhere

(* The host after this incarnation's record has left Active. *)
HostAfterEnd == IF host = "here" THEN "due" ELSE host

FailNode ==
  /\ phase # "out" /\ ~failed
  /\ ~lease
  /\ failed' = TRUE /\ host' = HostAfterEnd /\ arrival' = FALSE
  /\ UNCHANGED <<member, epoch, reply>>
  /\ Records(excused, asked)

(* The member finds out that it was failed, or has drained and takes NodeLeave.  At any other *)
(* time End cuts the drain short: leave() has timed out, or the member stops without leaving. *)
MustEnd == failed \/ (phase = "leaving" /\ claim = "free")

-----------------------------------------------------------------------------

Requests  == Activate \/ Deactivate \/ Move \/ Campaign \/ Resign
Automatic == Acquire \/ Schedule \/ Cancel \/ Mark \/ Stop \/ Release \/ Grant \/ Refuse \/ Answer

(* Completes a step of the member.  The reply is discarded once no transaction is in flight. *)
Follows(excuse, latest) ==
  /\ UNCHANGED store
  /\ result' = (IF txn' = "none" THEN "none" ELSE result)
  /\ read' = (IF txn' = "none" THEN 0 ELSE read)
  /\ Records(excuse, latest)

(* A request for an actor is served only once, whereas a candidacy persists. *)
Overruled == IF IsActor THEN "none" ELSE asked

Init ==
  /\ MemberInit
  /\ host = "none" /\ epoch = 0 /\ arrival = FALSE /\ failed = FALSE
  /\ result = "none" /\ read = 0
  /\ excused = FALSE /\ started = 0 /\ applied = FALSE /\ asked = "none"

Next ==
  \/ Requests /\ Follows(excused, wish')
  \/ (Lapse \/ DrainTimeout) /\ Follows(TRUE, asked)
  \/ (GiveUp \/ Yield) /\ Follows(excused, Overruled)
  \/ /\ \/ Automatic \/ Arrive \/ Retry \/ Join \/ Leave \/ Close
        \/ Begin \/ Skip \/ Return \/ Throw \/ Die \/ CallbackTimeout \/ LateReturn
        \/ ~failed /\ Renew
        \/ result = "acquired" /\ \E e \in {read} : Acquired(e)
        \/ result = "released" /\ Released
        \/ result = "denied" /\ Denied
        \/ result = "none" /\ Failed
        \/ Unknown
     /\ Follows(excused, asked)
  \/ /\ \/ Commit \/ HandOver
        \/ /\ End
           /\ host' = HostAfterEnd /\ arrival' = FALSE /\ failed' = FALSE /\ UNCHANGED epoch
           /\ result' = "none" /\ read' = 0
     /\ Records(excused \/ (phase' # phase /\ ~MustEnd), asked)
  \/ Others /\ Records(excused, Overruled)
  \/ FailNode

Spec == Init /\ [][Next]_vars

=============================================================================
