-------------------------------- MODULE Locks --------------------------------
(***************************************************************************)
(* One lock at one member: how its threads queue, are granted the lock,    *)
(* give up, lose it and close it.  A lock is an election, and each holder  *)
(* gets a term of its own, so the fence of Elections also separates the    *)
(* threads of one member.  Java: LockQueue.                                *)
(*                                                                         *)
(* `claim` and `candidate` abstract the entry of Ownership: a term that is *)
(* to end stays until its work has ended, or the drain timeout, and no new *)
(* term begins before that work has ended.                                 *)
(*                                                                         *)
(* Left out: other members, which Elections excludes; the order among      *)
(* members, which is a matter of timing (LockTurns).                       *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Threads, Nobody

VARIABLES
  pc,         \* each thread: "idle", "waiting", "holding", or "gaveUp" until the queue has noticed
  queue,      \* the waiters, first come first
  holder,     \* to whom the lock is granted; the thread may not know yet
  told,       \* whether the holder was notified that the lock is lost
  candidate,  \* whether the member campaigns
  claim,      \* "free", "held", or "ending"
  fences,     \* the threads that were given a fence of the term that the store has
  stopped     \* whether the member is closed, or in a terminal state

vars == <<pc, queue, holder, told, candidate, claim, fences, stopped>>

Waiters == {queue[i] : i \in DOMAIN queue}
Without(t) == SelectSeq(queue, LAMBDA other : other # t)
Ended == IF claim = "held" THEN "ending" ELSE claim

Init ==
  /\ pc = [t \in Threads |-> "idle"]
  /\ queue = <<>>
  /\ holder = Nobody
  /\ told = FALSE
  /\ candidate = FALSE
  /\ claim = "free"
  /\ fences = {}
  /\ stopped = FALSE

Request(t) ==
  /\ pc[t] = "idle"
  /\ ~stopped
  /\ pc' = [pc EXCEPT ![t] = "waiting"]
  /\ queue' = Append(queue, t)
  /\ candidate' = TRUE
  /\ UNCHANGED <<holder, told, claim, fences, stopped>>

Grant ==
  /\ claim = "held"
  /\ holder = Nobody
  /\ queue # <<>>
  /\ holder' = Head(queue)
  /\ queue' = Without(holder')
  /\ fences' = fences \cup {holder'}
  /\ UNCHANGED <<pc, told, candidate, claim, stopped>>

(* The grant reaches the thread outside the owner's lock, so GiveUp may come between. *)
Wake(t) ==
  /\ pc[t] = "waiting"
  /\ holder = t
  /\ pc' = [pc EXCEPT ![t] = "holding"]
  /\ UNCHANGED <<queue, holder, told, candidate, claim, fences, stopped>>

(* A timeout or an interrupt. *)
GiveUp(t) ==
  /\ pc[t] = "waiting"
  /\ pc' = [pc EXCEPT ![t] = "gaveUp"]
  /\ UNCHANGED <<queue, holder, told, candidate, claim, fences, stopped>>

Withdraw(t) ==
  /\ pc[t] = "gaveUp"
  /\ holder # t
  /\ pc' = [pc EXCEPT ![t] = "idle"]
  /\ queue' = Without(t)
  /\ candidate' = (queue' # <<>> \/ holder # Nobody)
  /\ claim' = IF candidate' THEN claim ELSE Ended
  /\ UNCHANGED <<holder, told, fences, stopped>>

(* The holder closes, or a grant finds that its thread gave up.  The term ends even if other threads wait. *)
Close(t) ==
  /\ holder = t
  /\ pc[t] \in {"holding", "gaveUp"}
  /\ pc' = [pc EXCEPT ![t] = "idle"]
  /\ holder' = Nobody
  /\ told' = FALSE
  /\ candidate' = (queue # <<>>)
  /\ claim' = Ended
  /\ UNCHANGED <<queue, fences, stopped>>

Elected ==
  /\ candidate
  /\ claim = "free"
  /\ holder = Nobody
  /\ ~stopped
  /\ claim' = "held"
  /\ UNCHANGED <<pc, queue, holder, told, candidate, fences, stopped>>

(* The lease expires, or the member leaves. *)
Lose ==
  /\ claim = "held"
  /\ claim' = "ending"
  /\ told' = (holder # Nobody)
  /\ UNCHANGED <<pc, queue, holder, candidate, fences, stopped>>

(* With a holder: after the drain timeout, or because another member took the election. *)
Vacate ==
  /\ claim = "ending"
  /\ claim' = "free"
  /\ fences' = {}
  /\ UNCHANGED <<pc, queue, holder, told, candidate, stopped>>

Stop ==
  /\ ~stopped
  /\ stopped' = TRUE
  /\ pc' = [t \in Threads |-> IF t \in Waiters THEN "idle" ELSE pc[t]]
  /\ queue' = <<>>
  /\ candidate' = (holder # Nobody)
  /\ claim' = Ended
  /\ told' = (holder # Nobody)
  /\ UNCHANGED <<holder, fences>>

Next ==
  \/ \E t \in Threads : Request(t) \/ Wake(t) \/ GiveUp(t) \/ Withdraw(t) \/ Close(t)
  \/ Grant \/ Elected \/ Lose \/ Vacate \/ Stop

(* Grant is strongly fair: not every term is lost before it is granted. *)
Spec ==
  /\ Init /\ [][Next]_vars
  /\ SF_vars(Grant) /\ WF_vars(Elected) /\ WF_vars(Vacate)
  /\ \A t \in Threads : WF_vars(Wake(t)) /\ WF_vars(Withdraw(t)) /\ WF_vars(Close(t))

-----------------------------------------------------------------------------
(* Also after the lock is lost: the next thread waits until the holder has closed it. *)
OneThreadHolds == Cardinality({t \in Threads : pc[t] = "holding"}) <= 1

OnlyTheHoldersFencePasses == holder # Nobody => fences \subseteq {holder}

LossIsTold == holder # Nobody => (told <=> claim # "held")

NoLockIsLeftBehind ==
  (\A t \in Threads : pc[t] = "idle") => queue = <<>> /\ holder = Nobody /\ ~candidate /\ claim # "held"

(* No thread that came later is granted the lock before one that still waits. *)
NoThreadOvertakes ==
  [][holder = Nobody /\ holder' # Nobody => queue = <<holder'>> \o queue']_vars

EveryWaiterIsServed == \A t \in Threads : pc[t] = "waiting" ~> pc[t] # "waiting"

=============================================================================
