---- MODULE Pool ----
\* The counts of a GenericObjectPool of Commons Pool that does not block when it is exhausted.
\* Leaves out validation, eviction and concurrent borrowers.
EXTENDS Integers
CONSTANT MayReplace \* Whether the pool may replace an invalidated object although nobody waits for one.
VARIABLES active, idle, maxIdle
MaxTotal == 3

Init == active = 0 /\ idle = 0 /\ maxIdle = 2
OneMoreIdle == IF maxIdle < 0 \/ idle < maxIdle THEN idle + 1 ELSE idle

Borrow == active < MaxTotal /\ active' = active + 1 /\ idle' = (IF idle > 0 THEN idle - 1 ELSE 0) /\ UNCHANGED maxIdle
Return == active > 0 /\ active' = active - 1 /\ idle' = OneMoreIdle /\ UNCHANGED maxIdle
Invalidate ==
  /\ active > 0 /\ active' = active - 1 /\ UNCHANGED maxIdle
  /\ idle' \in IF MayReplace THEN {idle, OneMoreIdle} ELSE {idle}
Add == idle' = (IF active + idle < MaxTotal THEN OneMoreIdle ELSE idle) /\ UNCHANGED <<active, maxIdle>>
RemoveIdleLimit == maxIdle' = -1 /\ UNCHANGED <<active, idle>>

Next == Borrow \/ Return \/ Invalidate \/ Add \/ RemoveIdleLimit
WithinLimits == active + idle <= MaxTotal /\ (maxIdle >= 0 => idle <= maxIdle)
====
