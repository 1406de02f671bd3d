---------------------------- MODULE LostCommits ----------------------------
(***************************************************************************)
(* A store that loses its last commits under running members, as after     *)
(* FoundationDB's force_recovery_with_data_loss.  The other modules assume *)
(* that this never happens, and their safety properties do not survive it. *)
(* A member can see the loss only in its own heartbeat counter.  It then   *)
(* gives up its incarnation, as in NodeRecover, so the cluster converges.  *)
(* Java: ProcessState.mayHaveSent, RecoverTask.                            *)
(*                                                                         *)
(* One actor stands for all that a member holds.  Left out: leases, the    *)
(* steps of a join, and clones, whose counter is higher instead of lower.  *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Nodes, Nobody, MaxCounter

VARIABLES
  store,    \* The heartbeat counters, and the actor's host.
  durable,  \* What survives a loss.
  sent,     \* The counter that each member saw committed; 0 without an incarnation.
  runs,     \* The members that run the actor.
  lost,     \* Whether the loss has happened.
  missed    \* The members whose last heartbeat was lost, and that still have that incarnation.

vars == <<store, durable, sent, runs, lost, missed>>

Init ==
  /\ store = [counter |-> [n \in Nodes |-> 1], host |-> Nobody]
  /\ durable = store
  /\ sent = store.counter
  /\ runs = {} /\ lost = FALSE /\ missed = {}

Renews(n) ==
  /\ sent[n] > 0
  /\ store.counter[n] = sent[n]
  /\ sent[n] < MaxCounter
  /\ store' = [store EXCEPT !.counter[n] = @ + 1]
  /\ sent' = [sent EXCEPT ![n] = store'.counter[n]]
  /\ UNCHANGED <<durable, runs, lost, missed>>

(* Actor steps do not check the counter, because they run on other threads. *)
Starts(n) ==
  /\ sent[n] > 0 /\ store.host = Nobody
  /\ store' = [store EXCEPT !.host = n]
  /\ runs' = runs \cup {n}
  /\ UNCHANGED <<durable, sent, lost, missed>>

Stops(n) ==
  /\ n \in runs /\ store.host = n
  /\ store' = [store EXCEPT !.host = Nobody]
  /\ runs' = runs \ {n}
  /\ UNCHANGED <<durable, sent, lost, missed>>

Replicate == ~lost /\ durable' = store /\ UNCHANGED <<store, sent, runs, lost, missed>>

(* A loss can be seen if it includes a heartbeat of each member whose work it includes. *)
IsVisible == \A n \in runs : durable.host # n => durable.counter[n] < sent[n]

LoseCommits ==
  /\ ~lost /\ lost' = TRUE
  /\ IsVisible
  /\ store' = durable
  /\ missed' = {n \in Nodes : durable.counter[n] < sent[n]}
  /\ UNCHANGED <<durable, sent, runs>>

Notices(n) ==
  /\ store.counter[n] < sent[n]
  /\ sent' = [sent EXCEPT ![n] = 0]
  /\ runs' = runs \ {n}
  /\ missed' = missed \ {n}
  /\ UNCHANGED <<store, durable, lost>>

(* A new incarnation.  The actor of the old one is due for migration. *)
Rejoins(n) ==
  /\ sent[n] = 0
  /\ store' = [store EXCEPT !.counter[n] = 1, !.host = IF @ = n THEN Nobody ELSE @]
  /\ sent' = [sent EXCEPT ![n] = 1]
  /\ UNCHANGED <<durable, runs, lost, missed>>

Next == Replicate \/ LoseCommits \/ \E n \in Nodes : Renews(n) \/ Starts(n) \/ Stops(n) \/ Notices(n) \/ Rejoins(n)

Spec == Init /\ [][Next]_vars /\ \A n \in Nodes : WF_vars(Notices(n)) /\ WF_vars(Rejoins(n))

(* A member whose last heartbeat the store has lost never renews that lease, which *)
(* would erase the evidence.                                                       *)
LossEndsTheLease == [][\A n \in missed : sent'[n] \in {0, sent[n]}]_vars

(* After a loss that includes a heartbeat of each affected member, all nodes are *)
(* members again, and an actor runs only where the store places it.              *)
ConvergesAfterLoss == <>[](runs \subseteq {store.host} /\ \A n \in Nodes : sent[n] > 0)

(* Not proved: TLC checks a small instance. *)
THEOREM Spec => LossEndsTheLease /\ ConvergesAfterLoss

=============================================================================
