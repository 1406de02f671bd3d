----------------------------- MODULE LeaseProof -----------------------------
(* Assumptions for the proof that LeaseInvariant is inductive.  Z3 needs *)
(* linear arithmetic, so the unit of time is one tick, and one clock may *)
(* run 1.5 times as fast as another.                                     *)
EXTENDS LeaseInvariant

ASSUME Slow = 2 /\ Fast = 3 /\ Granularity = 1

(* Margin must cover the rounding of both clocks to whole ticks.  In the Java    *)
(* code it is 3 ms, readings are off by less than 1 ms, and maxDrift is below 1. *)
ASSUME Slow * Margin >= (Fast + Slow) * Granularity

(* Timeouts is finite, so it has a maximum. *)
ASSUME \E m \in Timeouts : \A n \in Timeouts : n <= m

-----------------------------------------------------------------------------
(* Proved by Z3 under these assumptions, for any finite sets of model values: *)
(* scripts/rollcall prove HeartbeatLease                                      *)
(* Stock TLC checks a new property only after scripts/verify --accept.        *)

THEOREM Spec =>
  /\ []SilentMeansLeaseOver
  /\ []OutageSilencesNobody
  /\ ImplementsProtocol

=============================================================================
