package dev.rollcall.runtime.dispatch;

import dev.rollcall.runtime.loop.Supervisor;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Where a member's work runs. Immutable; as thread-safe as its components.
 *
 * @param callbackExecutor invokes the listener and the drain hook, and completes futures, one task at a time
 * @param actorExecutor the application's executor for opening and closing workers; if empty, the {@code pool} does that
 * @param workers the executor for {@link Purpose#ACTORS}
 * @param pool creates the executor for each other purpose
 * @param spare runs the tasks that another executor rejects; may reject them too
 * @param supervisor runs all application code
 * @param wake requests a run of the member's driver soon; any thread may call it, often spuriously
 * @param wakeTimer requests a run of its timers in the same way
 * @param isInLoop returns whether the calling thread runs the driver or its timers
 */
public record MemberExecutors(
    Executor callbackExecutor, Optional<Executor> actorExecutor, Executor workers, Function<Purpose, Executor> pool,
    Executor spare, Supervisor supervisor, Runnable wake, Runnable wakeTimer, BooleanSupplier isInLoop) {
  /** Returns the executors for one member without threads: tasks run on the caller, and wake-ups are ignored. */
  public static MemberExecutors inline() {
    return new MemberExecutors(Runnable::run, Optional.empty(), Runnable::run, purpose -> Runnable::run, Runnable::run,
        new Supervisor(failure -> {}), () -> {}, () -> {}, () -> false);
  }

  public MemberExecutors withCallbackExecutor(Executor callbackExecutor) {
    return new MemberExecutors(callbackExecutor, actorExecutor, workers, pool, spare, supervisor, wake, wakeTimer,
        isInLoop);
  }

  public MemberExecutors withActorExecutor(Optional<Executor> actorExecutor) {
    return new MemberExecutors(callbackExecutor, actorExecutor, workers, pool, spare, supervisor, wake, wakeTimer,
        isInLoop);
  }

  public MemberExecutors withWorkers(Executor workers) {
    return new MemberExecutors(callbackExecutor, actorExecutor, workers, pool, spare, supervisor, wake, wakeTimer,
        isInLoop);
  }

  public MemberExecutors withPool(Function<Purpose, Executor> pool) {
    return new MemberExecutors(callbackExecutor, actorExecutor, workers, pool, spare, supervisor, wake, wakeTimer,
        isInLoop);
  }

  public MemberExecutors withSpare(Executor spare) {
    return new MemberExecutors(callbackExecutor, actorExecutor, workers, pool, spare, supervisor, wake, wakeTimer,
        isInLoop);
  }

  public MemberExecutors withWake(Runnable wake, Runnable wakeTimer) {
    return new MemberExecutors(callbackExecutor, actorExecutor, workers, pool, spare, supervisor, wake, wakeTimer,
        isInLoop);
  }
}
