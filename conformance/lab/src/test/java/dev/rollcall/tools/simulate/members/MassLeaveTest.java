package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.polls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how soon a staying member becomes primary when 58 of 60 members leave, the primary first. */
@Tag("slow")
class MassLeaveTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final int MEMBERS = 60;
  private static final int STAYING = 2;

  @ParameterizedTest(name = "probes {0}, round trip {1} ms, leaves within {2} ms, seed {3}")
  @CsvSource({"false, 2, 0, 3, 500", "true, 2, 200, 4, 500", "false, 30, 200, 4, 1600", "true, 30, 200, 3, 1600"})
  void a_staying_member_becomes_primary_without_waiting_for_those_that_leave(
      boolean probing, int roundTrip, int spread, long seed, int maxMillis) {
    Fleet fleet = Fleets.checked(CONFIG, probing, seed);
    Fleets.start(fleet, MEMBERS);
    fleet.latency(new Latency(Duration.ofMillis(roundTrip), Duration.ZERO));
    fleet.time().pass(polls(fleet, 2));
    List<FleetMember> others = new ArrayList<>(fleet.members());
    others.remove(fleet.primary().orElseThrow());
    Collections.shuffle(others, new Random(seed));
    List<FleetMember> staying = others.subList(0, STAYING);
    VirtualTime time = fleet.time();
    Duration began = time.now();
    Random random = new Random(seed);

    fleet.members().stream().filter(member -> !staying.contains(member)).forEach(member -> time
        .at(began.plusMillis(member.isPrimary() ? 0 : random.nextInt(spread + 1)).toNanos(), member::requestLeave));

    while (staying.stream().noneMatch(FleetMember::isPrimary) && time.now().minus(began).toSeconds() < 10) {
      fleet.time().pass(Duration.ofMillis(10));
      fleet.members().stream().filter(FleetMember::hasLeft).forEach(FleetMember::crash);
    }
    assertThat(time.now().minus(began).toMillis()).isLessThanOrEqualTo(maxMillis);
    await(fleet, "the others have left", fleet::hasRecovered, CONFIG.leaseDuration());
    assertNoViolations(fleet);
    fleet.shutDown();
  }
}
