---- MODULE Recursive ----
\* One guard cannot be translated.
EXTENDS Integers
VARIABLE x

RECURSIVE Sum(_)
Sum(i) == IF i = 0 THEN 0 ELSE i + Sum(i - 1)

Raise == Sum(x) < 3 /\ x' = x + 1
Reset == x > 0 /\ x' = 0
Spec == x = 0 /\ [][Raise \/ Reset]_x
====
