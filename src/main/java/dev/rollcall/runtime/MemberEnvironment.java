package dev.rollcall.runtime;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipListener;
import dev.rollcall.PeerProbes;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.runtime.loop.Supervisor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.DoubleSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * The code that a member calls, besides the surroundings of its steps. Immutable; as thread-safe as its parts.
 *
 * @param listener called on {@code callbackExecutor}
 * @param actorListener called on {@code actorExecutor}
 * @param metrics called on the member's thread
 * @param callbackExecutor calls the listeners and completes futures; gets one task at a time
 * @param actorExecutor calls {@code actorListener}, for several actors at once; empty for {@code callbackExecutor},
 *     with all other events in order
 * @param electionExecutor calls the listeners of elections when a term begins, several at once; the calls may block
 * @param workers runs the application's requests, which wait for the store
 * @param actorTransactions runs the transactions on actors that serve no request
 * @param electionTransactions runs the transactions on elections
 * @param spare runs tasks that {@code callbackExecutor} or {@code workers} refuse; may refuse too
 * @param triesAgain whether a request waits for another try after so many have failed
 * @param probes finds out which nodes the member reaches, without the store
 * @param placement chooses the new nodes of actors
 * @param balances whether the member gives actors to members that have fewer, as {@code placement} says
 * @param drain starts to drain a leaving member, which leaves when the stage completes, normally or not. Called on
 *     {@code callbackExecutor}
 * @param random returns numbers from 0 (inclusive) to 1 (exclusive), to keep members out of step; thread-safe
 * @param wake requests a call of {@link MemberDriver#run} soon; any thread may call it, often without a need
 * @param wakeTimer the same for {@link MemberDriver#runTimers}
 * @param actorFactory takes the place of {@code actorListener}; called on {@code actorExecutor}
 * @param closingExecutor closes the workers of {@code actorFactory}, several at once
 * @param lossExecutor as {@code electionExecutor}, when a term ends
 * @param placementExecutor calls {@code placement} for the member's own tasks
 * @param supervisor runs all code of the application
 * @param requiredActors the actors that the member keeps placed
 * @param startTimeout how long the start of an actor may take; empty for the default
 */
public record MemberEnvironment(
    MembershipListener listener, ActorListener actorListener, MemberMetrics metrics, Executor callbackExecutor,
    Optional<Executor> actorExecutor, Executor electionExecutor, Executor workers, Executor actorTransactions,
    Executor electionTransactions, Executor spare, IntPredicate triesAgain, PeerProbes probes,
    PlacementStrategy placement, boolean balances, Supplier<CompletionStage<?>> drain, DoubleSupplier random,
    Runnable wake, Runnable wakeTimer, Optional<ActorFactory> actorFactory, Executor closingExecutor,
    Executor lossExecutor, Executor placementExecutor, Supervisor supervisor, List<ActorId> requiredActors,
    Optional<Duration> startTimeout) {
  public MemberEnvironment {
    requiredActors = List.copyOf(requiredActors);
  }


  /** For a member without an actor factory. */
  public MemberEnvironment(
      MembershipListener listener, ActorListener actorListener, MemberMetrics metrics, Executor callbackExecutor,
      Optional<Executor> actorExecutor, Executor electionExecutor, Executor workers, Executor actorTransactions,
      Executor electionTransactions, Executor spare, IntPredicate triesAgain, PeerProbes probes,
      PlacementStrategy placement, boolean balances, Supplier<CompletionStage<?>> drain, DoubleSupplier random,
      Runnable wake, Runnable wakeTimer) {
    this(listener, actorListener, metrics, callbackExecutor, actorExecutor, electionExecutor, workers,
        actorTransactions, electionTransactions, spare, triesAgain, probes, placement, balances, drain, random, wake,
        wakeTimer, Optional.empty(), workers, electionExecutor, electionExecutor, new Supervisor(failure -> {}),
        List.of(), Optional.empty());
  }

  /** For a member without threads: {@code workers} runs all but the listeners, and the driver runs the timers. */
  public MemberEnvironment(
      MembershipListener listener, ActorListener actorListener, MemberMetrics metrics, Executor callbackExecutor,
      Executor workers, Executor spare, IntPredicate triesAgain, PeerProbes probes, PlacementStrategy placement,
      boolean balances, Supplier<CompletionStage<?>> drain, DoubleSupplier random, Runnable wake) {
    this(listener, actorListener, metrics, callbackExecutor, Optional.empty(), workers, workers, workers, workers,
        spare,
        triesAgain, probes, placement, balances, drain, random, wake, wake);
  }

  /** Returns this environment with an actor factory, and the executors that open and close its workers. */
  public MemberEnvironment withFactory(ActorFactory factory, Executor opening, Executor closing) {
    return new MemberEnvironment(listener, actorListener, metrics, callbackExecutor, Optional.of(opening),
        electionExecutor, workers, actorTransactions, electionTransactions, spare, triesAgain, probes, placement,
        balances, drain, random, wake, wakeTimer, Optional.of(factory), closing, lossExecutor, placementExecutor,
        supervisor, requiredActors, startTimeout);
  }

  /** Returns this environment with required actors, and a time limit for starts. */
  public MemberEnvironment withActors(List<ActorId> required, Optional<Duration> timeout) {
    return new MemberEnvironment(listener, actorListener, metrics, callbackExecutor, actorExecutor, electionExecutor,
        workers, actorTransactions, electionTransactions, spare, triesAgain, probes, placement, balances, drain, random,
        wake, wakeTimer, actorFactory, closingExecutor, lossExecutor, placementExecutor, supervisor, required, timeout);
  }
}
