package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests five members with the default settings on a store that is slow for all of them. */
class SlowStoreTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Duration LASTS = Duration.ofMinutes(2);

  private static Simulation simulation(Latency latency, List<Entry> entries) {
    return new Simulation(new Schedule(1, 5, CONFIG, true, LASTS, entries, List.of(latency)), MemberActions.STANDARD,
        true);
  }

  @Test
  void a_crashed_primary_is_replaced_although_every_read_version_is_slow() {
    Simulation simulation = simulation(new Latency(Duration.ofMillis(2), Duration.ofMillis(2_700)), List.of());
    Fleet fleet = simulation.fleet();
    NodeId[] primaries = new NodeId[2];
    fleet.time().at(LASTS.minusSeconds(1).toNanos(), () -> fleet.primary().ifPresent(primary -> {
      primaries[0] = primary.node();
      primary.crash();
    }));
    fleet.time().at(LASTS.plusSeconds(39).toNanos(),
        () -> primaries[1] = fleet.primary().map(FleetMember::node).orElse(null));

    SimulationResult result = simulation.runWithoutShutdown();
    fleet.time().pass(Duration.ofSeconds(40));

    assertThat(primaries).as("the primaries before the crash and 40 s after it").doesNotContainNull();
    assertThat(result.violations()).isEmpty();
  }

  /**
   * Heartbeats rely on a cached read version here. A blocked poll must not delay the next heartbeat so long that the
   * cached version expires.
   */
  @ParameterizedTest
  @CsvSource({"10, 30000", "10, 30600", "10, 31200", "10, 31800", "30, 30000"})
  @Tag("slow")
  void members_keep_their_leases_while_read_version_requests_hang(int leaseSeconds, long fromMillis) {
    MembershipConfig config = MembershipConfig.builder().leaseDuration(Duration.ofSeconds(leaseSeconds)).build();
    Latency fast = new Latency(Duration.ofMillis(2), Duration.ZERO);
    Simulation simulation = new Simulation(new Schedule(1, 5, config, true, LASTS, List.of(), List.of(fast)),
        MemberActions.STANDARD, true);
    Fleet fleet = simulation.fleet();
    fleet.time().at(Duration.ofMillis(fromMillis).toNanos(),
        () -> fleet.members().forEach(member -> member.latency(new Latency(fast.roundTrip(), Duration.ofMinutes(1)))));
    fleet.time().at(LASTS.minusSeconds(1).toNanos(), () -> fleet.members().forEach(member -> member.latency(fast)));

    assertThat(simulation.run().violations()).isEmpty();
  }

  @Test
  @Tag("slow")
  void healthy_members_keep_their_leases_while_a_round_trip_takes_a_twelfth_of_the_lease() {
    List<Entry> campaigns = IntStream.rangeClosed(1, 5).mapToObj(i -> new Entry(Duration.ofSeconds(10),
        ScheduledAction.CAMPAIGN, List.of(), ActorId.of("election" + i))).toList();
    Latency slow = new Latency(CONFIG.leaseDuration().dividedBy(12), Duration.ZERO);
    Simulation simulation = simulation(slow, campaigns);
    Fleet fleet = simulation.fleet();
    // Add the latency only after the members have joined and elected their leaders.
    fleet.time().at(0, () -> fleet.members().forEach(member -> member.latency(Latency.NONE)));
    fleet.time().at(LASTS.dividedBy(4).toNanos(), () -> fleet.members().forEach(member -> member.latency(slow)));

    assertThat(simulation.run().violations()).isEmpty();
  }
}
