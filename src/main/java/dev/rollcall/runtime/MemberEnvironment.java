package dev.rollcall.runtime;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipListener;
import dev.rollcall.PeerProbes;
import dev.rollcall.PlacementStrategy;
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

/**
 * The application code and executors that a member uses. Immutable; as thread-safe as its components.
 *
 * @param listener invoked on {@code callbackExecutor}
 * @param actorListener invoked on {@code actorExecutor}
 * @param callbackExecutor invokes the listeners and completes futures, one task at a time
 * @param actorExecutor the application's executor for actor callbacks. If empty, a listener's callbacks run in event
 *     order, and a factory's on {@code executors}
 * @param workers the executor for {@link Purpose#ACTORS}
 * @param executors creates the executor for each other purpose
 * @param spare runs the tasks that another executor rejects; may reject them too
 * @param triesAgain whether a request is retried after the given number of failed attempts
 * @param probes determines which peers are reachable, without the store
 * @param placement chooses hosts for actors
 * @param balances whether the member moves actors to less loaded members
 * @param drain the drain hook, invoked on {@code callbackExecutor}; the member leaves however its stage completes
 * @param random supplies jitter from 0 (inclusive) to 1 (exclusive); thread-safe
 * @param wake requests a call of {@link MemberDriver#run} soon; any thread may call it, often spuriously
 * @param wakeTimer requests a call of {@link MemberDriver#runTimers} in the same way
 * @param actorFactory replaces {@code actorListener}
 * @param supervisor runs all application code
 * @param requiredActors the actors that the member keeps placed
 * @param startTimeout how long the start of an actor may take; empty for no limit
 * @param strictHandlerOrder whether slow handlers of a worker also run one at a time
 * @param joinAwaitsProbes whether a join counts only the peers that have answered a probe
 */
public record MemberEnvironment(
    MembershipListener listener, ActorListener actorListener, MemberMetrics metrics, Executor callbackExecutor,
    Optional<Executor> actorExecutor, Executor workers, Function<Purpose, Executor> executors, Executor spare,
    IntPredicate triesAgain, PeerProbes probes, PlacementStrategy placement, boolean balances,
    Supplier<CompletionStage<?>> drain, DoubleSupplier random, Runnable wake, Runnable wakeTimer,
    Optional<ActorFactory> actorFactory, Supervisor supervisor, List<ActorId> requiredActors,
    Optional<Duration> startTimeout, boolean strictHandlerOrder, boolean joinAwaitsProbes) {
  public MemberEnvironment {
    requiredActors = List.copyOf(requiredActors);
  }

  /**
   * Creates an environment without dedicated threads. The {@code workers} executor runs all background work except
   * listener callbacks, and the member's driver runs the timers.
   */
  public MemberEnvironment(
      MembershipListener listener, ActorListener actorListener, MemberMetrics metrics, Executor callbackExecutor,
      Executor workers, Executor spare, IntPredicate triesAgain, PeerProbes probes, PlacementStrategy placement,
      boolean balances, Supplier<CompletionStage<?>> drain, DoubleSupplier random, Runnable wake) {
    this(listener, actorListener, metrics, callbackExecutor, Optional.empty(), workers, purpose -> workers, spare,
        triesAgain, probes, placement, balances, drain, random, wake, wake, Optional.empty(),
        new Supervisor(failure -> {}), List.of(), Optional.empty(), false, false);
  }
}
