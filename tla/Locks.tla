-------------------------------- MODULE Locks --------------------------------
(***************************************************************************)
(* One lock at one member: how its threads queue, are granted the lock,    *)
(* give up, lose it and close it.  A lock is an election, and each holder  *)
(* gets a term of its own, so the fence of Elections also separates the    *)
(* threads of one member.  An asynchronous request counts as a thread.     *)
(* Java: LockMachine.                                                      *)
(*                                                                         *)
(* `claim` and `candidate` abstract the entry of Ownership: a term that is *)
(* to end stays until its work has ended, or the drain timeout, and no new *)
(* term begins before that work has ended.                                 *)
(*                                                                         *)
(* Left out: other members, which Elections excludes; the order among      *)
(* members, which is that of WaitQueue.                                    *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Threads, Nobody

VARIABLES
  pc,         \* each thread: "idle", "waiting" or "holding"
  queue,      \* the waiting threads, in order of arrival
  trying,     \* the waiters that called tryAcquire, and wait for only one transaction
  asked,      \* the trying threads whose call began before the latest transaction
  holder,
  told,       \* whether the holder was notified that the lock is lost
  candidate,  \* whether the member campaigns
  claim,      \* "free", "held", or "ending"
  fences,     \* the threads that were given a fence for the current term
  stopped     \* whether the member is leaving, closed, or in a terminal state

vars == <<pc, queue, trying, asked, holder, told, candidate, claim, fences, stopped>>

Waiters == {queue[i] : i \in DOMAIN queue}
Ended == IF claim = "held" THEN "ending" ELSE claim

Init ==
  /\ pc = [t \in Threads |-> "idle"]
  /\ queue = <<>>
  /\ trying = {}
  /\ asked = {}
  /\ holder = Nobody
  /\ told = FALSE
  /\ candidate = FALSE
  /\ claim = "free"
  /\ fences = {}
  /\ stopped = FALSE

Enters(t) ==
  /\ pc[t] = "idle"
  /\ ~stopped
  /\ pc' = [pc EXCEPT ![t] = "waiting"]
  /\ queue' = Append(queue, t)
  /\ candidate' = TRUE
  /\ UNCHANGED <<asked, holder, told, claim, fences, stopped>>

Removes(gone) ==
  /\ pc' = [t \in Threads |-> IF t = holder' THEN "holding" ELSE IF t \in gone THEN "idle" ELSE pc[t]]
  /\ queue' = SelectSeq(queue, LAMBDA t : t \notin gone)
  /\ trying' = trying \ gone
  /\ asked' = asked \ gone
  /\ candidate' = (queue' # <<>> \/ holder' # Nobody)

Dismisses(gone) ==
  /\ UNCHANGED <<holder, told, fences>>
  /\ Removes(gone)
  /\ claim' = IF candidate' THEN claim ELSE Ended

Request(t) ==
  /\ Enters(t)
  /\ UNCHANGED trying

(* Models tryAcquire, which returns at once if a thread of this member holds the lock. *)
Try(t) ==
  /\ holder = Nobody
  /\ Enters(t)
  /\ trying' = trying \cup {t}

(* A transaction for the trying threads begins, with a fresh read version. *)
Ask ==
  /\ trying # {}
  /\ asked' = trying
  /\ UNCHANGED <<pc, queue, trying, holder, told, candidate, claim, fences, stopped>>

(* The transaction of Ask found another member holding the lock, or next in line. *)
Busy ==
  /\ asked # {}
  /\ Dismisses(asked)
  /\ UNCHANGED stopped

Unavailable ==
  /\ trying # {}
  /\ Dismisses(trying)
  /\ UNCHANGED stopped

Grant ==
  /\ claim = "held"
  /\ holder = Nobody
  /\ queue # <<>>
  /\ holder' = Head(queue)
  /\ Removes(trying \cup {holder'})
  /\ fences' = fences \cup {holder'}
  /\ UNCHANGED <<told, claim, stopped>>

(* A waiter gives up after a timeout, an interrupt or a cancellation. *)
Withdraw(t) ==
  /\ t \in Waiters
  /\ Dismisses({t})
  /\ UNCHANGED stopped

(* The holder closes the lock, or gives up before it learns of the grant.  This happens before *)
(* its call returns, so it may ask again at once.  The term ends even if other threads wait.   *)
Close(t) ==
  /\ holder = t
  /\ pc' = [pc EXCEPT ![t] = "idle"]
  /\ holder' = Nobody
  /\ told' = FALSE
  /\ candidate' = (queue # <<>>)
  /\ claim' = Ended
  /\ UNCHANGED <<queue, trying, asked, fences, stopped>>

Elected ==
  /\ candidate
  /\ claim = "free"
  /\ holder = Nobody
  /\ claim' = "held"
  /\ UNCHANGED <<pc, queue, trying, asked, holder, told, candidate, fences, stopped>>

(* The lease expires, or the member leaves. *)
Lose ==
  /\ claim = "held"
  /\ claim' = "ending"
  /\ told' = (holder # Nobody)
  /\ UNCHANGED <<pc, queue, trying, asked, holder, candidate, fences, stopped>>

(* The term ends.  If a thread still holds the lock, the drain timed out or another member won. *)
Vacate ==
  /\ claim = "ending"
  /\ claim' = "free"
  /\ fences' = {}
  /\ UNCHANGED <<pc, queue, trying, asked, holder, told, candidate, stopped>>

Stop ==
  /\ stopped' = TRUE
  /\ Dismisses(Waiters)

(* The application asks the member to join again. *)
Resume ==
  /\ stopped
  /\ stopped' = FALSE
  /\ UNCHANGED <<pc, queue, trying, asked, holder, told, candidate, claim, fences>>

Next ==
  \/ \E t \in Threads : Request(t) \/ Try(t) \/ Withdraw(t) \/ Close(t)
  \/ Ask \/ Busy \/ Unavailable \/ Grant \/ Elected \/ Lose \/ Vacate \/ Stop \/ Resume

Spec == Init /\ [][Next]_vars

(* Grant is strongly fair: not every term is lost before it is granted. *)
FairSpec ==
  /\ Spec
  /\ SF_vars(Grant) /\ WF_vars(Elected) /\ WF_vars(Vacate)
  /\ \A t \in Threads : WF_vars(Close(t))

-----------------------------------------------------------------------------

(* At most one thread holds the lock, even after the lock is lost. *)
OneThreadHolds == Cardinality({t \in Threads : pc[t] = "holding"}) <= 1

(* While a thread holds the lock, no other thread has a fence of the current term. *)
OnlyTheHoldersFencePasses == holder # Nobody => fences \subseteq {holder}

(* The holder is notified if and only if its term is ending or has ended. *)
LossIsTold == holder # Nobody => (told <=> claim # "held")

(* If no thread waits or holds, the member neither campaigns nor keeps its term. *)
NoLockIsLeftBehind ==
  (\A t \in Threads : pc[t] = "idle") => queue = <<>> /\ holder = Nobody /\ ~candidate /\ claim # "held"

(* The lock is granted to the thread that has waited longest, and the other waiters *)
(* keep their order.                                                                *)
NoThreadOvertakes ==
  [][holder = Nobody /\ holder' # Nobody =>
       <<holder'>> \o queue' = SelectSeq(queue, LAMBDA t : t = holder' \/ t \notin trying)
         /\ holder' = Head(queue)]_vars

(* `tryAcquire()` never waits while a thread of the same member holds the lock. *)
NoTryWaitsForTheHolder == holder # Nobody => trying = {}

(* A transaction that began before a call of `tryAcquire()` never answers it with *)
(* "busy".                                                                        *)
NoTryGetsAStaleAnswer == [][Busy => trying \ asked \subseteq trying']_vars

(* Every wait eventually ends, if holders close the lock and the member keeps being *)
(* elected.                                                                         *)
EveryWaiterIsServed == \A t \in Threads : pc[t] = "waiting" ~> pc[t] # "waiting"

-----------------------------------------------------------------------------
(* Not proved: TLC checks small instances. *)

THEOREM Nobody \notin Threads /\ Spec =>
  /\ []OneThreadHolds
  /\ []OnlyTheHoldersFencePasses
  /\ []LossIsTold
  /\ []NoLockIsLeftBehind
  /\ []NoTryWaitsForTheHolder
  /\ NoThreadOvertakes
  /\ NoTryGetsAStaleAnswer

THEOREM Nobody \notin Threads /\ FairSpec => EveryWaiterIsServed

=============================================================================
