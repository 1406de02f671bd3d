package dev.rollcall.runtime;

import dev.rollcall.Complaint;
import dev.rollcall.Electorate;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.ActorDirectory;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.runtime.ownership.Table;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The state that the tasks of one member share: its parts, and its own membership. Not thread-safe, except for
 * {@link #state}, {@link #outForGood} and the parts that say so.
 */
final class MemberContext {
  /** The state that the application wants for this member. */
  enum Goal { NOTHING, MEMBER, GONE }

  final NodeContext node;
  final NodeId self;
  final MembershipConfig config;
  final ActorActions actorActions;
  final ActorDirectory directory;
  final MemberSettings settings;
  final MemberEnvironment environment;
  final Logger log;
  final MemberClock clock;
  final FailureLog failures;
  final MemberMetrics metrics;
  final ProbedReachability reachability;
  final Steps steps;
  /** Runs the calls of {@link #events}. */
  final ReliableExecutor callbacks;
  /** Runs the application's requests, which wait for the store, and the dependent stages of their futures. */
  final ReliableExecutor workers;
  final ReliableExecutor actorTransactions;
  final ReliableExecutor electionTransactions;
  /** Runs the callbacks of actors, if the application wants them in parallel. */
  final ReliableExecutor actorThreads;
  /** Runs code of the application that may block for long, such as the callbacks of elections. */
  final ReliableExecutor electionThreads;
  final Events events;
  final Owner owner;
  final OpenFutures futures;
  /** Held while the placement strategy chooses, because it is called once at a time. */
  final Object placing = new Object();
  final SelfCheck selfCheck;
  final DamagedKeys damage;
  final HeartbeatWatch heartbeats;
  final RejoinDelay rejoinDelay;
  /** The state of the node's record, as last known to this process. */
  volatile NodeState state = NodeState.LEFT;
  Goal goal = Goal.NOTHING;
  /** Whether the application has asked this member to give up the office of primary. */
  boolean resigning;
  /** Why the member is out for good, or will be; null if it is not, or if the application wants it. */
  volatile @Nullable Complaint outForGood;
  /** Whether the store said that the record no longer belongs to this process. */
  boolean expelled;
  /**
   * How often this process learned of a change that may give it a quorum: a vote, a failed node, a new view or primary.
   */
  int changes;

  MemberContext(
      NodeContext node, Protocol protocol, ActorActions actorActions, MemberSettings settings,
      MemberEnvironment environment, Logger log) {
    this.reachability = new ProbedReachability(node.self(), environment.probes(), this::silent);
    this.node = node.withReachability(reachability);
    this.self = node.self();
    this.config = node.config();
    this.actorActions = actorActions;
    this.directory = new ActorDirectory(node.store(), node.keys(), config.stepTimeout());
    this.settings = settings;
    this.environment = environment;
    this.log = log;
    this.clock = new MemberClock(node.clock(), config.longestBackoff(), environment.random());
    this.failures = new FailureLog(log, logId());
    this.metrics = new GuardedMetrics(environment.metrics(), failures);
    this.steps = new Steps(this.node, protocol, metrics, clock.backoff());
    this.callbacks = new ReliableExecutor(this, "listener's executor", environment.callbackExecutor());
    this.workers = new ReliableExecutor(this, "workers' executor", environment.workers());
    this.actorThreads =
        new ReliableExecutor(this, "actors' executor", environment.actorExecutor().orElse(environment.workers()));
    this.events = new Events(this, callbacks);
    this.actorTransactions = new ReliableExecutor(this, "actors' threads", environment.actorTransactions());
    this.electionTransactions = new ReliableExecutor(this, "elections' threads", environment.electionTransactions());
    this.electionThreads = new ReliableExecutor(this, "elections' threads", environment.electionExecutor());
    this.owner = new Owner(node::reading, environment.wakeTimer(), new LeaseEvents(),
        thrown -> failures.error("task failed", "", thrown));
    this.futures = new OpenFutures(self.value());
    this.selfCheck = new SelfCheck(settings);
    this.damage = new DamagedKeys(this);
    this.heartbeats = new HeartbeatWatch(this);
    this.rejoinDelay = new RejoinDelay(this);
  }

  /** Calls the application's metrics. Their exceptions must not prevent the member from recording a step that it took. */
  record GuardedMetrics(MemberMetrics metrics, FailureLog failures) implements MemberMetrics {
    @Override
    public void step(String action, String result, Duration took) {
      guarded(() -> metrics.step(action, result, took));
    }

    @Override
    public void event(String name) {
      guarded(() -> metrics.event(name));
    }

    @Override
    public void paused(Duration late) {
      guarded(() -> metrics.paused(late));
    }

    @Override
    public void closed() {
      guarded(metrics::closed);
    }

    private void guarded(Runnable call) {
      try {
        call.run();
      } catch (Throwable e) {
        failures.warn("metrics failed", "", e);
      }
    }
  }

  private Set<NodeId> silent() {
    return heartbeats.silent();
  }

  /** Reports the lease as the owner sees it. */
  private final class LeaseEvents implements Owner.LeaseListener {
    @Override
    public void lost() {
      owner.later(() -> log.warn("lease lost {}", logId()));
      owner.later(events.enqueueForLease("leaseLost", MembershipListener::leaseLost));
    }

    @Override
    public void regained() {
      owner.later(() -> log.info("lease regained {}", logId()));
      owner.later(events.enqueueForLease("leaseRegained", MembershipListener::leaseRegained));
    }
  }

  Table.Timing timing() {
    return new Table.Timing(settings.drainTimeout(), clock::backoff, environment.triesAgain());
  }

  /** Returns the cluster and the node, which follow the event in each line that a member logs. */
  String logId() {
    return logId(node);
  }

  static String logId(NodeContext node) {
    return "cluster=" + node.keys().cluster() + " node=" + node.self();
  }

  ProcessState process() {
    return steps.process();
  }

  boolean hasLease() {
    return process().lease().isLive(node.reading());
  }

  /** Returns whether the node is Active under a live lease, as far as this process knows. */
  boolean isActive() {
    return state == NodeState.ACTIVE && !expelled && hasLease();
  }

  /** Returns whether the node may suspect others and fail them, as far as this process knows. */
  boolean isVoter() {
    return state.isVoter() && !expelled && hasLease();
  }

  /**
   * Takes a step that only the owner of the record can take. Remembers a refusal which says that this process is not
   * the owner.
   */
  void take(Class<? extends ProtocolAction> action, @Nullable NodeId target, Consumer<StepOutcome> then) {
    take(action, target, null, then);
  }

  /** @param along reads more in the transaction of the step; null for nothing */
  void take(Class<? extends ProtocolAction> action, @Nullable NodeId target,
      @Nullable BiConsumer<ClockReading, ReadView> along, Consumer<StepOutcome> then) {
    steps.take(action, target, along, outcome -> {
      if (outcome.isRefused(Refusal.FENCED)) {
        expelled = true;
      }
      if (outcome.isRefused(Refusal.NO_QUORUM)) {
        heartbeats.widen();
      }
      then.accept(outcome);
    });
  }

  void take(Class<? extends ProtocolAction> action, Consumer<StepOutcome> then) {
    take(action, null, then);
  }

  /** Reads from the store now, outside any step and without conflicts. Thread-safe. */
  <T> T read(Function<Registry, T> read) {
    try (Transaction transaction = node.begin()) {
      return read.apply(new Registry(transaction.snapshot(), node.keys()));
    }
  }

  /** Reads as {@link #read}, for data that decides nothing by itself. Lists leave out damaged entries, and report them. */
  <T> T readLenient(Function<Registry, T> read) {
    try (Transaction transaction = node.begin()) {
      return read.apply(new Registry(transaction.snapshot(), node.keys(), damage::found));
    }
  }

  /** Reads which nodes can fail a node, and which nodes form a quorum. Reads all records. */
  Electorate electorate() {
    return readLenient(registry -> registry.electorate(config.votes()));
  }
}
