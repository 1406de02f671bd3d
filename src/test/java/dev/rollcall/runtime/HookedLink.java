package dev.rollcall.runtime;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * One member's link to a shared store, whose calls a test can intercept, fail or block. Reads through a snapshot view
 * are not intercepted. Thread-safe.
 */
public final class HookedLink extends ForwardingStore {
  /** The name of the call that begins a transaction. Other calls are named after their transaction methods. */
  public static final String BEGIN = "begin";

  private final AtomicLong calls = new AtomicLong();
  private volatile boolean cut;
  private volatile CountDownLatch stop;
  private volatile Consumer<Call> onCall = call -> {};
  private volatile UnaryOperator<CommitOutcome> outcomes = outcome -> outcome;
  private volatile UnaryOperator<CompletableFuture<?>> watches = watch -> watch;

  /** A store call that is about to be made. Its name is a method name or {@link #BEGIN}. */
  public record Call(String name, List<?> arguments) {
    public boolean isWriteOf(Bytes key) {
      return name.equals("set") && arguments.get(0).equals(key);
    }
  }

  public HookedLink(Store store) {
    super(store);
  }

  /** Makes store calls throw {@link StoreUnavailableException} until {@link #heal}. */
  public void cut() {
    cut = true;
  }

  public void heal() {
    cut = false;
  }

  /** Blocks store calls until {@link #resume}, regardless of their timeouts. */
  public void pause() {
    stop = new CountDownLatch(1);
  }

  public void resume() {
    CountDownLatch stopped = stop;
    stop = null;
    stopped.countDown();
  }

  /** Sets a hook that runs on the calling thread before each store call. */
  public void onCall(Consumer<Call> hook) {
    onCall = hook;
  }

  /** Replaces the hook of {@link #onCall} with one that runs only before each transaction begins. */
  public void onBegin(Runnable hook) {
    onCall(call -> {
      if (call.name().equals(BEGIN)) {
        hook.run();
      }
    });
  }

  /** Sets a function that replaces the outcome of each commit, after the store has executed it. */
  public void tells(UnaryOperator<CommitOutcome> change) {
    outcomes = change;
  }

  /** Sets a function that replaces the future of each new watch. */
  public void watches(UnaryOperator<CompletableFuture<?>> change) {
    watches = change;
  }

  long calls() {
    return calls.get();
  }

  private void intercept(String name, Object... arguments) {
    calls.incrementAndGet();
    onCall.accept(new Call(name, Arrays.asList(arguments)));
    CountDownLatch stopped = stop;
    if (stopped != null) {
      Latches.await(stopped);
    }
    if (cut) {
      throw StoreUnavailableException.withoutStackTrace("the link to the store is cut");
    }
  }

  @Override
  protected void beforeBegin() {
    intercept(BEGIN);
  }

  @Override
  protected Transaction wrap(Transaction transaction) {
    return new InterceptedTransaction(transaction);
  }

  /** Disables speculative transactions (at a cached read version), so that each step attempt is one transaction. */
  @Override
  public Optional<Transaction> beginSpeculative(Duration timeout) {
    return Optional.empty();
  }

  /** Leaves the shared store open. */
  @Override
  public void close() {}

  private final class InterceptedTransaction extends ForwardingTransaction {
    InterceptedTransaction(Transaction transaction) {
      super(transaction);
    }

    @Override
    protected Bytes get(ReadView view, Bytes key) {
      intercept("get", key);
      return view.get(key);
    }

    @Override
    protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
      intercept("getAll", keys);
      return view.getAll(keys);
    }

    @Override
    protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
      intercept("getRange", range, limit, reverse);
      return view.getRange(range, limit, reverse);
    }

    @Override
    protected void prefetch(ReadView view, Consumer<ReadSet> reads) {
      intercept("prefetch", reads);
      view.prefetch(reads);
    }

    @Override
    public ReadView snapshot() {
      intercept("snapshot");
      return delegate.snapshot();
    }

    @Override
    public void set(Bytes key, Bytes value) {
      intercept("set", key, value);
      delegate.set(key, value);
    }

    @Override
    public void clear(Bytes key) {
      intercept("clear", key);
      delegate.clear(key);
    }

    @Override
    public void clearRange(KeyRange range) {
      intercept("clearRange", range);
      delegate.clearRange(range);
    }

    @Override
    public void add(Bytes key, long delta) {
      intercept("add", key, delta);
      delegate.add(key, delta);
    }

    @Override
    public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
      intercept("setVersionstampedKey", prefix, suffix, value);
      delegate.setVersionstampedKey(prefix, suffix, value);
    }

    @Override
    public void addReadConflict(KeyRange range) {
      intercept("addReadConflict", range);
      delegate.addReadConflict(range);
    }

    @Override
    public void addReadConflict(Bytes key) {
      intercept("addReadConflict", key);
      delegate.addReadConflict(key);
    }

    @Override
    public void addWriteConflict(KeyRange range) {
      intercept("addWriteConflict", range);
      delegate.addWriteConflict(range);
    }

    @Override
    public void addWriteConflict(Bytes key) {
      intercept("addWriteConflict", key);
      delegate.addWriteConflict(key);
    }

    @Override
    @SuppressWarnings("unchecked") // A watch completes without a value.
    public CompletableFuture<Void> watch(Bytes key) {
      intercept("watch", key);
      return (CompletableFuture<Void>) watches.apply(delegate.watch(key));
    }

    @Override
    public void commit() {
      intercept("commit");
      delegate.commit();
    }

    @Override
    public CommitOutcome tryCommit() {
      intercept("tryCommit");
      return outcomes.apply(delegate.tryCommit());
    }

    @Override
    public void close() {
      onCall.accept(new Call("close", List.of()));
      delegate.close();
    }
  }
}
