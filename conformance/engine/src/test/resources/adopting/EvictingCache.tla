---- MODULE EvictingCache ----
\* A cache of limited size. The implementation chooses which entry to evict.
EXTENDS FiniteSets, Naturals
CONSTANTS Keys, Values, Size, None
VARIABLE entries

Held == {k \in Keys : entries[k] # None}

Init == entries = [k \in Keys |-> None]

\* A put overwrites an entry, uses a free slot, or evicts another entry.
Put(k, v) ==
  /\ v # entries[k]
  /\ IF k \in Held \/ Cardinality(Held) < Size
     THEN entries' = [entries EXCEPT ![k] = v]
     ELSE \E old \in Held : entries' = [entries EXCEPT ![old] = None, ![k] = v]

\* Under memory pressure, any entry may be evicted.
Shrink(k) ==
  /\ k \in Held
  /\ entries' = [entries EXCEPT ![k] = None]

Next ==
  \/ \E k \in Keys, v \in Values : Put(k, v)
  \/ \E k \in Held : Shrink(k)
Spec == Init /\ [][Next]_entries

FitsIn == Cardinality(Held) <= Size
====
