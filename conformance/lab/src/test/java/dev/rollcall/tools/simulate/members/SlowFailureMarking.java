package dev.rollcall.tools.simulate.members;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A store that delays marking a chosen node as failed. After the first attempt, it rejects all attempts for a while.
 * This models a slow transaction, during which other members also detect the failure.
 */
final class SlowFailureMarking extends ForwardingStore {
  private static final long NOT_TRIED = -1;

  private final Duration slow;
  private final Supplier<VirtualTime> time;
  private Bytes heartbeat;
  private long firstTriedNanos = NOT_TRIED;

  SlowFailureMarking(Store store, Duration slow, Supplier<VirtualTime> time) {
    super(store);
    this.slow = slow;
    this.time = time;
  }

  /** Applies the delay to the node with this heartbeat key. Null disables the delay. */
  void delayFailureOf(Bytes ofNode) {
    heartbeat = ofNode;
    firstTriedNanos = NOT_TRIED;
  }

  @Override
  protected Transaction wrap(Transaction transaction) {
    return new ForwardingTransaction(transaction) {
      @Override
      public void clear(Bytes key) {
        if (key.equals(heartbeat)) {
          long now = time.get().nowNanos();
          firstTriedNanos = firstTriedNanos == NOT_TRIED ? now : firstTriedNanos;
          if (now - firstTriedNanos < slow.toNanos()) {
            throw StoreUnavailableException.withoutStackTrace("marking the node as failed is delayed");
          }
        }
        super.clear(key);
      }
    };
  }
}
