package dev.rollcall.testkit;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.util.concurrent.CompletableFuture;

/** A transaction of a {@link StoreLink}. Reads and the commit cross the link; writes are buffered, as in any client. */
final class LinkedTransaction extends ForwardingTransaction {
  private final StoreLink.Passage passage;

  LinkedTransaction(Transaction transaction, StoreLink.Passage passage) {
    super(transaction);
    this.passage = passage;
  }

  @Override
  protected void before(Operation operation) {
    if (operation == Operation.READ || operation == Operation.PREFETCH || operation == Operation.WATCH) {
      passage.reach();
    }
  }

  @Override
  public CompletableFuture<Void> watch(Bytes key) {
    return passage.relay(super.watch(key));
  }

  @Override
  public CommitOutcome tryCommit() {
    try {
      return passage.commit(delegate, hasWrites());
    } finally {
      close();
    }
  }

  @Override
  public void close() {
    super.close();
    passage.end();
  }
}
