package dev.rollcall.tools.simulate.releases;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipListener;
import dev.rollcall.PeerProbes;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.runtime.ApplicationCode;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.MemberOptions;
import dev.rollcall.runtime.dispatch.MemberExecutors;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.loop.Supervisor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** A member's environment with the components that earlier builds expect: most name each executor. */
public record EarlierEnvironment(
    MembershipListener listener, ActorListener actorListener, MemberMetrics metrics, Executor callbackExecutor,
    Optional<Executor> actorExecutor, Executor electionExecutor, Executor workers, Executor actorTransactions,
    Executor electionTransactions, Executor spare, IntPredicate triesAgain, PeerProbes probes,
    PlacementStrategy placement, boolean balances, Supplier<CompletionStage<?>> drain, DoubleSupplier random,
    Runnable wake, Runnable wakeTimer, Optional<ActorFactory> actorFactory, Executor closingExecutor,
    Executor lossExecutor, Executor placementExecutor, Supervisor supervisor, List<ActorId> requiredActors,
    Optional<Duration> startTimeout, Function<Enum<?>, Executor> executors, boolean strictHandlerOrder,
    boolean joinAwaitsProbes) {
  EarlierEnvironment(MemberEnvironment all) {
    this(all.code(), all.executors(), all.options());
  }

  private EarlierEnvironment(ApplicationCode code, MemberExecutors executors, MemberOptions options) {
    this(code.listener(), code.actorListener(), code.metrics(), executors.callbackExecutor(),
        executors.actorExecutor().or(() -> code.actorFactory().map(any -> executors.pool().apply(Purpose.OPEN))),
        executors.pool().apply(Purpose.ELECTIONS), executors.workers(), executors.pool().apply(Purpose.MOVES),
        executors.pool().apply(Purpose.CAMPAIGNS), executors.spare(), options.triesAgain(), code.probes(),
        code.placement(), options.balances(), code.drain(), options.jitter(), executors.wake(),
        executors.wakeTimer(), code.actorFactory(),
        executors.actorExecutor().orElseGet(() -> executors.pool().apply(Purpose.CLOSE)),
        executors.pool().apply(Purpose.LOST), executors.pool().apply(Purpose.PLACEMENT), executors.supervisor(),
        options.requiredActors(), options.startTimeout(),
        purpose -> executors.pool().apply(Purpose.valueOf(purpose.name())), options.strictHandlerOrder(),
        options.joinAwaitsProbes());
  }
}
