package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a cluster in which one node has a much longer lease than the others. */
class UnequalLeasesTest {
  private static final MembershipConfig SHORT = new MembershipConfig(
      Duration.ofMillis(400), Duration.ofMillis(600), 0.01, Duration.ofMillis(400), 1, 4);
  private static final MembershipConfig LONG = MembershipConfig.DEFAULT;
  private static final int SAMPLES = 25;

  /** Returns a cluster of three nodes, of which the first is primary and has the long lease. */
  private static Fleet cluster(long seed) {
    Fleet fleet = Fleets.checked(SHORT, true, seed);
    FleetMember patient = fleet.add(LONG, MemberSettings.of(LONG));
    patient.start();
    fleet.time().pass(LONG.leaseDuration());
    fleet.add().start();
    fleet.add().start();
    await(fleet, "the node is primary of three", () -> fleet.hasRecovered() && patient.isPrimary(),
        LONG.failureTimeout().multipliedBy(4));
    return fleet;
  }

  @Test
  void nodes_with_short_leases_do_not_replace_a_primary_whose_long_lease_is_valid() {
    assertLongLeaseIsRespected(2);
  }

  @Test
  @Tag("slow")
  void a_long_lease_is_respected_for_many_seeds() {
    assertLongLeaseIsRespected(20);
  }

  private static void assertLongLeaseIsRespected(int seeds) {
    int both = 0;
    for (long seed = 1; seed <= seeds; seed++) {
      Fleet fleet = cluster(seed);
      SplittableRandom random = new SplittableRandom(seed);
      fleet.node(1).cut();
      for (int i = 0; i < SAMPLES; i++) {
        fleet.time().pass(Duration.ofMillis(random.nextInt(1_000)));
        both += fleet.members().stream().filter(FleetMember::isPrimary).count() > 1 ? 1 : 0;
      }
      assertNoViolations(fleet);
    }
    assertThat(both).isZero();
  }
}
