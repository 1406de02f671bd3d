---- MODULE Untyped ----
\* No invariant gives these variables a type, and their initial values have narrower types than later ones.
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS Nodes, None
VARIABLES turn, table, groups, queue, pair
vars == <<turn, table, groups, queue, pair>>

Set(target, value) == target = value

Init == Set(turn, None) /\ table = <<>> /\ groups = {} /\ queue = <<>> /\ pair = <<0, None>>

Tick ==
  /\ turn' = IF turn = None THEN 0 ELSE IF turn < 1 THEN turn + 1 ELSE None
  /\ UNCHANGED <<table, groups, queue, pair>>
Insert(p) == Set(table', (p :> turn) @@ table) /\ UNCHANGED <<turn, groups, queue, pair>>
Form(S) ==
  /\ 2 * Cardinality(S) > Cardinality(Nodes) /\ S \notin groups /\ Cardinality(groups) < 2
  /\ groups' = groups \cup {S}
  /\ UNCHANGED <<turn, table, queue, pair>>
Fill == turn # None /\ queue' = [i \in 1 .. (turn + 1) |-> i] /\ UNCHANGED <<turn, table, groups, pair>>
Pop == queue # <<>> /\ queue' = Tail(queue) /\ UNCHANGED <<turn, table, groups, pair>>
Point(p) == (\A S \in groups : p \in S) /\ pair' = [pair EXCEPT ![2] = p] /\ UNCHANGED <<turn, table, groups, queue>>

Next == Tick \/ Fill \/ Pop \/ (\E p \in Nodes : Insert(p) \/ Point(p)) \/ \E S \in SUBSET Nodes : Form(S)
Spec == Init /\ [][Next]_vars
====
