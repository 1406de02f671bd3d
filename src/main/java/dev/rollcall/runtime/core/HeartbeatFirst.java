package dev.rollcall.runtime.core;

import dev.rollcall.store.Store;
import dev.rollcall.store.forwarding.ForwardingStore;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The store of a member's tasks. Before the member's thread begins a transaction, it sends the heartbeat if that is
 * due. So a heartbeat waits only for a transaction that is under way, however many a task takes in one run. Other
 * threads go straight to the store. Thread-safe.
 */
public final class HeartbeatFirst extends ForwardingStore {
  private volatile @Nullable Thread driver;
  private Runnable beatIfDue = () -> {};

  HeartbeatFirst(Store store) {
    super(store);
  }

  /**
   * Runs a task on this thread.
   *
   * @param heartbeat sends the heartbeat if it is due; throws {@link StoreUnavailableException} if that fails
   * @return the result of the task
   */
  public long during(LongSupplier task, Runnable heartbeat) {
    beatIfDue = heartbeat;
    driver = Thread.currentThread();
    try {
      return task.getAsLong();
    } finally {
      driver = null;
    }
  }

  /** Sends a due heartbeat, if the caller is a task. */
  void yieldToHeartbeat() {
    Thread caller = Thread.currentThread();
    if (driver == caller) {
      // What follows from the heartbeat must not send another.
      driver = null;
      try {
        beatIfDue.run();
      } finally {
        driver = caller;
      }
    }
  }

  @Override
  protected void beforeBegin() {
    yieldToHeartbeat();
  }

  /** The application owns the store. */
  @Override
  public void close() {}
}
