---- MODULE Bulkhead ----
\* A Failsafe bulkhead: a semaphore with a queue. The variables count calls, so that states with different histories are
\* checked separately. Leaves out the order of the queue.
EXTENDS Naturals
CONSTANTS MaxRequests, MaxTimeouts
VARIABLES requested, granted, released, timeouts
Permits == 2
Free == granted - released < Permits

Init == requested = 0 /\ granted = 0 /\ released = 0 /\ timeouts = 0

TryAcquire == Free /\ requested' = requested + 1 /\ granted' = granted + 1 /\ UNCHANGED <<released, timeouts>>
Enqueue == ~Free /\ requested' = requested + 1 /\ UNCHANGED <<granted, released, timeouts>>
TimeOut == ~Free /\ timeouts' = timeouts + 1 /\ UNCHANGED <<requested, granted, released>>
Release ==
  /\ released < granted /\ released' = released + 1
  /\ granted' = IF granted < requested THEN granted + 1 ELSE granted
  /\ UNCHANGED <<requested, timeouts>>

Next == TryAcquire \/ Enqueue \/ TimeOut \/ Release
WithinLimit == granted - released <= Permits
Bounds == requested <= MaxRequests /\ timeouts <= MaxTimeouts
====
