package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.store.memory.Fault;
import org.junit.jupiter.api.Test;

class PrimaryResignTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");

  @Test
  void when_a_primary_resigns_then_the_office_is_vacant_and_it_stays_a_member() {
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
  void when_a_member_is_not_primary_then_it_cannot_resign() {
    n2.isRefused(new PrimaryResign(), Refusal.NOT_PRIMARY);
    n1.does(new PrimaryResign());
    n1.isRefused(new PrimaryResign(), Refusal.NOT_PRIMARY);
    cluster.process("n1").isRefused(new PrimaryResign(), Refusal.FENCED);
  }

  @Test
  void when_another_was_elected_meanwhile_then_the_former_primary_takes_no_office_from_it() {
    cluster.fallsSilent(n1);
    n2.does(new DetectFailure(), n1);
    n1.during(() -> n2.does(new ElectPrimary())).conflicts(new PrimaryResign(), null);
    n1.isRefused(new PrimaryResign(), Refusal.NOT_PRIMARY);
    assertThat(n2.isPrimary()).isTrue();
  }

  @Test
  void when_a_primary_does_not_know_whether_it_resigned_then_it_claims_nothing() {
    n1.meeting(Fault.UNKNOWN_COMMITTED).tries(new PrimaryResign());
    n2.does(new ElectPrimary());
    assertThat(n2.isPrimary()).isTrue();
    assertThat(n1.isPrimary()).isFalse();
  }

  @Test
  void when_others_send_heartbeats_then_a_resignation_does_not_conflict() {
    n1.during(() -> n2.does(new SendHeartbeat())).does(new PrimaryResign());
  }
}
