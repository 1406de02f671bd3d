---- MODULE Fifo ----
\* A bounded first-in, first-out queue.
EXTENDS Naturals, Sequences
CONSTANTS Items, Size
VARIABLE held
Init == held = <<>>
Put(i) == Len(held) < Size /\ held' = Append(held, i)
Take == held # <<>> /\ held' = Tail(held)
Next == Take \/ \E i \in Items : Put(i)
Spec == Init /\ [][Next]_held
====
