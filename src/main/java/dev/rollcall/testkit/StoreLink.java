package dev.rollcall.testkit;

import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.DelayedStore;
import dev.rollcall.store.memory.DelayedStore.Latency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One process's connection to a shared store, into which a test injects faults. One fault is in force at a time; a new
 * one replaces it. Faults keep the rules of {@link Store}, and also apply to transactions that are open already. Once a
 * method that cuts off or hangs the link has returned, nothing is committed through it until it is healed.
 *
 * <p>Like a blocking read of a socket, a call that waits ignores interrupts, but leaves the thread interrupted.
 * Thread-safe.
 */
public final class StoreLink implements Store {
  private static final long UNLIMITED = Long.MAX_VALUE;

  private final DelayedStore store;
  private final Object lock = new Object();
  volatile Latency latency = Latency.NONE;

  // Guarded by the lock. Not annotated, because users compile against this class without Error Prone.
  private Mode mode = Mode.HEALTHY;
  private Duration delay = Duration.ZERO;
  /** The thread that injected the fault, and so is expected to heal it. */
  private @Nullable Thread injector;
  private final List<Thread> committing = new ArrayList<>();
  /** The open transactions that had to wait for the link to be healed. */
  private final Set<Passage> held = new HashSet<>();
  /** The pending watches, each with the notification that a fault is delaying, if any. */
  private final Map<Watch, Optional<Runnable>> watches = new HashMap<>();

  private enum Mode { HEALTHY, SLOW, CUT_OFF, HANGING, PAUSED, CLOSED }

  /** Creates a healthy link. Closing it does not close {@code store}. */
  public StoreLink(Store store) {
    this.store = new DelayedStore(Objects.requireNonNull(store, "store"), () -> latency, new RealTime());
  }

  /** Delays round trips as a {@link DelayedStore} does. Faults and healing leave the latency as it is. */
  public void setLatency(Latency latency) {
    this.latency = Objects.requireNonNull(latency, "latency");
  }

  /**
   * Makes every begin, read and commit throw {@link StoreUnavailableException} at once. Watches stay silent until the
   * link is healed.
   *
   * @throws IllegalStateException if the link is closed
   */
  public void cutOff() {
    change(Mode.CUT_OFF, Duration.ZERO);
  }

  /**
   * Makes every begin, read and commit wait until the link is healed, or until the {@linkplain Store#begin(Duration)
   * timeout} of its transaction. Watches stay silent until the link is healed. If the thread that called this method
   * uses a transaction without a timeout, it gets an {@link IllegalStateException} instead of waiting for itself.
   *
   * @throws IllegalStateException if the link is closed
   */
  public void hang() {
    change(Mode.HANGING, Duration.ZERO);
  }

  /**
   * Makes each transaction take this much longer, after it has chosen the version that it reads. A transaction with a
   * shorter timeout fails.
   *
   * @throws IllegalArgumentException if the delay is not positive
   * @throws IllegalStateException if the link is closed
   */
  public void slow(Duration perTransaction) {
    change(Mode.SLOW, requirePositive("the delay", perTransaction));
  }

  /**
   * Ends the fault, if there is one. Calls that wait continue, and watches report what they missed.
   *
   * @throws IllegalStateException if the link is closed
   */
  public void heal() {
    change(Mode.HEALTHY, Duration.ZERO);
  }

  /** Blocks calls like {@link #hang}, but without timeouts, because a paused process cannot notice them. */
  void pause() {
    change(Mode.PAUSED, Duration.ZERO);
  }

  /** Fails the calls that wait and the pending watches. The shared store stays open. */
  @Override
  public void close() {
    change(Mode.CLOSED, Duration.ZERO);
    store.close();
  }

  static Duration requirePositive(String what, Duration time) {
    if (Objects.requireNonNull(time, what).isNegative() || time.isZero()) {
      throw new IllegalArgumentException(what + " is " + TimeUnit.MILLISECONDS.convert(time)
          + " ms, but must be positive");
    }
    return time;
  }

  private void change(Mode next, Duration nextDelay) {
    List<Runnable> notifications = new ArrayList<>();
    synchronized (lock) {
      if (next != Mode.CLOSED) {
        requireOpen();
      }
      Thread self = Thread.currentThread();
      mode = next;
      delay = nextDelay;
      injector = self;
      lock.notifyAll();
      // Wait for commits in flight, unless the caller is a watch callback that runs inside one of them.
      waitWhile(() -> !isConnected() && !committing.isEmpty() && !committing.contains(self), UNLIMITED);
      if (mode == Mode.CLOSED) {
        watches.keySet().forEach(watch -> notifications.add(() -> watch.relayed.completeExceptionally(closed())));
      } else if (isConnected()) {
        watches.values().forEach(missed -> missed.ifPresent(notifications::add));
      }
    }
    notifications.forEach(Runnable::run);
  }

  private void requireOpen() {
    if (mode == Mode.CLOSED) {
      throw new IllegalStateException(
          "the link to the store is closed. If its node has crashed and restarted, use the node's new store()");
    }
  }

  private static StoreUnavailableException closed() {
    return new StoreUnavailableException("the link to the store was closed");
  }

  /** Returns whether calls get through, maybe slowly. */
  boolean isConnected() {
    synchronized (lock) {
      return mode == Mode.HEALTHY || mode == Mode.SLOW;
    }
  }

  /** Returns whether a transaction is still open that had to wait for the link to be healed. */
  boolean hasHeldTransactions() {
    synchronized (lock) {
      return !held.isEmpty();
    }
  }

  /** Returns a human-readable description of the current fault. */
  @Override
  public String toString() {
    synchronized (lock) {
      return switch (mode) {
        case HEALTHY -> "no fault";
        case SLOW -> "store slow by " + delay.toMillis() + " ms";
        case CUT_OFF -> "cut off";
        case HANGING -> "store hangs";
        case PAUSED -> "paused";
        case CLOSED -> "store closed";
      };
    }
  }

  /** Waits on the lock, uninterruptibly, while the condition holds, and returns false on a timeout. */
  private boolean waitWhile(BooleanSupplier condition, long nanos) {
    long began = System.nanoTime();
    boolean interrupted = false;
    try {
      while (condition.getAsBoolean()) {
        long left = nanos - (System.nanoTime() - began);
        if (left <= 0) {
          return false;
        }
        try {
          TimeUnit.NANOSECONDS.timedWait(lock, left);
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
      return true;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public Transaction begin() {
    return new Passage(UNLIMITED).begin(null, store::begin);
  }

  @Override
  public Transaction begin(Duration timeout) {
    return new Passage(TimeUnit.NANOSECONDS.convert(timeout)).begin(null, () -> store.begin(timeout));
  }

  @Override
  public Optional<Transaction> beginSpeculative(Duration timeout) {
    Passage passage = new Passage(TimeUnit.NANOSECONDS.convert(timeout));
    return store.beginSpeculative(timeout).map(begun -> passage.begin(begun, () -> begun));
  }

  private final class RealTime implements DelayedStore.Timer {
    @Override
    public long nanos() {
      return System.nanoTime();
    }

    @Override
    public void sleep(long nanos) {
      synchronized (lock) {
        waitWhile(() -> mode != Mode.CLOSED, nanos);
      }
    }

    @Override
    public void after(long nanos, Runnable action) {
      new CompletableFuture<Boolean>().completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS).thenRun(action);
    }
  }

  /** Applies the link's faults to the calls of one transaction. */
  final class Passage {
    private final long beganNanos = System.nanoTime();
    private final long timeoutNanos;

    private Passage(long timeoutNanos) {
      this.timeoutNanos = timeoutNanos;
    }

    private Transaction begin(@Nullable Transaction begun, Supplier<Transaction> underneath) {
      Transaction transaction = begun;
      try {
        synchronized (lock) {
          requireOpen();
        }
        reach();
        transaction = underneath.get();
        delay();
        return new LinkedTransaction(transaction, this);
      } catch (RuntimeException e) {
        if (transaction != null) {
          transaction.close();
        }
        end();
        throw e;
      }
    }

    private long leftNanos() {
      return timeoutNanos - (System.nanoTime() - beganNanos);
    }

    private void delay() {
      synchronized (lock) {
        if (mode == Mode.SLOW) {
          long nanos = TimeUnit.NANOSECONDS.convert(delay);
          long left = leftNanos();
          if (!waitWhile(() -> mode == Mode.SLOW, Math.min(nanos, left)) && left < nanos) {
            throw timedOut();
          }
          reach();
        }
      }
    }

    /** Waits until the link lets a call through. Throws if the link is cut off or the transaction times out. */
    void reach() {
      if (!passes()) {
        throw timedOut();
      }
    }

    private StoreUnavailableException timedOut() {
      return new StoreUnavailableException("the transaction timed out on a link that a test has made hang or slow");
    }

    /** Waits while the link hangs or is paused, and returns false if the transaction times out first. */
    private boolean passes() {
      synchronized (lock) {
        while (mode == Mode.HANGING || mode == Mode.PAUSED) {
          Mode fault = mode;
          boolean endless = fault == Mode.PAUSED || timeoutNanos == UNLIMITED;
          if (endless && injector == Thread.currentThread()) {
            throw new IllegalStateException("this call would wait forever, because its thread injected the fault ("
                + StoreLink.this + "). Heal it first, call from another thread, or use TestCluster.store()");
          }
          held.add(this);
          if (!waitWhile(() -> mode == fault, endless ? UNLIMITED : leftNanos())) {
            return false;
          }
        }
        if (!isConnected()) {
          throw mode == Mode.CLOSED ? closed()
              : StoreUnavailableException.withoutStackTrace("a test has cut off the link to the store");
        }
        return true;
      }
    }

    CommitOutcome commit(Transaction transaction, boolean writes) {
      synchronized (lock) {
        if (!writes) {
          reach();
        } else if (!passes()) {
          // A client cannot tell whether a commit without an answer has arrived.
          return CommitOutcome.Unknown.INSTANCE;
        }
        committing.add(Thread.currentThread());
      }
      try {
        return transaction.tryCommit();
      } finally {
        synchronized (lock) {
          committing.remove(Thread.currentThread());
          lock.notifyAll();
        }
      }
    }

    CompletableFuture<Void> relay(CompletableFuture<Void> source) {
      return new Watch().follow(source);
    }

    void end() {
      synchronized (lock) {
        held.remove(this);
      }
    }
  }

  /** The client's side of a watch, whose notification a fault can delay. */
  private final class Watch {
    private final CompletableFuture<Void> relayed = new CompletableFuture<>();

    CompletableFuture<Void> follow(CompletableFuture<Void> source) {
      synchronized (lock) {
        watches.put(this, Optional.empty());
      }
      relayed.whenComplete((fired, failure) -> {
        synchronized (lock) {
          watches.remove(this);
        }
        source.cancel(false);
      });
      source.whenComplete((fired, failure) -> {
        Runnable notification =
            failure == null ? () -> relayed.complete(null) : () -> relayed.completeExceptionally(failure);
        synchronized (lock) {
          // The client itself cancels the watches of a transaction that does not commit.
          if (!isConnected() && !source.isCancelled()) {
            watches.replace(this, Optional.of(notification));
            return;
          }
        }
        notification.run();
      });
      return relayed;
    }
  }
}
