------------------------ MODULE OwnershipProperties ------------------------
(***************************************************************************)
(* The safety properties that a member guarantees to the application for   *)
(* each name, and the auxiliary invariants that make them inductive.  The  *)
(* liveness properties are in MCOwnershipLiveness.                         *)
(***************************************************************************)
EXTENDS OwnershipSystem

(* The application works in an epoch only while the store places the name on this       *)
(* member in that epoch.  The exceptions are an expired lease, an overdue callback, and *)
(* a drain that timed out or was cut short.                                             *)
WorksOnlyWhilePlaced == Works /\ ~excused => Placed(told)

(* The member reports that a name runs here only while the store agrees. *)
RunsOnlyWhilePlaced == Runs => Placed(held)

(* For each name placed on an active member, either the member has a claim on it or the *)
(* store still lists it as an arrival.                                                  *)
(*                                                                                      *)
(* Actors of a leaving member are found by its batches, and those of a closed one move  *)
(* when its lease expires.                                                              *)
NothingLeftBehind ==
  host = "here" /\ claim = "free" => IsActor /\ (arrival \/ phase \in {"leaving", "closed"})

Starts == work # "starting" /\ work' = "starting"

(* A start callback begins only under a valid lease, and in the epoch that the store *)
(* has.                                                                              *)
StartsOnlyUnderLease == [][Starts => lease /\ Placed(told')]_vars

(* Only one callback runs at a time, even if it is overdue.  After a start callback *)
(* returns, the next callback is the stop callback for the same epoch.              *)
CallbacksAlternate ==
  [][/\ Starts => ~Works /\ ~overdue
     /\ work = "starting" => work' \in {"starting", "running", "idle"} \/ (IsActor /\ ~lease /\ work' = "stopping")
     /\ work = "running" => work' \in {"running", "stopping"}
     /\ work = "stopping" => work' \in {"stopping", "idle"}
     /\ ~Works /\ Works' => Starts
     /\ Works /\ Works' => told' = told]_vars

(* Each start callback has a higher epoch than the previous one.  An actor may start   *)
(* again in the same epoch, unless it was abandoned.  By StopsOnlyForCause, that takes *)
(* a lease expiry.                                                                     *)
EpochsRise == [][Starts => told' > started \/ (IsActor /\ told' = started /\ ending # "abandon")]_vars

(* Without a lease, an actor is stopping or stopped, unless its start callback has not *)
(* returned yet.                                                                       *)
StopsWithLease == IsActor /\ work = "running" => lease

(* While the member's claim on an actor lasts, the actor is stopped only because the *)
(* lease expired.                                                                    *)
StopsOnlyForCause ==
  [][IsActor /\ MayWork' /\ work \in {"starting", "running"} /\ work' \in {"stopping", "idle"}
       => work' = "stopping" /\ ~lease']_vars

Decides(answer) == IsOpen /\ request' = answer

(* An earlier request has given up on a vacate whose outcome was unknown. *)
WasVacated == wish = "release" /\ doubt /\ (host = "none" \/ epoch > held)

(* After a successful activation, the name is placed here and is not marked to stop.  A *)
(* successful deactivation or move was applied, and a refused request was not.  After a *)
(* successful resignation, the member is not the leader.                                *)
(*                                                                                      *)
(* Without a lease, the placement may already be gone.                                  *)
FuturesTellTheTruth ==
  [][/\ Decides("granted") =>
          IF IsElection THEN ~MayWork' /\ (lease => host # "here")
          ELSE IF wish = "acquire" THEN MayWork' /\ (lease => Placed(held'))
          ELSE applied \/ WasVacated
     /\ Decides("refused") => IsActor /\ ~applied
     /\ IsOpen => request' # "none"]_vars

(* A worker begins to open only while its member is active. *)
NothingOpensAfterLeave == [][IsActor /\ Starts => phase = "active"]_vars

(* A closed member starts no work and begins no acquisition. *)
NothingStartsAfterClose ==
  [][phase = "closed" => phase' = "closed" /\ ~Starts /\ ~MayWork' /\ (txn' = "acquire" => txn = "acquire")]_vars

-----------------------------------------------------------------------------
(* Auxiliary invariants for the proof. *)

TypeOK ==
  /\ phase \in {"out", "active", "leaving", "closed"}
  /\ lease \in BOOLEAN
  /\ claim \in {"free", "acquiring", "held", "releasing"}
  /\ txn \in {"none", "acquire", "adopt", "vacate", "abandon", "move"}
  /\ doubt \in BOOLEAN
  /\ held \in Nat
  /\ ending \in {"none", "vacate", "abandon", "move", "leave"}
  /\ wish \in {"none", "acquire", "release", "move"}
  /\ request \in {"none", "waiting", "sent", "granted", "refused", "unknown"}
  /\ work \in {"idle", "scheduled", "starting", "running", "stopping"}
  /\ told \in Nat
  /\ overdue \in BOOLEAN
  /\ host \in {"none", "here", "other", "due"}
  /\ epoch \in Nat
  /\ arrival \in BOOLEAN
  /\ failed \in BOOLEAN
  /\ result \in {"none", "acquired", "released", "denied"}
  /\ read \in Nat
  /\ excused \in BOOLEAN
  /\ started \in Nat
  /\ applied \in BOOLEAN
  /\ asked \in {"none", "acquire", "release", "move"}

HasEpoch == claim \in {"held", "releasing"}

(* Auxiliary: the claim agrees with the member's phase, its transaction and its reason *)
(* to stop.                                                                            *)
ClaimIsConsistent ==
  /\ claim \in {"free", "held"} => txn = "none" /\ ~doubt
  /\ claim = "free" => ending = "none"
  /\ claim = "acquiring" => txn \in {"none", "acquire", "adopt"} /\ work = "idle"
  /\ claim = "releasing" => txn \notin {"acquire", "adopt"} /\ ending \notin {"none", "leave"}
  /\ HasEpoch <=> held > 0
  /\ phase = "out" \/ (IsActor /\ phase = "closed") => claim = "free"
  /\ phase # "active" \/ (IsElection /\ ~lease) => claim = "free" \/ ending # "none"
  /\ ending = "leave" => phase = "leaving"
  /\ IsElection => /\ ending \in {"none", "vacate"} /\ txn \notin {"abandon", "move"}
                   /\ wish \in {"none", "acquire"} /\ request # "sent"

(* Auxiliary: work that has ended never begins again under the same claim, unless it is *)
(* an actor's.                                                                          *)
WorkFollowsClaim ==
  /\ told = (IF Works THEN started ELSE 0)
  /\ Works /\ ~excused => lease /\ (claim = "held" \/ (IsActor /\ phase = "closed"))
  /\ work = "stopping" => ~MayWork \/ IsActor
  /\ claim = "held" /\ work = "scheduled" => ending # "abandon"
  /\ HasEpoch => started <= held /\ held <= epoch
  /\ claim = "held" /\ ~Works /\ started = held => (ending # "none" /\ work = "idle") \/ IsActor

(* The name may have passed to another member. *)
MayBeLost == failed \/ (IsElection /\ ending # "none")

(* Auxiliary: the claim agrees with the placement in the store, unless the name may *)
(* have passed to another member.                                                   *)
ClaimFollowsStore ==
  /\ failed => ~lease /\ phase # "out"
  /\ host = "here" => ~failed /\ phase # "out" /\ epoch > 0
  /\ started <= epoch
  /\ arrival => IsActor /\ host = "here" /\ epoch > started /\ epoch > held
  /\ claim = "held" \/ (claim = "releasing" /\ ~doubt /\ result # "released") => Placed(held) \/ MayBeLost
  /\ host = "here" /\ ~arrival =>
       /\ HasEpoch => held = epoch /\ result # "released" /\ (result = "denied" => txn = "move")
       /\ claim = "acquiring" => epoch > started /\ (read = epoch \/ (doubt /\ result = "none"))

(* Auxiliary: a pending result belongs to the transaction in progress. *)
ResultFitsTransaction ==
  /\ result # "none" => txn # "none"
  /\ result = "released" => claim = "releasing"
  /\ result # "acquired" => read = 0
  /\ result = "acquired" =>
       claim = "acquiring" /\ started < read /\ read <= epoch /\ ~arrival /\ (Placed(read) \/ MayBeLost)

(* Auxiliary: an open request has an intent or a transaction that serves it. *)
RequestIsServed ==
  /\ request = "sent" => claim = "acquiring" \/ (claim = "releasing" /\ Serves /\ txn \in {"none", ending})
  /\ request = "sent" /\ result = "released" => applied \/ WasVacated
  /\ request = "sent" /\ txn = "acquire" => wish = "acquire"
  /\ IsActor /\ IsOpen => wish # "none"
  /\ applied => request = "sent"
  /\ applied /\ claim = "releasing" => result = "released" \/ (doubt /\ wish = "release")
  /\ applied /\ claim = "acquiring" =>
       /\ wish = "acquire" /\ (doubt \/ (txn = "acquire" /\ result = "acquired"))
       /\ failed \/ (host = "here" /\ ~arrival)

-----------------------------------------------------------------------------
(* Proved by Z3 for any number of epochs: scripts/rollcall prove Ownership *)
(* Stock TLC checks a new property only if its configuration lists it.     *)

THEOREM Spec =>
  /\ []TypeOK
  /\ []WorksOnlyWhilePlaced
  /\ []RunsOnlyWhilePlaced
  /\ []NothingLeftBehind
  /\ []StopsWithLease
  /\ StartsOnlyUnderLease
  /\ CallbacksAlternate
  /\ EpochsRise
  /\ StopsOnlyForCause
  /\ FuturesTellTheTruth
  /\ NothingOpensAfterLeave
  /\ NothingStartsAfterClose

=============================================================================
