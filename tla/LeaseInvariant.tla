--------------------------- MODULE LeaseInvariant ---------------------------
(***************************************************************************)
(* Why the lease of a silent node has expired, whatever the number of      *)
(* processes, their leases and the timeout: an invariant that each step of *)
(* HeartbeatLease keeps.  `rollcall prove` shows it.                       *)
(***************************************************************************)
EXTENDS MCHeartbeatLease

(* How many ticks a clock shows before such a time has elapsed. *)
InTicks(time) == (time + Granularity - 1) \div Granularity

(* The oldest that a live lease of t's can be, on t's wall clock. *)
OldestLive(t) ==
  (InTicks(LeaseDuration[t]) - 1) * Granularity

-----------------------------------------------------------------------------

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

(* A heartbeat that committed while its lease would still be live. *)
Earned(p) == IsDoing(p, "heartbeat") /\ step[p].committed /\ Holds(p, step[p].began)

(* The watch is no older than this time on t's clock, as far as clocks agree. *)
WatchedNoLonger(d, t, age) ==
  Slow * InTicks(watch[d][t].since) <= Fast * InTicks(age) + lead[d][t]

ShowsWholeTicks(moment) == moment % Granularity = 0

AgesAreTicks ==
  /\ \A p \in Processes :
       /\ Live(p) => ShowsWholeTicks(lease[p])
       /\ IsDoing(p, "heartbeat") =>
            step[p].began = Over(p) \/ (Holds(p, step[p].began) /\ ShowsWholeTicks(step[p].began))
  /\ \A d \in Watchers : \A t \in Processes \ {d} : Watches(d, t) => watch[d][t].since >= 0

(* The core.  A watch begins after the heartbeat that it sees committed, which   *)
(* is after the heartbeat began; a commit ends all watches of the one before.    *)
(* The last line is for a lease that its process does not know of, as it lost    *)
(* the reply.  It counts until the next tick.                                    *)
LeaseIsOlderThanWatch ==
  \A d \in Watchers : \A t \in Processes \ {d} : Watches(d, t) =>
    /\ Live(t) => WatchedNoLonger(d, t, lease[t])
    /\ Earned(t) => WatchedNoLonger(d, t, step[t].began)
    /\ leased[t] => WatchedNoLonger(d, t, OldestLive(t))

(* What d found silent, or is about to, it watched for the timeout. *)
SilentMeansTimeout ==
  \A d \in Watchers : \A t \in Processes \ {d} :
    /\ IsSilent(d, t) => watch[d][t].since >= Timeout(t)
    /\ Polls(d, t) /\ step[d].long /\ Watches(d, t) => watch[d][t].since >= Timeout(t)
    /\ Polls(d, t) /\ step[d].sees = "again" => Watches(d, t)

(* ClusterMembership's variables allow all that processes do by themselves. *)
ProtocolKnows ==
  /\ \A p \in Processes : Live(p) \/ Earned(p) => leased[p]
  /\ \A d \in Watchers : IsDoing(d, "vote") => Live(d) \/ "pause" \in Faults
  /\ \A d \in Watchers : \A t \in Processes \ {d} :
       /\ IsSilent(d, t) /\ (Live(d) \/ IsDoing(d, "vote")) => t \in silent[d]
       /\ Polls(d, t) /\ step[d].sees = "again" /\ step[d].long /\ Live(d) => t \in silent[d]

(* After an outage each watch begins again, with the watcher's lease. *)
WatchBeginsAfterOutage ==
  \A d \in Watchers : \A t \in Processes \ {d} :
    store = "back" /\ Live(d) /\ Watches(d, t) => watch[d][t].since <= calm[d]

=============================================================================
