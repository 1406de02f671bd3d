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
 * Many actors on the members of one process, in real time: they start, nothing happens, all members restart one after
 * the other, they share the actors again, and one is lost.
 */
public final class ActorLoad {
  /** With fewer actors, what else comes and goes on the heap outweighs them. */
  public static final int ENOUGH_FOR_HEAP = 10_000;

  private final Options options;
  private final Consumer<String> progress;
  private final ActorHosts hosts;

  /**
   * How many there are of each, and how the cluster is set.
   *
   * @param rest how long the cluster is left alone, to count what it does then, and until it must be even again
   * @param backwards whether the last node restarts first
   */
  public record Options(MembershipConfig config, int members, int actors, Duration rest, boolean backwards) {}

  /**
   * What actors did while something happened.
   *
   * @param seconds until all ran again
   * @param moves how often an actor stopped and then started
   * @param idleMedianSeconds how long half of them ran nowhere, at most
   */
  public record Phase(
      String name, double seconds, long transactions, long moves, double idleMedianSeconds, double idleP99Seconds,
      double idleMostSeconds) {}

  /**
   * The measured values.
   *
   * @param bytesPerActor of heap, at its member; the embedded store's own share is included. Null for few actors
   * @param idleTransactions a second, by all members, while nothing happened
   * @param fewest actors of one member, a rest after the restarts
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

  /** @throws IllegalStateException if an actor does not run again */
  public Result run() {
    try (hosts) {
      IntStream.rangeClosed(1, options.members).forEach(number -> hosts.start(NodeId.of("n" + number)));
      long heap = heap();
      List<Phase> phases = new ArrayList<>();
      phases.add(phase("start all", () -> hosts.requestAll(Actors::activate)));
      Long bytes = options.actors < ENOUGH_FOR_HEAP ? null : (heap() - heap) / options.actors;
      progress.accept("nothing happens");
      double calm =
          hosts.traffic().during(() -> IdleMembers.sleep(options.rest)).transactions() / Seconds.of(options.rest);
      phases.add(phase("restart all members", this::restart));
      phases.add(phase("share them again", () -> IdleMembers.sleep(options.rest)));
      List<Integer> shares = hosts.members().stream().map(member -> member.actors().count()).toList();
      phases.add(phase("lose a member", () -> hosts.lose(hosts.nodes().get(0))));
      return new Result(
          options.members, options.actors, phases, bytes, calm, Collections.min(shares), Collections.max(shares));
    }
  }

  private Phase phase(String name, Runnable what) {
    ActorHosts.Measured measured = hosts.measure(name, what);
    Histogram idle = measured.idle();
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
