package dev.rollcall.tools.bench;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import dev.rollcall.tools.operate.Seconds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
    this.hosts = new ActorHosts(store, options.config);
    this.options = options;
    this.progress = progress;
  }

  /** @throws IllegalStateException if an actor does not run again */
  public Result run() {
    try (hosts) {
      IntStream.rangeClosed(1, options.members).forEach(number -> hosts.start(NodeId.of("n" + number)));
      long heap = heap();
      List<Phase> phases = new ArrayList<>();
      phases.add(phase("start all", this::activate));
      Long bytes = options.actors < ENOUGH_FOR_HEAP ? null : (heap() - heap) / options.actors;
      progress.accept("nothing happens");
      double calm =
          hosts.traffic().during(() -> IdleMembers.sleep(options.rest)).transactions() / Seconds.of(options.rest);
      phases.add(phase("restart all members", this::restart));
      phases.add(phase("share them again", () -> IdleMembers.sleep(options.rest)));
      int fewest = hosts.members().stream().mapToInt(member -> member.actors().count()).min().orElseThrow();
      int most = hosts.members().stream().mapToInt(member -> member.actors().count()).max().orElseThrow();
      phases.add(phase("lose a member", () -> hosts.lose(hosts.nodes().get(0))));
      return new Result(options.members, options.actors, phases, bytes, calm, fewest, most);
    }
  }

  private Phase phase(String name, Runnable what) {
    progress.accept(name);
    ActorHosts.Measured measured = hosts.measure(name, options.actors, what);
    Histogram idle = measured.idle();
    return new Phase(name, measured.seconds(), measured.counts().transactions(), idle.getTotalCount(),
        idle.getValueAtPercentile(50) / 1e6, idle.getValueAtPercentile(99) / 1e6, idle.getMaxValue() / 1e6);
  }

  private void activate() {
    List<ClusterMember> members = hosts.members();
    CompletableFuture<?>[] started = IntStream.range(0, options.actors)
        .mapToObj(i -> members.get(i % members.size()).actors().activate(ActorId.of("actor-" + i)))
        .toArray(CompletableFuture[]::new);
    CompletableFuture.allOf(started).join();
  }

  private void restart() {
    List<NodeId> nodes = new ArrayList<>(hosts.nodes());
    nodes.sort(options.backwards ? Comparator.reverseOrder() : Comparator.naturalOrder());
    hosts.restart(nodes, options.actors);
  }

  private static long heap() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
