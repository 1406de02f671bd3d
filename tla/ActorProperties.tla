--------------------------- MODULE ActorProperties ---------------------------
(***************************************************************************)
(* What ActorMigration promises, and that it keeps what ClusterMembership  *)
(* promises.  As in MembershipProperties, a property that speaks of a step *)
(* has the form [][A]_allVars, and each is refuted by a mutant.            *)
(***************************************************************************)
EXTENDS ActorMigration, MembershipProperties

ActorsTypeOK ==
  /\ host \in [Actors -> Nodes \cup {None}]
  /\ epoch \in [Actors -> Nat]
  /\ floor \in Nat
  /\ due \subseteq Actors
  /\ hosted \in [Processes -> [Actors -> Nat]]

-----------------------------------------------------------------------------
(* In every state. *)

(* To run an actor counts only under a live lease. *)
Runs(p, a) == hosted[p][a] # 0 /\ heartbeatReceived[p]

SingleActivation ==
  \A a \in Actors : \A p, q \in Processes : Runs(p, a) /\ Runs(q, a) => p = q

RunsWherePlaced ==
  \A a \in Actors : \A p \in Processes :
    Runs(p, a) =>
      Owns(p) /\ host[a] = NodeOf(p) /\ a \notin due /\ hosted[p][a] = epoch[a]

(* Whatever clocks say: a write that compares with the placement is let through *)
(* for one process at most.                                                     *)
FencePassesOne ==
  \A a \in Actors : \A p, q \in Processes :
    host[a] # None /\ Holds(p, a) /\ Holds(q, a) => p = q

(* Only an incarnation runs actors. *)
ActorsNeedIncarnation ==
  \A p \in Processes : \A a \in Actors : hosted[p][a] # 0 => running[p]

(* An actor that is not due is vacant or on an Active node; one that is due has a place. *)
DueIsNotActive ==
  \A a \in Actors :
    IF a \in due THEN host[a] # None ELSE host[a] # None => registry[host[a]] = "Active"

(* As in MembershipProperties, the proof needs these. *)

(* An actor has an epoch before it has a place, and no process runs it at an epoch *)
(* that is still to come.                                                          *)
NoEpochIsAhead ==
  \A a \in Actors :
    /\ host[a] # None => epoch[a] > 0
    /\ \A p \in Processes : hosted[p][a] <= Latest(a)

(* Leases aside: until its node is failed, the owner of a record runs only what is *)
(* placed with it, as it is placed; and no other process runs that.                *)
OwnersRunWhatIsPlaced ==
  \A a \in Actors : \A p \in Processes :
    /\ hosted[p][a] # 0 /\ Owns(p) /\ State(p) # "Failed" =>
         State(p) = "Active" /\ PlacedAt(a, p) /\ hosted[p][a] = epoch[a]
    /\ PlacedAt(a, p) /\ Holds(p, a) => Owns(p)

-----------------------------------------------------------------------------
(* In every step. *)

Vacated(a) == host[a] # None /\ host'[a] = None
Moved(a) == host[a] # None /\ host'[a] # None /\ (host[a] # host'[a] \/ a \in due \ due')
Activated(a) == host[a] = None /\ host'[a] # None
Forgotten(a) == epoch[a] # 0 /\ epoch'[a] = 0

(* Only the process that runs an actor vacates it, and it runs it no more. *)
NoActorLost ==
  [][\A a \in Actors : Vacated(a) =>
       /\ a \notin due
       /\ \E p \in Processes : Owns(p) /\ Holds(p, a) /\ hosted'[p][a] = 0]_allVars

(* The process that a is placed with gives it away, and does not run it any more. *)
HandedOver(a) ==
  a \notin due /\ \E p \in Processes : Owns(p) /\ PlacedAt(a, p) /\ hosted'[p][a] = 0

(* An actor moves only because its process is gone, has released it, or gives it away. *)
MovedOncePerFailure ==
  [][\A a \in Actors : Moved(a) => (a \in due /\ a \notin due') \/ HandedOver(a)]_allVars

(* A process that runs an actor as it is placed does so until it vacates it, *)
(* makes it due, gives it away, ends, or joins again.                        *)
NobodyStopsAlone ==
  [][\A a \in Actors : \A p \in Processes :
       Holds(p, a) /\ hosted'[p][a] = 0 /\ host[a] # None =>
         \/ Vacated(a) \/ a \in due' \ due \/ (Moved(a) /\ HandedOver(a))
         \/ ~running'[p] \/ (~Owns(p) /\ Owns(p)')]_allVars

(* An epoch identifies one placement of an actor among all of them: the next is      *)
(* above all that the actor ever had, of which the floor bounds those of a forgotten *)
(* one.                                                                              *)
EpochsCountPlacements ==
  [][\A a \in Actors :
       epoch'[a] =
         CASE Moved(a) \/ Activated(a) -> (IF epoch[a] = 0 THEN floor ELSE epoch[a]) + 1
           [] Forgotten(a) -> 0
           [] OTHER -> epoch[a]]_allVars

FloorCoversTheForgotten ==
  [][/\ \A a \in Actors : Forgotten(a) => floor' >= epoch[a]
     /\ floor' # floor => floor' > floor /\ \E a \in Actors : Forgotten(a) /\ floor' = epoch[a]]_allVars

(* No transaction moves or forgets more actors than it can in the time that it has. *)
BatchesAreBounded ==
  [][Cardinality({a \in Actors : Moved(a) \/ Forgotten(a)}) <= BatchSize]_allVars

(* A due actor, whose process can say nothing any more. *)
OnlyPrimaryMoves ==
  [][(\E a \in due : Moved(a)) =>
       \E p \in Processes :
         Owns(p) /\ primary = NodeOf(p) /\ primaryTerm[p] = term]_allVars

MinorityMovesNothing ==
  [][(\E a \in due : Moved(a)) =>
       \E p \in Processes : primary = NodeOf(p) /\ Owns(p) /\ HasMajority(p)]_allVars

(* A process that starts an actor, or moves a due one, holds a live lease when it does. *)
(* An actor that is placed on request starts later.                                     *)
LeaseHoldersPlace ==
  []["pause" \notin Faults =>
       \A a \in Actors :
         /\ Activated(a) =>
              \/ a \in Releasable /\ UNCHANGED hosted
              \/ \E p \in Processes : hosted'[p][a] = epoch'[a] /\ heartbeatReceived[p]
         /\ Moved(a) /\ a \in due =>
              \E p \in Processes : primary = NodeOf(p) /\ Owns(p) /\ heartbeatReceived[p]]_allVars

(* A vacant actor is placed only by a process that owns its record, and reaches the store. *)
OwnersPlace ==
  [][(\E a \in Actors : Activated(a)) => \E p \in Processes : Owns(p) /\ Connected(p)]_allVars

(* A process that starts an actor is where the actor is placed, and Active. *)
StartsWherePlaced ==
  [][\A a \in Actors : \A p \in Processes :
       hosted'[p][a] # hosted[p][a] /\ hosted'[p][a] # 0 =>
         /\ Owns(p) /\ registry[NodeOf(p)] = "Active"
         /\ host'[a] = NodeOf(p) /\ a \notin due' /\ hosted'[p][a] = epoch'[a]]_allVars

(* No placement changes where no process reaches the store. *)
OutageMovesNothing == [][cut = Processes => UNCHANGED <<host, epoch, floor, due>>]_allVars

-----------------------------------------------------------------------------
(* The actors change nothing of the membership. *)

ImplementsMembership == Spec

=============================================================================
