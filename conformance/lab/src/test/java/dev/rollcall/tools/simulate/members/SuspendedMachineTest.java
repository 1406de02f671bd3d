package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.awaitRecovery;
import static dev.rollcall.tools.simulate.cluster.Fleets.placeActors;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests suspending the primary's machine, which stops its monotonic clock but not its wall clock. */
class SuspendedMachineTest {
  private static final Duration SUSPENDED = Duration.ofMinutes(1);
  private static final Duration INSTANT = Duration.ofMillis(10);

  @ParameterizedTest(name = "cut off from the store when it wakes up: {0}")
  @ValueSource(booleans = {false, true})
  void resuming_a_suspended_primary_never_results_in_two_primaries(boolean cut) {
    assertOnePrimary(cut, 2);
  }

  @ParameterizedTest(name = "cut off from the store when it wakes up: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void there_is_one_primary_for_many_seeds(boolean cut) {
    assertOnePrimary(cut, 40);
  }

  private static void assertOnePrimary(boolean cut, int seeds) {
    for (long seed = 1; seed <= seeds; seed++) {
      Fleet fleet = Fleets.settled(3, true, MembershipConfig.DEFAULT, seed);
      fleet.time().pass(Duration.ofMillis(new SplittableRandom(seed).nextInt(20_000)));
      FleetMember primary = fleet.primary().orElseThrow();
      placeActors(primary, 1);
      primary.suspend();
      fleet.time().pass(SUSPENDED);
      if (cut) {
        primary.cut();
      }
      primary.wakeUp();
      for (Duration passed = Duration.ZERO; passed.compareTo(timeouts(fleet, 1, 0)) < 0; passed =
          passed.plus(INSTANT)) {
        assertThat(fleet.members().stream().filter(FleetMember::isPrimary)).as("seed %d", seed).hasSize(1);
        assertThat(runningActors(fleet.members())).as("seed %d", seed).isLessThanOrEqualTo(1);
        fleet.time().pass(INSTANT);
      }
      primary.heal();
      awaitRecovery(fleet);
      assertNoViolations(fleet);
    }
  }

  private static long runningActors(List<FleetMember> members) {
    return members.stream().mapToLong(member -> member.api().actors().running().keySet().stream()
        .filter(member.api().actors()::runs).count()).sum();
  }
}
