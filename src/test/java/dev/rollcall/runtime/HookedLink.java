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

/** One member's way to a store, which a test can cut, or stop the member on. Thread-safe. */
public final class HookedLink extends ForwardingStore {
  /** The name of the call that begins a transaction; others bear the names of their methods. */
  public static final String BEGIN = "begin";

  private final AtomicLong calls = new AtomicLong();
  private volatile boolean cut;
  private volatile CountDownLatch stop;
  private volatile Consumer<Call> onCall = call -> {};
  private volatile UnaryOperator<CommitOutcome> told = outcome -> outcome;
  private volatile UnaryOperator<CompletableFuture<?>> watches = watch -> watch;

  /**
   * A call that is about to be made.
   *
   * @param name of the method, or {@link #BEGIN}
   */
  public record Call(String name, List<?> arguments) {
    public boolean isWriteOf(Bytes key) {
      return name.equals("set") && arguments.get(0).equals(key);
    }
  }

  public HookedLink(Store store) {
    super(store);
  }

  /** From now on no transaction reaches the store. */
  public void cut() {
    cut = true;
  }

  public void heal() {
    cut = false;
  }

  /** Whoever calls the store from now on does not return from that before {@link #resume}. */
  public void pause() {
    stop = new CountDownLatch(1);
  }

  public void resume() {
    CountDownLatch stopped = stop;
    stop = null;
    stopped.countDown();
  }

  /** Has something done before each call, on the thread that calls. */
  public void onCall(Consumer<Call> hook) {
    onCall = hook;
  }

  /** Has the member told something else of its commits than what came of them. */
  public void tells(UnaryOperator<CommitOutcome> change) {
    told = change;
  }

  /** Gives the member something else for each new watch than what the store gives. */
  public void watches(UnaryOperator<CompletableFuture<?>> change) {
    watches = change;
  }

  long calls() {
    return calls.get();
  }

  private void pass(String name, Object... arguments) {
    calls.incrementAndGet();
    onCall.accept(new Call(name, Arrays.asList(arguments)));
    CountDownLatch stopped = stop;
    if (stopped != null) {
      Await.opened(stopped);
    }
    if (cut) {
      throw StoreUnavailableException.withoutStackTrace("the way to the store is cut");
    }
  }

  @Override
  protected void beforeBegin() {
    pass(BEGIN);
  }

  @Override
  protected Transaction wrap(Transaction transaction) {
    return new InterceptedTransaction(transaction);
  }

  /** Declines to speculate, so that each attempt of a step is exactly one transaction. */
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
      pass("get", key);
      return view.get(key);
    }

    @Override
    protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
      pass("getAll", keys);
      return view.getAll(keys);
    }

    @Override
    protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
      pass("getRange", range, limit, reverse);
      return view.getRange(range, limit, reverse);
    }

    @Override
    protected void prefetch(ReadView view, Consumer<ReadSet> reads) {
      pass("prefetch", reads);
      view.prefetch(reads);
    }

    @Override
    public ReadView snapshot() {
      pass("snapshot");
      return delegate.snapshot();
    }

    @Override
    public void set(Bytes key, Bytes value) {
      pass("set", key, value);
      delegate.set(key, value);
    }

    @Override
    public void clear(Bytes key) {
      pass("clear", key);
      delegate.clear(key);
    }

    @Override
    public void clearRange(KeyRange range) {
      pass("clearRange", range);
      delegate.clearRange(range);
    }

    @Override
    public void add(Bytes key, long delta) {
      pass("add", key, delta);
      delegate.add(key, delta);
    }

    @Override
    public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
      pass("setVersionstampedKey", prefix, suffix, value);
      delegate.setVersionstampedKey(prefix, suffix, value);
    }

    @Override
    public void addReadConflict(KeyRange range) {
      pass("addReadConflict", range);
      delegate.addReadConflict(range);
    }

    @Override
    public void addReadConflict(Bytes key) {
      pass("addReadConflict", key);
      delegate.addReadConflict(key);
    }

    @Override
    public void addWriteConflict(KeyRange range) {
      pass("addWriteConflict", range);
      delegate.addWriteConflict(range);
    }

    @Override
    public void addWriteConflict(Bytes key) {
      pass("addWriteConflict", key);
      delegate.addWriteConflict(key);
    }

    @Override
    @SuppressWarnings("unchecked") // A watch completes without a value.
    public CompletableFuture<Void> watch(Bytes key) {
      pass("watch", key);
      return (CompletableFuture<Void>) watches.apply(delegate.watch(key));
    }

    @Override
    public void commit() {
      pass("commit");
      delegate.commit();
    }

    @Override
    public CommitOutcome tryCommit() {
      pass("tryCommit");
      return told.apply(delegate.tryCommit());
    }

    @Override
    public void close() {
      onCall.accept(new Call("close", List.of()));
      delegate.close();
    }
  }
}
