package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.awaitRecovery;
import static dev.rollcall.tools.simulate.cluster.Fleets.crashOneByOne;
import static dev.rollcall.tools.simulate.cluster.Fleets.nonPrimary;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;

import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a member recovers from a fault when only a bare majority of the cluster is still alive. */
@Tag("slow")
class BareMajorityTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** A temporary fault of one member, after which the member is running again. */
  enum Disruption {
    RESTARTED_AT_ONCE((fleet, member) -> {
      member.crash();
      member.start();
    }),
    RESTARTED_LATER((fleet, member) -> {
      member.crash();
      fleet.time().pass(MINUTE);
      member.start();
    }),
    LEAVES_AND_RETURNS((fleet, member) -> {
      CompletableFuture<Void> left = member.leave();
      await(fleet, "the member has left", left::isDone, timeouts(fleet, 1, 0));
      member.crash();
      member.start();
    }),
    PAUSED((fleet, member) -> {
      member.pause();
      fleet.time().pass(MINUTE);
      member.resume();
    }),
    LOSES_THE_STORE((fleet, member) -> {
      member.cut();
      fleet.time().pass(MINUTE);
      member.heal();
    });

    private final BiConsumer<Fleet, FleetMember> happens;

    Disruption(BiConsumer<Fleet, FleetMember> happens) {
      this.happens = happens;
    }
  }

  static Stream<Arguments> clusters() {
    List<Arguments> clusters = new ArrayList<>();
    for (Disruption trouble : Disruption.values()) {
      for (int nodes : new int[] {3, 5, 7}) {
        for (boolean probing : new boolean[] {true, false}) {
          clusters.add(Arguments.of(trouble, nodes, probing, false));
          clusters.add(Arguments.of(trouble, nodes, probing, true));
        }
      }
    }
    return clusters.stream();
  }

  @ParameterizedTest(name = "{0}, {1} nodes, probes {2}, the primary {3}")
  @MethodSource("clusters")
  void a_bare_majority_readmits_a_member_after_a_fault_and_elects_a_primary(
      Disruption trouble, int nodes, boolean probing, boolean isPrimary) {
    Fleet fleet = Fleets.settled(nodes, probing);
    crashOneByOne(fleet, fleet.members().subList(nodes / 2 + 1, nodes));
    awaitRecovery(fleet);
    FleetMember member = isPrimary ? fleet.primary().orElseThrow() : nonPrimary(fleet);
    trouble.happens.accept(fleet, member);
    await(fleet, "the node is a member, and there is a primary",
        () -> member.isMember() && fleet.primary().isPresent(), timeouts(fleet, 2, 2));
    assertNoViolations(fleet);
  }
}
