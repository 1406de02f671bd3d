---- MODULE Cache ----
\* A Guava cache and its asMap() view, which follows the contract of ConcurrentMap. Leaves out eviction and expiry.
EXTENDS FiniteSets
CONSTANTS Methods, \* "compute", "computeIfPresent"
          Outcomes \* What a remapping function does: it returns a value, returns "null", or "throws".
VARIABLES entries, size, given, result \* The argument of the last step's remapping function, and that step's result.
Keys == {"a", "b"}
Values == {"x", "y"}

Init == entries = [k \in Keys |-> "null"] /\ size = 0 /\ given = "none" /\ result = "none"
Store(k, v) == entries' = [entries EXCEPT ![k] = v] /\ size' = Cardinality({j \in Keys : entries'[j] # "null"})

Load(k, v) == result' = (IF entries[k] = "null" THEN v ELSE entries[k]) /\ Store(k, result') /\ given' = "none"
Remove(k) == result' = entries[k] /\ Store(k, "null") /\ given' = "none"
Remap(method, k, outcome) ==
  LET skipped == method = "computeIfPresent" /\ entries[k] = "null"
  IN /\ given' = IF skipped THEN "none" ELSE entries[k]
     /\ result' = IF skipped THEN "null" ELSE outcome
     /\ Store(k, IF result' = "throws" THEN entries[k] ELSE result')

Next == \E k \in Keys :
  \/ \E v \in Values : Load(k, v)
  \/ Remove(k)
  \/ \E method \in Methods, outcome \in Outcomes : Remap(method, k, outcome)
====
