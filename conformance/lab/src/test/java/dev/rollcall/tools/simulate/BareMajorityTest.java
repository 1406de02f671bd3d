package dev.rollcall.tools.simulate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a member recovers from a fault when only a bare majority of the cluster is still alive. */
class BareMajorityTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** A temporary fault of one member, after which the member is running again. */
  private enum Disruption {
    RESTARTED_AT_ONCE((cluster, member) -> {
      member.crash();
      member.start();
    }),
    RESTARTED_LATER((cluster, member) -> {
      member.crash();
      cluster.pass(MINUTE);
      member.start();
    }),
    LEAVES_AND_RETURNS((cluster, member) -> {
      CompletableFuture<Void> left = member.leave();
      cluster.await("the member has left", left::isDone, cluster.timeouts(1, 0));
      member.crash();
      member.start();
    }),
    PAUSED((cluster, member) -> {
      member.pause();
      cluster.pass(MINUTE);
      member.resume();
    }),
    LOSES_THE_STORE((cluster, member) -> {
      member.cut();
      cluster.pass(MINUTE);
      member.heal();
    });

    private final BiConsumer<VirtualCluster, FleetMember> happens;

    Disruption(BiConsumer<VirtualCluster, FleetMember> happens) {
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
    VirtualCluster cluster = VirtualCluster.of(nodes, probing);
    cluster.crashOneByOne(cluster.members().subList(nodes / 2 + 1, nodes));
    cluster.awaitRecovery();
    FleetMember member = isPrimary ? cluster.primary() : cluster.other();
    trouble.happens.accept(cluster, member);
    cluster.await("the node is a member, and there is a primary",
        () -> cluster.isMember(member) && cluster.fleet.primary().isPresent(), cluster.timeouts(2, 2));
    cluster.assertNoViolations();
  }
}
