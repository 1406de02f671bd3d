---- MODULE FileLocks ----
\* Each lock covers two bytes of a file, and locks must not overlap.
EXTENDS Naturals
CONSTANT Offsets
VARIABLE locked
Init == locked = {}
Lock(at) == (\A other \in locked : other > at + 1 \/ at > other + 1) /\ locked' = locked \union {at}
Unlock(at) == at \in locked /\ locked' = locked \ {at}
Next == \E at \in Offsets : Lock(at) \/ Unlock(at)
Spec == Init /\ [][Next]_locked
====
