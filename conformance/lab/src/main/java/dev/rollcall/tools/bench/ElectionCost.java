package dev.rollcall.tools.bench;

import dev.rollcall.Election;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.bench.StoreTraffic.Counts;
import dev.rollcall.tools.operate.Seconds;
import dev.rollcall.tools.simulate.Fleet;
import dev.rollcall.tools.simulate.FleetMember;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Has members stand for many elections, and kills the one that leads most, again and again, to measure the time until all
 * elections have leaders. Also counts what members do to the store while nothing happens: before they stand for any
 * election, and when leaders are spread over them. In virtual time, in which steps take none, with the default settings.
 * Runs once.
 */
public final class ElectionCost {
  /** So many times the cost without elections is allowed. */
  public static final double LIMIT = 1.5;

  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG).withRejoinDelay(Duration.ZERO);
  private static final Duration PATIENCE = CONFIG.failureTimeout().multipliedBy(10);

  private final StoreTraffic traffic = new StoreTraffic();
  private final MemoryStore store = Fleet.newStore();
  private final SplittableRandom random;
  private final Fleet fleet;
  private final List<String> elections;
  private final Duration calm;
  private final Consumer<String> progress;

  /**
   * The measured values, those of the store a second, by all members.
   *
   * @param longestSeconds from the death of a leader until all its elections had others
   * @param boundSeconds for that: the bound of the primary's succession, and a second
   */
  public record Result(
      int members, int elections, double transactionsWithout, double transactions, double keysReadWithout,
      double keysRead, int deaths, double longestSeconds, double boundSeconds) {
    /** Returns whether both limits hold. */
    public boolean isFine() {
      return transactions <= LIMIT * transactionsWithout && keysRead <= LIMIT * keysReadWithout
          && longestSeconds <= boundSeconds;
    }
  }

  /**
   * Prepares a cluster.
   *
   * @param calm virtual time that it is counted for, each time
   * @param seed of all that is random
   * @param progress is told what is being done
   */
  public ElectionCost(int members, int elections, Duration calm, long seed, Consumer<String> progress) {
    this.random = new SplittableRandom(seed);
    this.fleet = new Fleet(store, traffic::on, CONFIG, SETTINGS, Fleet.Listener.SILENT, random.nextLong());
    this.elections = IntStream.range(0, elections).mapToObj(i -> "election-" + i).toList();
    this.calm = calm;
    this.progress = progress;
    fleet.probeNobody();
    IntStream.range(0, members).forEach(i -> fleet.add());
  }

  /**
   * Measures, once.
   *
   * @param deaths how often a leader is killed
   * @throws IllegalStateException if an election has no leader for long
   */
  public Result run(int deaths) {
    progress.accept("without elections");
    fleet.members().forEach(FleetMember::start);
    pass(CONFIG.failureTimeout().multipliedBy(3));
    Counts without = traffic.during(() -> pass(calm));
    progress.accept("begin to stand");
    fleet.members().forEach(this::stand);
    awaitLeaders();
    Duration longest = Duration.ZERO;
    for (int i = 0; i < deaths; i++) {
      progress.accept("death " + (i + 1) + " of " + deaths);
      Duration took = kill();
      longest = took.compareTo(longest) > 0 ? took : longest;
    }
    progress.accept("with elections, whose leaders are spread over the members");
    Counts with = traffic.during(() -> pass(calm));
    double seconds = Seconds.of(calm);
    return new Result(fleet.members().size(), elections.size(), without.transactions() / seconds,
        with.transactions() / seconds, without.keysRead() / seconds, with.keysRead() / seconds, deaths,
        Seconds.of(longest), Seconds.of(SETTINGS.failoverBound(CONFIG).plusSeconds(1)));
  }

  private void stand(FleetMember member) {
    elections.forEach(name -> member.driver().election(name).campaign());
  }

  private Duration kill() {
    pass(Duration.ofNanos(random.nextLong(CONFIG.leaseDuration().toNanos())));
    FleetMember leader = fleet.members().stream().max(Comparator.comparing(this::count)).orElseThrow();
    leader.crash();
    Duration took = awaitLeaders();
    leader.start();
    stand(leader);
    pass(CONFIG.failureTimeout().multipliedBy(3));
    return took;
  }

  private long count(FleetMember member) {
    return elections.stream().map(member.driver()::election).filter(Election::isLeader).count();
  }

  private Duration awaitLeaders() {
    Deque<String> vacant = new ArrayDeque<>(elections);
    return fleet.passUntil(() -> {
      while (!vacant.isEmpty() && isLed(vacant.peek())) {
        vacant.remove();
      }
      return vacant.isEmpty();
    }, PATIENCE).orElseThrow(() -> new IllegalStateException("no member leads " + vacant.peek()));
  }

  private boolean isLed(String election) {
    return fleet.members().stream()
        .anyMatch(member -> member.isRunning() && member.driver().election(election).isLeader());
  }

  private void pass(Duration time) {
    fleet.time().pass(time);
  }
}
