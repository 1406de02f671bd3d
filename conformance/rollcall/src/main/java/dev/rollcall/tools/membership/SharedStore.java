package dev.rollcall.tools.membership;

import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The store that the processes of one simulated cluster share, and all that it holds. Not thread-safe. */
public final class SharedStore {
  private final Store store;
  /** The same store if it is embedded: it shows its contents, and goes back, at no cost. Otherwise null. */
  private final MemoryStore embedded;
  private MemorySnapshot contents = MemorySnapshot.EMPTY;
  private MemorySnapshot stale = MemorySnapshot.EMPTY;
  private boolean isCurrent;
  /** What a mutant puts around each process's connection; set before the processes start. */
  UnaryOperator<Store> wrapper = UnaryOperator.identity();
  private UnaryOperator<Transaction> replacement = UnaryOperator.identity();

  private SharedStore(Store store, MemoryStore embedded) {
    this.store = new InterceptedStore(store, transaction -> replacement.apply(transaction));
    this.embedded = embedded;
  }

  /** Returns an embedded store. Its time stands still: no transaction is too old, however long a step. */
  public static SharedStore embedded() {
    MemoryStore store = new MemoryStore(MemorySnapshot.EMPTY, () -> 0);
    return new SharedStore(store, store);
  }

  /**
   * Returns any store, for replays: all its keys are read in one transaction after each step, and it cannot go back.
   *
   * @param store empty, and used for nothing else; closed with this
   */
  static SharedStore on(Store store) {
    return new SharedStore(store, null);
  }

  /**
   * On the embedded store, the transaction misses the latest write, even one of the same process. It runs on a copy,
   * where that write arrives just before the commit, so that the store itself finds the conflicts.
   */
  Optional<Transaction> beginSpeculative(Duration timeout) {
    if (embedded == null) {
      return store.beginSpeculative(timeout);
    }
    MemorySnapshot current = contents();
    MemoryStore copy = new MemoryStore(stale, () -> 0);
    return Optional.of(replacement.apply(InterceptedStore.proxy(Transaction.class, copy.begin(),
        (method, any, call) -> method.equals("tryCommit") ? commitOn(copy, current, call) : call.get())));
  }

  private Object commitOn(MemoryStore copy, MemorySnapshot current, Supplier<Object> commit) {
    copy.run(latest -> {
      stale.getRange(KeyRange.ALL).stream().map(KeyValue::key).filter(key -> current.get(key) == null)
          .forEach(latest::clear);
      current.getRange(KeyRange.ALL).stream().filter(entry -> !entry.value().equals(stale.get(entry.key())))
          .forEach(entry -> latest.set(entry.key(), entry.value()));
    });
    MemorySnapshot before = copy.snapshot();
    Object outcome = commit.get();
    if (copy.snapshot() != before) {
      embedded.restore(copy.snapshot());
    }
    return outcome;
  }

  /** Returns what the embedded store held before the change that {@link #contents} found last. */
  MemorySnapshot stale() {
    return stale;
  }

  /** Returns the result of steps in which processes get other transactions than those of the store. */
  <T> T intercepting(UnaryOperator<Transaction> replace, Supplier<T> steps) {
    replacement = replace;
    try {
      return steps.get();
    } finally {
      replacement = UnaryOperator.identity();
    }
  }

  /**
   * Returns the result of steps in which each commit is amended at once. Only for the embedded store.
   *
   * @param amend gets the store, and what it held before the commit
   */
  <T> T amendingCommits(BiConsumer<Store, MemorySnapshot> amend, Supplier<T> steps) {
    return intercepting(transaction -> InterceptedStore.proxy(Transaction.class, transaction, (method, any, call) -> {
      MemorySnapshot before = embedded.snapshot();
      Object result = call.get();
      if (result instanceof CommitOutcome.Committed) {
        amend.accept(embedded, before);
      }
      return result;
    }), steps);
  }

  boolean isEmbedded() {
    return embedded != null;
  }

  /** Returns the store to give to processes. */
  public Store store() {
    return store;
  }

  /** Returns all that the store holds; the same object until something changes. */
  MemorySnapshot contents() {
    if (embedded != null) {
      MemorySnapshot now = embedded.snapshot();
      stale = now == contents ? stale : contents;
      contents = now;
    } else if (!isCurrent) {
      MemorySnapshot read = copy(read());
      contents = read.equals(contents) ? contents : read;
      isCurrent = true;
    }
    return contents;
  }

  private List<KeyValue> read() {
    try (Transaction transaction = store.begin()) {
      return transaction.snapshot().getRange(KeyRange.ALL);
    }
  }

  private static MemorySnapshot copy(List<KeyValue> entries) {
    MemoryStore copy = MemoryStore.withoutLimits();
    try (Transaction transaction = copy.begin()) {
      entries.forEach(entry -> transaction.set(entry.key(), entry.value()));
      if (!(transaction.tryCommit() instanceof CommitOutcome.Committed)) {
        throw new AssertionError("the embedded store did not commit, though there is no other writer");
      }
    }
    return copy.snapshot();
  }

  /** Call this after each call of production that may have changed something. */
  void stepped() {
    isCurrent = false;
  }

  /** Lets the store hold what it held before, with the {@link #stale} contents of that time. */
  public void restore(MemorySnapshot earlier, MemorySnapshot itsStale) {
    if (embedded == null) {
      throw new UnsupportedOperationException("only the embedded store goes back; explore on that");
    }
    embedded.restore(earlier);
    contents = earlier;
    stale = itsStale;
  }

  /** Closes a store that is not embedded. */
  void close() {
    if (embedded == null) {
      store.close();
    }
  }
}
