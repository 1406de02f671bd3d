package dev.rollcall.tools.bench;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import dev.rollcall.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** In-process members that host actors in real time, with their store traffic counted. Not thread-safe. */
final class ActorHosts implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(10);

  /** The timeout of a wait for actors or a lock. It is so long that it expires only if one never arrives. */
  static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final StoreTraffic traffic = new StoreTraffic();
  private final Store store;
  private final OutageCheck outageCheck;
  private final MembershipConfig config;
  private final int actors;
  private final Consumer<String> progress;
  private final Map<NodeId, ClusterMember> members = new ConcurrentSkipListMap<>();
  /** How many workers each member has open. */
  private final Map<NodeId, AtomicInteger> started = new ConcurrentHashMap<>();
  private final Map<ActorId, Long> stopped = new ConcurrentHashMap<>();
  private final LongAdder failedStarts = new LongAdder();
  private volatile Histogram downtime = new ConcurrentHistogram(3);

  /**
   * The measurements of one phase, which ends when all actors are running.
   *
   * @param downtime microseconds between each stop of an actor and its next start
   */
  record Measured(double seconds, StoreTraffic.Counts counts, long failedStarts, Histogram downtime) {}

  ActorHosts(Store store, MembershipConfig config, int actors, Consumer<String> progress) {
    this.store = traffic.on(store);
    this.outageCheck = new OutageCheck(store);
    this.config = config;
    this.actors = actors;
    this.progress = progress;
  }

  StoreTraffic traffic() {
    return traffic;
  }

  /** Returns the node ids in ascending order. */
  List<NodeId> nodes() {
    return List.copyOf(members.keySet());
  }

  /** Returns the members, sorted by node id. */
  List<ClusterMember> members() {
    return List.copyOf(members.values());
  }

  /** Starts a member on which every actor activation throws, until the member is restarted. */
  void startBroken(NodeId node) {
    started.put(node, new AtomicInteger());
    start(node, (actor, fence) -> {
      failedStarts.increment();
      throw new IllegalStateException("this node is broken on purpose");
    });
  }

  void start(NodeId node) {
    AtomicInteger own = new AtomicInteger();
    started.put(node, own);
    start(node, (actor, fence) -> {
      Long since = stopped.remove(actor);
      if (since != null) {
        downtime.recordValue(Math.max(0, System.nanoTime() - since) / 1000);
      }
      own.incrementAndGet();
      return () -> {
        own.decrementAndGet();
        stopped.put(actor, System.nanoTime());
      };
    });
  }

  private void start(NodeId node, ActorFactory factory) {
    ClusterMember member = ClusterMember.builder("actors", node, store).config(config).actorFactory(factory)
        .leaveOnClose(Duration.ZERO).start();
    members.put(node, member);
    await(member.join());
  }

  /** Makes one request per actor, round-robin over the members, and waits for all requests to complete. */
  void requestAll(BiFunction<Actors, ActorId, CompletableFuture<?>> request) {
    List<ClusterMember> hosts = members();
    await(CompletableFuture.allOf(IntStream.range(0, actors)
        .mapToObj(i -> request.apply(hosts.get(i % hosts.size()).actors(), ActorId.of("actor-" + i)))
        .toArray(CompletableFuture<?>[]::new)));
  }

  /** Performs a rolling restart. After each member, waits until all actors are running again. */
  void restart(List<NodeId> nodes) {
    for (NodeId node : nodes) {
      ClusterMember member = Objects.requireNonNull(members.get(node));
      await(member.leave());
      member.close();
      start(node);
      await("restart " + node);
    }
  }

  /** Closes a member without a graceful leave. To the other members, this looks like a crash. */
  void crash(NodeId node) {
    Objects.requireNonNull(members.remove(node)).close();
  }

  /**
   * Runs an action, waits until all actors are running, and returns the measurements for that period.
   *
   * @throws IllegalStateException if some actor is not running within {@link #TIMEOUT}
   */
  Measured measure(String name, Runnable action) {
    progress.accept(name);
    downtime = new ConcurrentHistogram(3);
    failedStarts.reset();
    long began = System.nanoTime();
    StoreTraffic.Counts counts = traffic.during(() -> {
      action.run();
      await(name);
    });
    return new Measured((System.nanoTime() - began) / 1e9, counts, failedStarts.sum(), downtime);
  }

  /** A member counts an actor before its worker opens, and stops counting it before its worker closes. */
  private int running() {
    return members.values().stream()
        .mapToInt(member -> Math.min(member.actors().count(), Objects.requireNonNull(started.get(member.node())).get()))
        .sum();
  }

  /** Waits for a request to the members, for as long as the store is available. */
  void await(CompletableFuture<?> request) {
    CompletableFuture<Boolean> done = request.handle((result, failure) -> true);
    while (!done.copy().completeOnTimeout(false, OutageCheck.INTERVAL.toNanos(), TimeUnit.NANOSECONDS).join()) {
      outageCheck.run();
    }
    if (request.isCompletedExceptionally()) {
      // An outage can use up the request's attempts before the next check is due.
      outageCheck.runNow();
    }
    request.join();
  }

  private void await(String phase) {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (running() < actors) {
      if (System.nanoTime() - end > 0) {
        throw new IllegalStateException("some actors are still not running after " + Durations.text(TIMEOUT) + ": "
            + phase);
      }
      outageCheck.run();
      IdleMembers.sleep(TICK);
    }
  }

  @Override
  public void close() {
    members.values().forEach(ClusterMember::close);
  }
}
