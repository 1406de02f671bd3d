package dev.rollcall.runtime.core;

import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A store wrapper that gives heartbeats priority. If a heartbeat is due, it is sent before the member's thread begins
 * another transaction. So a heartbeat waits for at most one transaction, even during a long task. Other threads are not
 * affected. Thread-safe.
 *
 * <p>Heartbeats have no thread of their own, because one may resign the primary role, and the steps of a process never
 * overlap. A link that is fast enough for them must be fast enough for other work, or a member would keep its roles but
 * complete nothing. So a transaction that waited for a heartbeat reads at the version of that heartbeat.
 */
public final class HeartbeatFirst extends ForwardingStore {
  private volatile @Nullable Thread driver;
  private BooleanSupplier heartbeatIfDue = () -> false;
  private final AtomicLong transactions = new AtomicLong();

  HeartbeatFirst(Store store) {
    super(store);
  }

  /**
   * Runs a task on this thread, with heartbeats between its transactions, and returns its result.
   *
   * @param heartbeat sends the heartbeat if it is due, and returns whether one has committed; throws in an outage
   */
  public long during(MemberTask task, BooleanSupplier heartbeat) {
    heartbeatIfDue = heartbeat;
    driver = Thread.currentThread();
    try {
      return task.runGuarded();
    } finally {
      driver = null;
    }
  }

  /** Sends the heartbeat if it is due and the current thread is running a task. Returns whether it committed. */
  boolean yieldToHeartbeat() {
    Thread caller = Thread.currentThread();
    if (driver != caller) {
      return false;
    }
    transactions.incrementAndGet();
    // Prevent recursion: the heartbeat's own transactions must not trigger another heartbeat.
    driver = null;
    try {
      return heartbeatIfDue.getAsBoolean();
    } finally {
      driver = caller;
    }
  }

  /** Returns a count that grows whenever a task begins a transaction. */
  long transactions() {
    return transactions.get();
  }

  @Override
  protected void beforeBegin() {
    yieldToHeartbeat();
  }

  /** A heartbeat that commits during this call supplies a fresh read version, which saves a round trip. */
  @Override
  public Transaction begin(Duration timeout) {
    return yieldToHeartbeat() ? delegate.beginSpeculative(timeout).orElseGet(() -> delegate.begin(timeout))
        : delegate.begin(timeout);
  }
}
