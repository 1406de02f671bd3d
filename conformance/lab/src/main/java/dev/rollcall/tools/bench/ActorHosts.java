package dev.rollcall.tools.bench;

import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Members of one process that host actors, in real time, and what they do to their store. Driven by one thread. */
final class ActorHosts implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(10);

  /** Nothing here takes as long, unless an actor is lost. */
  static final Duration TOO_LONG = Duration.ofMinutes(10);

  private final StoreTraffic traffic = new StoreTraffic();
  private final Store store;
  private final MembershipConfig config;
  private final int actors;
  private final Consumer<String> progress;
  private final Map<NodeId, ClusterMember> members = new ConcurrentSkipListMap<>();
  private final Set<NodeId> broken = ConcurrentHashMap.newKeySet();
  private final Map<ActorId, Long> stopped = new ConcurrentHashMap<>();
  private final LongAdder failedStarts = new LongAdder();
  private volatile Histogram idle = new ConcurrentHistogram(3);

  /**
   * What happened until all actors ran again.
   *
   * @param idle for each actor that stopped and then started, how long it ran nowhere, in microseconds
   */
  record Measured(double seconds, StoreTraffic.Counts counts, long failedStarts, Histogram idle) {}

  ActorHosts(Store store, MembershipConfig config, int actors, Consumer<String> progress) {
    this.store = traffic.on(store);
    this.config = config;
    this.actors = actors;
    this.progress = progress;
  }

  StoreTraffic traffic() {
    return traffic;
  }

  /** Returns the nodes in the order of their ids. */
  List<NodeId> nodes() {
    return List.copyOf(members.keySet());
  }

  /** Returns the members in the order of their ids. */
  List<ClusterMember> members() {
    return List.copyOf(members.values());
  }

  /** Starts a member on which each start of an actor throws, until the member is restarted. */
  void startBroken(NodeId node) {
    broken.add(node);
    start(node, new ActorListener() {
      @Override
      public void activated(ActorId actor, long epoch) {
        failedStarts.increment();
        throw new IllegalStateException("this node is broken on purpose");
      }
    });
  }

  void start(NodeId node) {
    broken.remove(node);
    start(node, new ActorListener() {
      @Override
      public void activated(ActorId actor, long epoch) {
        Long since = stopped.remove(actor);
        if (since != null) {
          idle.recordValue(Math.max(0, System.nanoTime() - since) / 1000);
        }
      }

      @Override
      public void deactivated(ActorId actor, long epoch) {
        stopped.put(actor, System.nanoTime());
      }
    });
  }

  private void start(NodeId node, ActorListener listener) {
    ClusterMember member = ClusterMember.builder("actors", node, store).config(config).actorListener(listener).start();
    members.put(node, member);
    member.join().join();
  }

  /** Makes one request per actor, round-robin over the members, and waits for all requests to complete. */
  void requestAll(BiFunction<Actors, ActorId, CompletableFuture<?>> request) {
    List<ClusterMember> hosts = members();
    CompletableFuture.allOf(IntStream.range(0, actors)
        .mapToObj(i -> request.apply(hosts.get(i % hosts.size()).actors(), ActorId.of("actor-" + i)))
        .toArray(CompletableFuture<?>[]::new)).join();
  }

  /** Restarts one member after the other, each when so many actors run again. */
  void restart(List<NodeId> nodes) {
    for (NodeId node : nodes) {
      ClusterMember member = Objects.requireNonNull(members.get(node));
      member.leave().join();
      member.close();
      start(node);
      await("restart " + node);
    }
  }

  /** Closes a member that has not left, which looks to the others like a crash. */
  void lose(NodeId node) {
    Objects.requireNonNull(members.remove(node)).close();
  }

  /**
   * Does something, and waits until so many actors run.
   *
   * @throws IllegalStateException if they do not
   */
  Measured measure(String name, Runnable what) {
    progress.accept(name);
    idle = new ConcurrentHistogram(3);
    failedStarts.reset();
    long began = System.nanoTime();
    StoreTraffic.Counts counts = traffic.during(() -> {
      what.run();
      await(name);
    });
    return new Measured((System.nanoTime() - began) / 1e9, counts, failedStarts.sum(), idle);
  }

  private int running() {
    return members.entrySet().stream().filter(member -> !broken.contains(member.getKey()))
        .mapToInt(member -> member.getValue().actors().count()).sum();
  }

  private void await(String what) {
    long end = System.nanoTime() + TOO_LONG.toNanos();
    while (running() < actors) {
      if (System.nanoTime() - end > 0) {
        throw new IllegalStateException("not all actors run again after " + TOO_LONG + ": " + what);
      }
      IdleMembers.sleep(TICK);
    }
  }

  @Override
  public void close() {
    members.values().forEach(ClusterMember::close);
  }
}
