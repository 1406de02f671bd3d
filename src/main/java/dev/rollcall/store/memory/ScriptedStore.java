package dev.rollcall.store.memory;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A store that injects scripted faults into the transactions of another store, so that a test can produce every
 * outcome. It preserves the contract of {@link Store}: a read-only transaction neither conflicts nor has an unknown
 * outcome, and a scripted "unknown, committed" that actually conflicts is reported as a conflict.
 *
 * <p>Thread-safe if the underlying store and the script are.
 */
public final class ScriptedStore implements Store {

  private final Store store;
  private final FaultScript script;
  private final AtomicLong begun = new AtomicLong();
  private final AtomicLong struck = new AtomicLong();

  /** Creates a wrapper around {@code store}. Closing the wrapper closes that store. */
  public ScriptedStore(Store store, FaultScript script) {
    this.store = store;
    this.script = script;
  }

  @Override
  public Transaction begin() {
    return begin(store::begin);
  }

  @Override
  public Transaction begin(Duration timeout) {
    return begin(() -> store.begin(timeout));
  }

  private Transaction begin(Supplier<Transaction> underneath) {
    long number = begun.getAndIncrement();
    Fault fault = script.faultOf(number);
    if (fault.kind() == Fault.Kind.UNAVAILABLE && fault.call() == 0) {
      struck.incrementAndGet();
      throw unavailable(number, 0);
    }
    return new ScriptedTransaction(underneath.get(), fault, number);
  }

  /**
   * Returns the number of transactions into which a fault has been injected. No fault is injected if the transaction
   * ends before the call that would fail, or if its commit is read-only or conflicts anyway.
   */
  public long struck() {
    return struck.get();
  }

  private static StoreUnavailableException unavailable(long transaction, int call) {
    return StoreUnavailableException.withoutStackTrace(
        "the script makes the store unavailable at call " + call + " of transaction " + transaction);
  }

  @Override
  public void close() {
    store.close();
  }

  /** A transaction that counts its calls and injects one scripted fault. */
  private final class ScriptedTransaction implements Transaction {

    private final Transaction transaction;
    private final Fault fault;
    private final long number;
    private int calls;
    private boolean writes;
    private boolean isStruck;

    ScriptedTransaction(Transaction transaction, Fault fault, long number) {
      this.transaction = transaction;
      this.fault = fault;
      this.number = number;
    }

    /** Returns the underlying transaction, unless the script makes this call fail. */
    private Transaction call() {
      calls++;
      if (fault.kind() == Fault.Kind.UNAVAILABLE && calls >= fault.call()) {
        strike();
        throw unavailable(number, calls);
      }
      return transaction;
    }

    private Transaction write() {
      Transaction reached = call();
      writes = true;
      return reached;
    }

    @Override
    public CommitOutcome tryCommit() {
      Transaction reached = call();
      if (!writes) {
        return reached.tryCommit();
      }
      return switch (fault.kind()) {
        case NONE, UNAVAILABLE -> reached.tryCommit();
        case CONFLICT -> giveUp(CommitOutcome.Conflict.INSTANCE);
        case UNKNOWN_NOT_COMMITTED -> giveUp(CommitOutcome.Unknown.INSTANCE);
        case UNKNOWN_COMMITTED -> {
          CommitOutcome outcome = reached.tryCommit();
          if (!(outcome instanceof CommitOutcome.Committed)) {
            yield outcome;
          }
          strike();
          yield CommitOutcome.Unknown.INSTANCE;
        }
      };
    }

    private void strike() {
      if (!isStruck) {
        isStruck = true;
        struck.incrementAndGet();
      }
    }

    private CommitOutcome giveUp(CommitOutcome outcome) {
      strike();
      transaction.close();
      return outcome;
    }

    @Override
    public @Nullable Bytes get(Bytes key) {
      return call().get(key);
    }

    @Override
    public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
      return call().getRange(range, limit, reverse);
    }

    /** A hint, which does not count as a call. */
    @Override
    public void prefetch(Consumer<ReadSet> reads) {
      transaction.prefetch(reads);
    }

    /** Only reads through the view call the store, not the creation of the view. */
    @Override
    public ReadView snapshot() {
      ReadView view = transaction.snapshot();
      return new ReadView() {
        @Override
        public @Nullable Bytes get(Bytes key) {
          call();
          return view.get(key);
        }

        @Override
        public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
          call();
          return view.getRange(range, limit, reverse);
        }

        @Override
        public void prefetch(Consumer<ReadSet> reads) {
          view.prefetch(reads);
        }
      };
    }

    @Override
    public void set(Bytes key, Bytes value) {
      write().set(key, value);
    }

    @Override
    public void clear(Bytes key) {
      write().clear(key);
    }

    @Override
    public void clearRange(KeyRange range) {
      write().clearRange(range);
    }

    @Override
    public void add(Bytes key, long delta) {
      write().add(key, delta);
    }

    @Override
    public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
      write().setVersionstampedKey(prefix, suffix, value);
    }

    @Override
    public void addReadConflict(KeyRange range) {
      call().addReadConflict(range);
    }

    @Override
    public void addReadConflict(Bytes key) {
      call().addReadConflict(key);
    }

    @Override
    public void addWriteConflict(KeyRange range) {
      write().addWriteConflict(range);
    }

    @Override
    public void addWriteConflict(Bytes key) {
      write().addWriteConflict(key);
    }

    @Override
    public CompletableFuture<Void> watch(Bytes key) {
      return call().watch(key);
    }

    @Override
    public void close() {
      transaction.close();
    }
  }
}
