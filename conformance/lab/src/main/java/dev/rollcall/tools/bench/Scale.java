package dev.rollcall.tools.bench;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.text.Durations;
import dev.rollcall.tools.bench.StoreTraffic.Counts;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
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
 * Measures the costs of one cluster on the embedded store, in virtual time and without probes. The phases are a
 * simultaneous start, an idle period, one crash, and several simultaneous joins. The seed determines all counts and
 * virtual times.
 */
public final class Scale {
  /** The smallest cluster size in which a member monitors only some of its peers. Each member monitors four. */
  public static final int MIN_COMPARED_SIZE = 6;
  public static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  public static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);

  private static final int COLLECTIONS = 3;
  private static final int MAX_TIMEOUTS = 20;
  private static final int IDLE_STEPS = 10;

  /** The number of members that join simultaneously in the last phase. */
  public static final int JOINING = 10;

  private final Duration idleTime;
  private final int size;
  private final Consumer<String> progress;
  private final SplittableRandom random;
  private final StoreTraffic traffic = new StoreTraffic();
  private final MemoryStore store = Fleet.newStore();
  private Fleet fleet;
  private Moment failed;
  private Moment adopted;

  /**
   * The costs for one cluster size.
   *
   * @param startCpuSeconds CPU time for all members to join, on one thread
   * @param calm store traffic during the idle period of {@code calmSeconds} virtual seconds
   * @param joining store traffic while {@link #JOINING} more members join, until every view includes them
   * @param bytesPerMember heap per member, including simulator overhead and excluding {@code bytesShared}
   * @param bytesShared heap for the names and keys of all members; each process needs one copy
   */
  public record Result(
      int members, double startCpuSeconds, Counts calm, double calmSeconds, Crash crash, Counts joining,
      long bytesPerMember, long bytesShared) {
    /** Returns the selected traffic counter of the idle period as a rate per member per second. */
    public double perMember(ToLongFunction<Counts> count) {
      return count.applyAsLong(calm) / calmSeconds / members;
    }
  }

  /**
   * The costs of a non-primary member's crash, measured until all survivors have adopted the new view.
   *
   * @param detectionSeconds virtual time until the member was marked as failed
   * @param spreadingSeconds virtual time from then until the last member adopted the view
   * @param cpuSeconds CPU time for all members to adopt the view, on one thread
   * @param spreading store traffic while they adopted the view
   * @param all store traffic since the crash, including heartbeats and polls
   */
  public record Crash(
      double detectionSeconds, double spreadingSeconds, double cpuSeconds, Counts spreading, Counts all) {}

  /** Compares the idle cost per member in a large cluster with that in a small one. */
  public record Flatness(Result small, Result large) {
    /** The maximum cost ratio that counts as constant. It exceeds 1 because larger clusters have longer node ids. */
    public static final double LIMIT = 1.5;

    /**
     * Compares the largest cluster with the smallest. Ignores clusters with fewer than {@link Scale#MIN_COMPARED_SIZE}
     * members.
     *
     * @throws IllegalArgumentException if fewer than two clusters remain
     */
    public static Flatness of(List<Result> results) {
      List<Result> compared = results.stream().filter(result -> result.members >= MIN_COMPARED_SIZE)
          .sorted(Comparator.comparingInt(Result::members)).toList();
      if (compared.size() < 2) {
        throw new IllegalArgumentException("need two clusters of " + MIN_COMPARED_SIZE + " members or more");
      }
      return new Flatness(compared.get(0), compared.getLast());
    }

    /** For each per-member cost, returns the ratio of the large cluster to the small cluster. */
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
   * @param idleTime the length of the idle period; at least one lease, so that every periodic task runs
   * @param size the number of members; at least 3, so that a quorum survives one crash
   */
  public Scale(Duration idleTime, long seed, int size, Consumer<String> progress) {
    if (idleTime.compareTo(CONFIG.leaseDuration()) < 0) {
      throw new IllegalArgumentException(
          "the idle period must be at least one lease of " + Durations.text(CONFIG.leaseDuration()) + ", not "
              + Durations.text(idleTime));
    }
    if (size < 3) {
      throw new IllegalArgumentException("a cluster of " + size + " has no quorum when one member crashes");
    }
    this.idleTime = idleTime;
    this.size = size;
    this.progress = progress;
    this.random = new SplittableRandom(seed);
    this.fleet = new Fleet(store, traffic::on, CONFIG, SETTINGS, Fleet.Listener.SILENT, random.nextLong());
    fleet.network().disableProbes();
    fleet.useMetrics(new ViewChangeRecorder());
  }

  /** Runs all phases, once. Throws {@link IllegalStateException} if the members' views do not converge. */
  public Result run() {
    long cpuBefore = cpuNanos();
    start();
    double startCpuSeconds = (cpuNanos() - cpuBefore) / 1e9;
    Counts counts = traffic.during(this::runIdle);
    Crash crash = crash();
    Counts joining = traffic.during(this::joinTogether);
    progress.accept("memory");
    long all = heapUsed();
    // Let the members' drivers be garbage-collected. End them first, because the store's watches refer to them.
    fleet.members().stream().filter(FleetMember::isRunning).forEach(FleetMember::crash);
    pass(CONFIG.leaseDuration());
    fleet = null;
    long ofStore = heapUsed();
    Registry registry = new Registry(store.begin(), new Keys(Fleet.CLUSTER));
    registry.view();
    long shared = heapUsed() - ofStore;
    return new Result(size, startCpuSeconds, counts, idleTime.toNanos() / 1e9, crash, joining,
        Math.max(0, all - ofStore - shared) / (size - 1 + JOINING), shared);
  }

  private void start() {
    progress.accept("joining");
    for (int i = 0; i < size; i++) {
      fleet.add().start();
    }
    passUntil("all are members", () -> fleet.members().stream().allMatch(
        m -> m.api().state() == NodeState.ACTIVE && m.process().view().size() == size));
    // Wait for the steady state: for a while after joining, a member monitors more nodes than usual.
    pass(CONFIG.failureTimeout().multipliedBy(2));
  }

  private void runIdle() {
    for (int i = 0; i < IDLE_STEPS; i++) {
      progress.accept("idle, " + 100 * i / IDLE_STEPS + " % of " + idleTime.toSeconds() + " s");
      pass(idleTime.dividedBy(IDLE_STEPS));
    }
  }

  private Crash crash() {
    progress.accept("a member crashes");
    pass(Duration.ofNanos(random.nextLong(SETTINGS.pollInterval().toNanos())));
    List<FleetMember> others = fleet.members().stream().filter(m -> !m.isPrimary()).toList();
    others.get(random.nextInt(others.size())).crash();
    long crashed = fleet.time().nowNanos();
    Counts before = traffic.counts();
    passUntil("no view has the crashed member", () -> failed != null && fleet.members().stream()
        .filter(FleetMember::isRunning).allMatch(m -> m.process().view().size() < size));
    return new Crash((failed.virtualNanos - crashed) / 1e9,
        (adopted.virtualNanos - failed.virtualNanos) / 1e9, (adopted.cpuNanos - failed.cpuNanos) / 1e9,
        adopted.counts.minus(failed.counts), adopted.counts.minus(before));
  }

  private void joinTogether() {
    progress.accept("simultaneous joins");
    for (int i = 0; i < JOINING; i++) {
      fleet.add().start();
    }
    passUntil("every view has the new members", () -> fleet.members().stream().filter(FleetMember::isRunning)
        .allMatch(m -> m.process().view().size() == size - 1 + JOINING));
  }

  private record Moment(long virtualNanos, long cpuNanos, Counts counts) {}

  private Moment now() {
    return new Moment(fleet.time().nowNanos(), cpuNanos(), traffic.counts());
  }

  /** Records when a node was first marked as failed, and when a member last adopted a view. */
  private final class ViewChangeRecorder implements MemberMetrics {
    @Override
    public void step(String action, String result, Duration took) {
      if (action.equals("SyncViews")) {
        adopted = now();
      } else if (action.equals("MarkNodeFailed") && result.equals("performed")) {
        failed = failed == null ? now() : failed;
      }
    }
  }

  /** Returns the current thread's CPU time, which excludes other load on the machine. */
  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private void pass(Duration time) {
    fleet.time().pass(time);
  }

  private void passUntil(String what, BooleanSupplier condition) {
    if (fleet.passUntil(condition, CONFIG.failureTimeout().multipliedBy(MAX_TIMEOUTS)).isEmpty()) {
      throw new IllegalStateException("not true after " + MAX_TIMEOUTS + " failure timeouts: " + what);
    }
  }

  /** Returns the lowest heap usage in bytes over several garbage collections. */
  private static long heapUsed() {
    long min = Long.MAX_VALUE;
    for (int i = 0; i < COLLECTIONS; i++) {
      System.gc();
      min = Math.min(min, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
    return min;
  }
}
