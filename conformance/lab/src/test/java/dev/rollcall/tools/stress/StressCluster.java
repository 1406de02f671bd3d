package dev.rollcall.tools.stress;

import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterObserver;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ClaimSampler;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.history.History;
import dev.rollcall.tools.history.Name;
import dev.rollcall.tools.history.OwnershipClaims;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The processes of one round on one store, and the history that judges them. Thread-safe. */
final class StressCluster implements AutoCloseable {
  static final Keys KEYS = new Keys("stress");
  /** The election in which every process is always a candidate. */
  static final Name STEADY = Name.election("steady");
  /** The elections that processes enter and leave at random. */
  static final List<Name> OCCASIONAL = List.of(Name.election("x"), Name.election("y"), Name.election("z"));
  static final double MAX_DRIFT = 0.05;
  static final int MAX_VOTES = 2;

  private final Store store;
  private final Shape shape;
  private final Chaos chaos;
  private final int votes;
  private final RecentEvents events = new RecentEvents();
  private final History history;
  private final List<StressMember> processes = new CopyOnWriteArrayList<>();
  private final List<Thread> loops = new CopyOnWriteArrayList<>();
  private final OwnershipClaims claims = new OwnershipClaims();
  private final ClaimSampler primaryClaims;
  private final ClusterObserver observer;
  /** Orders the claims. Only the sampler's thread uses it. */
  private long samples;

  /** @param store has no faults, and stays open */
  StressCluster(Store store, Shape shape, Chaos chaos) {
    this.store = store;
    this.shape = shape;
    this.chaos = chaos;
    this.votes = 1 + chaos.nextInt(MAX_VOTES);
    this.history = new History(store, KEYS, event -> events.add(event.source().node(), event));
    history.onViolation((guarantee, why) -> events.freeze());
    this.primaryClaims = new ClaimSampler(() -> running().stream().map(StressMember::api).toList(), this::claimed);
    this.observer = ClusterObserver.open(
        newLink(), KEYS.cluster(), history.observer(NodeId.of("observer"), false, MembershipListener.SILENT));
  }

  private void claimed(String process, long term) {
    samples++;
    claims.add("the primary role", term, process, samples, samples)
        .ifPresent(why -> violated(Guarantee.NO_SPLIT_BRAIN, why));
  }

  Shape shape() {
    return shape;
  }

  Chaos chaos() {
    return chaos;
  }

  History history() {
    return history;
  }

  RecentEvents events() {
    return events;
  }

  ClusterObserver observer() {
    return observer;
  }

  void violated(Guarantee guarantee, String why) {
    history.require(false, guarantee, () -> why);
  }

  boolean isViolated() {
    return !history.violations().isEmpty();
  }

  /** Returns all processes that were ever started, oldest first. */
  List<StressMember> processes() {
    return List.copyOf(processes);
  }

  List<StressMember> running() {
    return processes.stream().filter(process -> !process.isClosed()).toList();
  }

  long processesOf(NodeId node) {
    return running().stream().filter(process -> process.node().equals(node)).count();
  }

  List<NodeId> stoppedNodes() {
    return shape.nodes().stream().filter(node -> processesOf(node) == 0).toList();
  }

  /** @param defaults the options that the process leaves at their defaults, besides those that it draws */
  synchronized void start(NodeId node, Default... defaults) {
    StressMember process = new StressMember(this, node, processes.size() + 1, List.of(defaults));
    process.begin();
    processes.add(process);
  }

  /** Returns a copy of the store's contents, which unlike a transaction neither fails nor expires. */
  ReadView snapshot() {
    List<KeyValue> entries = history.query(contents -> contents.getRange(KeyRange.ALL));
    try (MemoryStore copy = new MemoryStore(); Transaction transaction = copy.begin()) {
      entries.forEach(entry -> transaction.set(entry.key(), entry.value()));
      transaction.commit();
      return copy.snapshot();
    }
  }

  Store newLink() {
    return new TroubledStore(store, chaos, shape.storeSeverity());
  }

  /** Returns a configuration with a random lease, and a failure timeout close to the shortest legal one. */
  MembershipConfig newConfig() {
    Duration lease = chaos.pick(shape.leases());
    Duration timeout =
        Duration.ofNanos((long) Math.ceil(lease.toNanos() * 1.1 * (1 + MAX_DRIFT)) + 1).plus(MembershipConfig.MARGIN);
    return new MembershipConfig(lease, timeout, MAX_DRIFT, Duration.ofMillis(600), votes, 4);
  }

  /** Starts a thread that repeats the action until the faults are over. The action must not throw. */
  Thread repeat(String name, Duration maxPause, Runnable action) {
    Thread thread = new Thread(() -> {
      while (!chaos.isOver()) {
        action.run();
        chaos.sleepUpTo(maxPause);
      }
    }, "stress-" + name);
    thread.setUncaughtExceptionHandler((_, thrown) -> violated(Guarantee.FUTURES_TELL_THE_TRUTH,
        name + " got " + thrown + " at " + List.of(thrown.getStackTrace())));
    loops.add(thread);
    thread.start();
    return thread;
  }

  /** Returns the threads of {@link #repeat} that have not ended. */
  List<Thread> liveLoops() {
    return loops.stream().filter(Thread::isAlive).toList();
  }

  @Override
  public void close() {
    try (primaryClaims; observer) {
      chaos.end();
      processes.forEach(StressMember::heal);
      processes.forEach(StressMember::close);
      loops.forEach(Thread::interrupt);
      await("the loops end").until(this::liveLoops, List::isEmpty);
      history.abortWrites();
    }
  }
}
