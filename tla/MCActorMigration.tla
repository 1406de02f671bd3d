-------------------------- MODULE MCActorMigration --------------------------
(* Bounds and symmetry for TLC; nothing here changes what the protocol does. *)
EXTENDS ActorProperties, MCClusterMembership

CONSTANT MaxEpoch

ASSUME MaxEpoch \in Nat

ActorBounds == Bounds /\ \A a \in Actors : epoch[a] <= MaxEpoch

(* Sound only if all actors are interchangeable.  That is not an ASSUME, because  *)
(* the proofs would rely on it.  Keep the union outermost: TLC ignores a symmetry *)
(* that has fewer permutations than its outermost operator has arguments.         *)
ActorSymmetry ==
  Symmetry \cup
    IF Releasable \in {{}, Actors} /\ Forgettable \in {{}, Actors}
    THEN Permutations(Actors)
    ELSE Assert(FALSE, "ActorSymmetry needs Releasable and Forgettable to be {} or Actors")

=============================================================================
