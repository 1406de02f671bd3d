package dev.rollcall.runtime;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.MemberMetrics;
import dev.rollcall.runtime.dispatch.Purpose;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Copies a member's environment with some components replaced. */
public final class Environments {
  private Environments() {}

  /** Replaces the actor factory, and the executors that open and close its workers. */
  public static MemberEnvironment withFactory(
      MemberEnvironment all, ActorFactory factory, Executor opening, Executor closing) {
    return copy(all, Optional.of(factory), Optional.empty(),
        purpose -> purpose == Purpose.OPEN ? opening
            : purpose == Purpose.CLOSE ? closing : all.executors().apply(purpose),
        all.requiredActors(), all.startTimeout());
  }

  /** Replaces the actor factory. */
  public static MemberEnvironment withFactory(MemberEnvironment all, ActorFactory factory) {
    return copy(
        all, Optional.of(factory), all.actorExecutor(), all.executors(), all.requiredActors(), all.startTimeout());
  }

  /** Replaces the executor for one purpose. */
  public static MemberEnvironment withExecutor(MemberEnvironment all, Purpose purpose, Executor executor) {
    return copy(all, all.actorFactory(), all.actorExecutor(),
        asked -> asked == purpose ? executor : all.executors().apply(asked), all.requiredActors(), all.startTimeout());
  }

  /** Sets the application's executor for actor callbacks. */
  public static MemberEnvironment withActorExecutor(MemberEnvironment all, Executor executor) {
    return copy(
        all, all.actorFactory(), Optional.of(executor), all.executors(), all.requiredActors(), all.startTimeout());
  }

  /** Replaces the required actors, and the time limit for starts. */
  public static MemberEnvironment withActors(
      MemberEnvironment all, List<ActorId> required, Optional<Duration> timeout) {
    return copy(all, all.actorFactory(), all.actorExecutor(), all.executors(), required, timeout);
  }

  /** Replaces the executor that runs the store transactions of requests. */
  public static MemberEnvironment withWorkers(MemberEnvironment all, Executor workers) {
    return new MemberEnvironment(all.listener(), all.actorListener(), all.metrics(), all.callbackExecutor(),
        all.actorExecutor(), workers, all.executors(), all.spare(), all.triesAgain(), all.probes(), all.placement(),
        all.balances(), all.drain(), all.random(), all.wake(), all.wakeTimer(), all.actorFactory(), all.supervisor(),
        all.requiredActors(), all.startTimeout(), all.strictHandlerOrder(), all.joinAwaitsProbes());
  }

  static MemberEnvironment withMetrics(MemberEnvironment all, MemberMetrics metrics) {
    return new MemberEnvironment(all.listener(), all.actorListener(), metrics, all.callbackExecutor(),
        all.actorExecutor(), all.workers(), all.executors(), all.spare(), all.triesAgain(), all.probes(),
        all.placement(), all.balances(), all.drain(), all.random(), all.wake(), all.wakeTimer(), all.actorFactory(),
        all.supervisor(), all.requiredActors(), all.startTimeout(), all.strictHandlerOrder(), all.joinAwaitsProbes());
  }

  private static MemberEnvironment copy(MemberEnvironment all, Optional<ActorFactory> factory,
      Optional<Executor> actorExecutor, Function<Purpose, Executor> executors, List<ActorId> required,
      Optional<Duration> timeout) {
    return new MemberEnvironment(all.listener(), all.actorListener(), all.metrics(), all.callbackExecutor(),
        actorExecutor, all.workers(), executors, all.spare(), all.triesAgain(), all.probes(), all.placement(),
        all.balances(), all.drain(), all.random(), all.wake(), all.wakeTimer(), factory, all.supervisor(), required,
        timeout, all.strictHandlerOrder(), all.joinAwaitsProbes());
  }
}
