package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.LEASE;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeUntil;
import static dev.rollcall.tools.simulate.members.MeasuredHost.living;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.Fleets;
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
    Fleet fleet = Fleets.distant(Duration.ofMillis(10), seed);
    List<MeasuredHost> hosts = MeasuredHost.join(fleet, 5);
    MeasuredHost first = hosts.get(0);
    timeUntil(fleet, first.api.election("e").campaign()::isDone);
    hosts.forEach(member -> member.api.election("e").campaign());
    fleet.passUpTo(LEASE);
    fleet.latency(latency);
    fleet.time().pass(LEASE);
    fleet.passUpTo(LEASE.multipliedBy(4));
    assertThat(first.api.isPrimary() && first.api.election("e").isLeader()).as("seed " + seed).isTrue();

    first.machine.crash();

    BooleanSupplier hasLeader = () -> living(hosts).anyMatch(member -> member.api.election("e").isLeader());
    BooleanSupplier hasPrimary = () -> fleet.primary().isPresent();
    Duration either = timeUntil(fleet, () -> hasLeader.getAsBoolean() || hasPrimary.getAsBoolean());
    Failover took = hasLeader.getAsBoolean() ? new Failover(either, either.plus(timeUntil(fleet, hasPrimary)))
        : new Failover(either.plus(timeUntil(fleet, hasLeader)), either);
    timeUntil(fleet, () -> living(hosts).allMatch(member -> member.machine.process().view().size() == 4));
    assertThat(living(hosts)).as("seed " + seed).allMatch(member -> member.leasesLost == 0);
    fleet.shutDown();
    return took;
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
    Fleet fleet = Fleets.distant(Duration.ZERO, 1);
    List<MeasuredHost> hosts = MeasuredHost.join(fleet, members);
    fleet.latency(new Latency(LEASE.dividedBy(12), Duration.ZERO));
    hosts.forEach(member -> member.steps.clear());
    IntStream.range(0, 300).forEach(i -> hosts.get(i % 3).api.actors().place(ActorId.of("a" + i)));
    hosts.forEach(member -> IntStream.range(0, 20).forEach(i -> member.api.election("e" + i).campaign()));
    BooleanSupplier allRun = () -> living(hosts).mapToInt(member -> member.open.size()).sum() == 300
        && living(hosts).mapToInt(member -> member.api.ledElections().size()).sum() == 20
        && fleet.primary().isPresent();
    timeUntil(fleet, allRun);

    hosts.addAll(MeasuredHost.join(fleet, 1));
    timeUntil(fleet, hosts.get(1).api.leave()::isDone);
    timeUntil(fleet, allRun);
    hosts.get(0).machine.crash();
    timeUntil(fleet, allRun);

    // Worst case: a stale read version forces a step to retry, and the heartbeat waits for both attempts.
    Duration longestGap = LEASE.dividedBy(4).plus(fleet.latency().roundTrip().multipliedBy(5));
    assertThat(living(hosts)).allSatisfy(member -> {
      assertThat(member.leasesLost).isZero();
      List<Duration> heartbeats = member.steps.stream().filter(step -> step.outcome().startsWith("SendHeartbeat "))
          .map(MeasuredHost.Step::began).toList();
      for (int i = 1; i < heartbeats.size(); i++) {
        assertThat(heartbeats.get(i).minus(heartbeats.get(i - 1))).isLessThanOrEqualTo(longestGap);
      }
    });
    fleet.shutDown();
  }
}
