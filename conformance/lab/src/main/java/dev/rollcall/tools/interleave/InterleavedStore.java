package dev.rollcall.tools.interleave;

import dev.rollcall.NodeId;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.util.List;

/**
 * A member's store connection. It adds a choice point before each transaction, and before and after each commit that
 * writes. It must ignore timeouts and offer no speculative transactions, so it does not extend {@code ForwardingStore}.
 */
final class InterleavedStore implements Store {
  private static final List<String> COMMIT_FAULTS =
      List.of("conflicts", "has an unknown outcome, not applied", "has an unknown outcome, applied");

  private final Store store;
  private final Scheduler scheduler;
  private final NodeId node;

  InterleavedStore(Store store, Scheduler scheduler, NodeId node) {
    this.store = store;
    this.scheduler = scheduler;
    this.node = node;
  }

  @Override
  public Transaction begin() {
    if (scheduler.interleave(node, "transaction", List.of("finds the store unavailable")) == 0) {
      throw StoreUnavailableException.withoutStackTrace("the store is unavailable for " + node);
    }
    return new ForwardingTransaction(store.begin()) {
      @Override
      public CommitOutcome tryCommit() {
        return hasWrites() ? interleaveCommit(delegate) : super.tryCommit();
      }
    };
  }

  private CommitOutcome interleaveCommit(Transaction transaction) {
    int fault = scheduler.interleave(node, "commit", COMMIT_FAULTS);
    if (fault == 0 || fault == 1) {
      transaction.close();
      return fault == 0 ? CommitOutcome.Conflict.INSTANCE : CommitOutcome.Unknown.INSTANCE;
    }
    CommitOutcome outcome = transaction.tryCommit();
    scheduler.interleave(node, "answer to a commit", List.of());
    return fault == 2 ? CommitOutcome.Unknown.INSTANCE : outcome;
  }

  @Override
  public void close() {}
}
