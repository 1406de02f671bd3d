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
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.memory.ScriptedStore;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** How requests to join and to leave end, where one follows the other or the member is failed meanwhile. */
class PendingRequestsTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration SOON = Duration.ofMillis(1);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", way);

  @Test
  void when_a_member_is_asked_to_leave_before_it_has_joined_then_the_join_ends_as_cancelled() {
    way.cut();
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.pass(POLL);
    CompletableFuture<Void> left = n1.driver().leave();
    assertThat(left).isCompleted();
    assertThatThrownBy(() -> joined.getNow(null)).isInstanceOf(CancellationException.class)
        .hasStackTraceContaining("CancellationException: n1 was asked to leave before it had joined");
    way.heal();
    n1.pass(POLL);
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEFT);
  }

  @Test
  void when_a_member_is_asked_to_join_while_it_leaves_then_it_leaves_first_and_joins_at_once() {
    CompletableFuture<Void> drained = new CompletableFuture<>();
    ManualMember n2 = new ManualMember("n2", store, ManualMember.SETTINGS, PeerProbes.NONE, () -> drained);
    n2.driver().join();
    n2.pass(POLL);
    long incarnation = n2.driver().process().incarnation();
    CompletableFuture<Void> left = n2.driver().leave();
    n2.pass(SOON);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEAVING);
    CompletableFuture<MembershipView> joined = n2.driver().join();
    n2.pass(SOON);
    assertThat(joined).isNotDone();
    drained.complete(null);
    n2.pass(SOON);
    assertThat(left).isCompleted();
    assertThat(joined).isCompleted();
    assertThat(n2.driver().process().incarnation()).isGreaterThan(incarnation);
    assertThat(n2.listener().events()).containsSubsequence("joined n2", "left n2", "joined n2");
  }

  @Test
  void when_a_caller_gives_up_a_join_while_the_member_leaves_then_the_member_still_joins_again() {
    n1.driver().join();
    n1.pass(POLL);
    CompletableFuture<Void> left = n1.driver().leave();
    assertThat(n1.driver().join().cancel(false)).isTrue();
    n1.pass(POLL);
    assertThat(left).isCompleted();
    assertThat(n1.listener().events()).containsSubsequence("left n1", "joined n1");
    assertThat(n1.driver().state()).isEqualTo(NodeState.ACTIVE);
  }

  @Test
  void when_a_member_could_leave_only_after_several_tries_then_it_joins_again_at_once_all_the_same() {
    AtomicInteger conflicts = new AtomicInteger();
    ManualMember n2 = new ManualMember("n2", new ScriptedStore(store,
        transaction -> conflicts.getAndDecrement() > 0 ? Fault.CONFLICT : Fault.NONE));
    n2.draws(0.9);
    n2.driver().join();
    n2.pass(POLL);
    conflicts.set(8);
    AtomicLong ended = new AtomicLong();
    n2.driver().leave().thenRun(() -> ended.set(n2.context().clock().getAsLong()));
    AtomicLong began = new AtomicLong();
    n2.driver().join().thenRun(() -> began.set(n2.context().clock().getAsLong()));
    n2.pass(POLL.multipliedBy(4));
    assertThat(Duration.ofNanos(began.get() - ended.get())).isBetween(Duration.ZERO, SOON);
  }

  @Test
  void when_a_member_is_asked_again_then_it_answers_at_once() {
    assertThat(n1.driver().leave()).isCompleted();
    n1.driver().join();
    n1.pass(SOON);
    CompletableFuture<MembershipView> again = n1.driver().join();
    n1.pass(SOON);
    assertThat(again.getNow(null)).isEqualTo(n1.driver().process().view());
  }

  @Test
  void when_a_member_that_is_to_stay_out_was_failed_then_it_does_until_it_is_asked() {
    ManualMember n2 = new ManualMember("n2", way, ManualMember.SETTINGS.withRejoin(false));
    ManualMember n3 = new ManualMember("n3", store);
    n3.driver().join();
    n3.pass(POLL);
    n2.driver().join();
    n2.pass(SOON);
    way.cut();
    ManualMember.pass(ManualMember.CONFIG.failureTimeout().plus(POLL.multipliedBy(2)), n2, n3);
    CompletableFuture<MembershipView> meanwhile = n2.driver().join();
    way.heal();
    ManualMember.pass(POLL, n2, n3);
    assertThat(n2.listener().events()).contains("leaseLost", "failed n2").doesNotContain("leaseRegained");
    assertThat(new Registry(store.snapshot(), KEYS).failures(n2.context().self()).orElseThrow().count())
        .isEqualTo(1);
    assertThatThrownBy(() -> meanwhile.getNow(null)).hasCauseInstanceOf(IllegalStateException.class)
        .hasMessageContaining("n2 was marked as failed or superseded while it was joining");
    ManualMember.pass(POLL.multipliedBy(10), n2, n3);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(new Registry(store.snapshot(), KEYS).record(n2.context().self())).isNull();
    assertThat(n2.driver().health().complaints()).extracting(Complaint::code).containsExactly(Code.REJOIN_OFF);
    n2.driver().join();
    ManualMember.pass(POLL, n2, n3);
    assertThat(n2.driver().state()).isEqualTo(NodeState.ACTIVE);
  }

  @Test
  void when_a_member_that_is_to_stay_out_was_failed_while_it_was_paused_then_it_does_so_too() {
    ManualMember n2 = joinedBeside();
    ManualMember n3 = new ManualMember("n3", store, ManualMember.SETTINGS.withRejoin(false));
    ManualMember.join(n3);
    Duration enough = ManualMember.CONFIG.failureTimeout().plus(POLL.multipliedBy(2));
    n2.pass(enough);
    n3.pauses(enough);
    ManualMember.pass(POLL.multipliedBy(10), n2, n3);
    assertThat(n3.listener().events()).contains("leaseLost", "failed n3").doesNotContain("leaseRegained");
    assertThat(n3.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(new Registry(store.snapshot(), KEYS).record(n3.context().self())).isNull();
  }

  @Test
  void when_data_is_damaged_then_a_join_that_was_asked_for_fails_and_can_be_repeated() {
    Bytes key = KEYS.node(NodeId.of("n1"));
    StoreFixture.commit(store, transaction -> transaction.set(key, Bytes.of((byte) 99)));
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.pass(POLL);
    assertThatThrownBy(() -> joined.getNow(null)).hasCauseInstanceOf(DamagedValueException.class);
    StoreFixture.commit(store, transaction -> transaction.clear(key));
    n1.pass(POLL.multipliedBy(4));
    assertThat(n1.driver().state()).as("nobody has asked again").isEqualTo(NodeState.LEFT);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::code).containsExactly(Code.JOIN_FAILED);
    CompletableFuture<MembershipView> again = n1.driver().join();
    n1.pass(POLL);
    assertThat(again).isCompleted();
  }

  @Test
  void when_the_store_throws_then_a_join_that_was_asked_for_fails() {
    way.onCall(call -> {
      throw new IllegalStateException("a test's failure");
    });
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.pass(POLL);
    assertThatThrownBy(() -> joined.getNow(null)).hasCauseInstanceOf(IllegalStateException.class)
        .hasMessageContaining("a test's failure");
  }

  @Test
  void when_data_is_damaged_while_a_member_is_joining_then_it_gives_up_its_record() {
    ManualMember n2 = joinedBeside();
    AtomicReference<Runnable> repair = damageWhileJoining();
    CompletableFuture<MembershipView> joined = n1.driver().join();
    ManualMember.pass(POLL, n1, n2);
    assertThatThrownBy(() -> joined.getNow(null)).hasCauseInstanceOf(DamagedValueException.class);
    repair.get().run();
    ManualMember.pass(POLL.multipliedBy(4), n1, n2);
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(new Registry(store.snapshot(), KEYS).record(n1.context().self())).isNull();
  }

  @Test
  void when_a_join_is_repeated_before_the_member_has_given_up_its_record_then_it_runs_actors_and_leads() {
    ManualMember n2 = joinedBeside();
    AtomicReference<Runnable> repair = damageWhileJoining();
    CompletableFuture<MembershipView> joined = n1.driver().join();
    joined.whenComplete((view, failure) -> way.cut());
    ManualMember.pass(POLL, n1, n2);
    assertThat(joined).isCompletedExceptionally();
    repair.get().run();
    CompletableFuture<MembershipView> again = n1.driver().join();
    way.heal();
    ManualMember.pass(POLL.multipliedBy(4), n1, n2);
    assertThat(again).isCompleted();
    n1.driver().actors().activate(ActorId.of("a"));
    CompletableFuture<Long> campaign = n1.driver().election("reports").campaign();
    ManualMember.pass(POLL, n1, n2);
    assertThat(n1.driver().actors().running()).containsOnlyKeys(ActorId.of("a"));
    assertThat(campaign).isCompleted();
  }

  /** Nobody waits for that join. */
  @Test
  void when_data_is_damaged_then_a_member_that_was_failed_tries_to_join_until_it_is_repaired() {
    ManualMember n2 = joinedBeside();
    n1.driver().join();
    ManualMember.pass(POLL, n1, n2);
    way.cut();
    ManualMember.pass(ManualMember.CONFIG.failureTimeout().plus(POLL.multipliedBy(2)), n1, n2);
    Runnable repair = damage(KEYS.incarnation());
    way.heal();
    ManualMember.pass(POLL.multipliedBy(4), n1, n2);
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEFT);
    repair.run();
    ManualMember.pass(POLL.multipliedBy(4), n1, n2);
    assertThat(n1.driver().state()).isEqualTo(NodeState.ACTIVE);
  }

  private ManualMember joinedBeside() {
    ManualMember n2 = new ManualMember("n2", store);
    n2.driver().join();
    n2.pass(POLL);
    return n2;
  }

  /** Returns where the repair is, once there is damage. */
  private AtomicReference<Runnable> damageWhileJoining() {
    AtomicReference<Runnable> repair = new AtomicReference<>();
    way.onCall(call -> {
      if (n1.driver().state() == NodeState.JOINING && repair.get() == null) {
        repair.set(damage(KEYS.viewNumber()));
      }
    });
    return repair;
  }

  /** Returns the repair. */
  private Runnable damage(Bytes key) {
    Bytes sound = StoreFixture.read(store, key);
    StoreFixture.commit(store, transaction -> transaction.set(key, Bytes.of((byte) 99)));
    return () -> StoreFixture.commit(store, transaction -> transaction.set(key, sound));
  }

  @Test
  void when_a_member_is_closed_then_all_requests_end() {
    way.cut();
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.pass(POLL);
    n1.driver().close();
    assertThatThrownBy(() -> joined.getNow(null)).isInstanceOf(CancellationException.class)
        .hasStackTraceContaining("CancellationException: n1 was closed");
    ManualMember n2 = new ManualMember("n2", way);
    way.heal();
    n2.driver().join();
    n2.pass(POLL);
    way.cut();
    CompletableFuture<Void> left = n2.driver().leave();
    n2.driver().close();
    assertThatThrownBy(() -> left.getNow(null)).isInstanceOf(CancellationException.class)
        .hasStackTraceContaining("CancellationException: n2 was closed");
  }
}
