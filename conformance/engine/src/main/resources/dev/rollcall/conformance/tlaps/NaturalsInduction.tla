---- MODULE NaturalsInduction ----
\* Only the names of the theorems in the TLAPS module of this name, so that proofs that cite them parse.
EXTENDS Integers
DownwardNatInduction == TRUE  FiniteNatInductiveDef == TRUE  FiniteNatInductiveDefType == TRUE
FiniteNatInductiveUnique == TRUE  GeneralNatInduction == TRUE  NatInduction == TRUE  NatInductiveDef == TRUE
NatInductiveDefType == TRUE  NatInductiveUnique == TRUE  RecursiveFcnOfNat == TRUE  RecursiveFcnOfNatType == TRUE
RecursiveFcnOfNatUnique == TRUE  SmallestNatural == TRUE
====
