package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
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
  private static VirtualCluster cluster(long seed) {
    VirtualCluster cluster = VirtualCluster.of(SHORT, MemberSettings.of(SHORT), true, seed);
    FleetMember patient = cluster.fleet.add(LONG, MemberSettings.of(LONG));
    patient.start();
    cluster.pass(LONG.leaseDuration());
    cluster.fleet.add().start();
    cluster.fleet.add().start();
    cluster.await("the node is primary of three", () -> cluster.hasRecovered() && patient.isPrimary(),
        LONG.failureTimeout().multipliedBy(4));
    return cluster;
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
      VirtualCluster cluster = cluster(seed);
      SplittableRandom random = new SplittableRandom(seed);
      cluster.node(1).cut();
      for (int i = 0; i < SAMPLES; i++) {
        cluster.pass(Duration.ofMillis(random.nextInt(1_000)));
        both += cluster.members().stream().filter(FleetMember::isPrimary).count() > 1 ? 1 : 0;
      }
      cluster.assertNoViolations();
    }
    assertThat(both).isZero();
  }
}
