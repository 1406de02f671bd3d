---- MODULE Lock ----
CONSTANT Clients
VARIABLE holders
Init == holders = {}
Acquire(c) == holders = {} /\ holders' = holders \union {c}
Release(c) == c \in holders /\ holders' = holders \ {c}
Next == \E c \in Clients : Acquire(c) \/ Release(c)
Spec == Init /\ [][Next]_holders
MutualExclusion == \A c, d \in holders : c = d
====
