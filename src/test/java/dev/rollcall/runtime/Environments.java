package dev.rollcall.runtime;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.MemberMetrics;
import dev.rollcall.runtime.dispatch.MemberExecutors;
import dev.rollcall.runtime.dispatch.Purpose;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/** Copies a member's environment with some components replaced. */
public final class Environments {
  private Environments() {}

  public static MemberEnvironment withCode(MemberEnvironment all, UnaryOperator<ApplicationCode> change) {
    return new MemberEnvironment(change.apply(all.code()), all.executors(), all.options());
  }

  public static MemberEnvironment withExecutors(MemberEnvironment all, UnaryOperator<MemberExecutors> change) {
    return new MemberEnvironment(all.code(), change.apply(all.executors()), all.options());
  }

  public static MemberEnvironment withOptions(MemberEnvironment all, UnaryOperator<MemberOptions> change) {
    return new MemberEnvironment(all.code(), all.executors(), change.apply(all.options()));
  }

  /** Replaces the actor factory, and the executors that open and close its workers. */
  public static MemberEnvironment withFactory(
      MemberEnvironment all, ActorFactory factory, Executor opening, Executor closing) {
    MemberEnvironment pooled = withExecutors(withFactory(all, factory), own -> own.withActorExecutor(Optional.empty()));
    return withExecutor(withExecutor(pooled, Purpose.OPEN, opening), Purpose.CLOSE, closing);
  }

  /** Replaces the actor factory. */
  public static MemberEnvironment withFactory(MemberEnvironment all, ActorFactory factory) {
    return withCode(all, code -> code.withActorFactory(Optional.of(factory)));
  }

  /** Replaces the executor for one purpose. */
  public static MemberEnvironment withExecutor(MemberEnvironment all, Purpose purpose, Executor executor) {
    return withExecutors(all, own -> own.withPool(asked -> asked == purpose ? executor : own.pool().apply(asked)));
  }

  /** Sets the application's executor for actor callbacks. */
  public static MemberEnvironment withActorExecutor(MemberEnvironment all, Executor executor) {
    return withExecutors(all, own -> own.withActorExecutor(Optional.of(executor)));
  }

  /** Replaces the required actors, and the time limit for starts. */
  public static MemberEnvironment withActors(
      MemberEnvironment all, List<ActorId> required, Optional<Duration> timeout) {
    return withOptions(all, options -> options.withRequiredActors(required).withStartTimeout(timeout));
  }

  /** Replaces the executor that runs the store transactions of requests. */
  public static MemberEnvironment withWorkers(MemberEnvironment all, Executor workers) {
    return withExecutors(all, own -> own.withWorkers(workers));
  }

  static MemberEnvironment withMetrics(MemberEnvironment all, MemberMetrics metrics) {
    return withCode(all, code -> code.withMetrics(metrics));
  }
}
