---- MODULE Expressions ----
\* The variables, one of each type, and the definitions that the expressions of ExpressionsTest use.
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS Nodes, None, Home, Away, Limit
VARIABLES n, b, node, word, pair, entry, members, numbers, count, seen, grid, entries, links, flags, log, trail, size, x0, value
VARIABLES maybe, slots, options

TypeOK ==
  /\ n \in Int
  /\ b \in BOOLEAN
  /\ node \in Nodes \cup {None}
  /\ word \in {"a", "b", "c"}
  /\ pair \in Int \X Nodes
  /\ entry \in [at: Int, by: Nodes, ok: BOOLEAN]
  /\ members \in SUBSET Nodes
  /\ numbers \subseteq Int
  /\ count \in [Nodes -> Int]
  /\ seen \in [Nodes -> SUBSET Nodes]
  /\ grid \in [Nodes -> [Nodes -> Int]]
  /\ entries \in [Nodes -> [at: Int, ok: BOOLEAN]]
  /\ links \subseteq Nodes \X Nodes
  /\ flags \in [Nodes \X {1, 2} -> BOOLEAN]
  /\ log \in Seq(Int)
  /\ trail \in [Nodes -> Seq([at: Int, by: Nodes])]
  /\ size \in Int
  /\ x0 \in Int
  /\ value \in Int
  /\ maybe \in Int \cup {None}
  /\ slots \in [Nodes -> [at: Int] \cup {None}]
  /\ options \subseteq Int \cup {None}

\* Definitions that the expressions use.
Rest == Nodes \ {Home}
Next1 == n + 1
Max(i, j) == IF i > j THEN i ELSE j
Apply(Op(_), i) == Op(i)
Twice(Op(_), i) == Op(Op(i))
Fold2(Op(_, _), i, j, k) == Op(Op(i, j), k)
ForAll(S, P(_)) == \A e \in S : P(e)
Exists(S, P(_)) == \E e \in S : P(e)
Image(S, Op(_)) == {Op(e) : e \in S}
Double(i) == 2 * i
Changed == n' > n
RECURSIVE Sum(_)
Sum(i) == IF i = 0 THEN 0 ELSE i + Sum(i - 1)
RECURSIVE IsEven(_)
IsEven(i) == i = 0 \/ (i # 1 /\ (IsEven(i - 2) \/ IsEven(i - 2)))
Owner(p) == IF p \in members THEN Home ELSE None
Inner == INSTANCE Instantiated WITH Set <- Nodes, v <- n, w <- count[Home]
Of(i) == INSTANCE Instantiated WITH Set <- {Home}, v <- i, w <- n

Init ==
  /\ b \in BOOLEAN
  /\ n = IF b THEN 5 ELSE -4
  /\ node = IF b THEN Home ELSE None
  /\ word = "a"
  /\ pair = <<2, Home>>
  /\ entry = [at |-> 7, by |-> Home, ok |-> b]
  /\ members = IF b THEN {Home} ELSE {}
  /\ numbers = {-1, 0, 3}
  /\ count = [p \in Nodes |-> IF p = Home THEN 2 ELSE -3]
  /\ seen = [p \in Nodes |-> Nodes \ {p}]
  /\ grid = [p \in Nodes |-> [q \in Nodes |-> IF p = q THEN 1 ELSE IF q = Home THEN 4 ELSE -2]]
  /\ entries = [p \in Nodes |-> [at |-> IF p = Home THEN 0 ELSE 6, ok |-> p = Home]]
  /\ links = {link \in Nodes \X Nodes : link[1] = Home}
  /\ flags = [at \in Nodes \X {1, 2} |-> at[2] = 1]
  /\ log = IF b THEN <<4, 5, 4>> ELSE <<>>
  /\ trail = [p \in Nodes |-> IF p = Home THEN <<[at |-> 1, by |-> Away]>> ELSE <<>>]
  /\ size = 6
  /\ x0 = 2
  /\ value = 0
  /\ maybe = IF b THEN 3 ELSE None
  /\ slots = [p \in Nodes |-> IF p = Home THEN [at |-> 2] ELSE None]
  /\ options = IF b THEN {None, 1} ELSE {2}

\* Each variable changes.
Move ==
  /\ b' = ~b
  /\ n' = n + 1
  /\ node' = Away
  /\ word' = "b"
  /\ pair' = <<-2, node'>>
  /\ entry' = [entry EXCEPT !.at = @ - 9]
  /\ members' = Rest
  /\ numbers' = {n}
  /\ count' = [count EXCEPT ![Home] = @ + 5]
  /\ seen' = [p \in Nodes |-> {p}]
  /\ grid' = [grid EXCEPT ![Home][Home] = 8]
  /\ entries' = [entries EXCEPT ![Home].at = 3]
  /\ links' = {}
  /\ flags' = [at \in Nodes \X {1, 2} |-> at[1] = Home]
  /\ log' = Append(log, 9)
  /\ trail' = [trail EXCEPT ![Away] = trail[Home]]
  /\ size' = 1
  /\ x0' = 0
  /\ maybe' = IF b THEN None ELSE 0
  /\ slots' = [slots EXCEPT ![Home] = None, ![Away] = [at |-> n]]
  /\ options' = options \cup {maybe}
====
