package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.Damage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests the rule for an eligible host. */
class PlacementViewTest {
  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final SteppedHost n3 = cluster.member("n3");

  private Set<NodeId> hosts(ProcessState process, Function<PlacementView, Map<NodeId, NodeLoad>> read) {
    return PlacementView.read(n1.process.context, process, Damage::raise, read).keySet();
  }

  private Set<NodeId> hostsForStopped(ProcessState process, ActorHost from) {
    return hosts(process, view -> view.stopped(List.of(new MigrationCandidate(A, from))).loads());
  }

  private void assertEligible(ProcessState process, NodeId... nodes) {
    assertThat(hostsForStopped(process, n1.actorHost().released())).containsExactly(nodes);
    assertThat(hosts(process, PlacementView::hostsForRunning)).containsExactly(nodes);
    assertThat(hosts(process, view -> view.hostsForRunning(List.of(n1.id, n2.id, n3.id), () -> {})))
        .containsExactly(nodes);
  }

  @Test
  void a_host_with_a_failure_vote_is_not_eligible() {
    ProcessState unaware = n1.process.state;
    assertEligible(unaware, n1.id, n2.id, n3.id);
    cluster.cluster.fallsSilent(n3.process);
    n2.process.does(new DetectFailure(), n3.process);

    assertEligible(unaware, n1.id, n2.id);
  }

  @Test
  void a_silent_host_is_not_eligible_even_before_any_vote() {
    cluster.cluster.fallsSilent(n3.process);

    assertEligible(n1.process.state, n1.id, n2.id);
  }

  @Test
  void an_actor_stays_with_its_active_host_if_all_others_are_suspected() {
    cluster.cluster.fallsSilent(n2.process, n3.process);

    assertThat(hostsForStopped(n1.process.state, n1.actorHost())).isEmpty();
    assertThat(hosts(n1.process.state, PlacementView::hostsForRunning)).containsExactly(n1.id);
  }

  @Test
  void an_actor_without_an_active_host_gets_a_suspected_one_if_there_is_no_other() {
    cluster.cluster.fallsSilent(n2.process, n3.process);
    ProcessState suspicious = n1.process.state;
    assertThat(suspicious.history().silent()).containsExactly(n2.id, n3.id);
    n1.process.does(new NodeLeave());

    assertThat(hostsForStopped(suspicious, n1.actorHost())).containsExactly(n2.id, n3.id);
  }

  @Test
  void the_primary_migrates_no_actor_to_a_suspected_host() {
    n3.activates(A);
    n3.leaves();
    n1.activates(ActorCluster.B);
    cluster.cluster.fallsSilent(n2.process);

    assertThat(new Migration(n1.process.context, 10).step(n1.process.state).moved().get(A).host())
        .isEqualTo(n1.actorHost());
  }
}
