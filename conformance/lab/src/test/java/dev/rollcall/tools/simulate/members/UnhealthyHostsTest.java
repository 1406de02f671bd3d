package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.MembershipConfig;
import dev.rollcall.runtime.Environments;
import dev.rollcall.tools.simulate.members.UnhealthyHosts.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates random mixes of healthy, flaky, broken and hung hosts, with up to three actors that fail to start on every
 * host. {@code -Drollcall.hosts.seeds=N} runs more seeds.
 */
class UnhealthyHostsTest {
  /**
   * The time allowed for the load to even out. It must cover an unlucky flaky host that is repeatedly excluded from
   * actor placement, for up to 32 lease durations each time.
   */
  private static final int LEASES_TO_BALANCE = 100;
  /**
   * The time allowed for a repaired host to get its share of actors. The host must wait until it is eligible for
   * placement again, start one trial actor, and then receive actors through rebalancing.
   */
  private static final int LEASES_TO_READMIT = 32 + 16;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("rollcall.hosts.seeds", 10));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void all_startable_actors_run_and_are_spread_evenly_over_the_healthy_and_flaky_hosts(long seed) {
    assertEvenSpread(seed);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void actors_are_spread_evenly_for_many_seeds(long seed) {
    assertEvenSpread(seed);
  }

  private static void assertEvenSpread(long seed) {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    List<Kind> kinds = new ArrayList<>(List.of(Kind.HEALTHY));
    List<Kind> options = List.of(Kind.HEALTHY, Kind.FLAKY, Kind.BROKEN, Kind.HUNG);
    random.ints(2 + random.nextInt(3), 0, options.size()).mapToObj(options::get).forEach(kinds::add);
    Collections.shuffle(kinds, random);
    try (UnhealthyHosts cluster = new UnhealthyHosts(seed, random.nextInt(4), UnaryOperator.identity())) {
      int leasesBetweenJoins = random.nextBoolean() ? 1 : 0;
      for (Kind kind : kinds) {
        cluster.start(kind);
        cluster.pass(leasesBetweenJoins);
      }
      cluster.awaitBalance(LEASES_TO_BALANCE);
      cluster.pass(20);
      cluster.start(Kind.HEALTHY);
      cluster.awaitBalance(LEASES_TO_BALANCE);
      cluster.repair();
      cluster.awaitBalance(LEASES_TO_READMIT);
      // An actor may have to wait for a working host to join, for a backoff, and for one start timeout per hung host.
      assertThat(cluster.longestDowntime()).as("leases without a worker; %s", cluster)
          .isLessThanOrEqualTo(kinds.size() + 4.0 + 7 * Collections.frequency(kinds, Kind.HUNG));
    }
  }

  /** Each ejection doubles the trial, so the flow of actors ends once a trial outlasts the workers. */
  @ParameterizedTest
  @CsvSource({"0.1, 30", "0.9, 30", "1.1, 30", "1.5, 30", "2.2, 30", "3, 30", "7, 60", "12, 120"})
  @Tag("slow")
  void a_host_whose_workers_die_late_soon_gets_only_trials_and_gets_its_share_after_a_repair(
      double leasesOfLife, int leasesToLearn) {
    try (UnhealthyHosts cluster = new UnhealthyHosts(1, 0, UnaryOperator.identity())) {
      cluster.lifetime = Duration.ofMillis((long) (MembershipConfig.DEFAULT.leaseDuration().toMillis() * leasesOfLife));
      List.of(Kind.HEALTHY, Kind.HEALTHY, Kind.DYING).forEach(cluster::start);
      cluster.pass(leasesToLearn);
      int before = cluster.deaths;
      assertThat(before).isPositive();

      cluster.pass(64);
      assertThat(cluster.deaths - before).as("deaths after the first %d", before).isLessThanOrEqualTo(4);

      cluster.repair();
      cluster.awaitBalance(LEASES_TO_READMIT + 32);
    }
  }

  /** With such short lives, the result of one seed varies by about two workers. */
  @Test
  @Tag("slow")
  void hosts_whose_workers_all_die_often_keep_their_share_on_average() {
    assertThat(LongStream.rangeClosed(1, 10).mapToDouble(seed -> workersOnEmptiestHost(seed, 20)).average().orElse(0))
        .as("of a share of 12").isGreaterThan(8);
  }

  @ParameterizedTest
  @CsvSource({"1, 40", "2, 40", "1, 100"})
  @Tag("slow")
  void hosts_whose_workers_all_die_now_and_then_keep_their_share(long seed, int meanLeasesOfLife) {
    assertThat(workersOnEmptiestHost(seed, meanLeasesOfLife)).as("of a share of 12").isGreaterThan(8);
  }

  private static double workersOnEmptiestHost(long seed, int meanLeasesOfLife) {
    try (UnhealthyHosts cluster = new UnhealthyHosts(seed, 0, UnaryOperator.identity())) {
      cluster.lifetime = MembershipConfig.DEFAULT.leaseDuration().multipliedBy(meanLeasesOfLife);
      cluster.diesAtRandom = true;
      List.of(Kind.DYING, Kind.DYING, Kind.DYING).forEach(cluster::start);
      cluster.pass(100);

      int sum = 0;
      for (int sample = 0; sample < 20; sample++) {
        cluster.pass(5);
        sum += cluster.fewestWorkers();
      }
      return sum / 20.0;
    }
  }

  @Test
  void without_a_start_timeout_a_hung_host_keeps_only_the_starts_that_have_begun() {
    try (UnhealthyHosts cluster = new UnhealthyHosts(1, 0,
        all -> Environments.withOptions(all, options -> options.withStartTimeout(Optional.empty())))) {
      List.of(Kind.HUNG, Kind.HEALTHY).forEach(cluster::start);

      cluster.pass(20);
      assertThat(cluster.notRunning()).hasSize(UnhealthyHosts.OPENING_THREADS);

      cluster.repair();
      cluster.awaitBalance(LEASES_TO_READMIT);
    }
  }

  @Test
  void the_test_harness_detects_actors_that_hang_during_startup_and_never_time_out() {
    try (UnhealthyHosts cluster = new UnhealthyHosts(1, 0,
        all -> Environments.withOptions(all, options -> options.withStartTimeout(Optional.of(Duration.ofDays(1)))))) {
      List.of(Kind.HUNG, Kind.HEALTHY).forEach(cluster::start);
      assertThatThrownBy(() -> cluster.awaitBalance(LEASES_TO_READMIT)).hasMessageContaining("without exactly one");
      assertThat(cluster.longestDowntime()).isEqualTo(LEASES_TO_READMIT);
    }
  }

  @Test
  void the_test_harness_detects_uneven_load_if_rebalancing_is_disabled() {
    try (UnhealthyHosts cluster =
        new UnhealthyHosts(1, 0, all -> Environments.withOptions(all, options -> options.withBalances(false)))) {
      cluster.start(Kind.HEALTHY);
      cluster.awaitBalance(1);
      cluster.start(Kind.HEALTHY);
      assertThatThrownBy(() -> cluster.awaitBalance(LEASES_TO_READMIT)).hasMessageContaining("load imbalance");
    }
  }
}
