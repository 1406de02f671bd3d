package dev.rollcall.store.scripted;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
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
  private final class ScriptedTransaction extends ForwardingTransaction {

    private final Fault fault;
    private final long number;
    private int calls;
    private boolean isCounted;

    ScriptedTransaction(Transaction transaction, Fault fault, long number) {
      super(transaction);
      this.fault = fault;
      this.number = number;
    }

    /** Fails the call if the script says so. A prefetch is only a hint, so it does not count as a call. */
    @Override
    protected void before(Operation operation) {
      if (operation != Operation.PREFETCH && ++calls >= fault.call() && fault.kind() == Fault.Kind.UNAVAILABLE) {
        countFault();
        throw unavailable(number, calls);
      }
    }

    /** Counts each key of a batch as a call, so that a fault can interrupt the batch. */
    @Override
    protected List<@Nullable Bytes> getAll(ReadView view, List<Bytes> keys) {
      List<@Nullable Bytes> values = new ArrayList<>(keys.size());
      keys.forEach(key -> values.add(get(view, key)));
      return values;
    }

    @Override
    public CommitOutcome tryCommit() {
      before(Operation.COMMIT);
      if (!hasWrites()) {
        return delegate.tryCommit();
      }
      return switch (fault.kind()) {
        case NONE, UNAVAILABLE -> delegate.tryCommit();
        case CONFLICT -> abort(CommitOutcome.Conflict.INSTANCE);
        case UNKNOWN_NOT_COMMITTED -> abort(CommitOutcome.Unknown.INSTANCE);
        case UNKNOWN_COMMITTED -> {
          CommitOutcome outcome = delegate.tryCommit();
          if (!(outcome instanceof CommitOutcome.Committed)) {
            yield outcome;
          }
          countFault();
          yield CommitOutcome.Unknown.INSTANCE;
        }
      };
    }

    private void countFault() {
      if (!isCounted) {
        isCounted = true;
        struck.incrementAndGet();
      }
    }

    private CommitOutcome abort(CommitOutcome outcome) {
      countFault();
      delegate.close();
      return outcome;
    }
  }
}
