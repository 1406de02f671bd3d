package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.store.scripted.Fault;
import org.junit.jupiter.api.Test;

class PrimaryResignTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");

  @Test
  void a_resigning_primary_vacates_the_role_and_stays_a_member() {
    long view = cluster.view().number();
    n1.does(new PrimaryResign());
    assertThat(n1.state.believesPrimary()).isFalse();
    assertThat(n1.state.primaryTerm()).isZero();
    assertThat(n1.hasLiveLease()).isTrue();
    assertThat(n1.recordState()).isEqualTo(NodeState.ACTIVE);
    assertThat(cluster.primary().holder()).isEmpty();
    assertThat(cluster.primary().term()).isEqualTo(1);
    assertThat(cluster.view().number()).isEqualTo(view);
    n2.does(new ElectPrimary());
    assertThat(n2.state.primaryTerm()).isEqualTo(2);
  }

  @Test
  void only_the_primary_can_resign() {
    n2.isRefused(new PrimaryResign(), Refusal.NOT_PRIMARY);
    n1.does(new PrimaryResign());
    n1.isRefused(new PrimaryResign(), Refusal.NOT_PRIMARY);
    cluster.process("n1").isRefused(new PrimaryResign(), Refusal.FENCED);
  }

  @Test
  void a_late_resignation_does_not_depose_the_new_primary() {
    cluster.fallsSilent(n1);
    n2.does(new DetectFailure(), n1);
    n1.during(() -> n2.does(new ElectPrimary())).conflicts(new PrimaryResign(), null);
    n1.isRefused(new PrimaryResign(), Refusal.NOT_PRIMARY);
    assertThat(n2.isPrimary()).isTrue();
  }

  @Test
  void a_primary_drops_its_role_if_its_resignation_has_an_unknown_outcome() {
    n1.withFault(Fault.UNKNOWN_COMMITTED).tries(new PrimaryResign());
    n2.does(new ElectPrimary());
    assertThat(n2.isPrimary()).isTrue();
    assertThat(n1.isPrimary()).isFalse();
  }

  @Test
  void a_resignation_does_not_conflict_with_heartbeats_of_other_nodes() {
    n1.during(() -> n2.does(new SendHeartbeat())).does(new PrimaryResign());
  }
}
