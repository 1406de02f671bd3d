package dev.rollcall.runtime.core;

import dev.rollcall.protocol.NodeContext;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The store of a member's own work. A saturated FoundationDB throttles read versions. Speculative heartbeats need none,
 * so a member would keep its lease while all its polls time out, and never replace a dead node. So after the store was
 * slow, a transaction gets its fresh version from an empty commit, which follows all earlier commits. Thread-safe.
 */
public final class UnthrottledStore extends ForwardingStore {
  /** After so many heartbeats, read versions are tried again. */
  private static final int HEARTBEATS = 16;

  private final NodeContext node;
  private final AtomicInteger heartbeatsLeft = new AtomicInteger();

  UnthrottledStore(NodeContext node) {
    super(node.store());
    this.node = node;
  }

  /** Records that the store has taken long. */
  public void wasSlow() {
    heartbeatsLeft.set(HEARTBEATS);
  }

  public void heartbeatSucceeded() {
    heartbeatsLeft.updateAndGet(left -> Math.max(0, left - 1));
  }

  @Override
  public Transaction begin(Duration timeout) {
    if (heartbeatsLeft.get() == 0) {
      return delegate.begin(timeout);
    }
    long began = node.clock().getAsLong();
    boolean isFresh = beginSpeculative(timeout).filter(this::commitsEmpty).isPresent();
    Duration left = timeout.minusNanos(node.clock().getAsLong() - began);
    if (left.toMillis() < 1) {
      throw new StoreUnavailableException("the store did not confirm a commit within " + timeout);
    }
    return (isFresh ? beginSpeculative(left) : Optional.<Transaction>empty()).orElseGet(() -> delegate.begin(left));
  }

  private boolean commitsEmpty(Transaction transaction) {
    try (transaction) {
      // No step reads this key, so the commit makes none conflict.
      transaction.addWriteConflict(node.keys().receipts().begin());
      return transaction.tryCommit() instanceof CommitOutcome.Committed;
    }
  }

  /** The application owns the store. */
  @Override
  public void close() {}
}
