package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static dev.rollcall.migration.ActorCluster.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.store.scripted.Fault;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HandOverActorsTest {
  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final SteppedHost n3 = cluster.member("n3");

  @BeforeEach
  void activateOnN3() {
    n3.activates(A, B);
  }

  @Test
  void a_handover_places_each_actor_on_its_target() {
    assertThat(n3.triesToHandOver(Map.of(A, n1.id, B, n2.id))).isInstanceOf(ActorOutcome.Performed.class);
    assertThat(cluster.placement(A).isAt(n1.actorHost())).isTrue();
    assertThat(cluster.placement(A).epoch()).isEqualTo(2);
    assertThat(cluster.arrivals(n2)).containsExactly(B);
    cluster.assertConsistent();
    n1.activates(A);
    n2.activates(B);
    n3.mayNotActivate(A, Refusal.PLACED_ELSEWHERE);
  }

  @Test
  void a_handover_is_refused_if_any_actor_is_placed_elsewhere() {
    n2.activates(C);
    n3.mayNotHandOver(Map.of(A, n1.id, C, n1.id), Refusal.NOT_PLACED_HERE);
    n1.mayNotHandOver(Map.of(A, n2.id), Refusal.NOT_PLACED_HERE);
    assertThat(n3.holds(A)).isTrue();
  }

  @Test
  void a_failed_node_cannot_hand_over_its_actors() {
    cluster.fails(n3, n2);
    n3.mayNotHandOver(Map.of(A, n1.id), Refusal.NOT_PLACED_HERE);
    new SteppedHost(cluster, cluster.cluster.process("n3")).mayNotHandOver(Map.of(A, n1.id), Refusal.NOT_PLACED_HERE);
  }

  @Test
  void a_handover_is_refused_unless_every_target_is_another_active_node() {
    n3.mayNotHandOver(Map.of(A, n1.id, B, n3.id), Refusal.TARGET_NOT_ACTIVE);
    n2.process.does(new NodeLeave());
    n3.mayNotHandOver(Map.of(A, n2.id), Refusal.TARGET_NOT_ACTIVE);
    assertThat(n3.holds(A)).isTrue();
  }

  @Test
  void a_retry_resolves_a_handover_with_an_unknown_outcome() {
    assertThat(n3.withFault(Fault.UNKNOWN_COMMITTED).triesToHandOver(Map.of(A, n1.id)))
        .isInstanceOf(ActorOutcome.OutcomeUnknown.class);
    assertThat(n3.holds(A)).isFalse();
    n3.mayNotHandOver(Map.of(A, n1.id), Refusal.NOT_PLACED_HERE);
    assertThat(n3.withFault(Fault.UNKNOWN_NOT_COMMITTED).triesToHandOver(Map.of(B, n2.id)))
        .isInstanceOf(ActorOutcome.OutcomeUnknown.class);
    n2.process.does(new NodeLeave());
    assertThat(n3.triesToHandOver(Map.of(B, n2.id))).isEqualTo(new ActorOutcome.Refused(Refusal.TARGET_NOT_ACTIVE));
    assertThat(n3.holds(B)).isTrue();
    assertThat(n3.holds(A)).isFalse();
  }

  @Test
  void a_conflict_or_outage_during_a_handover_keeps_the_placements() {
    n3.withFault(Fault.CONFLICT).mayNotHandOver(Map.of(A, n1.id), Refusal.CONFLICT);
    n3.withFault(Fault.UNAVAILABLE).mayNotHandOver(Map.of(A, n1.id), Refusal.STORE_UNAVAILABLE);
    assertThat(n3.holds(A)).isTrue();
  }
}
