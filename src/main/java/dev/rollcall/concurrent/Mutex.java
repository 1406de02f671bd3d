package dev.rollcall.concurrent;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The lock for all state that a member's loop or timer shares with the application's threads.
 *
 * <p>When a monitor or a plain {@link ReentrantLock} is released, it wakes only one waiter. If that is a virtual thread
 * and all carriers are busy, the other waiters stay blocked although the lock is free. The member would then neither
 * renew its lease nor stop its work. So a platform thread that waits in {@link #lock} also tries again by itself. The
 * other inherited ways to wait, including conditions, do not.
 */
public final class Mutex extends ReentrantLock {
  private static final long serialVersionUID = 1L;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** {@link Supplier#get}. The field is not final, because the JIT compiler inlines calls through a constant handle. */
  @SuppressWarnings("FieldCanBeFinal")
  private static MethodHandle getter = findGetter();

  @Override
  public void lock() {
    if (tryLock()) {
      return;
    }
    if (Thread.currentThread().isVirtual()) {
      // A retry would need a carrier too, and thousands of these threads may be waiting.
      super.lock();
    } else {
      lockWithRetries();
    }
  }

  private void lockWithRetries() {
    boolean wasInterrupted = false;
    boolean isHeld = false;
    while (!isHeld) {
      try {
        isHeld = tryLock(RETRY_NANOS, TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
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

  @SuppressWarnings("unchecked")
  private static <T> T inOwnFrame(Supplier<T> code) {
    try {
      return (T) getter.invokeExact(code);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new UndeclaredThrowableException(e);
    }
  }

  private static MethodHandle findGetter() {
    try {
      return MethodHandles.publicLookup().findVirtual(Supplier.class, "get", MethodType.methodType(Object.class));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Supplier has no method get", e);
    }
  }
}
