package dev.rollcall.runtime.core;

import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.runtime.ownership.UnderOwner;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Admission control for new locks, campaigns and placements, which wait for a throttled store like any other client.
 *
 * <p>Normally each of their transactions waits for a read version of its own; see {@link NewWorkStore}. That holds a
 * thread, and cannot outlast the step timeout. So once such a commit is overdue, the store counts as throttled. New
 * work then waits here, without a thread, while probes request read versions. Each grant admits all that waits, and a
 * prompt grant ends the throttling.
 *
 * <p>TLA+: none; this only delays transactions, or fails them before they commit.
 */
@UnderOwner
public final class Admission {
  /** A store that grants no read version for this many leases counts as full. */
  private static final int MAX_WAIT_LEASES = 10;
  /** Throttling must be detected well within a poll interval, after which blocked executors count as stalled. */
  private static final int REVIEWS_PER_POLL = 10;

  private final MemberContext member;
  private final Owner owner;
  private final Duration reviewInterval;
  private final Duration maxWait;
  /** Outlasts the delay, so that it can admit the work that waits. */
  private final Probe longProbe;
  /** Notices a recovery even if the long probe's request hangs. */
  private final Probe shortProbe;
  /** The commits of new work that are in flight, with the time at which each is overdue. */
  private final Map<Transaction, Long> commits = new HashMap<>();
  private final List<Waiter> waiters = new ArrayList<>();
  private boolean isReviewScheduled;
  private volatile boolean isThrottled;

  /** How a wait ends. */
  public enum Outcome {
    /** The store has granted a read version, so the transaction may be repeated without another. */
    ADMITTED,
    /** The work is no longer wanted, or the store is unavailable. The attempt has failed as in any outage. */
    ABANDONED,
    /** The store is full. A request with limited retries is refused. */
    EXPIRED
  }

  private record Waiter(long sinceNanos, @UnderOwner BooleanSupplier isWanted, @UnderOwner Consumer<Outcome> then) {}

  Admission(MemberContext member) {
    this.member = member;
    this.owner = member.owner;
    this.reviewInterval = member.settings.pollInterval().dividedBy(REVIEWS_PER_POLL);
    this.maxWait = member.config.leaseDuration().multipliedBy(MAX_WAIT_LEASES);
    this.longProbe = new Probe(maxWait);
    this.shortProbe = new Probe(member.config.stepTimeout());
  }

  @UnderOwner(false)
  public boolean isThrottled() {
    return isThrottled;
  }

  /** Returns how long two round trips may take without throttling, given that a read took this long. */
  @UnderOwner(false)
  long toleratedNanos(long readNanos) {
    return 2 * readNanos + reviewInterval.toNanos();
  }

  void commitBegan(Transaction transaction, long overdueNanos) {
    commits.put(transaction, overdueNanos);
    scheduleReview();
  }

  void commitEnded(Transaction transaction) {
    commits.remove(transaction);
  }

  /** Lets work whose transaction was {@linkplain NewWorkStore#heldBack held back} wait for a read version. */
  public void await(@UnderOwner BooleanSupplier isWanted, @UnderOwner Consumer<Outcome> then) {
    if (!owner.hasLease() || !isWanted.getAsBoolean()) {
      then.accept(Outcome.ABANDONED);
      return;
    }
    waiters.add(new Waiter(owner.nanos(), isWanted, then));
    throttle();
    scheduleReview();
  }

  private void throttle() {
    isThrottled = true;
    member.unthrottled.wasSlow();
    if (!waiters.isEmpty() || !commits.isEmpty()) {
      longProbe.start();
    }
    shortProbe.start();
  }

  private void scheduleReview() {
    if (!isReviewScheduled && (isThrottled || !commits.isEmpty())) {
      isReviewScheduled = true;
      owner.after(reviewInterval, () -> {
        isReviewScheduled = false;
        review();
      });
    }
  }

  /** Detects throttling, and ends the waits that are obsolete or too long. */
  public void review() {
    long now = owner.nanos();
    if (!owner.hasLease()) {
      // Heartbeats pass a throttled store, so this is an outage.
      isThrottled = false;
    } else if (isThrottled || commits.values().stream().anyMatch(overdue -> now - overdue >= 0)) {
      throttle();
    }
    for (Waiter waiter : takeWaiters()) {
      if (!isThrottled || !waiter.isWanted.getAsBoolean()) {
        waiter.then.accept(Outcome.ABANDONED);
      } else if (Duration.ofNanos(now - waiter.sinceNanos).compareTo(maxWait) >= 0) {
        waiter.then.accept(Outcome.EXPIRED);
      } else {
        waiters.add(waiter);
      }
    }
    scheduleReview();
  }

  private void granted() {
    for (Waiter waiter : takeWaiters()) {
      waiter.then.accept(waiter.isWanted.getAsBoolean() ? Outcome.ADMITTED : Outcome.ABANDONED);
    }
  }

  private List<Waiter> takeWaiters() {
    List<Waiter> taken = List.copyOf(waiters);
    waiters.clear();
    return taken;
  }

  /** Requests ordinary read versions, one at a time. */
  private final class Probe {
    private final Duration timeout;
    private boolean isRunning;

    Probe(Duration timeout) {
      this.timeout = timeout;
    }

    void start() {
      if (!isRunning) {
        isRunning = true;
        owner.later(() -> member.dispatcher.newAcquisitions.add(this::run));
      }
    }

    @UnderOwner(false)
    private void run() {
      long began = owner.nanos();
      try (Transaction transaction = member.forApplication.store().begin(timeout)) {
        // A store may defer the request until the first read. The second read measures the network alone.
        // Every role needs these two kinds of key, so no other unreadable key can prolong the throttling.
        transaction.get(member.node.keys().heartbeat(member.self));
        long granted = owner.nanos();
        transaction.get(member.node.keys().primary());
        boolean isPrompt = granted - began < toleratedNanos(owner.nanos() - granted);
        owner.change(() -> {
          ended(isPrompt);
          granted();
        });
      } catch (Throwable e) {
        member.log.debug("store unavailable {}", member.logId(), e);
        owner.change(() -> ended(owner.nanos() - began < toleratedNanos(0)));
      }
    }

    /** A prompt failure also ends the throttling, because it shows an outage. */
    private void ended(boolean isPrompt) {
      isRunning = false;
      if (isPrompt) {
        isThrottled = false;
      }
    }
  }
}
