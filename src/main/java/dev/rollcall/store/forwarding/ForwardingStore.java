package dev.rollcall.store.forwarding;

import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Optional;

/**
 * Forwards all calls to another store. Subclasses override {@link #beforeBegin} or {@link #wrap}, which apply to all
 * three ways to begin a transaction. {@link #run} and {@link #call} use this store's own {@link #begin()}, so they
 * cannot bypass a subclass.
 */
public abstract class ForwardingStore implements Store {
  protected final Store delegate;

  protected ForwardingStore(Store delegate) {
    this.delegate = delegate;
  }

  /** Called before each attempt to begin a transaction, including a speculative one that the delegate then declines. */
  protected void beforeBegin() {}

  /** Decorates a transaction that has just begun, usually with a {@link ForwardingTransaction}. */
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
