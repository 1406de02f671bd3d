----------------------------- MODULE LeaseProof -----------------------------
(* For the proof that HeartbeatLease keeps LeaseInvariant.  Z3 multiplies by    *)
(* numbers only, so the unit of time is a tick, and one clock may run half as   *)
(* fast again as another.                                                       *)
EXTENDS LeaseInvariant

ASSUME Slow = 2 /\ Fast = 3 /\ Granularity = 1

(* Both clocks show whole ticks, which Margin has to make up for.  In the Java code *)
(* it is 3 ms, readings are off by less than 1 ms, and maxDrift is below 1.         *)
ASSUME Slow * Margin >= (Fast + Slow) * Granularity

(* There are finitely many. *)
ASSUME \E m \in Timeouts : \A n \in Timeouts : n <= m

=============================================================================
