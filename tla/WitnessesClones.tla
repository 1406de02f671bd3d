--------------------------- MODULE WitnessesClones ---------------------------
(* Situations (as in Witnesses) of a machine that was cloned while it ran. *)
EXTENDS ClonedMachines

\* A cloned machine sends a heartbeat first, and the original gives up.
CloneReplacesOriginal ==
  /\ running[First] /\ ~running'[First] /\ Claims(First)
  /\ owner[First] = Second /\ Claims(Second) /\ State(Second) = "Active"

\* A clone resigns as primary before the first heartbeat of either; the original learns it from
\* its own.
OriginalLearnsThatCloneResigned ==
  /\ owner[First] = Either /\ owner'[First] = First
  /\ Claims(First) /\ ~Claims(First)'

=============================================================================
