package dev.rollcall.tools.simulate;

import static dev.rollcall.tools.simulate.NetworkedCluster.LEASE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.NetworkedCluster.Member;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests leases and failover with store round trips of up to a twelfth of the lease. */
@Tag("slow")
class SlowNetworkTest {
  private static final int TRIALS = 7;

  /** The failover times for an election and for the primary role, measured from the crash. */
  private record Failover(Duration election, Duration primary) {}

  private static Failover failover(long seed, Latency latency) {
    try (NetworkedCluster cluster = new NetworkedCluster(seed)) {
      cluster.roundTrip(Duration.ofMillis(10));
      cluster.start(5);
      Member first = cluster.members.get(0);
      cluster.until(first.driver.election("e").campaign()::isDone);
      cluster.members.forEach(member -> member.driver.election("e").campaign());
      cluster.pass(cluster.anyUpTo(LEASE));
      cluster.latency = latency;
      cluster.pass(LEASE.plus(cluster.anyUpTo(LEASE.multipliedBy(4))));
      assertThat(first.isPrimary() && first.driver.election("e").isLeader()).as("seed " + seed).isTrue();

      first.crash();

      BooleanSupplier hasLeader = () -> cluster.living().anyMatch(member -> member.driver.election("e").isLeader());
      BooleanSupplier hasPrimary = () -> cluster.living().anyMatch(Member::isPrimary);
      Duration either = cluster.until(() -> hasLeader.getAsBoolean() || hasPrimary.getAsBoolean());
      Failover took = hasLeader.getAsBoolean() ? new Failover(either, either.plus(cluster.until(hasPrimary)))
          : new Failover(either.plus(cluster.until(hasLeader)), either);
      cluster.until(() -> cluster.living().allMatch(member -> member.driver.process().view().size() == 4));
      assertThat(cluster.living()).as("seed " + seed).allMatch(member -> member.leasesLost == 0);
      return took;
    }
  }

  private static Duration median(List<Failover> trials, Function<Failover, Duration> time) {
    return trials.stream().map(time).sorted().toList().get(trials.size() / 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 100, 200, 250})
  void the_median_failover_takes_at_most_one_lease_duration_plus_ten_round_trips(int millis) {
    Duration roundTrip = Duration.ofMillis(millis);
    MembershipConfig config = MembershipConfig.builder().leaseDuration(LEASE).build();

    List<Failover> trials =
        IntStream.range(0, TRIALS).mapToObj(seed -> failover(seed, new Latency(roundTrip, Duration.ZERO))).toList();

    assertThat(median(trials, Failover::election)).isLessThanOrEqualTo(LEASE.plus(roundTrip.multipliedBy(10)));
    assertThat(median(trials, Failover::primary))
        .isLessThanOrEqualTo(LEASE.plus(roundTrip.multipliedBy(10)));
    assertThat(trials).extracting(Failover::primary)
        .allMatch(took -> took.compareTo(MemberSettings.of(config).failoverBound(config, roundTrip)) <= 0);
  }

  /** The tested read version delays lie both below and above the transaction timeout of 1,000 ms. */
  @ParameterizedTest
  @ValueSource(ints = {700, 900, 60_000})
  void failover_completes_no_matter_how_long_it_takes_to_get_a_read_version(int millis) {
    for (int seed = 0; seed < 2; seed++) {
      Failover took = failover(seed, new Latency(Duration.ofMillis(5), Duration.ofMillis(millis)));

      assertThat(List.of(took.election, took.primary)).as("seed " + seed)
          .allMatch(time -> time.compareTo(LEASE.multipliedBy(2)) < 0);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 20})
  void the_cluster_makes_progress_on_a_slow_network_and_heartbeats_wait_for_at_most_one_protocol_step(int members) {
    try (NetworkedCluster cluster = new NetworkedCluster(1)) {
      cluster.start(members);
      cluster.roundTrip(LEASE.dividedBy(12));
      List<Member> all = cluster.members;
      all.forEach(member -> member.heartbeats.clear());
      IntStream.range(0, 300).forEach(i -> all.get(i % 3).driver.actors().place(ActorId.of("a" + i)));
      all.forEach(member -> IntStream.range(0, 20).forEach(i -> member.driver.election("e" + i).campaign()));
      BooleanSupplier allRun = () -> cluster.living().mapToInt(member -> member.open.size()).sum() == 300
          && cluster.living().mapToInt(member -> member.driver.ledElections().size()).sum() == 20
          && cluster.living().anyMatch(Member::isPrimary);
      cluster.until(allRun);

      cluster.start(1);
      cluster.until(all.get(1).ask(all.get(1).driver::leave)::isDone);
      cluster.until(allRun);
      all.get(0).crash();
      cluster.until(allRun);

      // Worst case: a stale read version forces a step to retry, and the heartbeat waits for both attempts.
      Duration longestGap = LEASE.dividedBy(4).plus(cluster.latency.roundTrip().multipliedBy(5));
      assertThat(cluster.living()).allSatisfy(member -> {
        assertThat(member.leasesLost).isZero();
        for (int i = 1; i < member.heartbeats.size(); i++) {
          assertThat(member.heartbeats.get(i).minus(member.heartbeats.get(i - 1))).isLessThanOrEqualTo(longestGap);
        }
      });
    }
  }
}
