--------------------------- MODULE LeaseInvariant ---------------------------
(***************************************************************************)
(* An inductive invariant of HeartbeatLease.  It implies that a silent     *)
(* node's lease has expired, for any number of processes, any lease        *)
(* durations and any timeout.  `rollcall prove` proves it.                 *)
(***************************************************************************)
EXTENDS MCHeartbeatLease

(* Converts a duration to ticks, rounding up. *)
InTicks(time) == (time + Granularity - 1) \div Granularity

(* The maximum age of a valid lease of t, on t's wall clock. *)
OldestLive(t) ==
  (InTicks(LeaseDuration[t]) - 1) * Granularity

-----------------------------------------------------------------------------

(* Auxiliary: the types of leases, steps and watches, for any durations. *)
StepsAndWatches ==
  /\ lease \in [Processes -> Nat]
  /\ step \in [Processes ->
       [doing : {"nothing"}]
         \cup [doing : {"heartbeat"}, began : Nat, committed : BOOLEAN]
         \cup [doing : {"poll"}, target : Processes, sees : {"nothing", "first", "again", "former"},
               ago : Nat, long : BOOLEAN]
         \cup [doing : {"vote"}, target : Processes]]
  /\ watch \in [Watchers -> [Processes -> [since : Int, silent : BOOLEAN]]]
  /\ calm \in [Watchers -> Nat]

Watches(d, t) == watch[d][t] # NoWatch

Polls(d, t) == IsDoing(d, "poll") /\ step[d].target = t

(* p's heartbeat in flight has committed, and the lease that it grants is still valid. *)
Earned(p) == IsDoing(p, "heartbeat") /\ step[p].committed /\ Holds(p, step[p].began)

(* d's watch of t is no older than `age` on t's clock, allowing for drift. *)
WatchedNoLonger(d, t, age) ==
  Slow * InTicks(watch[d][t].since) <= Fast * InTicks(age) + lead[d][t]

ShowsWholeTicks(moment) == moment % Granularity = 0

(* Auxiliary: the age of a valid lease is a multiple of a tick, and no watch has a negative age. *)
AgesAreTicks ==
  /\ \A p \in Processes :
       /\ Live(p) => ShowsWholeTicks(lease[p])
       /\ IsDoing(p, "heartbeat") =>
            step[p].began = Over(p) \/ (Holds(p, step[p].began) /\ ShowsWholeTicks(step[p].began))
  /\ \A d \in Watchers : \A t \in Processes \ {d} : Watches(d, t) => watch[d][t].since >= 0

(* The core invariant.  A watch starts after the observed heartbeat has     *)
(* committed, and so after its lease started; each commit ends all watches  *)
(* of the previous heartbeat.  The last conjunct covers a lease whose reply *)
(* was lost, which counts until the next tick.                              *)
LeaseIsOlderThanWatch ==
  \A d \in Watchers : \A t \in Processes \ {d} : Watches(d, t) =>
    /\ Live(t) => WatchedNoLonger(d, t, lease[t])
    /\ Earned(t) => WatchedNoLonger(d, t, step[t].began)
    /\ leased[t] => WatchedNoLonger(d, t, OldestLive(t))

(* If d has found t silent, or is about to, it has watched t for the full timeout. *)
SilentMeansTimeout ==
  \A d \in Watchers : \A t \in Processes \ {d} :
    /\ IsSilent(d, t) => watch[d][t].since >= Timeout(t)
    /\ Polls(d, t) /\ step[d].long /\ Watches(d, t) => watch[d][t].since >= Timeout(t)
    /\ Polls(d, t) /\ step[d].sees = "again" => Watches(d, t)

(* The abstract variables `leased` and `silent` enable every step that a process can take. *)
ProtocolKnows ==
  /\ \A p \in Processes : Live(p) \/ Earned(p) => leased[p]
  /\ \A d \in Watchers : IsDoing(d, "vote") => Live(d) \/ "pause" \in Faults
  /\ \A d \in Watchers : \A t \in Processes \ {d} :
       /\ IsSilent(d, t) /\ (Live(d) \/ IsDoing(d, "vote")) => t \in silent[d]
       /\ Polls(d, t) /\ step[d].sees = "again" /\ step[d].long /\ Live(d) => t \in silent[d]

(* After an outage, each watch restarts when the watcher renews its lease. *)
WatchBeginsAfterOutage ==
  \A d \in Watchers : \A t \in Processes \ {d} :
    store = "back" /\ Live(d) /\ Watches(d, t) => watch[d][t].since <= calm[d]

=============================================================================
