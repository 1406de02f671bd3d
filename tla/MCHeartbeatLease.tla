-------------------------- MODULE MCHeartbeatLease --------------------------
(* Lease durations for TLC; nothing here changes what HeartbeatLease does. *)
EXTENDS HeartbeatLease

CONSTANTS n1, n2, WatchersLease, OthersLease

Leases == [p \in Processes |-> IF p \in Watchers THEN WatchersLease ELSE OthersLease]

(* A bound: only watchers send heartbeats. *)
OthersSendNothing == \A p \in Processes \ Watchers : step[p] = Idle

=============================================================================
