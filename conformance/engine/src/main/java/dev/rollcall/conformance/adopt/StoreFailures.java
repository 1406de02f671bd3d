package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.explore.StoreFault.Kind;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Injects failures into the store of a test. The store must call {@link #call} for each read and write, and apply each
 * transaction through {@link #commit}. Both methods throw the exceptions that the real store would throw. Each object
 * under test, including each copy, needs its own store and {@code StoreFailures}. All instances are equal, so they are
 * not part of the compared state. Not thread-safe.
 */
public final class StoreFailures {
  private static final int MAX_CALLS = 10_000;

  private final Supplier<? extends RuntimeException> unavailable;
  private final Supplier<? extends RuntimeException> conflict;
  private final Supplier<? extends RuntimeException> unknown;
  private StoreFault fault;
  private int calls;
  private RuntimeException thrown;

  /**
   * @param unavailable what the store throws if it cannot be reached
   * @param conflict what it throws on a conflict with another transaction; nothing is applied
   * @param unknown what it throws if it does not know whether the transaction was applied
   */
  public StoreFailures(
      Supplier<? extends RuntimeException> unavailable, Supplier<? extends RuntimeException> conflict,
      Supplier<? extends RuntimeException> unknown) {
    this.unavailable = unavailable;
    this.conflict = conflict;
    this.unknown = unknown;
  }

  /** Records a call to the store, and throws if a failure is injected there. */
  public void call() {
    if (fault == null) {
      return;
    }
    if (calls++ > MAX_CALLS) {
      throw new IllegalStateException("the step has called its store " + MAX_CALLS + " times during an outage; it"
          + " must give up, or wait outside of the step");
    }
    if (fault.kind() == Kind.UNAVAILABLE && calls > fault.call()) {
      throw failing(unavailable);
    }
  }

  /** Commits a transaction, or throws if a failure is injected. {@code apply} must perform all its writes. */
  public void commit(Runnable apply) {
    call();
    Kind kind = fault == null || thrown != null ? null : fault.kind();
    if (kind != Kind.CONFLICT && kind != Kind.UNKNOWN_NOT_COMMITTED) {
      apply.run();
    }
    if (kind == Kind.CONFLICT) {
      throw failing(conflict);
    } else if (kind == Kind.UNKNOWN_COMMITTED || kind == Kind.UNKNOWN_NOT_COMMITTED) {
      throw failing(unknown);
    }
  }

  private RuntimeException failing(Supplier<? extends RuntimeException> failure) {
    thrown = failure.get();
    return thrown;
  }

  /** Sets the fault to inject into the next step; null stops the injection. */
  void inject(StoreFault next) {
    fault = next;
    calls = 0;
    thrown = null;
  }

  /** Returns the last exception that the injected fault has thrown. */
  Optional<RuntimeException> thrown() {
    return Optional.ofNullable(thrown);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof StoreFailures;
  }

  @Override
  public int hashCode() {
    return 0;
  }
}
