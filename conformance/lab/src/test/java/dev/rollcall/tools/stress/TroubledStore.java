package dev.rollcall.tools.stress;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

/**
 * One process's link to a store, with random faults: slow calls, timeouts, replies after the lease has expired,
 * conflicts, unknown outcomes, late commits, and watches that fail or never fire. It keeps the store's contract that a
 * commit with an unknown outcome is not applied after the next transaction has begun. Thread-safe.
 */
final class TroubledStore implements Store {
  private static final double FAULTY = 0.15;
  private static final double SLOW_CALL = 0.01;
  private static final double HANGING_CALL = 0.0003;
  private static final int SLOW_MICROS = 4_000;
  private static final int HANGING_MICROS = 400_000;
  private static final Duration LATE_COMMIT = Duration.ofMillis(60);
  private static final double LATE_REPLY = 0.01;
  private static final int LATE_REPLY_MICROS = 1_500_000;
  private static final double BAD_WATCH = 0.05;

  private static final List<Trouble> FAULTS = List.of(Trouble.UNAVAILABLE, Trouble.CONFLICT, Trouble.UNKNOWN_COMMITTED,
      Trouble.UNKNOWN_NOT_COMMITTED, Trouble.COMMITTED_LATE);

  private final Store store;
  private final Chaos chaos;
  private final double severity;
  private final Queue<FutureTask<?>> late = new ConcurrentLinkedQueue<>();
  private volatile long unavailableUntilNanos = System.nanoTime();

  /** @param severity scales the probability of each fault */
  TroubledStore(Store store, Chaos chaos, double severity) {
    this.store = store;
    this.chaos = chaos;
    this.severity = severity;
  }

  private boolean happens(double probability) {
    return chaos.happens(severity * probability);
  }

  @Override
  public Transaction begin() {
    return begin(Duration.ofSeconds(4));
  }

  @Override
  public Transaction begin(Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    if (!chaos.isOver() && System.nanoTime() - unavailableUntilNanos < 0) {
      throw StoreUnavailableException.withoutStackTrace("the store is unavailable after a late reply");
    }
    // A commit stays queued until it has ended, so that a concurrent call waits for it too.
    for (FutureTask<?> commit : List.copyOf(late)) {
      finish(commit);
      late.remove(commit);
    }
    Trouble trouble = happens(FAULTY) ? chaos.pick(FAULTS) : null;
    ScriptedStore scripted = new ScriptedStore(store, FaultScript.always(fault(trouble)));
    try {
      return new Attempt(scripted, scripted.begin(timeout), trouble, end);
    } catch (StoreUnavailableException e) {
      chaos.count(Trouble.UNAVAILABLE);
      throw e;
    }
  }

  private static void finish(FutureTask<?> commit) {
    commit.run();
    for (boolean done = commit.isDone(); !done; done = commit.isDone()) {
      LockSupport.parkNanos(100_000);
    }
  }

  private Fault fault(Trouble trouble) {
    if (trouble == null) {
      return Fault.NONE;
    }
    return switch (trouble) {
      case UNAVAILABLE -> Fault.unavailableAt(chaos.nextInt(8));
      case CONFLICT -> Fault.CONFLICT;
      case UNKNOWN_COMMITTED -> Fault.UNKNOWN_COMMITTED;
      case UNKNOWN_NOT_COMMITTED -> Fault.UNKNOWN_NOT_COMMITTED;
      default -> Fault.NONE;
    };
  }

  private final class Attempt extends ForwardingTransaction {
    private final ScriptedStore scripted;
    private final Trouble trouble;
    private final long endNanos;
    private boolean mayCommitLate;
    private boolean committing;

    Attempt(ScriptedStore scripted, Transaction transaction, Trouble trouble, long endNanos) {
      super(transaction);
      this.scripted = scripted;
      this.trouble = trouble;
      this.endNanos = endNanos;
    }

    @Override
    protected void before(Operation operation) {
      delay();
      mayCommitLate |= operation == Operation.WRITE || operation == Operation.PREFETCH;
    }

    @Override
    public ReadView snapshot() {
      delay();
      return delegate.snapshot();
    }

    @Override
    public void commit() {
      delay();
      delegate.commit();
    }

    @Override
    public void close() {
      if (scripted.struck() > 0) {
        chaos.count(trouble);
      }
      if (!committing) {
        delegate.close();
      }
    }

    private void delay() {
      boolean hangs = happens(HANGING_CALL);
      if (hangs || happens(SLOW_CALL)) {
        chaos.count(Trouble.CALL_DELAYED);
        LockSupport.parkNanos(1_000L * chaos.nextInt(hangs ? HANGING_MICROS : SLOW_MICROS));
      }
      if (System.nanoTime() - endNanos > 0) {
        chaos.count(Trouble.UNAVAILABLE);
        throw StoreUnavailableException.withoutStackTrace("the transaction took too long");
      }
    }

    @Override
    public CommitOutcome tryCommit() {
      delay();
      if (trouble == Trouble.COMMITTED_LATE && mayCommitLate) {
        committing = true;
        FutureTask<?> commit = new FutureTask<>(this::commitLate, null);
        late.add(commit);
        chaos.after(chaos.upTo(LATE_COMMIT), commit);
        return CommitOutcome.Unknown.INSTANCE;
      }
      CommitOutcome outcome = delegate.tryCommit();
      if (happens(LATE_REPLY)) {
        chaos.count(Trouble.REPLY_DELAYED);
        LockSupport.parkNanos(1_000L * chaos.nextInt(LATE_REPLY_MICROS));
        unavailableUntilNanos = System.nanoTime() + 1_000L * chaos.nextInt(LATE_REPLY_MICROS);
      }
      return outcome;
    }

    private void commitLate() {
      try (delegate) {
        if (delegate.tryCommit() instanceof CommitOutcome.Committed) {
          chaos.count(Trouble.COMMITTED_LATE);
        }
      }
    }

    @Override
    public CompletableFuture<Void> watch(Bytes key) {
      CompletableFuture<Void> watch = super.watch(key);
      if (!happens(BAD_WATCH)) {
        return watch;
      }
      CompletableFuture<Void> bad = new CompletableFuture<>();
      bad.whenComplete((_, failure) -> watch.cancel(false));
      if (chaos.nextBoolean()) {
        chaos.count(Trouble.WATCH_LOST);
      } else {
        chaos.count(Trouble.WATCH_FAILED);
        bad.completeExceptionally(new StoreUnavailableException("the watch failed"));
      }
      return bad;
    }
  }

  @Override
  public void close() {}
}
