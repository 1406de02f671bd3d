---------------------------- MODULE WorkerFence ----------------------------
(***************************************************************************)
(* The fences of an actor's workers within one epoch.  A member that       *)
(* regains its lease opens a new worker, while a thread of the closed one  *)
(* may still write.  The placement is unchanged, so it cannot tell them    *)
(* apart.  The member therefore revokes the old fence in memory, and then  *)
(* commits a barrier: a transaction that stores nothing, but conflicts     *)
(* with every earlier read of the placement.  Java: WorkerFences.          *)
(*                                                                         *)
(* Left out: other epochs, which FencePassesOne covers; a barrier with an  *)
(* unknown outcome, which is repeated, and at worst causes a conflict.     *)
(***************************************************************************)
EXTENDS Naturals

CONSTANT MaxWorkers

VARIABLES
  latest,      \* The number of the latest worker that was opened.
  revoked,     \* The fences up to this number are revoked.
  barred,      \* The latest worker when the last barrier committed.
  (* Sets of workers.  Each has at most one open transaction. *)
  reading,     \* The transaction has read the placement.
  checked,     \* Its fence has passed.
  conflicting  \* A barrier has committed since that read.

member == <<latest, revoked, barred>>
writes == <<reading, checked, conflicting>>
vars   == <<member, writes>>

Init == latest = 1 /\ revoked = 0 /\ barred = 0 /\ reading = {} /\ checked = {} /\ conflicting = {}

Revoke == revoked' = latest /\ UNCHANGED <<latest, barred, writes>>

Barrier ==
  /\ revoked = latest
  /\ barred' = latest
  /\ conflicting' = reading
  /\ UNCHANGED <<latest, revoked, reading, checked>>

Open ==
  /\ latest < MaxWorkers
  /\ barred = latest
  /\ latest' = latest + 1
  /\ UNCHANGED <<revoked, barred, writes>>

Read(w) == reading' = reading \cup {w} /\ UNCHANGED <<member, checked, conflicting>>

Check(w) ==
  /\ w \in reading
  /\ w > revoked
  /\ checked' = checked \cup {w}
  /\ UNCHANGED <<member, reading, conflicting>>

Ends(w) == reading' = reading \ {w} /\ checked' = checked \ {w} /\ conflicting' = conflicting \ {w} /\ UNCHANGED member

MayCommit(w) == w \in (reading \cap checked) \ conflicting

Commit(w) == MayCommit(w) /\ Ends(w)
Abort(w)  == ~MayCommit(w) /\ Ends(w)

Next == Revoke \/ Barrier \/ Open \/ \E w \in 1..latest : Read(w) \/ Check(w) \/ Commit(w) \/ Abort(w)

Spec == Init /\ [][Next]_vars

(* Within one epoch, only the latest worker's fenced writes commit, even if an earlier *)
(* worker's fence was checked before.                                                  *)
ClosedWorkersAreFenced == [][\A w \in 1..latest : Commit(w) => w = latest]_vars

(* Not proved: TLC checks a small instance. *)
THEOREM Spec => ClosedWorkersAreFenced

=============================================================================
