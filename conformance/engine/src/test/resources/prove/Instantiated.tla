---- MODULE Instantiated ----
\* The module Expressions instantiates this one, with substitutions for its names.
EXTENDS Integers
CONSTANT Set
VARIABLES v, w
Sum == v + w
Next1 == v - 1
Grows == v' > v
Larger(n) == n > w
Chosen == {e \in Set : v > 0}
Local == LET n == v * 2 IN n + w
Same == UNCHANGED <<v, w>>
====
