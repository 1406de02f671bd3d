package dev.rollcall.runtime;

import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.dispatch.TaskQueue;
import dev.rollcall.runtime.loop.EventLoop;
import dev.rollcall.runtime.loop.Supervisor;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The threads and the randomness of one member. {@link MemberThreads} takes them from the JVM.
 *
 * @param pool returns an executor that gives each task a thread
 * @param closer runs a task on a thread of its own, also after {@code shutdown}
 * @param await waits for an event for at most the given time, and returns whether it has occurred
 * @param supervisor runs the application's code; its scheduler starts leader jobs and blocks the threads that wait
 */
public record Platform(EventLoop loop, EventLoop timer, Executor listener, Function<Purpose, Executor> pool,
    Executor closer, BiPredicate<Wait, Duration> await, DoubleSupplier random, Supplier<UUID> tokens,
    Supervisor supervisor, Runnable shutdown) {
  public interface Wait {
    /** Waits for an event for at most the given time, and returns whether the event has occurred. */
    boolean upTo(long nanos) throws InterruptedException;
  }

  /** Creates the executor for a purpose. Call it only once per purpose, because each executor has a full quota. */
  Executor executor(Purpose purpose) {
    TaskQueue queue = new TaskQueue(purpose.quota());
    Executor threads = pool.apply(purpose);
    return task -> queue.add(task, threads).run();
  }
}
