package dev.rollcall.tools.bench;

import dev.rollcall.Actors;
import dev.rollcall.ClusterLock;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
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
 * Measures how time and store traffic grow with the number of actors, on the members of one process, in real time. The
 * actors are placed while one node fails each start; that node stays for a while; locks are contended; and all members
 * restart one after the other. Runs once.
 */
public final class Growth {
  /** A cost may grow so many times as fast as the work, because runs in real time differ. */
  public static final double TOLERANCE = 1.5;

  /** Each lock is wanted by so many members, or by all of a smaller cluster. */
  public static final int CONTENDERS = 4;

  /** The broken node stays for so many leases, which is longer than the pause before rebalancing. */
  private static final int LEASES = 4;

  private final Options options;
  private final int actors;
  private final ActorHosts hosts;
  private final Random random;
  private final LongAdder acquired = new LongAdder();

  /** @param seed of the broken node, the contenders of each lock and the order of the restarts */
  public record Options(MembershipConfig config, int members, int locks, long seed) {}

  /**
   * The cost of one scenario, with all that the members did meanwhile.
   *
   * @param moves how often a running actor stopped and then started
   * @param acquisitions of locks
   */
  public record Row(
      String name, double seconds, StoreTraffic.Counts counts, long failedStarts, long moves, long acquisitions) {}

  /** How many times as much a scenario cost with more actors. */
  public record Ratio(
      String name, double work, double seconds, double transactions, double keysRead, double keysWritten) {
    public boolean isFine() {
      return Math.max(Math.max(seconds, transactions), Math.max(keysRead, keysWritten)) <= TOLERANCE * work;
    }
  }

  /** The costs with so many actors. */
  public record Result(int actors, List<Row> rows) {
    /** Compares each scenario with the same one in another run. */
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

  /**
   * @param store empty
   * @param progress is told what is being done
   */
  public Growth(Store store, Options options, int actors, Consumer<String> progress) {
    this.options = options;
    this.actors = actors;
    this.hosts = new ActorHosts(store, options.config, actors, progress);
    this.random = new Random(options.seed);
  }

  /** @throws IllegalStateException if an actor does not run again */
  public Result run() {
    try (hosts) {
      List<NodeId> nodes = IntStream.rangeClosed(1, options.members).mapToObj(i -> NodeId.of("n" + i)).toList();
      // The broken node restarts first, as it would for a repair.
      List<NodeId> order = shuffled(nodes);
      for (NodeId node : nodes) {
        if (node.equals(order.get(0))) {
          hosts.startBroken(node);
        } else {
          hosts.start(node);
        }
      }
      Duration stay = options.config.leaseDuration().multipliedBy(LEASES);
      return new Result(actors, List.of(
          row("place with a broken node", () -> hosts.requestAll(Actors::place)),
          row("the broken node stays", () -> IdleMembers.sleep(stay)),
          row("contended locks", this::contend),
          row("rolling restart", () -> hosts.restart(order))));
    }
  }

  private Row row(String name, Runnable what) {
    ActorHosts.Measured measured = hosts.measure(name, what);
    return new Row(name, measured.seconds(), measured.counts(), measured.failedStarts(),
        measured.idle().getTotalCount(), acquired.sumThenReset());
  }

  /** Has the locks acquired once for each actor in all, by one thread for each contender. */
  private void contend() {
    List<ClusterLock> contenders = new ArrayList<>();
    for (int i = 0; i < options.locks; i++) {
      String name = "contended-" + i;
      shuffled(hosts.members()).stream().limit(CONTENDERS).forEach(member -> contenders.add(member.lock(name)));
    }
    int count = contenders.size();
    ExecutorService threads = Executors.newFixedThreadPool(count);
    try {
      CompletableFuture.allOf(IntStream.range(0, count)
          .mapToObj(i -> CompletableFuture.runAsync(() -> take(contenders.get(i), (actors + count - 1 - i) / count),
              threads))
          .toArray(CompletableFuture<?>[]::new)).join();
    } finally {
      threads.shutdownNow();
    }
  }

  @SuppressWarnings("try") // Only the cost of the lock is measured, so its holder does nothing.
  private void take(ClusterLock lock, int turns) {
    for (int turn = 0; turn < turns; turn++) {
      try (ClusterLock.Held held = lock.acquire(ActorHosts.TOO_LONG)) {
        acquired.increment();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CompletionException(e);
      } catch (TimeoutException e) {
        throw new IllegalStateException("no turn at the lock " + lock.name() + " within " + ActorHosts.TOO_LONG, e);
      }
    }
  }

  private <T> List<T> shuffled(List<T> all) {
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return shuffled;
  }
}
