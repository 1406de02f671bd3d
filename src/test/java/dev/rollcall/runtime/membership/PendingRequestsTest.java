package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests how join and leave requests complete when they overlap, or when the member fails meanwhile. */
class PendingRequestsTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration SOON = Duration.ofMillis(1);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", link);

  @Test
  void a_leave_request_cancels_a_pending_join() {
    link.cut();
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.advance(POLL);
    CompletableFuture<Void> left = n1.driver().leave();
    assertThat(left).isCompleted();
    assertThatThrownBy(() -> joined.getNow(null)).isInstanceOf(CancellationException.class)
        .hasStackTraceContaining("CancellationException: n1 was asked to leave before it had joined");
    link.heal();
    n1.advance(POLL);
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEFT);
  }

  @Test
  void a_join_requested_during_a_leave_runs_right_after_the_leave() {
    CompletableFuture<Void> drained = new CompletableFuture<>();
    ManualMember n2 = new ManualMember("n2", store, ManualMember.SETTINGS, PeerProbes.NONE, () -> drained);
    n2.driver().join();
    n2.advance(POLL);
    long incarnation = n2.driver().process().incarnation();
    CompletableFuture<Void> left = n2.driver().leave();
    n2.advance(SOON);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEAVING);
    CompletableFuture<MembershipView> joined = n2.driver().join();
    n2.advance(SOON);
    assertThat(joined).isNotDone();
    drained.complete(null);
    n2.advance(SOON);
    assertThat(left).isCompleted();
    assertThat(joined).isCompleted();
    assertThat(n2.driver().process().incarnation()).isGreaterThan(incarnation);
    assertThat(n2.listener().events()).containsSubsequence("joined n2", "left n2", "joined n2");
  }

  @Test
  void a_leaving_member_still_rejoins_if_the_caller_cancels_the_join_future() {
    n1.driver().join();
    n1.advance(POLL);
    CompletableFuture<Void> left = n1.driver().leave();
    assertThat(n1.driver().join().cancel(false)).isTrue();
    n1.advance(POLL);
    assertThat(left).isCompleted();
    assertThat(n1.listener().events()).containsSubsequence("left n1", "joined n1");
    assertThat(n1.driver().state()).isEqualTo(NodeState.ACTIVE);
  }

  @Test
  void the_backoff_of_a_retried_leave_does_not_delay_the_next_join() {
    AtomicInteger conflicts = new AtomicInteger();
    ManualMember n2 = new ManualMember("n2", new ScriptedStore(store,
        transaction -> conflicts.getAndDecrement() > 0 ? Fault.CONFLICT : Fault.NONE));
    n2.setRandom(0.9);
    n2.driver().join();
    n2.advance(POLL);
    conflicts.set(8);
    AtomicLong ended = new AtomicLong();
    n2.driver().leave().thenRun(() -> ended.set(n2.context().clock().getAsLong()));
    AtomicLong began = new AtomicLong();
    n2.driver().join().thenRun(() -> began.set(n2.context().clock().getAsLong()));
    n2.advance(POLL.multipliedBy(4));
    assertThat(Duration.ofNanos(began.get() - ended.get())).isBetween(Duration.ZERO, SOON);
  }

  @Test
  void a_redundant_join_or_leave_completes_immediately() {
    assertThat(n1.driver().leave()).isCompleted();
    n1.driver().join();
    n1.advance(SOON);
    CompletableFuture<MembershipView> again = n1.driver().join();
    n1.advance(SOON);
    assertThat(again.getNow(null)).isEqualTo(n1.driver().process().view());
  }

  @Test
  void if_automatic_rejoin_is_off_a_member_that_failed_during_an_outage_rejoins_only_on_request() {
    ManualMember n2 = new ManualMember("n2", link, ManualMember.SETTINGS.withRejoin(false));
    ManualMember n3 = new ManualMember("n3", store);
    n3.driver().join();
    n3.advance(POLL);
    n2.driver().join();
    n2.advance(SOON);
    link.cut();
    ManualMember.advance(ManualMember.CONFIG.failureTimeout().plus(POLL.multipliedBy(2)), n2, n3);
    CompletableFuture<MembershipView> meanwhile = n2.driver().join();
    link.heal();
    ManualMember.advance(POLL, n2, n3);
    assertThat(n2.listener().events()).contains("leaseLost", "failed n2").doesNotContain("leaseRegained");
    assertThat(Kinds.FAILURES.get(new Registry(store.snapshot(), KEYS), n2.context().self()).orElseThrow().count())
        .isEqualTo(1);
    assertThatThrownBy(() -> meanwhile.getNow(null)).hasCauseInstanceOf(IllegalStateException.class)
        .hasMessageContaining("n2 was marked as failed or superseded while it was joining");
    ManualMember.advance(POLL.multipliedBy(10), n2, n3);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(new Registry(store.snapshot(), KEYS).record(n2.context().self())).isNull();
    assertThat(n2.driver().health().complaints()).extracting(Complaint::code).containsExactly(Code.REJOIN_OFF);
    n2.driver().join();
    ManualMember.advance(POLL, n2, n3);
    assertThat(n2.driver().state()).isEqualTo(NodeState.ACTIVE);
  }

  @Test
  void if_automatic_rejoin_is_off_a_member_that_failed_during_a_pause_does_not_rejoin() {
    ManualMember n2 = joinPeer();
    ManualMember n3 = new ManualMember("n3", store, ManualMember.SETTINGS.withRejoin(false));
    ManualMember.join(n3);
    Duration enough = ManualMember.CONFIG.failureTimeout().plus(POLL.multipliedBy(2));
    n2.advance(enough);
    n3.pauseFor(enough);
    ManualMember.advance(POLL.multipliedBy(10), n2, n3);
    assertThat(n3.listener().events()).contains("leaseLost", "failed n3").doesNotContain("leaseRegained");
    assertThat(n3.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(new Registry(store.snapshot(), KEYS).record(n3.context().self())).isNull();
  }

  @Test
  void an_explicit_join_fails_on_damaged_data_and_can_be_repeated_after_the_repair() {
    Bytes key = KEYS.node(NodeId.of("n1"));
    StoreFixture.commit(store, transaction -> transaction.set(key, Bytes.of((byte) 99)));
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.advance(POLL);
    assertThatThrownBy(() -> joined.getNow(null)).hasCauseInstanceOf(DamagedValueException.class);
    StoreFixture.commit(store, transaction -> transaction.clear(key));
    n1.advance(POLL.multipliedBy(4));
    assertThat(n1.driver().state()).as("nobody has asked again").isEqualTo(NodeState.LEFT);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::code).containsExactly(Code.JOIN_FAILED);
    CompletableFuture<MembershipView> again = n1.driver().join();
    n1.advance(POLL);
    assertThat(again).isCompleted();
  }

  @Test
  void an_explicit_join_fails_if_the_store_throws_an_unexpected_exception() {
    link.onCall(call -> {
      throw new IllegalStateException("injected failure");
    });
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.advance(POLL);
    assertThatThrownBy(() -> joined.getNow(null)).hasCauseInstanceOf(IllegalStateException.class)
        .hasMessageContaining("injected failure");
  }

  @Test
  void a_joining_member_that_finds_damaged_data_removes_its_node_record() {
    ManualMember n2 = joinPeer();
    AtomicReference<Runnable> repair = damageWhileJoining();
    CompletableFuture<MembershipView> joined = n1.driver().join();
    ManualMember.advance(POLL, n1, n2);
    assertThatThrownBy(() -> joined.getNow(null)).hasCauseInstanceOf(DamagedValueException.class);
    repair.get().run();
    ManualMember.advance(POLL.multipliedBy(4), n1, n2);
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(new Registry(store.snapshot(), KEYS).record(n1.context().self())).isNull();
  }

  @Test
  void a_member_can_run_actors_and_lead_even_if_it_retried_a_failed_join_before_the_cleanup_finished() {
    ManualMember n2 = joinPeer();
    AtomicReference<Runnable> repair = damageWhileJoining();
    CompletableFuture<MembershipView> joined = n1.driver().join();
    joined.whenComplete((view, failure) -> link.cut());
    ManualMember.advance(POLL, n1, n2);
    assertThat(joined).isCompletedExceptionally();
    repair.get().run();
    CompletableFuture<MembershipView> again = n1.driver().join();
    link.heal();
    ManualMember.advance(POLL.multipliedBy(4), n1, n2);
    assertThat(again).isCompleted();
    n1.driver().actors().activate(ActorId.of("a"));
    CompletableFuture<Long> campaign = n1.driver().election("reports").campaign();
    ManualMember.advance(POLL, n1, n2);
    assertThat(n1.driver().actors().running()).containsOnlyKeys(ActorId.of("a"));
    assertThat(campaign).isCompleted();
  }

  /** An automatic rejoin keeps retrying, because no caller is waiting to receive the failure. */
  @Test
  void an_automatic_rejoin_is_retried_until_damaged_data_is_repaired() {
    ManualMember n2 = joinPeer();
    n1.driver().join();
    ManualMember.advance(POLL, n1, n2);
    link.cut();
    ManualMember.advance(ManualMember.CONFIG.failureTimeout().plus(POLL.multipliedBy(2)), n1, n2);
    Runnable repair = damage(KEYS.incarnation());
    link.heal();
    ManualMember.advance(POLL.multipliedBy(4), n1, n2);
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEFT);
    repair.run();
    ManualMember.advance(POLL.multipliedBy(4), n1, n2);
    assertThat(n1.driver().state()).isEqualTo(NodeState.ACTIVE);
  }

  private ManualMember joinPeer() {
    ManualMember n2 = new ManualMember("n2", store);
    n2.driver().join();
    n2.advance(POLL);
    return n2;
  }

  /** Corrupts the view number once n1 is Joining, and stores a repair action in the returned reference. */
  private AtomicReference<Runnable> damageWhileJoining() {
    AtomicReference<Runnable> repair = new AtomicReference<>();
    link.onCall(call -> {
      if (n1.driver().state() == NodeState.JOINING && repair.get() == null) {
        repair.set(damage(KEYS.viewNumber()));
      }
    });
    return repair;
  }

  /** Corrupts the key's value, and returns an action that repairs it. */
  private Runnable damage(Bytes key) {
    Bytes original = StoreFixture.read(store, key);
    StoreFixture.commit(store, transaction -> transaction.set(key, Bytes.of((byte) 99)));
    return () -> StoreFixture.commit(store, transaction -> transaction.set(key, original));
  }

  @Test
  void closing_a_member_cancels_pending_joins_and_leaves() {
    link.cut();
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.advance(POLL);
    n1.driver().close();
    assertThatThrownBy(() -> joined.getNow(null)).isInstanceOf(CancellationException.class)
        .hasStackTraceContaining("CancellationException: n1 was closed");
    ManualMember n2 = new ManualMember("n2", link);
    link.heal();
    n2.driver().join();
    n2.advance(POLL);
    link.cut();
    CompletableFuture<Void> left = n2.driver().leave();
    n2.driver().close();
    assertThatThrownBy(() -> left.getNow(null)).isInstanceOf(CancellationException.class)
        .hasStackTraceContaining("CancellationException: n2 was closed");
  }
}
