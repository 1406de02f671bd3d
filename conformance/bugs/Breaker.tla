---- MODULE Breaker ----
\* A resilience4j circuit breaker whose windows hold one call. An ignored exception is neither a success nor a failure.
\* Counting such exceptions since the last other call makes the states after them distinct, so that they are checked.
EXTENDS Naturals
CONSTANT MaxIgnored
VARIABLES state, ignored

Init == state = "CLOSED" /\ ignored = 0

Succeed == state # "OPEN" /\ state' = "CLOSED" /\ ignored' = 0
Fail == state # "OPEN" /\ state' = "OPEN" /\ ignored' = 0
ThrowIgnored == state # "OPEN" /\ ignored' = ignored + 1 /\ UNCHANGED state
HalfOpen == state = "OPEN" /\ state' = "HALF_OPEN" /\ UNCHANGED ignored

Next == Succeed \/ Fail \/ HalfOpen \/ ThrowIgnored
Bounds == ignored <= MaxIgnored
====
