package dev.rollcall.tools.bench;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.bench.StoreTraffic.Counts;
import dev.rollcall.tools.simulate.Fleet;
import dev.rollcall.tools.simulate.FleetMember;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * One cluster of production's drivers on the embedded store in virtual time: all start at one instant, nothing happens
 * for a while, one member crashes, some join together. No node is probed. Counts and virtual times are the same for the same seed.
 */
public final class Scale {
  /** The least size that costs are compared with: members that watch four others do not watch all in it. */
  public static final int LEAST = 6;
  public static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  public static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);

  private static final int COLLECTIONS = 3;
  private static final int PATIENCE = 20;
  private static final int STEPS = 10;

  /** How many members join together. */
  public static final int JOINING = 10;

  private final Duration calm;
  private final int size;
  private final Consumer<String> progress;
  private final SplittableRandom random;
  private final StoreTraffic traffic = new StoreTraffic();
  private final MemoryStore store = Fleet.newStore();
  private Fleet fleet;
  private Moment failed;
  private Moment adopted;

  /**
   * The costs of a cluster of one size.
   *
   * @param startCpuSeconds of this machine, to have all join, in one thread
   * @param calm what its members did to the store while nothing happened
   * @param calmSeconds virtual time that this was counted for
   * @param crash what one member's crash came to
   * @param joining what all members did to the store while {@link #JOINING} more joined together, until all knew them
   * @param bytesPerMember of heap, with its part of the simulation and of nothing that members of one process share
   * @param bytesShared of heap, for the names and keys of all members: once in each process
   */
  public record Result(
      int members, double startCpuSeconds, Counts calm, double calmSeconds, Crash crash, Counts joining,
      long bytesPerMember, long bytesShared) {
    /** Returns a member's part of a count, for each second. */
    public double perMember(ToLongFunction<Counts> count) {
      return count.applyAsLong(calm) / calmSeconds / members;
    }
  }

  /**
   * From the crash of a member that is not primary until all others have adopted the view without it. Times are
   * virtual, so steps took none.
   *
   * @param detectionSeconds until the member is failed
   * @param spreadingSeconds from then until the last has adopted the view
   * @param cpuSeconds of this machine, to have all adopt the view, one after the other
   * @param spreading what the store did for that
   * @param all what the store did from the crash on, heartbeats and polls included
   */
  public record Crash(
      double detectionSeconds, double spreadingSeconds, double cpuSeconds, Counts spreading, Counts all) {}

  /**
   * The costs of a member in the largest cluster, compared with the smallest in which members do not watch all
   * others.
   */
  public record Flatness(Result small, Result large) {
    /** So many times the cost in the smaller cluster is still flat: longer ids make longer keys. */
    public static final double LIMIT = 1.5;

    /**
     * Compares clusters.
     *
     * @throws IllegalArgumentException if fewer than two sizes are large enough to be compared
     */
    public static Flatness of(List<Result> results) {
      List<Result> compared = results.stream().filter(result -> result.members >= LEAST)
          .sorted(Comparator.comparing(Result::members)).toList();
      if (compared.size() < 2) {
        throw new IllegalArgumentException("no two clusters of " + LEAST + " members or more");
      }
      return new Flatness(compared.get(0), compared.get(compared.size() - 1));
    }

    /** Returns, by cost, what it is in the largest cluster, divided by what it is in the smallest. */
    public Map<String, Double> ratios() {
      Map<String, Double> ratios = new LinkedHashMap<>();
      ratios.put("transactions", ratio(Counts::transactions));
      ratios.put("commits", ratio(Counts::commits));
      ratios.put("keys read", ratio(Counts::keysRead));
      ratios.put("bytes read", ratio(Counts::bytesRead));
      ratios.put("bytes written", ratio(Counts::bytesWritten));
      return ratios;
    }

    private double ratio(ToLongFunction<Counts> count) {
      return large.perMember(count) / small.perMember(count);
    }

    public boolean isFlat() {
      return ratios().values().stream().allMatch(ratio -> ratio <= LIMIT);
    }
  }

  /**
   * Prepares a cluster with the default settings.
   *
   * @param calm virtual time that it is counted for while nothing happens; at least a lease, in which each task has its
   *     turn
   * @param seed of all that is random
   * @param size members; at least 3, so that there is a quorum without one
   * @param progress is told what is being done
   */
  public Scale(Duration calm, long seed, int size, Consumer<String> progress) {
    if (calm.compareTo(CONFIG.leaseDuration()) < 0) {
      throw new IllegalArgumentException(
          "a calm cluster is to be counted for a lease of " + CONFIG.leaseDuration() + " at least, not " + calm);
    }
    if (size < 3) {
      throw new IllegalArgumentException("a cluster of " + size + " has no quorum when one member crashes");
    }
    this.calm = calm;
    this.size = size;
    this.progress = progress;
    this.random = new SplittableRandom(seed);
    this.fleet = new Fleet(store, traffic::on, CONFIG, SETTINGS, Fleet.Listener.SILENT, random.nextLong());
    fleet.probeNobody();
    fleet.measure(new Notice());
  }

  /**
   * Measures, once.
   *
   * @throws IllegalStateException if the cluster does not become whole, or a dead member is not failed
   */
  public Result run() {
    long cpuBefore = cpuNanos();
    start();
    double startCpuSeconds = (cpuNanos() - cpuBefore) / 1e9;
    Counts counts = traffic.during(this::beCalm);
    Crash crash = crash();
    Counts joining = traffic.during(this::joinTogether);
    progress.accept("memory");
    long all = heapUsed();
    // The drivers go, and what they keep: all but the store, whose watches would keep them.
    fleet.members().stream().filter(FleetMember::isRunning).forEach(FleetMember::crash);
    fleet = null;
    long ofStore = heapUsed();
    Registry registry = new Registry(store.begin(), new Keys(Fleet.CLUSTER));
    registry.view();
    long shared = heapUsed() - ofStore;
    return new Result(size, startCpuSeconds, counts, calm.toNanos() / 1e9, crash, joining,
        Math.max(0, all - ofStore - shared) / (size - 1 + JOINING), shared);
  }

  private void start() {
    progress.accept("joining");
    for (int i = 0; i < size; i++) {
      fleet.add().start();
    }
    passUntil("all are members", () -> fleet.members().stream().allMatch(
        m -> m.driver().state() == NodeState.ACTIVE && m.process().view().size() == size));
    // A member that has just joined watches more nodes for a while.
    pass(CONFIG.failureTimeout().multipliedBy(2));
  }

  private void beCalm() {
    for (int i = 0; i < STEPS; i++) {
      progress.accept("calm, " + 100 * i / STEPS + " % of " + calm.toSeconds() + " s");
      pass(calm.dividedBy(STEPS));
    }
  }

  private Crash crash() {
    progress.accept("a member crashes");
    pass(Duration.ofNanos(random.nextLong(SETTINGS.pollInterval().toNanos())));
    List<FleetMember> others = fleet.members().stream().filter(m -> !m.isPrimary()).toList();
    others.get(random.nextInt(others.size())).crash();
    long crashed = fleet.time().nowNanos();
    Counts before = traffic.counts();
    passUntil("the member is failed and all know it", () -> failed != null && fleet.members().stream()
        .filter(FleetMember::isRunning).allMatch(m -> m.process().view().size() < size));
    return new Crash((failed.virtualNanos - crashed) / 1e9,
        (adopted.virtualNanos - failed.virtualNanos) / 1e9, (adopted.cpuNanos - failed.cpuNanos) / 1e9,
        adopted.counts.minus(failed.counts), adopted.counts.minus(before));
  }

  private void joinTogether() {
    progress.accept("some join together");
    for (int i = 0; i < JOINING; i++) {
      fleet.add().start();
    }
    passUntil("all know those that joined", () -> fleet.members().stream().filter(FleetMember::isRunning)
        .allMatch(m -> m.process().view().size() == size - 1 + JOINING));
  }

  private record Moment(long virtualNanos, long cpuNanos, Counts counts) {}

  private Moment now() {
    return new Moment(fleet.time().nowNanos(), cpuNanos(), traffic.counts());
  }

  /** Notices when a node was failed, and when a view was last adopted. */
  private final class Notice implements MemberMetrics {
    @Override
    public void step(String action, String result, Duration took) {
      if (action.equals("SyncViews")) {
        adopted = now();
      } else if (action.equals("MarkNodeFailed") && result.equals("performed")) {
        failed = failed == null ? now() : failed;
      }
    }
  }

  /** Returns the time of this thread alone, so that other load on the machine does not count. */
  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private void pass(Duration time) {
    fleet.time().pass(time);
  }

  private void passUntil(String what, BooleanSupplier holds) {
    if (fleet.passUntil(holds, CONFIG.failureTimeout().multipliedBy(PATIENCE)).isEmpty()) {
      throw new IllegalStateException("after " + PATIENCE + " failure timeouts it did not come to be that " + what);
    }
  }

  /** Returns the bytes of heap in use after some collections. */
  private static long heapUsed() {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < COLLECTIONS; i++) {
      System.gc();
      least = Math.min(least, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
    return least;
  }
}
