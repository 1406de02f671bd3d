package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.StaleFenceException;
import dev.rollcall.protocol.RecordingStore;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import org.junit.jupiter.api.Test;

/** Checks that a paused process cannot write for an actor that has moved to another host. */
class ActorFenceTest {
  private static final Bytes ACCOUNT = Bytes.utf8("account");

  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final SteppedHost n3 = cluster.member("n3");

  private ActorFence fence(SteppedHost host) {
    return new ActorFence(cluster.keys(), A, host.actorHost(), host.epoch(A));
  }

  private CommitOutcome writes(ActorFence by, Runnable betweenCheckAndCommit) {
    try (Transaction transaction = cluster.cluster.store.begin()) {
      by.check(transaction);
      transaction.set(ACCOUNT, Bytes.utf8(by.host().node().value()));
      betweenCheckAndCommit.run();
      return transaction.tryCommit();
    }
  }

  @Test
  void a_fenced_write_by_the_current_host_of_an_actor_commits() {
    n3.activates(A);
    assertThat(writes(fence(n3), () -> {})).isInstanceOf(CommitOutcome.Committed.class);
  }

  @Test
  void the_old_host_is_fenced_after_a_migration() {
    n3.activates(A);
    ActorFence stale = fence(n3);
    cluster.fails(n3, n2);
    assertThat(writes(stale, () -> {})).as("nobody else runs it yet").isInstanceOf(CommitOutcome.Committed.class);
    n1.migrates(A, n2);
    assertThatThrownBy(() -> writes(stale, () -> {})).isInstanceOf(StaleFenceException.class)
        .hasMessage("a ran at n3 (incarnation 4) in epoch 1, which has ended: "
            + "in epoch 2 it is placed at n2 (incarnation 3)");
    n2.activates(A);
    assertThat(writes(fence(n2), () -> {})).isInstanceOf(CommitOutcome.Committed.class);
  }

  @Test
  void a_fenced_write_conflicts_if_the_actor_is_migrated_between_the_fence_check_and_the_commit() {
    n3.activates(A);
    ActorFence stale = fence(n3);
    cluster.fails(n3, n2);
    assertThat(writes(stale, () -> n1.migrates(A, n2))).isEqualTo(CommitOutcome.Conflict.INSTANCE);
    assertThat(StoreFixture.read(cluster.cluster.store, ACCOUNT)).isNull();
  }

  @Test
  void the_old_fence_of_an_actor_stays_invalid_after_the_actor_is_reactivated_on_the_same_host() {
    n1.activates(A);
    ActorFence first = fence(n1);
    n1.deactivates(A);
    assertThatThrownBy(() -> writes(first, () -> {})).isInstanceOf(StaleFenceException.class)
        .hasMessageContaining("it has had no host since epoch 1");
    n1.activates(A);
    assertThatThrownBy(() -> writes(first, () -> {})).isInstanceOf(StaleFenceException.class);
    assertThat(writes(fence(n1), () -> {})).isInstanceOf(CommitOutcome.Committed.class);
  }

  @Test
  void membership_changes_and_other_actors_do_not_conflict_with_fenced_writes() {
    n1.activates(A);
    assertThat(writes(fence(n1), () -> {
      n1.process.does(new SendHeartbeat());
      n1.activates(B);
      cluster.member("n4");
    })).isInstanceOf(CommitOutcome.Committed.class);
  }

  @Test
  void a_fence_check_reads_one_key() {
    n1.activates(A);
    RecordingStore recording = new RecordingStore(cluster.cluster.store);
    try (Transaction transaction = recording.begin()) {
      fence(n1).check(transaction);
    }
    assertThat(recording.conflictingReads).containsExactly(KeyRange.single(cluster.keys().actors().placement(A)));
    assertThat(recording.snapshotReads).isEmpty();
  }

  @Test
  void a_former_leader_that_tries_to_write_gets_an_exception_naming_the_current_leader() {
    ActorFence former = new ActorFence(cluster.keys().elections(), A, n1.actorHost(), 1);
    assertThatThrownBy(() -> writes(former, () -> {}))
        .hasMessage("n1 (incarnation 2) led the election a in term 1, which has ended: no member leads");
    new ActivateActor().perform(n2.process.context.forElections(), n2.process.state, A);
    assertThatThrownBy(() -> writes(former, () -> {})).hasMessageEndingWith("n2 (incarnation 3) leads in term 1");
  }
}
