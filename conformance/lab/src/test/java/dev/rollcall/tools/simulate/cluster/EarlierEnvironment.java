package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipListener;
import dev.rollcall.PeerProbes;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.runtime.MemberEnvironment;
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
    this(all.listener(), all.actorListener(), all.metrics(), all.callbackExecutor(),
        all.actorExecutor().or(() -> all.actorFactory().map(any -> all.executors().apply(Purpose.OPEN))),
        all.executors().apply(Purpose.ELECTIONS), all.workers(), all.executors().apply(Purpose.MOVES),
        all.executors().apply(Purpose.CAMPAIGNS), all.spare(), all.triesAgain(), all.probes(), all.placement(),
        all.balances(), all.drain(), all.random(), all.wake(), all.wakeTimer(), all.actorFactory(),
        all.actorExecutor().orElseGet(() -> all.executors().apply(Purpose.CLOSE)), all.executors().apply(Purpose.LOST),
        all.executors().apply(Purpose.PLACEMENT), all.supervisor(), all.requiredActors(), all.startTimeout(),
        purpose -> all.executors().apply(Purpose.valueOf(purpose.name())), all.strictHandlerOrder(),
        all.joinAwaitsProbes());
  }
}
