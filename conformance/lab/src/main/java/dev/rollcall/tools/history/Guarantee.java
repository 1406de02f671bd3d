package dev.rollcall.tools.history;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every property that a run of whole members can violate. The names match the TLA+ properties, where those exist.
 */
public enum Guarantee {
  // Membership
  /** At most one member is primary. A silent one is replaced after its lease, within {@code failoverBound}. */
  NO_SPLIT_BRAIN(Kind.PROMISE),
  /** Two views with the same number have the same members. */
  MEMBERSHIP_CONSISTENCY(Kind.PROMISE),
  /**
   * With peer probes, an election and a join need answers from a quorum. The removal of a failed node counts each
   * peer until its probe has failed.
   */
  MINORITY_DECIDES_NOTHING(Kind.PROMISE),
  /** With peer probes, a member on the smaller side of a partition reports that after a lease. */
  MINORITY_IS_REPORTED(Kind.PROMISE),
  /**
   * With peer probes, a node that no peer has reached for a lease stays out until the cluster has had no live member
   * for four failure timeouts. If it joins alone, it gives way if two or more nodes return.
   */
  UNREACHABLE_NODE_STAYS_OUT(Kind.PROMISE),
  /** A primary steps down if it reaches less than half of its quorum set. */
  PRIMARY_NEEDS_HALF(Kind.PROMISE),
  /** After {@code resign()}, the primary's fence fails, and the member does not campaign for one lease. */
  RESIGNATION_ENDS_TERM(Kind.PROMISE),
  /**
   * A primary's term ends with its lease: {@code primaryLost} follows {@code leaseLost} at once, and no query reports
   * that term again. If the member renews its lease first, it campaigns for the next term without a pause.
   */
  EXPIRY_ENDS_TERM(Kind.PROMISE),
  /**
   * A silent node is marked as failed no sooner than {@code failureTimeout} after its last heartbeat, and normally
   * within one more poll. A new process of the same node waits only for the lease.
   */
  FAILURES_ARE_DETECTED_IN_TIME(Kind.PROMISE),
  /** Peers mark a node as failed only with enough votes. */
  VOTES_FAIL_NODES(Kind.PROMISE),
  /** A partition removes no member that still reaches the store. */
  PARTITION_EVICTS_NOBODY(Kind.PROMISE),
  /** A node's state changes only as the protocol allows. */
  NODES_FOLLOW_LIFECYCLE(Kind.PROMISE),
  /** The same clocks, random numbers and order of events give the same callbacks and stored data. */
  MEMBERS_ARE_DETERMINISTIC(Kind.PROMISE),
  /** Settings other than the defaults take effect. */
  SETTINGS_TAKE_EFFECT(Kind.PROMISE),
  /** The guarantees also hold for many nodes, many actors and long ids. */
  SIZE_CHANGES_NOTHING(Kind.PROMISE),
  /** After a store call has thrown something unexpected, the member recovers, or reports that it needs a restart. */
  RECOVERS_OR_NEEDS_RESTART(Kind.PROMISE),

  // When a part of the store fails
  /** Unreadable keys delay the failover of a role that does not need them by at most two leases. */
  READABLE_ROLES_FAIL_OVER(Kind.PROMISE),
  /** A member whose reads of a kind of key keep failing reports {@code KEYS_UNREADABLE} after a failure timeout. */
  UNREADABLE_KEYS_ARE_REPORTED(Kind.PROMISE),
  /**
   * While one kind of key has a fault, a member runs at most five times its idle transactions, however many names are
   * affected. Under other or further faults, including throttling, it runs at most twenty times as many. First attempts
   * and failed heartbeats do not count.
   */
  RETRIES_BACK_OFF(Kind.PROMISE),

  // Migration
  /** At most one member runs an actor under a valid lease. */
  SINGLE_ACTIVATION(Kind.PROMISE),
  /** A silent host's actors move when it is marked as failed, and not before. */
  ACTORS_FAIL_OVER(Kind.PROMISE),
  /** Actors go where the strategy allows, and away from hosts on which they fail. */
  PLACEMENT_FOLLOWS_STRATEGY(Kind.PROMISE),

  // Actors and elections
  /** Work runs only while the store assigns its name to the member in that epoch, except in the overlaps below. */
  WORKS_ONLY_WHILE_PLACED(Kind.PROMISE),
  /** Queries and fences report ownership only while the store agrees and the lease is valid. */
  RUNS_ONLY_WHILE_PLACED(Kind.PROMISE),
  /** A start is decided only under a valid lease. An actor's is deferred until the lease is regained. */
  STARTS_ONLY_UNDER_LEASE(Kind.PROMISE),
  /** Start and stop callbacks alternate, one at a time for each name. No stop follows an actor's failed start. */
  CALLBACKS_ALTERNATE(Kind.PROMISE),
  /** No start callback repeats an epoch or term, except when an actor starts again after a lease expiry. */
  EPOCHS_RISE(Kind.PROMISE),
  /** Actors stop when the lease expires. One that is starting stops afterwards, unless the lease is back. */
  STOPS_WITH_LEASE(Kind.PROMISE),
  /** Actors start again when the lease is regained, if they are still placed on the member. */
  WORK_RESUMES(Kind.PROMISE),
  /** While an actor stays, only a lease expiry stops it. */
  STOPS_ONLY_FOR_CAUSE(Kind.PROMISE),
  /** Once a worker's successor has opened, no write under the fence that its factory received commits. */
  CLOSED_WORKERS_ARE_FENCED(Kind.PROMISE),
  /** After {@code leave()}, a worker opens only if its start was already decided. */
  NOTHING_OPENS_AFTER_LEAVE(Kind.PROMISE),
  /**
   * A successful request was applied, a refused one was not, and an unknown outcome is reported as such. A member
   * resolves the unknown outcomes of {@code join}, {@code leave} and the primary's {@code resign} itself.
   */
  FUTURES_TELL_THE_TRUTH(Kind.PROMISE),
  /** Every future completes if the store is available and callbacks return. A campaign waits for its turn. */
  FUTURES_COMPLETE(Kind.PROMISE),
  /** The requests for one actor or election take effect in call order. */
  LAST_REQUEST_WINS(Kind.PROMISE),
  /** A name that a member has acquired either runs there or is released, even after an unknown outcome. */
  NOTHING_LEFT_BEHIND(Kind.PROMISE),
  /**
   * After {@code close()} has returned, no worker opens and no term begins, unless a callback, job or stage gave up
   * waiting after a lease. A lock is granted only while a worker that called it has yet to stop. Work that had started
   * still gets its stop callback.
   */
  NOTHING_STARTS_AFTER_CLOSE(Kind.PROMISE),
  /** Every lease expiry is reported with {@code leaseLost}, however brief. */
  EVERY_EXPIRY_IS_REPORTED(Kind.PROMISE),

  // When two members can overlap
  /** Other members do not wait for the work of a member whose lease has expired. */
  EXPIRY_UNBLOCKS_OTHERS(Kind.PROMISE),
  /** A name is released when its work outlasts {@code drainTimeout}. */
  DRAIN_TIMEOUT_RELEASES(Kind.PROMISE),
  /** An actor is released when its start outlasts the start timeout. */
  START_TIMEOUT_RELEASES(Kind.PROMISE),
  /** An actor is released when its own callback waits for its {@code deactivate} or {@code move}. */
  SELF_WAIT_RELEASES(Kind.PROMISE),
  /** The leave of {@code close()} takes at most the drain timeout plus half a lease, and ends when the lease does. */
  CLOSE_LEAVES(Kind.PROMISE),
  /** Within those limits, {@code close()} leaves whichever thread calls it, and a second call joins the leave. */
  EVERY_CALLER_LEAVES(Kind.PROMISE),
  /**
   * A {@code close()} that leaves returns only once all work has stopped and is handed over, except that of the threads
   * in {@code close()}. A holder keeps its locks until then. A callback, job or stage waits for at most a lease. If a
   * worker is among the callers, it need not wait for a lock that is granted during the leave.
   */
  CLOSE_WAITS_FOR_OTHER_WORK(Kind.PROMISE),
  /** The names of a member that is closed without leaving fail over, even if a callback is still running. */
  CLOSED_MEMBER_FAILS_OVER(Kind.PROMISE),

  // Ordering and isolation
  /**
   * Neither a slow store nor a blocked callback delays the detection of a lease expiry. {@code leaseLost} waits only
   * for the callbacks on its own executor.
   */
  EXPIRY_IS_PROMPT(Kind.PROMISE),
  /**
   * When a term ends, the member interrupts its jobs, invokes {@code lost}, closes its services, and then waits for the
   * jobs.
   */
  TERM_ENDS_IN_ORDER(Kind.PROMISE),
  /** Lease events are delivered in order, and are never dropped. */
  LEASE_EVENTS_KEEP_ORDER(Kind.PROMISE),
  /**
   * {@code close()} releases each election once its work has ended, even when called from that work. After it has
   * returned, only a conflict is retried; after another failure, the election fails over with the lease.
   */
  CLOSE_RELEASES_ELECTIONS(Kind.PROMISE),
  /** One thread's requests reach a worker in call order. Those of others are concurrent, except in strict order. */
  HANDLERS_KEEP_ORDER(Kind.PROMISE),

  // Locks
  /** One thread of a member holds a lock, until it is closed. */
  ONE_THREAD_HOLDS(Kind.PROMISE),
  /** A lock's fence fails once anyone else holds it, including another thread of the same member. */
  ONLY_THE_HOLDERS_FENCE_PASSES(Kind.PROMISE),
  /** {@code lost()} completes when the lease expires, and when the member leaves or is closed. */
  LOSS_IS_TOLD(Kind.PROMISE),
  /** A timeout or an interrupt never leaks a lock, and a member keeps no state for an unused lock. */
  NO_LOCK_IS_LEFT_BEHIND(Kind.PROMISE),
  /** A member's threads acquire a lock in call order. */
  NO_THREAD_OVERTAKES(Kind.PROMISE),
  /** Members acquire a lock in the order of their arrival. */
  FIRST_COME_FIRST_SERVED(Kind.PROMISE),
  /** A waiting member keeps its place, unless it hangs or loses its lease. */
  WAITERS_KEEP_THEIR_PLACE(Kind.PROMISE),
  /** A waiting member gets its turn, however often others acquire the lock. */
  NO_PROCESS_STARVES(Kind.PROMISE),
  /** {@code tryAcquire} never waits for a holder. */
  NO_TRY_WAITS_FOR_THE_HOLDER(Kind.PROMISE),
  /** The answer of {@code tryAcquire} was true at some time during the call. */
  NO_TRY_GETS_A_STALE_ANSWER(Kind.PROMISE),
  /** A timeout of zero gets a free lock. After a blocking acquisition, the lock is free when its close returns. */
  FREE_LOCK_IS_GRANTED(Kind.PROMISE),
  /** Every wait ends, provided that the member is active and holders close the lock. */
  EVERY_WAITER_IS_SERVED(Kind.PROMISE),

  // Events of members and observers
  /** A slow listener does not delay heartbeats. */
  SLOW_LISTENER_KEEPS_LEASE(Kind.PROMISE),
  /** Each join, leave and failure is delivered once, even across an outage or the fastest restart. */
  CHANGES_ARE_DELIVERED_ONCE(Kind.PROMISE),
  /** A member reports its failure vote with {@code suspected}. */
  SUSPICION_IS_REPORTED(Kind.PROMISE),
  /** {@code viewChanged} precedes the other events of the same change. */
  VIEW_PRECEDES_ITS_EVENTS(Kind.PROMISE),
  /** {@code changed} has the stored incarnation, and the address and tags of a node that joined. */
  CHANGE_MATCHES_THE_STORE(Kind.PROMISE),
  /** {@code primaryElected} and {@code primaryLost} alternate. */
  PRIMARY_EVENTS_ALTERNATE(Kind.PROMISE),
  /** {@code leaseLost} and {@code leaseRegained} alternate, even across a rejoin. */
  LEASE_EVENTS_ALTERNATE(Kind.PROMISE),
  /** {@code damaged}, {@code superseded} and {@code evicted} report their health issues, the first once per key. */
  HEALTH_ISSUES_ARE_REPORTED(Kind.PROMISE),
  /** {@code missed} reports how many events were dropped. */
  DROPPED_EVENTS_ARE_COUNTED(Kind.PROMISE),
  /** An observer's listener receives the current state, and then each change once. */
  OBSERVER_GETS_EACH_CHANGE(Kind.PROMISE),

  // Invariants of the protocol's state
  FAILED_MEANS_LEASE_OVER(Kind.CHECK),
  LIVE_LEASE_NOT_SUSPECTED(Kind.CHECK),
  PRIMARY_CLAIM_IS_CURRENT(Kind.CHECK),
  ONE_PRIMARY_PER_TERM(Kind.CHECK),
  PRIMARY_IS_ACTIVE(Kind.CHECK),
  TERMS_NEVER_FALL(Kind.CHECK),
  VIEW_NUMBERS_NEVER_FALL(Kind.CHECK),
  RUNS_WHERE_PLACED(Kind.CHECK),
  EPOCHS_NEVER_FALL(Kind.CHECK),
  SINGLE_LEADER(Kind.CHECK),
  LEADS_AS_STORED(Kind.CHECK),
  SERVICES_DO_NOT_OVERLAP(Kind.CHECK),

  // What the specifications assume

  /** Only an action changes a key that a specification describes, or a commit receipt. */
  ONLY_ACTIONS_WRITE(Kind.CHECK),
  /** A transaction that writes has a read conflict on each key that it has read. */
  READS_HAVE_CONFLICTS(Kind.CHECK),
  /** An action reads no key that only decides when a step is tried. */
  ACTIONS_READ_NO_ADVICE(Kind.CHECK),
  /** A member's lease begins no later than the one that its commits have earned. */
  LEASE_IS_EARNED(Kind.CHECK),

  // Further checks of random runs

  /** A lock has at most one valid holder, and at most one unclosed holder at each member. */
  SINGLE_HOLDER(Kind.CHECK),
  /** A draining member refuses a lock at once, and no member refuses one without cause. */
  LOCKS_FOLLOW_LIFECYCLE(Kind.CHECK),
  /** A callback does not inherit the interrupt flag that an earlier one left set. */
  CALLBACKS_BEGIN_UNINTERRUPTED(Kind.CHECK),
  /** An actor's worker that reports a failure is closed. */
  FAILED_WORKERS_CLOSE(Kind.CHECK),
  /** The reason that a closing worker is given matches the cause. */
  CLOSE_REASON_IS_TRUE(Kind.CHECK),
  /** Fenced writes are linearizable, and their terms and epochs never fall. */
  FENCED_WRITES(Kind.CHECK),
  /** Once a process has left or has learned of its failure, primary() is empty. */
  DEPARTED_NODE_NAMES_NO_PRIMARY(Kind.CHECK),
  /** An observer is up to date after the faults. */
  OBSERVER_CATCHES_UP(Kind.CHECK),
  /** An observer locates a current epoch at the stored host. */
  OBSERVER_LOCATES_AS_STORED(Kind.CHECK),
  /** No member loses its lease before its first fault, or more than two leases after all faults have ended. */
  HEALTHY_KEEPS_LEASE(Kind.CHECK),
  /** No step that the liveness specification counts on stays enabled at a member that is able to take it. */
  FAIR_STEPS_ARE_TAKEN(Kind.CHECK),
  /** At rest, each query of a member equals the store, and its health reports no fault of its link. */
  QUERIES_EQUAL_THE_STORE(Kind.CHECK),
  /** A run needs a bounded number of tasks, transactions and callbacks. */
  COMES_TO_REST(Kind.CHECK),
  /** After the faults, the cluster recovers within the bound for its slowest link. */
  RECOVERY(Kind.CHECK),
  /** The doctor command would find no defect in the stored data. */
  DOCTOR(Kind.CHECK),

  // Checks that need real threads
  CALLBACKS_ARE_SERIAL(Kind.CHECK),
  CLOSE_ENDS_THREADS(Kind.CHECK);

  private enum Kind { PROMISE, CHECK }

  private final Kind kind;

  Guarantee(Kind kind) {
    this.kind = kind;
  }

  /**
   * Returns whether applications may rely on this, under the assumptions of {@code docs/guarantees.md}. Each promise is
   * stated here, and has a scenario.
   */
  public boolean isPromise() {
    return kind == Kind.PROMISE;
  }

  /** Returns the name of the property in reports and for {@code simulate --scenario}. */
  @Override
  public String toString() {
    return Stream.of(name().split("_")).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
