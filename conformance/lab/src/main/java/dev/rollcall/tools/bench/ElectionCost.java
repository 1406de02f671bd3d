package dev.rollcall.tools.bench;

import dev.rollcall.Election;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.bench.StoreTraffic.Counts;
import dev.rollcall.tools.operate.Seconds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures the cost of many elections. First compares a cluster's idle store traffic with and without the elections.
 * Then crashes the member that leads the most elections, and times the failover. Uses the default settings and virtual
 * time, so steps are instantaneous. Single-use.
 */
public final class ElectionCost {
  /** The maximum ratio of idle store traffic with elections to that without. */
  public static final double LIMIT = 1.5;

  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG).withRejoinDelay(Duration.ZERO);
  private static final Duration TIMEOUT = CONFIG.failureTimeout().multipliedBy(10);

  private final StoreTraffic traffic = new StoreTraffic();
  private final MemoryStore store = Fleet.newStore();
  private final SplittableRandom random;
  private final Fleet fleet;
  private final List<String> elections;
  private final Duration idleTime;
  private final Consumer<String> progress;

  /**
   * The results of the election benchmark. Store traffic is per second, for the whole cluster.
   *
   * @param longestSeconds the longest time from a leader's crash until all its elections had new leaders
   * @param boundSeconds the limit for that time: the primary's failover bound plus one second
   */
  public record Result(
      int members, int elections, double transactionsWithout, double transactions, double keysReadWithout,
      double keysRead, int deaths, double longestSeconds, double boundSeconds) {
    /** Returns whether both the idle traffic and the failover time are within their limits. */
    public boolean isFine() {
      return transactions <= LIMIT * transactionsWithout && keysRead <= LIMIT * keysReadWithout
          && longestSeconds <= boundSeconds;
    }
  }

  /** Creates a cluster whose idle traffic will be counted for {@code idleTime}, with and without elections. */
  public ElectionCost(int members, int elections, Duration idleTime, long seed, Consumer<String> progress) {
    this.random = new SplittableRandom(seed);
    this.fleet = new Fleet(store, traffic::on, CONFIG, SETTINGS, Fleet.Listener.SILENT, random.nextLong());
    this.elections = IntStream.range(0, elections).mapToObj(i -> "election-" + i).toList();
    this.idleTime = idleTime;
    this.progress = progress;
    fleet.network().disableProbes();
    IntStream.range(0, members).forEach(i -> fleet.add());
  }

  /**
   * Runs the benchmark, killing a leader the given number of times.
   *
   * @throws IllegalStateException if an election has no leader for ten failure timeouts
   */
  public Result run(int deaths) {
    progress.accept("without elections");
    fleet.members().forEach(FleetMember::start);
    pass(CONFIG.failureTimeout().multipliedBy(3));
    Counts without = traffic.during(() -> pass(idleTime));
    progress.accept("campaigning");
    fleet.members().forEach(this::campaign);
    awaitLeaders();
    Duration longest = Duration.ZERO;
    for (int i = 0; i < deaths; i++) {
      progress.accept("crash " + (i + 1) + " of " + deaths);
      Duration took = kill();
      longest = took.compareTo(longest) > 0 ? took : longest;
    }
    progress.accept("with elections, whose leaders are spread over the members");
    Counts with = traffic.during(() -> pass(idleTime));
    double seconds = Seconds.of(idleTime);
    return new Result(fleet.members().size(), elections.size(), without.transactions() / seconds,
        with.transactions() / seconds, without.keysRead() / seconds, with.keysRead() / seconds, deaths,
        Seconds.of(longest), Seconds.of(SETTINGS.failoverBound(CONFIG).plusSeconds(1)));
  }

  private void campaign(FleetMember member) {
    elections.forEach(name -> member.api().election(name).campaign());
  }

  private Duration kill() {
    pass(Duration.ofNanos(random.nextLong(CONFIG.leaseDuration().toNanos())));
    FleetMember leader = fleet.members().stream().max(Comparator.comparingLong(this::count)).orElseThrow();
    leader.crash();
    Duration took = awaitLeaders();
    leader.start();
    campaign(leader);
    pass(CONFIG.failureTimeout().multipliedBy(3));
    return took;
  }

  private long count(FleetMember member) {
    return elections.stream().map(member.api()::election).filter(Election::isLeader).count();
  }

  private Duration awaitLeaders() {
    Deque<String> vacant = new ArrayDeque<>(elections);
    return fleet.passUntil(() -> {
      while (!vacant.isEmpty() && hasLeader(vacant.peek())) {
        vacant.remove();
      }
      return vacant.isEmpty();
    }, TIMEOUT).orElseThrow(() -> new IllegalStateException("no member leads " + vacant.peek()));
  }

  private boolean hasLeader(String election) {
    return fleet.members().stream()
        .anyMatch(member -> member.isRunning() && member.api().election(election).isLeader());
  }

  private void pass(Duration time) {
    fleet.time().pass(time);
  }
}
