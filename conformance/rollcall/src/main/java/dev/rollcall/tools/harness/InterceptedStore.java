package dev.rollcall.tools.harness;

import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Decorates each transaction of a store, to observe or alter the steps that use it. */
public final class InterceptedStore extends ForwardingStore {
  private final UnaryOperator<Transaction> decorator;

  public InterceptedStore(Store delegate, UnaryOperator<Transaction> decorator) {
    super(delegate);
    this.decorator = decorator;
  }

  /** Wraps a transaction so that committing it calls the {@code commit} function instead. */
  public static Transaction committingWith(Transaction transaction, Function<Transaction, CommitOutcome> commit) {
    return new ForwardingTransaction(transaction) {
      @Override
      public CommitOutcome tryCommit() {
        return commit.apply(delegate);
      }
    };
  }

  @Override
  protected Transaction wrap(Transaction transaction) {
    return decorator.apply(transaction);
  }
}
