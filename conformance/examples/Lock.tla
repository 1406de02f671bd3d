---- MODULE Lock ----
CONSTANT Clients
VARIABLE holder
Init == holder = "none"
Acquire(c) == holder = "none" /\ holder' = c
Release(c) == holder = c /\ holder' = "none"
Next == \E c \in Clients : Acquire(c) \/ Release(c)
Spec == Init /\ [][Next]_holder
====
