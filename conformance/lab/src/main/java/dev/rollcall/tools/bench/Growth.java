package dev.rollcall.tools.bench;

import dev.rollcall.Actors;
import dev.rollcall.ClusterLock;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import dev.rollcall.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures how time and store traffic grow with the number of actors. Runs in-process members in real time. One node is
 * broken: it fails every activation. The scenarios are actor placement, an idle period, lock contention and a rolling
 * restart. Single-use.
 */
public final class Growth {
  /** The factor by which a cost may exceed linear growth in the number of actors, to allow for measurement noise. */
  public static final double TOLERANCE = 1.5;

  /** The number of members that contend for each lock, unless the cluster is smaller. */
  public static final int CONTENDERS = 4;

  /** How many lease durations the broken node stays in the cluster: long enough for rebalancing to begin. */
  private static final int BROKEN_NODE_LEASES = 4;

  private final Options options;
  private final int actors;
  private final ActorHosts hosts;
  private final Random random;
  private final LongAdder acquired = new LongAdder();

  /** The benchmark's parameters. The seed selects the broken node, each lock's contenders, and the restart order. */
  public record Options(MembershipConfig config, int members, int locks, long seed) {}

  /**
   * The cost of one scenario, including the members' background traffic.
   *
   * @param moves number of times that an actor stopped and started again
   * @param acquisitions number of lock acquisitions
   */
  public record Row(
      String name, double seconds, StoreTraffic.Counts counts, long failedStarts, long moves, long acquisitions) {}

  /** A scenario's cost ratios between a larger and a smaller run. {@code work} is the ratio of their actor counts. */
  public record Ratio(
      String name, double work, double seconds, double transactions, double keysRead, double keysWritten) {
    public boolean isFine() {
      return Math.max(Math.max(seconds, transactions), Math.max(keysRead, keysWritten)) <= TOLERANCE * work;
    }
  }

  /** The costs of all scenarios for one number of actors. */
  public record Result(int actors, List<Row> rows) {
    /** Returns each scenario's costs relative to the smaller run. */
    public List<Ratio> over(Result smaller) {
      return IntStream.range(0, rows.size()).mapToObj(i -> {
        Row row = rows.get(i);
        Row base = smaller.rows.get(i);
        return new Ratio(row.name, ratio(actors, smaller.actors), row.seconds / base.seconds,
            ratio(row.counts.transactions(), base.counts.transactions()),
            ratio(row.counts.keysRead(), base.counts.keysRead()),
            ratio(row.counts.keysWritten(), base.counts.keysWritten()));
      }).toList();
    }

    private static double ratio(long count, long base) {
      return (double) count / Math.max(1, base);
    }
  }

  /** Prepares a run on the given store, which must be empty. */
  public Growth(Store store, Options options, int actors, Consumer<String> progress) {
    this.options = options;
    this.actors = actors;
    this.hosts = new ActorHosts(store, options.config, actors, progress);
    this.random = new Random(options.seed);
  }

  /** Runs all scenarios. Throws {@link IllegalStateException} if an actor is lost. */
  public Result run() {
    try (hosts) {
      List<NodeId> nodes = IntStream.rangeClosed(1, options.members).mapToObj(i -> NodeId.of("n" + i)).toList();
      // The rolling restart begins with the broken node, as if an operator were repairing it.
      List<NodeId> order = shuffled(nodes);
      for (NodeId node : nodes) {
        if (node.equals(order.get(0))) {
          hosts.startBroken(node);
        } else {
          hosts.start(node);
        }
      }
      Duration stay = options.config.leaseDuration().multipliedBy(BROKEN_NODE_LEASES);
      return new Result(actors, List.of(
          row("place with a broken node", () -> hosts.requestAll(Actors::place)),
          row("the broken node stays", () -> IdleMembers.sleep(stay)),
          row("contended locks", this::contend),
          row("rolling restart", () -> hosts.restart(order))));
    }
  }

  private Row row(String name, Runnable action) {
    ActorHosts.Measured measured = hosts.measure(name, action);
    return new Row(name, measured.seconds(), measured.counts(), measured.failedStarts(),
        measured.downtime().getTotalCount(), acquired.sumThenReset());
  }

  /**
   * Runs the lock contention scenario, with one thread per contender. The total number of lock acquisitions equals the
   * actor count.
   */
  private void contend() {
    List<ClusterLock> contenders = new ArrayList<>();
    for (int i = 0; i < options.locks; i++) {
      String name = "contended-" + i;
      shuffled(hosts.members()).stream().limit(CONTENDERS).forEach(member -> contenders.add(member.lock(name)));
    }
    int count = contenders.size();
    ExecutorService threads = Executors.newFixedThreadPool(count);
    try {
      hosts.await(CompletableFuture.allOf(IntStream.range(0, count)
          .mapToObj(i -> CompletableFuture.runAsync(() -> take(contenders.get(i), (actors + count - 1 - i) / count),
              threads))
          .toArray(CompletableFuture<?>[]::new)));
    } finally {
      threads.shutdownNow();
    }
  }

  private void take(ClusterLock lock, int turns) {
    for (int turn = 0; turn < turns; turn++) {
      try (var _ = lock.acquire(ActorHosts.TIMEOUT)) {
        acquired.increment();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CompletionException(e);
      } catch (TimeoutException e) {
        throw new IllegalStateException("could not acquire lock " + lock.name() + " within "
            + Durations.text(ActorHosts.TIMEOUT), e);
      }
    }
  }

  private <T> List<T> shuffled(List<T> all) {
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return shuffled;
  }
}
