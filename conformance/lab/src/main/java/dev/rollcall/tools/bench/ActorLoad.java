package dev.rollcall.tools.bench;

import dev.rollcall.Actors;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import dev.rollcall.tools.operate.Seconds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Measures actor downtime on in-process members, in real time. The phases are activation, an idle period, a rolling
 * restart, rebalancing, and the crash of one member.
 */
public final class ActorLoad {
  /** The minimum actor count for measuring heap per actor. Below it, unrelated allocations dominate. */
  public static final int MIN_ACTORS_FOR_HEAP = 10_000;

  private final Options options;
  private final Consumer<String> progress;
  private final ActorHosts hosts;

  /**
   * The parameters of the actor benchmark.
   *
   * @param rest the length of the idle period, and also the time allowed for rebalancing
   * @param backwards whether the last node restarts first
   */
  public record Options(MembershipConfig config, int members, int actors, Duration rest, boolean backwards) {}

  /**
   * The duration, store traffic and actor downtime of one phase.
   *
   * @param seconds time until all actors were running
   * @param moves number of times that an actor stopped and started again
   * @param idleMedianSeconds median downtime per move
   */
  public record Phase(
      String name, double seconds, long transactions, long moves, double idleMedianSeconds, double idleP99Seconds,
      double idleMostSeconds) {}

  /**
   * The results of the actor benchmark.
   *
   * @param bytesPerActor heap per actor, including its data in the embedded store; null if there are too few actors
   * @param idleTransactions transactions per second of the whole idle cluster
   * @param fewest the lowest number of actors on any member after rebalancing
   */
  public record Result(
      int members, int actors, List<Phase> phases, @Nullable Long bytesPerActor, double idleTransactions, int fewest,
      int most) {
    public boolean isEven() {
      return most - fewest <= Math.max(1, actors / members / 10);
    }
  }

  public ActorLoad(Store store, Options options, Consumer<String> progress) {
    this.hosts = new ActorHosts(store, options.config, options.actors, progress);
    this.options = options;
    this.progress = progress;
  }

  /** Runs all phases. Throws {@link IllegalStateException} if an actor is lost. */
  public Result run() {
    try (hosts) {
      IntStream.rangeClosed(1, options.members).forEach(number -> hosts.start(NodeId.of("n" + number)));
      long heap = heap();
      List<Phase> phases = new ArrayList<>();
      phases.add(phase("start all", () -> hosts.requestAll(Actors::activate)));
      Long bytes = options.actors < MIN_ACTORS_FOR_HEAP ? null : (heap() - heap) / options.actors;
      progress.accept("idle");
      double idleRate =
          hosts.traffic().during(() -> IdleMembers.sleep(options.rest)).transactions() / Seconds.of(options.rest);
      phases.add(phase("restart all members", this::restart));
      phases.add(phase("share them again", () -> IdleMembers.sleep(options.rest)));
      List<Integer> shares = hosts.members().stream().map(member -> member.actors().count()).toList();
      phases.add(phase("lose a member", () -> hosts.crash(hosts.nodes().get(0))));
      return new Result(
          options.members, options.actors, phases, bytes, idleRate, Collections.min(shares), Collections.max(shares));
    }
  }

  private Phase phase(String name, Runnable action) {
    ActorHosts.Measured measured = hosts.measure(name, action);
    Histogram idle = measured.downtime();
    return new Phase(name, measured.seconds(), measured.counts().transactions(), idle.getTotalCount(),
        idle.getValueAtPercentile(50) / 1e6, idle.getValueAtPercentile(99) / 1e6, idle.getMaxValue() / 1e6);
  }

  private void restart() {
    List<NodeId> nodes = new ArrayList<>(hosts.nodes());
    nodes.sort(options.backwards ? Comparator.reverseOrder() : Comparator.naturalOrder());
    hosts.restart(nodes);
  }

  private static long heap() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
