---- MODULE Faults ----
\* Formulas that TLC by itself gets wrong. CorrectionsTest says which of them hold.
EXTENDS Integers, FiniteSets, Sequences
VARIABLE x

Init == x = 0
Count == x < 3 /\ x' = x + 1
Spec == Init /\ [][Count]_x
FairSpec == Spec /\ WF_x(Count)

None == {n \in {1} : x < 0}
EmptyPartsCount == [None -> {"read"}] # [None -> {"write"}]
SetsAreJudgedRightly ==
  /\ [{1} -> None] = [{2} -> None] /\ [Nat -> None] = [Int -> None] /\ [None -> Nat] = [None -> None]
  /\ [None -> None] # [{1} -> None] /\ [{1} -> Nat] # [{2} -> Nat] /\ [{1} -> {1}] # [{1} -> {2}]
  /\ [{1} -> SUBSET Nat] = [{1} -> SUBSET Nat] /\ [{1} -> [{1} -> Nat]] = [{1} -> [{1} -> Nat]]
  /\ IsFiniteSet([None -> Nat]) /\ IsFiniteSet([Nat -> {1, 1}]) /\ IsFiniteSet(Seq(None))
  /\ IsFiniteSet(None \X Nat) /\ IsFiniteSet([a : None, b : Nat])
  /\ ~IsFiniteSet([{1} -> Nat]) /\ ~IsFiniteSet([Nat -> {1, 2}]) /\ ~IsFiniteSet(Seq({1})) /\ ~IsFiniteSet({1} \X Nat)

NeverNegative == [](~~[](x >= 0))
FalseLeadsAnywhere == FALSE ~> x = 7
ProductReachesSix == <>(2 * x = 6)
AlwaysSmall == [](~~[](x < 2))
FairlyReachesSeven == ((\A i \in 1..32 : SF_x(Count)) => <>(x = 7)) /\ <>(x = 0)

\* Broken cannot be evaluated in the state from which Count leads to x = 2.
Broken == x = 1 /\ x' = Head(<<>>)
BrokenInside == x < 5 /\ (Count \/ Broken)
BrokenBeside == Count \/ Broken
Small == x < 2
Undefined == x < 2 \/ Tail(<<>>) = x
UndefinedAtOnce == <>(Head(<<>>) = x)

\* A set that takes long to sort, bound once for all workers.
Size == 12000
Pairs == x \in {<<i, {}>> : i \in 1..8}
Put(set, i) == x[2] = {} /\ x' = <<i, set>>
PutAny(set) == \E i \in {x[1]} : Put(set, i)
PutUnsorted == PutAny({Size + 1 - i : i \in 1..Size})
SetIsIntact == x[2] \in {{}, 1..Size}
Mark == x[2] = {} /\ x' = <<x[1], {1}>>
Marking == Pairs /\ [][Mark]_x
BoundSetIsIntact == \A set \in {{Size + 1 - i : i \in 1..Size}} : <>[](x[2] = {} \/ set = Cardinality(x[2])..Size)
====
