package dev.rollcall.concurrent;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The lock for all state that a member's loop or timer shares with the application's threads. A member that waited for
 * a virtual thread would neither renew its lease nor stop its work while all carriers are busy. Two rules prevent that:
 *
 * <ul>
 *   <li>Waiters try again by themselves. A released monitor or {@link ReentrantLock} wakes only one waiter, and if that
 *       has no carrier, the others stay blocked although the lock is free.
 *   <li>A virtual thread that holds a mutex spins for another one, so that it keeps its carrier. Code under an inner
 *       mutex must therefore be short, and must not block.
 * </ul>
 *
 * <p>Use only {@link #lock}, {@link #unlock} and {@link #call}. The other inherited ways to wait break these rules.
 */
public final class Mutex extends ReentrantLock {
  private static final long serialVersionUID = 1L;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  /** Thousands of virtual threads may be waiting, and a retry helps only one that is pinned to its carrier. */
  private static final long VIRTUAL_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
  /** The locks that a virtual thread holds, over all mutexes. */
  private static final ThreadLocal<Holds> HOLDS = ThreadLocal.withInitial(Holds::new);

  /** {@link Supplier#get}. The field is not final, because the JIT compiler inlines calls through a constant handle. */
  @SuppressWarnings("FieldCanBeFinal")
  private static MethodHandle getter = findGetter();

  private static final class Holds {
    private int count;
  }

  @Override
  public void lock() {
    if (!Thread.currentThread().isVirtual()) {
      lockWithRetries(RETRY_NANOS);
      return;
    }
    Holds holds = HOLDS.get();
    if (holds.count == 0) {
      lockWithRetries(VIRTUAL_RETRY_NANOS);
    } else {
      while (!tryLock()) {
        Thread.onSpinWait();
      }
    }
    holds.count++;
  }

  private void lockWithRetries(long intervalNanos) {
    boolean wasInterrupted = false;
    boolean isHeld = tryLock();
    while (!isHeld) {
      try {
        isHeld = tryLock(intervalNanos, TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void unlock() {
    super.unlock();
    if (Thread.currentThread().isVirtual()) {
      HOLDS.get().count--;
    }
  }

  /**
   * Runs code that allocates much under the lock, and releases the lock even if the heap is full.
   *
   * <p>On a full heap, the JVM can drop a compiled frame without running its {@code finally} blocks. It does that only
   * if the frame has objects whose allocation was optimized away. So the lock is held in a frame without any, into
   * which neither the caller nor the code is inlined.
   */
  public <T> T call(Supplier<T> code) {
    return inOwnFrame(() -> {
      lock();
      try {
        return inOwnFrame(code);
      } finally {
        unlock();
      }
    });
  }

  /** Throws whatever the code throws, unchanged. Callers infer {@code X} as an unchecked exception. */
  @SuppressWarnings("unchecked")
  private static <T, X extends Throwable> T inOwnFrame(Supplier<T> code) throws X {
    try {
      return (T) getter.invokeExact(code);
    } catch (Throwable e) {
      throw (X) e;
    }
  }

  private static MethodHandle findGetter() {
    try {
      return MethodHandles.publicLookup().findVirtual(Supplier.class, "get", MethodType.methodType(Object.class));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("every Java platform has Supplier.get", e);
    }
  }
}
