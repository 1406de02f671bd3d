package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.StaleFenceException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import org.junit.jupiter.api.Test;

/** Checks that a paused primary cannot write after another node was elected. */
class PrimaryFenceTest {
  private static final Bytes LEDGER = Bytes.utf8("ledger");

  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");
  private final PrimaryFence fence = PrimaryFence.of(n1.context, n1.state);

  private CommitOutcome writes(PrimaryFence by, Runnable betweenCheckAndCommit) {
    try (Transaction transaction = cluster.store.begin()) {
      by.check(transaction);
      transaction.set(LEDGER, Bytes.utf8(by.node().value()));
      betweenCheckAndCommit.run();
      return transaction.tryCommit();
    }
  }

  @Test
  void a_fenced_write_by_the_current_primary_commits() {
    assertThat(writes(fence, () -> {})).isInstanceOf(CommitOutcome.Committed.class);
  }

  @Test
  void a_primary_that_was_marked_as_failed_is_fenced() {
    TestProcess n3 = cluster.member("n3");
    cluster.fallsSilent(n1);
    n2.does(new DetectFailure(), n1);
    n2.does(new MarkNodeFailed(), n1);
    assertThatThrownBy(() -> writes(fence, () -> {})).isInstanceOf(StaleFenceException.class)
        .hasMessageContaining("n1 was primary in term 1, which has ended: there has been no primary");
    n3.does(new ElectPrimary());
    assertThatThrownBy(() -> writes(fence, () -> {})).isInstanceOf(StaleFenceException.class)
        .hasMessageContaining("term 2 is held by n3");
    assertThat(StoreFixture.read(cluster.store, LEDGER)).isNull();
  }

  @Test
  void a_fenced_write_conflicts_if_a_new_primary_is_elected_between_the_fence_check_and_the_commit() {
    TestProcess n3 = cluster.member("n3");
    cluster.isolates(n1);
    assertThat(writes(fence, () -> {
      n1.does(new PrimaryStepDown());
      n3.does(new ElectPrimary());
    })).isEqualTo(CommitOutcome.Conflict.INSTANCE);
    assertThat(StoreFixture.read(cluster.store, LEDGER)).isNull();
  }

  @Test
  void a_fence_from_an_earlier_term_stays_invalid_after_the_same_node_is_reelected_primary() {
    n1.state = n1.state.withoutPrimaryRole();
    n1.does(new SendHeartbeat());
    n1.does(new ElectPrimary());
    assertThatThrownBy(() -> writes(fence, () -> {})).isInstanceOf(StaleFenceException.class)
        .hasMessageContaining("term 2 is held by n1");
    assertThat(writes(PrimaryFence.of(n1.context, n1.state), () -> {})).isInstanceOf(CommitOutcome.Committed.class);
  }

  @Test
  void a_fenced_write_is_rejected_if_the_fence_names_another_incarnation_of_the_primary_node() {
    PrimaryFence other = new PrimaryFence(fence.keys(), fence.node(), fence.incarnation() + 1, fence.term());
    assertThatThrownBy(() -> writes(other, () -> {})).isInstanceOf(StaleFenceException.class);
    assertThat(StoreFixture.read(cluster.store, LEDGER)).isNull();
  }

  @Test
  void heartbeats_and_view_changes_do_not_conflict_with_fenced_writes() {
    assertThat(writes(fence, () -> {
      n2.does(new SendHeartbeat());
      cluster.member("n3");
    })).isInstanceOf(CommitOutcome.Committed.class);
  }

  @Test
  void only_the_primary_can_create_a_fence() {
    assertThatThrownBy(() -> PrimaryFence.of(n2.context, n2.state)).isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("n2 is not primary");
  }
}
