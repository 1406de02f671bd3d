package dev.rollcall.runtime.core;

import dev.rollcall.store.Store;
import dev.rollcall.store.forwarding.ForwardingStore;
import org.jspecify.annotations.Nullable;

/**
 * A store wrapper that gives heartbeats priority. If a heartbeat is due, it is sent before the member's thread begins
 * another transaction. So a heartbeat waits for at most one transaction, even during a long task. Other threads are not
 * affected. Thread-safe.
 */
public final class HeartbeatFirst extends ForwardingStore {
  private volatile @Nullable Thread driver;
  private Runnable heartbeatIfDue = () -> {};

  HeartbeatFirst(Store store) {
    super(store);
  }

  /**
   * Runs a task on this thread, with heartbeats between its transactions, and returns its result.
   *
   * @param heartbeat sends the heartbeat if it is due; throws {@link StoreUnavailableException} if that fails
   */
  public long during(MemberTask task, Runnable heartbeat) {
    heartbeatIfDue = heartbeat;
    driver = Thread.currentThread();
    try {
      return task.runGuarded();
    } finally {
      driver = null;
    }
  }

  /** Sends the heartbeat if it is due and the current thread is running a member task. */
  void yieldToHeartbeat() {
    Thread caller = Thread.currentThread();
    if (driver == caller) {
      // Prevent recursion: the heartbeat's own transactions must not trigger another heartbeat.
      driver = null;
      try {
        heartbeatIfDue.run();
      } finally {
        driver = caller;
      }
    }
  }

  @Override
  protected void beforeBegin() {
    yieldToHeartbeat();
  }

  /** Leaves the underlying store open, because the application owns it. */
  @Override
  public void close() {}
}
