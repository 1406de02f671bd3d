package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static dev.rollcall.migration.ActorCluster.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.store.memory.Fault;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A process gives its actors to other members. */
class HandOverActorsTest {
  private final ActorCluster cluster = new ActorCluster();
  private final Host n1 = cluster.member("n1");
  private final Host n2 = cluster.member("n2");
  private final Host n3 = cluster.member("n3");

  @BeforeEach
  void one_runs_actors() {
    n3.activates(A, B);
  }

  @Test
  void when_actors_are_handed_over_then_each_has_its_new_place() {
    assertThat(n3.triesToHandOver(Map.of(A, n1.id, B, n2.id))).isInstanceOf(ActorOutcome.Performed.class);
    assertThat(cluster.placement(A).isAt(n1.place())).isTrue();
    assertThat(cluster.placement(A).epoch()).isEqualTo(2);
    assertThat(cluster.arrivals(n2)).containsExactly(B);
    cluster.isConsistent();
    n1.activates(A);
    n2.activates(B);
    n3.mayNotActivate(A, Refusal.PLACED_ELSEWHERE);
  }

  @Test
  void when_an_actor_is_placed_elsewhere_then_none_is_handed_over() {
    n2.activates(C);
    n3.mayNotHandOver(Map.of(A, n1.id, C, n1.id), Refusal.NOT_PLACED_HERE);
    n1.mayNotHandOver(Map.of(A, n2.id), Refusal.NOT_PLACED_HERE);
    assertThat(n3.holds(A)).isTrue();
  }

  @Test
  void when_actors_are_due_then_only_a_primary_moves_them() {
    cluster.fails(n3, n2);
    n3.mayNotHandOver(Map.of(A, n1.id), Refusal.NOT_PLACED_HERE);
    new Host(cluster, cluster.cluster.process("n3")).mayNotHandOver(Map.of(A, n1.id), Refusal.NOT_PLACED_HERE);
  }

  @Test
  void when_the_process_leaves_before_the_commit_then_nothing_is_handed_over() {
    assertThat(n3.during(n3::leaves).triesToHandOver(Map.of(A, n1.id)))
        .isEqualTo(new ActorOutcome.Refused(Refusal.CONFLICT));
    n3.mayNotHandOver(Map.of(A, n1.id), Refusal.NOT_PLACED_HERE);
  }

  @Test
  void when_a_target_is_no_other_member_then_all_actors_stay() {
    n3.mayNotHandOver(Map.of(A, n1.id, B, n3.id), Refusal.TARGET_NOT_ACTIVE);
    n2.process.does(new NodeLeave());
    n3.mayNotHandOver(Map.of(A, n2.id), Refusal.TARGET_NOT_ACTIVE);
    assertThat(n3.holds(A)).isTrue();
  }

  @Test
  void when_the_outcome_is_unknown_then_the_next_try_tells_whether_the_actor_has_moved() {
    assertThat(n3.meeting(Fault.UNKNOWN_COMMITTED).triesToHandOver(Map.of(A, n1.id)))
        .isInstanceOf(ActorOutcome.OutcomeUnknown.class);
    assertThat(n3.holds(A)).isFalse();
    n3.mayNotHandOver(Map.of(A, n1.id), Refusal.NOT_PLACED_HERE);
    assertThat(n3.meeting(Fault.UNKNOWN_NOT_COMMITTED).triesToHandOver(Map.of(B, n2.id)))
        .isInstanceOf(ActorOutcome.OutcomeUnknown.class);
    n2.process.does(new NodeLeave());
    assertThat(n3.triesToHandOver(Map.of(B, n2.id))).isEqualTo(new ActorOutcome.Refused(Refusal.TARGET_NOT_ACTIVE));
    assertThat(n3.holds(B)).isTrue();
    assertThat(n3.holds(A)).isFalse();
  }

  @Test
  void when_the_store_refuses_then_the_actors_stay() {
    n3.meeting(Fault.CONFLICT).mayNotHandOver(Map.of(A, n1.id), Refusal.CONFLICT);
    n3.meeting(Fault.UNAVAILABLE).mayNotHandOver(Map.of(A, n1.id), Refusal.STORE_UNAVAILABLE);
    assertThat(n3.holds(A)).isTrue();
  }
}
