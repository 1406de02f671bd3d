package dev.rollcall.testkit;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.RunningMember;
import dev.rollcall.runtime.observer.RunningObserver;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Real members in one JVM, on an embedded store of their own, for the tests of an application. Thread-safe.
 *
 * <pre>{@code
 * try (TestCluster cluster = new TestCluster()) {
 *   cluster.start(3);
 *   TestNode first = cluster.awaitPrimary();
 *   first.crash();
 *   assertNotEquals(first, cluster.awaitPrimary());
 * }
 * }</pre>
 *
 * <p>A node is <em>live</em> unless it has crashed, is cut off, hangs or is paused, or its member has left, is closed
 * or is in a terminal state. A slow node is live.
 *
 * <p>A method that waits throws an {@link AssertionError} after the timeout, or when its thread is interrupted. The
 * message says what was missing, and what each node was doing. After {@link #close}, methods that start or wait for
 * something throw {@link IllegalStateException}.
 *
 * <p>An {@code AssertionError} in a listener, factory, worker, job, drain hook or placement strategy fails the test:
 * the next wait, or else {@link #close}, throws it. Other exceptions are available from {@link #failures}. An assertion
 * in a dependent stage only fails that stage's future.
 */
public final class TestCluster implements AutoCloseable {
  /**
   * A lease of 600 ms, after which a primary or leader is replaced, and a failure timeout of 1.5 s, after which actors
   * move. So a busy machine may delay a member for more than a second before the others fail it.
   */
  public static final MembershipConfig DEFAULT_CONFIG = MembershipConfig.builder().leaseDuration(Duration.ofMillis(600))
      .failureTimeout(Duration.ofMillis(1_500)).pollGap(Duration.ofSeconds(1)).build();

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_FAILURES = 1_000;
  private static final long POLL_MILLIS = 5;
  private static final AtomicLong CLUSTERS = new AtomicLong();

  /** The name is unique in the JVM, to distinguish this cluster's threads from those of parallel tests. */
  private final String name = "test" + CLUSTERS.incrementAndGet();
  private final MemoryStore store = new MemoryStore();
  private final MembershipConfig config;
  private final Set<NodeId> ids = ConcurrentHashMap.newKeySet();
  private final List<TestNode> nodes = new CopyOnWriteArrayList<>();
  private final List<TestObserver> observers = new CopyOnWriteArrayList<>();
  private final ClusterReport report = new ClusterReport(name, nodes, observers);
  private final List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
  /** The first failed assertion of a callback that no wait has thrown yet. */
  private final AtomicReference<@Nullable AssertionError> failedAssertion = new AtomicReference<>();
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile Duration timeout = DEFAULT_TIMEOUT;
  private volatile Latency latency = Latency.NONE;

  /** The application that runs on a node. It is started again at each {@linkplain TestNode#restart restart}. */
  @FunctionalInterface
  public interface Application {
    /**
     * Starts the member, and whatever uses it. The cluster then lets the member join.
     *
     * @param builder has the cluster's name and settings, and the node's id, store and clocks
     * @param store the node's view of the store, which suffers its faults
     * @return the result of {@code builder.start()}; if this method throws after that call, it must close the member
     * @throws Exception fails the call that starts the node
     */
    ClusterMember start(ClusterMember.Builder builder, Store store) throws Exception;
  }

  /** Creates a cluster without nodes, with {@link #DEFAULT_CONFIG}. */
  public TestCluster() {
    this(DEFAULT_CONFIG);
  }

  /** Creates a cluster without nodes, whose members get these settings. */
  public TestCluster(MembershipConfig config) {
    this.config = Objects.requireNonNull(config, "config");
  }

  /**
   * Sets how long each later wait may take; 30 seconds by default.
   *
   * @throws IllegalArgumentException if the time is not positive
   */
  public void setTimeout(Duration timeout) {
    this.timeout = StoreLink.requirePositive("the timeout", timeout);
  }

  /**
   * Sets the latency of all nodes, including those that start later; see {@link StoreLink#setLatency}. Keep round trips
   * below a twelfth of the lease.
   */
  public void setLatency(Latency latency) {
    this.latency = Objects.requireNonNull(latency, "latency");
    nodes.forEach(node -> node.setLatency(latency));
  }

  /** Returns the name of the cluster, which is generated. */
  public String name() {
    return name;
  }

  /** Returns the store without any fault, for preparing and checking data. */
  public Store store() {
    return store;
  }

  MembershipConfig config() {
    return config;
  }

  /** Returns all nodes, crashed ones too, in the order in which they were started. */
  public List<TestNode> nodes() {
    return List.copyOf(nodes);
  }

  /**
   * Returns the node with this id.
   *
   * @throws IllegalArgumentException if there is none
   */
  public TestNode node(String id) {
    return nodes.stream().filter(node -> node.id().value().equals(id)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no node " + id + "; the nodes are " + nodes));
  }

  /** Starts members without an application; otherwise as {@link #start(int, Application)}. */
  public List<TestNode> start(int count) {
    return start(count, (builder, nodeStore) -> builder.start());
  }

  /**
   * Starts nodes with the first unused ids of n1, n2 and so on, each when the one before has joined.
   *
   * @return the new nodes, when all have joined
   * @throws IllegalArgumentException if the count is not positive
   */
  public List<TestNode> start(int count, Application application) {
    if (count < 1) {
      throw new IllegalArgumentException("the count is " + count + ", but must be at least 1");
    }
    List<TestNode> started = new ArrayList<>();
    for (int number = 1; started.size() < count; number++) {
      NodeId id = NodeId.of("n" + number);
      if (ids.add(id)) {
        started.add(launch(id, application));
      }
    }
    return List.copyOf(started);
  }

  /**
   * Starts a node, and waits until it has joined.
   *
   * @throws IllegalArgumentException if the id is taken or not valid
   */
  public TestNode start(String id, Application application) {
    NodeId node = NodeId.of(id);
    if (!ids.add(node)) {
      throw new IllegalArgumentException("there is a node " + id + " already; restart() starts it again");
    }
    return launch(node, application);
  }

  private TestNode launch(NodeId id, Application application) {
    TestNode node;
    try {
      requireOpen();
      node = new TestNode(this, id, Objects.requireNonNull(application, "application"), latency);
    } catch (RuntimeException | Error e) {
      ids.remove(id);
      throw e;
    }
    nodes.add(node);
    await(id + " has joined", () -> node.member().view().contains(id));
    // The view is visible before the member's thread has finished the join; until then, actor requests are refused.
    await(id + " accepts requests", node.runningMember().requestsTaken()::isDone);
    return node;
  }

  /** Opens an observer without a listener. */
  public TestObserver observe() {
    return observe(MembershipListener.SILENT);
  }

  /** Opens an observer, with a link to the store of its own. */
  public TestObserver observe(MembershipListener listener) {
    requireOpen();
    StoreLink link = new StoreLink(store);
    TestObserver observer = new TestObserver(RunningObserver.open(link, name, listener, this::record), link);
    observers.add(observer);
    return observer;
  }

  /**
   * Returns what the application's code has thrown on any node or observer, in order; at most the first 1,000. Omits
   * what a process throws after its {@linkplain TestNode#crash crash}.
   */
  public List<Throwable> failures() {
    return List.copyOf(failures);
  }

  void record(Throwable failure) {
    if (failure instanceof AssertionError) {
      failedAssertion.compareAndSet(null, new AssertionError(
          "an assertion failed on the thread " + Thread.currentThread().getName() + ": " + failure.getMessage(),
          failure));
    }
    synchronized (failures) {
      if (failures.size() < MAX_FAILURES) {
        failures.add(failure);
      }
    }
  }

  private void rethrowFailedAssertion() {
    AssertionError failed = failedAssertion.getAndSet(null);
    if (failed != null) {
      throw failed;
    }
  }

  /** Waits until a live node is primary, and returns it. */
  public TestNode awaitPrimary() {
    return awaitLive("a live node is primary", ClusterMember::isPrimary);
  }

  /** Waits until a live node leads this election, and returns it. */
  public TestNode awaitLeader(String election) {
    return awaitLive("a live node leads " + election, member -> member.election(election).isLeader());
  }

  /** Waits until a live node runs this actor and its start callback has returned, and returns the node. */
  public TestNode awaitHost(ActorId actor) {
    Objects.requireNonNull(actor, "actor");
    return awaitLive("a live node runs " + actor,
        member -> member.actors().runs(actor) && member.activity().started().contains(actor));
  }

  private TestNode awaitLive(String what, Predicate<RunningMember> test) {
    requireOpen();
    return poll(() -> what, () -> nodes.stream()
        .filter(node -> node.link().isConnected() && test.test(node.runningMember())).findFirst());
  }

  /**
   * Waits until the cluster has settled:
   *
   * <ul>
   *   <li>the view consists of the live nodes; each of them has adopted it and holds a lease;
   *   <li>one of them is primary, and the others know it;
   *   <li>each election in which one of them campaigns has a leader among them;
   *   <li>each placed actor runs, and no request for an actor is open;
   *   <li>their callbacks have returned, and their transactions that a fault held up have ended;
   *   <li>each open observer that reaches the store knows the view and the primary.
   * </ul>
   *
   * <p>This does not wait for rebalancing, which begins later: {@link #await} the distribution that you expect.
   */
  public void awaitSettled() {
    awaitNoneOf("the cluster has settled", new Convergence(store, name, nodes, observers)::unsettled);
  }

  void awaitTakeover(TestNode from) {
    awaitNoneOf("the others have taken over from " + from,
        new Convergence(store, name, nodes, observers)::notTakenOver);
  }

  private void awaitNoneOf(String what, Supplier<List<String>> obstacles) {
    requireOpen();
    List<String> latest = new ArrayList<>();
    poll(() -> what + ": " + String.join("; ", latest), () -> {
      latest.clear();
      latest.addAll(obstacles.get());
      return Optional.of(latest).filter(List::isEmpty);
    });
  }

  /**
   * Waits until a condition holds. It is tested on the calling thread; if it throws, so does this method.
   *
   * @param what the condition in words, for the error message
   */
  public void await(String what, BooleanSupplier condition) {
    requireOpen();
    poll(() -> what, () -> Optional.of(what).filter(_ -> condition.getAsBoolean()));
  }

  private <T> T poll(Supplier<String> what, Supplier<Optional<T>> attempt) {
    Duration limit = timeout;
    long beganNanos = System.nanoTime();
    Optional<T> found = attempt.get();
    while (found.isEmpty()) {
      // While closing, wait for the threads to end before rethrowing a failed assertion.
      if (!closed.get()) {
        rethrowFailedAssertion();
      }
      if (System.nanoTime() - beganNanos > TimeUnit.NANOSECONDS.convert(limit)) {
        throw new AssertionError(
            "timed out after " + limit.toMillis() + " ms waiting until " + what.get() + "\n" + this);
      }
      try {
        Thread.sleep(POLL_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new AssertionError("interrupted while waiting until " + what.get() + "\n" + this, e);
      }
      found = attempt.get();
    }
    rethrowFailedAssertion();
    return found.get();
  }

  void requireOpen() {
    if (closed.get()) {
      throw new IllegalStateException("the test cluster is closed");
    }
  }

  /** Returns a human-readable description of the state of each node and observer. */
  @Override
  public String toString() {
    return report.text();
  }

  /**
   * Crashes all nodes, closes the observers and the store, and waits until their threads have ended. Calls that hang
   * fail, and callbacks and jobs that still run are interrupted. Executors of the application are not shut down.
   * Closing again does nothing.
   *
   * @throws AssertionError if an assertion has failed in a callback, or if a thread has not ended after the timeout;
   *     the message then has its stack
   */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    // A test that was interrupted must clean up too.
    boolean interrupted = Thread.interrupted();
    try {
      nodes.forEach(TestNode::stop);
      // An observer waits for its listener when it is closed.
      report.threads().stream().filter(report::isOfObserver).forEach(Thread::interrupt);
      observers.forEach(TestObserver::close);
      store.close();
      poll(() -> "all threads have ended. Callbacks and jobs must return when they are interrupted", () -> {
        List<Thread> left = report.threads();
        left.forEach(Thread::interrupt);
        return Optional.of(left).filter(List::isEmpty);
      });
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
