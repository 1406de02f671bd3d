package dev.rollcall.store.forwarding;

import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Optional;

/**
 * Forwards all calls to another store. Subclasses override the hooks {@link #beforeBegin} or {@link #wrap}. All three
 * methods that begin a transaction invoke these hooks. So do {@link #run} and {@link #call}, because they use this
 * store's own {@link #begin()}.
 */
public abstract class ForwardingStore implements Store {
  protected final Store delegate;

  protected ForwardingStore(Store delegate) {
    this.delegate = delegate;
  }

  /** Called before each attempt to begin a transaction, even if the delegate then declines a speculative attempt. */
  protected void beforeBegin() {}

  /** Decorates each new transaction. Subclasses usually return a {@link ForwardingTransaction}. */
  protected Transaction wrap(Transaction transaction) {
    return transaction;
  }

  @Override
  public Transaction begin() {
    beforeBegin();
    return wrap(delegate.begin());
  }

  @Override
  public Transaction begin(Duration timeout) {
    beforeBegin();
    return wrap(delegate.begin(timeout));
  }

  @Override
  public Optional<Transaction> beginSpeculative(Duration timeout) {
    beforeBegin();
    return delegate.beginSpeculative(timeout).map(this::wrap);
  }

  @Override
  public void close() {
    delegate.close();
  }
}
