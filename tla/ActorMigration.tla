--------------------------- MODULE ActorMigration ---------------------------
(***************************************************************************)
(* Actors on a cluster: each must run at one place at a time.  Extends     *)
(* ClusterMembership.  Its steps stay as they are, and ActorsFollow says   *)
(* what each of them means for actors.                                     *)
(*                                                                         *)
(* A placement says where an actor belongs: a node, the incarnation of     *)
(* that node's process, an epoch.  An actor is due once no Active record   *)
(* has that incarnation.  So all actors of a node are due in the very      *)
(* transaction in which its record leaves Active, and nothing is written   *)
(* about any of them.  A process that cannot run an actor releases it:     *)
(* then it is placed with an incarnation that no process has, so it is due *)
(* too.  An incarnation is no number here, as in ClusterMembership: `due`  *)
(* says how a placement's compares with that of an Active record.          *)
(*                                                                         *)
(* Left out: what actors do; how the due ones are found in batches; how    *)
(* long a released one waits; how a node learns that one was moved to it;  *)
(* writes of a paused process, which a fence by placement refuses          *)
(* (FencePassesOne says why it can).                                       *)
(*                                                                         *)
(* Each action on actors is the Java class of the same name in             *)
(* dev.rollcall.migration.                                                 *)
(***************************************************************************)
EXTENDS ClusterMembership

CONSTANTS
  Actors,       \* Whatever has to run at one place at a time.
  BatchSize,    \* How many actors one transaction moves at most.
  Releasable,   \* Actors that a process may place elsewhere, or give up although its
                \* node stays.
  Forgettable   \* Actors that may stay vacant for so long that they are forgotten.

ASSUME IsFiniteSet(Actors) /\ None \notin Actors
ASSUME BatchSize \in Nat \ {0}
ASSUME Releasable \subseteq Actors /\ Forgettable \subseteq Actors

VARIABLES
  (* In the store. *)
  host,         \* Actor -> the node it is placed on, or None: it is vacant.
  epoch,        \* Actor -> number of its latest placement, kept while vacant.
                \* 0 if it has none, or was forgotten.
  floor,        \* No epoch of a forgotten actor is above it.
  due,          \* Actors placed with an incarnation that is not Active any more.
  (* At each process. *)
  hosted        \* Process -> actor -> the epoch it runs it at, or 0.

actors  == <<host, epoch, floor, due, hosted>>
allVars == <<vars, actors>>

(* Some of these actors, not too many. *)
Some(from) == {batch \in SUBSET from : batch # {} /\ Cardinality(batch) <= BatchSize}

(* Functions from some of these actors to nodes. *)
Batches(from) == UNION {[batch -> Nodes] : batch \in Some(from)}

-----------------------------------------------------------------------------
(* What a transaction reads. *)

(* p's own incarnation is the one that a was placed with, in its Active record. *)
PlacedAt(a, p) == host[a] = NodeOf(p) /\ a \notin due

(* p runs a as it is placed now: what the fence of a user's write compares. *)
Holds(p, a) == host[a] = NodeOf(p) /\ hosted[p][a] = epoch[a]

(* No epoch that a had is above it. *)
Latest(a) == IF epoch[a] = 0 THEN floor ELSE epoch[a]

(* The store's holder, in its own term. *)
InOffice(p) ==
  /\ primary = NodeOf(p)
  /\ primaryTerm[p] = term

-----------------------------------------------------------------------------
(* Actions on actors. *)

RunsAt(p, a, e) == hosted' = [hosted EXCEPT ![p][a] = e]

(* A vacant actor is placed here; one that is placed here already is only run. *)
ActivateActor(p, a) ==
  /\ Connected(p)
  /\ Owns(p)
  /\ State(p) = "Active"
  /\ LeaseHolds(p)
  /\ host[a] = None \/ PlacedAt(a, p)
  /\ host' = [host EXCEPT ![a] = NodeOf(p)]
  /\ epoch' = IF host[a] = None THEN [epoch EXCEPT ![a] = Latest(a) + 1] ELSE epoch
  /\ RunsAt(p, a, epoch'[a])
  /\ UNCHANGED <<vars, floor, due>>

(* A vacant actor is placed on a node that a strategy chose.  t may know nothing of it   *)
(* yet: it finds a as after a move, and activates it.  So p needs no lease, as it claims *)
(* nothing for itself.                                                                   *)
PlaceActor(p, a, t) ==
  /\ Connected(p)
  /\ Owns(p)
  /\ host[a] = None
  /\ registry[t] = "Active"
  /\ host' = [host EXCEPT ![a] = t]
  /\ epoch' = [epoch EXCEPT ![a] = Latest(a) + 1]
  /\ UNCHANGED <<vars, floor, due, hosted>>

(* p has stopped a before this begins. *)
DeactivateActor(p, a) ==
  /\ Connected(p)
  /\ Owns(p)
  /\ State(p) \in Alive
  /\ Holds(p, a)
  /\ host' = [host EXCEPT ![a] = None]
  /\ RunsAt(p, a, 0)
  /\ UNCHANGED <<vars, epoch, floor, due>>

(* p cannot run a, and has stopped it before this begins: a is to move, though *)
(* p's node stays.                                                             *)
ReleaseActor(p, a) ==
  /\ Connected(p)
  /\ a \notin due
  /\ Holds(p, a)
  /\ due' = due \cup {a}
  /\ RunsAt(p, a, 0)
  /\ UNCHANGED <<vars, host, epoch, floor>>

(* Each actor of a batch has a new place, in its next epoch. *)
Move(moves) ==
  /\ host' = [a \in Actors |-> IF a \in DOMAIN moves THEN moves[a] ELSE host[a]]
  /\ epoch' = [a \in Actors |-> IF a \in DOMAIN moves THEN epoch[a] + 1 ELSE epoch[a]]

(* p gives actors to other Active nodes, all of the batch or none.  It has stopped *)
(* them before this begins.  So those of a node that leaves wait for no primary.   *)
HandOverActors(p, moves) ==
  /\ Connected(p)
  /\ Owns(p)
  /\ \A a \in DOMAIN moves : PlacedAt(a, p)
  /\ \A a \in DOMAIN moves : registry[moves[a]] = "Active" /\ moves[a] # NodeOf(p)
  /\ Move(moves)
  /\ hosted' = [hosted EXCEPT ![p] = [a \in Actors |-> IF a \in DOMAIN moves THEN 0 ELSE hosted[p][a]]]
  /\ UNCHANGED <<vars, floor, due>>

(* The primary moves due actors to Active nodes, all of the batch or none. *)
MigrateActors(p, moves) ==
  /\ Connected(p)
  /\ InOffice(p)
  /\ LeaseHolds(p)
  /\ HasQuorum(p)
  /\ DOMAIN moves \subseteq due
  /\ \A a \in DOMAIN moves : registry[moves[a]] = "Active"
  /\ Move(moves)
  /\ due' = due \ DOMAIN moves
  /\ UNCHANGED <<vars, floor, hosted>>

(* Vacant actors are forgotten, so that the store does not keep all that ever were. *)
ForgetActors(p, gone) ==
  LET epochs == {floor} \cup {epoch[a] : a \in gone} IN
  /\ Connected(p)
  /\ \A a \in gone : host[a] = None
  /\ floor' \in epochs /\ \A e \in epochs : e <= floor'
  /\ epoch' = [a \in Actors |-> IF a \in gone THEN 0 ELSE epoch[a]]
  /\ UNCHANGED <<vars, host, due, hosted>>

-----------------------------------------------------------------------------
(* A step of the membership. *)

(* The actors of p's incarnation run no more.  A process that begins to leave *)
(* has stopped them before, because its lease is still valid.                 *)
ActorsStop(p) ==
  \/ ~running'[p]
  \/ ~Owns(p) /\ Owns(p)'
  \/ Owns(p) /\ State(p) = "Active" /\ State(p)' = "Leaving"

(* A node whose record is not Active any more has lost its actors. *)
ActorsFollow ==
  /\ due' = due \cup {a \in Actors : host[a] # None /\ registry'[host[a]] # "Active"}
  /\ hosted' = [p \in Processes |-> IF ActorsStop(p) THEN [a \in Actors |-> 0] ELSE hosted[p]]
  /\ UNCHANGED <<host, epoch, floor>>

-----------------------------------------------------------------------------

ActorInit ==
  /\ Init
  /\ host = [a \in Actors |-> None]
  /\ epoch = [a \in Actors |-> 0]
  /\ floor = 0
  /\ due = {}
  /\ hosted = [p \in Processes |-> [a \in Actors |-> 0]]

(* Grouped as in ClusterMembership. *)
ActorActions ==
  \/ \E p \in Processes : \E a \in Actors : ActivateActor(p, a)
  \/ \E p \in Processes : \E moves \in Batches(Actors) : MigrateActors(p, moves)
  \/ \E p \in Processes : \E gone \in Some(Forgettable) : ForgetActors(p, gone)

ActorRequests ==
  \/ \E p \in Processes : \E a \in Releasable : \E t \in Nodes : PlaceActor(p, a, t)
  \/ \E p \in Processes : \E a \in Actors : DeactivateActor(p, a)
  \/ \E p \in Processes : \E a \in Releasable : ReleaseActor(p, a)
  \/ \E p \in Processes : \E moves \in Batches(Releasable) : HandOverActors(p, moves)

ActorNext == (Next /\ ActorsFollow) \/ ActorActions \/ ActorRequests

ActorSpec == ActorInit /\ [][ActorNext]_allVars

=============================================================================
