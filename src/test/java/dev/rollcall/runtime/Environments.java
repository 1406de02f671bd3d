package dev.rollcall.runtime;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Copies a member's environment with some components replaced. */
public final class Environments {
  private Environments() {}

  /** Replaces the actor factory, and the executors that open and close its workers. */
  public static MemberEnvironment withFactory(
      MemberEnvironment all, ActorFactory factory, Executor opening, Executor closing) {
    return copy(all, Optional.of(factory), Optional.of(opening), closing, all.requiredActors(), all.startTimeout());
  }

  /** Replaces the required actors, and the time limit for starts. */
  public static MemberEnvironment withActors(
      MemberEnvironment all, List<ActorId> required, Optional<Duration> timeout) {
    return copy(all, all.actorFactory(), all.actorExecutor(), all.closingExecutor(), required, timeout);
  }

  private static MemberEnvironment copy(MemberEnvironment all, Optional<ActorFactory> factory,
      Optional<Executor> opening, Executor closing, List<ActorId> required, Optional<Duration> timeout) {
    return new MemberEnvironment(all.listener(), all.actorListener(), all.metrics(), all.callbackExecutor(), opening,
        all.electionExecutor(), all.workers(), all.actorTransactions(), all.electionTransactions(), all.spare(),
        all.triesAgain(), all.probes(), all.placement(), all.balances(), all.drain(), all.random(), all.wake(),
        all.wakeTimer(), factory, closing, all.lossExecutor(), all.placementExecutor(), all.supervisor(), required,
        timeout);
  }
}
