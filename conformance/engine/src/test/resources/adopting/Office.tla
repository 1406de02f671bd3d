---- MODULE Office ----
\* Small actions that use common specification idioms.
EXTENDS Naturals, FiniteSets
CONSTANT Rooms
VARIABLES open, coin, clock

Init == open \in (SUBSET Rooms \ {{}}) /\ coin = "none" /\ clock = 0

Tick == clock < 2 /\ clock' = clock + 1
Toss == coin' \in {"heads", "tails"} /\ UNCHANGED open
Close(r) == open' = open \ {r} /\ UNCHANGED coin
Reopen == open = {} /\ open' = {CHOOSE r \in Rooms : TRUE} /\ UNCHANGED coin

\* A state-dependent quantifier under a guard, conjoined with a step that all actions share.
Next ==
  /\ Cardinality(open) <= Cardinality(Rooms)
  /\ \/ \E r \in open : Close(r)
     \/ Toss
     \/ Reopen
  /\ Tick
Spec == Init /\ [][Next]_<<open, coin, clock>>
====
