package dev.rollcall.protocol;

import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.time.Duration;
import java.util.Optional;

/** A store that lets a test do something right before the next transaction begins, or right before its commit. */
public final class HookedStore extends ForwardingStore {
  private Runnable beforeNextBegin = () -> {};
  private Runnable beforeNextCommit;

  public HookedStore(Store store) {
    super(store);
  }

  public void beforeNextBegin(Runnable hook) {
    beforeNextBegin = hook;
  }

  void beforeNextCommit(Runnable hook) {
    beforeNextCommit = hook;
  }

  /** Disables speculative transactions (on a cached read version), which could use up a test's one-shot hook. */
  @Override
  public Optional<Transaction> beginSpeculative(Duration timeout) {
    return Optional.empty();
  }

  @Override
  protected void beforeBegin() {
    Runnable hook = beforeNextBegin;
    beforeNextBegin = () -> {};
    hook.run();
  }

  @Override
  protected Transaction wrap(Transaction transaction) {
    if (beforeNextCommit == null) {
      return transaction;
    }
    return new ForwardingTransaction(transaction) {
      @Override
      public CommitOutcome tryCommit() {
        runCommitHook();
        return super.tryCommit();
      }
    };
  }

  private void runCommitHook() {
    Runnable hook = beforeNextCommit;
    beforeNextCommit = null;
    if (hook != null) {
      hook.run();
    }
  }
}
