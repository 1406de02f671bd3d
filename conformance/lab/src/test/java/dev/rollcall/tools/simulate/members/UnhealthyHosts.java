package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.ActorWorker;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A simulated cluster that must keep a fixed set of actors running despite startup failures. Some hosts cannot start
 * actors, and some actors cannot start anywhere. An actor counts as running while it has an open worker. Not
 * thread-safe.
 */
final class UnhealthyHosts implements AutoCloseable {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Duration LEASE = CONFIG.leaseDuration();
  private static final Duration START_TIMEOUT = LEASE.multipliedBy(6);
  private static final int SAMPLES_PER_LEASE = 10;
  static final int OPENING_THREADS = 4;
  /** The maximum difference in the number of running actors between any two healthy or flaky hosts. */
  private static final int MAX_SPREAD = 2;

  private final long seed;
  private final SplittableRandom random;
  private final Fleet fleet;
  private final List<ActorId> startable = actors("shard", 36);
  private final List<ActorId> poison;
  private final UnaryOperator<MemberEnvironment> mutation;
  private final List<Node> nodes = new ArrayList<>();
  private final List<Semaphore> hungStarts = new ArrayList<>();
  private final Map<ActorId, Integer> samplesDown = new HashMap<>();
  private int maxSamplesDown;
  Duration lifetime = LEASE;
  /** Whether {@link #lifetime} is only the mean of an exponential distribution. */
  boolean diesAtRandom;
  int deaths;

  /** How a host behaves when it starts an actor. Both healthy and flaky hosts must get their share of the actors. */
  enum Kind {
    HEALTHY,
    /** One in four attempts to start an actor throws an exception. */
    FLAKY,
    /** Every attempt to start an actor throws an exception. */
    BROKEN,
    /** Every attempt to start an actor blocks until the host is repaired. */
    HUNG,
    /** Every worker starts well, and dies after {@link UnhealthyHosts#lifetime}. */
    DYING
  }

  /** @param poisonActors the number of actors whose start throws on every host */
  UnhealthyHosts(long seed, int poisonActors, UnaryOperator<MemberEnvironment> mutation) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.poison = actors("poison", poisonActors);
    this.mutation = mutation;
    this.fleet = new Fleet(Fleet.newStore(), CONFIG, MemberSettings.of(CONFIG), Fleet.Listener.SILENT, seed);
    fleet.time().allowSleep();
  }

  private static List<ActorId> actors(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> ActorId.of(prefix + i)).toList();
  }

  void start(Kind kind) {
    Node node = new Node(kind);
    nodes.add(node);
    List<ActorId> required = Stream.concat(startable.stream(), poison.stream()).toList();
    fleet.useBuilds((id,
        time) -> Builds.withEnvironment(environment -> mutation.apply(Environments.withActors(
            Environments.withFactory(environment, (actor, fence) -> node.open(actor), node::submitStart, this::soon),
            required, Optional.of(START_TIMEOUT)))));
    fleet.add().start();
  }

  private void soon(Runnable task) {
    fleet.time().at(fleet.time().nowNanos(), task);
  }

  /** Makes all hosts healthy, and unblocks the calls that hang while starting an actor. */
  void repair() {
    nodes.forEach(node -> node.kind = Kind.HEALTHY);
    hungStarts.forEach(start -> fleet.time().wake(start, fleet.time().nowNanos()));
    hungStarts.clear();
  }

  void pass(int leases) {
    for (int i = 0; i < leases * SAMPLES_PER_LEASE; i++) {
      fleet.time().at(fleet.time().nowNanos() + LEASE.toNanos() * i / SAMPLES_PER_LEASE, () -> {
        for (ActorId actor : startable) {
          int down = workers(actor) > 0 ? 0 : samplesDown.getOrDefault(actor, 0) + 1;
          samplesDown.put(actor, down);
          maxSamplesDown = Math.max(maxSamplesDown, down);
        }
      });
    }
    fleet.time().pass(LEASE.multipliedBy(leases));
  }

  /** Returns the longest downtime of any actor that is able to start, in lease durations. */
  double longestDowntime() {
    return (double) maxSamplesDown / SAMPLES_PER_LEASE;
  }

  /**
   * Waits until all actors that are able to start are running and evenly spread, and fails the test on timeout. Returns
   * the elapsed time in lease durations.
   */
  int awaitBalance(int maxLeases) {
    int leases = 0;
    for (; leases < maxLeases && !(notRunning().isEmpty() && spread() <= MAX_SPREAD); leases++) {
      pass(1);
    }
    assertThat(notRunning()).as("actors without exactly one worker; %s", this).isEmpty();
    assertThat(spread()).as("load imbalance; %s", this).isLessThanOrEqualTo(MAX_SPREAD);
    return leases;
  }

  private long workers(ActorId actor) {
    return nodes.stream().filter(node -> node.open.contains(actor)).count();
  }

  int fewestWorkers() {
    return nodes.stream().mapToInt(node -> node.open.size()).min().orElseThrow();
  }

  List<ActorId> notRunning() {
    return startable.stream().filter(actor -> workers(actor) != 1).toList();
  }

  private int spread() {
    IntSummaryStatistics loads = nodes.stream().filter(node -> node.kind == Kind.HEALTHY || node.kind == Kind.FLAKY)
        .mapToInt(node -> node.open.size()).summaryStatistics();
    return loads.getMax() - loads.getMin();
  }

  /** Crashes all members, and lets the threads that are still starting actors terminate. */
  @Override
  public void close() {
    fleet.members().forEach(FleetMember::crash);
    repair();
    fleet.time().pass(LEASE);
  }

  @Override
  public String toString() {
    return "seed " + seed + " at " + fleet.time().now() + " with " + poison.size() + " poison actors: "
        + nodes.stream().map(node -> node.kind + "=" + node.open.size()).toList();
  }

  private final class Node {
    private final Set<ActorId> open = new HashSet<>();
    private final Queue<Runnable> queuedStarts = new ArrayDeque<>();
    private Kind kind;
    private int threads;

    Node(Kind kind) {
      this.kind = kind;
    }

    /** Models a bounded thread pool, so that calls to start an actor queue up behind those that hang. */
    void submitStart(Runnable start) {
      queuedStarts.add(start);
      if (threads < OPENING_THREADS) {
        threads++;
        soon(() -> {
          while (!queuedStarts.isEmpty()) {
            queuedStarts.remove().run();
          }
          threads--;
        });
      }
    }

    AutoCloseable open(ActorId actor) {
      fleet.time().sleep(random.nextLong(LEASE.toNanos() / 50));
      if (kind == Kind.HUNG) {
        Semaphore start = new Semaphore(0);
        hungStarts.add(start);
        fleet.time().sleep(start);
      }
      if (poison.contains(actor) || kind == Kind.BROKEN || (kind == Kind.FLAKY && random.nextInt(4) == 0)) {
        throw new Application.Failure();
      }
      open.add(actor);
      CompletableFuture<Void> completion = new CompletableFuture<>();
      if (kind == Kind.DYING) {
        fleet.time().at(
            fleet.time().nowNanos() + (long) (lifetime.toNanos() * (diesAtRandom ? random.nextExponential() : 1)),
            () -> completion.completeExceptionally(new Application.Failure()));
      }
      return new ActorWorker() {
        @Override
        public CompletionStage<?> completion() {
          return completion;
        }

        @Override
        public void close(CloseReason reason) {
          deaths += reason == CloseReason.FAILED ? 1 : 0;
          open.remove(actor);
        }
      };
    }
  }
}
