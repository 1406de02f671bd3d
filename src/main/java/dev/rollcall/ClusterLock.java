package dev.rollcall;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/**
 * A lock that is exclusive among the threads of all members. The threads of one member get it in the order of their
 * calls, and members take turns. It is not reentrant. Thread-safe.
 *
 * <pre>{@code
 * try (ClusterLock.Held held = member.lock("invoices").acquire(Duration.ofSeconds(30))) {
 *   writeInvoices(held.fence());
 * }
 * }</pre>
 *
 * <p>A holder can lose the lock, and a process may pause right after any answer. So put writes that need the lock
 * behind {@link Held#fence}. If the block does not use {@code held}, {@code javac -Xlint:try} warns; {@code
 * SuppressWarnings("try")} turns that off.
 *
 * <p>The lock {@code x} is the {@link Election} {@code lock-x}, and each holder has a term of its own. It has nothing
 * to do with the election {@code x}.
 */
public interface ClusterLock {
  String name();

  /**
   * Waits until the caller holds the lock, also while the member has not joined or the store is unavailable. If it
   * throws, the caller neither holds the lock nor waits for it.
   *
   * @param timeout must allow for a few transactions, which even a free lock takes
   * @throws IllegalStateException if this thread has acquired the lock and it is not closed yet; or if the member is
   *     closed or in a terminal state, see {@link MemberHealth#needsRestart}, also if that happens during the wait
   */
  Held acquire(Duration timeout) throws InterruptedException, TimeoutException;

  /** As {@link #acquire(Duration)}, without a time limit. */
  Held acquire() throws InterruptedException;

  /** One acquisition of a lock. Thread-safe. */
  interface Held extends AutoCloseable {
    /** Returns the fence for writes under the lock. Its check fails once anyone else has acquired the lock. */
    Fence fence();

    /** Returns the fencing token: higher than that of any earlier holder, also of the same member. */
    long term();

    /** Returns whether the lock is neither closed nor lost, and the member's lease is valid. Reads no store. */
    boolean isHeld();

    /**
     * Returns a stage that completes if the lock is lost before it is closed: the lease expired, or the member leaves
     * or is closed. The holder is not interrupted. It must stop and call {@link #close}; no other thread of this member
     * gets the lock before. A member that leaves waits for that, at most for the {@code drainTimeout}. A member that
     * lost its lease cannot make others wait.
     */
    CompletionStage<Void> lost();

    /** Releases the lock, without waiting for the store. Any thread may call it, any number of times. Never throws. */
    @Override
    void close();
  }
}
