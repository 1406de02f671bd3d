package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.memory.ScriptedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a member waits for before it is gone, and for how long. */
class LeaveTaskTest {
  private static final Keys KEYS = new Keys("test");
  private static final ActorId A = ActorId.of("a");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration DRAIN = ManualMember.SETTINGS.drainTimeout();
  private static final Duration GRAIN = Duration.ofMillis(50);

  private final MemoryStore store = new MemoryStore();
  /** Stays. */
  private final ManualMember n1 = new ManualMember("n1", store);

  @BeforeEach
  void one_is_primary() {
    n1.driver().join();
    n1.pass(POLL);
  }

  private ManualMember joined(Supplier<CompletionStage<?>> drain) {
    return joined(new ManualMember("n2", store, ManualMember.SETTINGS, PeerProbes.NONE, drain));
  }

  private ManualMember joined(ManualMember member) {
    member.driver().join();
    ManualMember.pass(POLL, n1, member);
    assertThat(member.driver().state()).isEqualTo(NodeState.ACTIVE);
    return member;
  }

  private static Duration timeToLeave(ManualMember member, ManualMember... others) {
    long began = member.context().clock().getAsLong();
    AtomicLong ended = new AtomicLong();
    CompletableFuture<Void> left = member.driver().leave();
    left.thenRun(() -> ended.set(member.context().clock().getAsLong()));
    for (Duration passed = Duration.ZERO; !left.isDone(); passed = passed.plus(GRAIN)) {
      assertThat(passed).isLessThan(DRAIN.multipliedBy(2));
      member.pass(GRAIN);
      ManualMember.passInSteps(GRAIN, GRAIN, others);
    }
    assertThat(member.driver().state()).isEqualTo(NodeState.LEFT);
    return Duration.ofNanos(ended.get() - began);
  }

  @Test
  void when_a_member_has_nothing_to_do_then_it_is_gone_at_once() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    assertThat(timeToLeave(n2, n1)).isLessThan(Duration.ofMillis(1));
    assertThat(new Registry(store.snapshot(), KEYS).record(NodeId.of("n2"))).isNull();
    assertThat(n2.listener().events()).endsWith("left n2", "primaryLost n1").doesNotContain("leaseLost");
    assertThat(n2.driver().primary()).isEmpty();
    assertThat(n2.driver().process().view().size()).isZero();
    assertThat(n2.driver().health().complaints()).isEmpty();
  }

  @Test
  void when_a_primary_leaves_then_its_successor_has_a_slot_to_be_elected_and_to_begin_its_work() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    CompletableFuture<Void> left = n1.driver().leave();
    n1.pass(GRAIN);
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEAVING);
    n2.pass(GRAIN);
    assertThat(n2.driver().process().believesPrimary()).isTrue();
    n1.pass(Duration.ofMillis(1));
    assertThat(left).isNotDone();
    n1.pass(ManualMember.SETTINGS.electionSlot().minus(GRAIN));
    assertThat(left).isCompleted();
  }

  @Test
  void when_the_leader_of_an_election_leaves_then_it_is_gone_after_an_election_slot() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    CompletableFuture<Long> campaign = n2.driver().election("reports").campaign();
    ManualMember.pass(POLL, n1, n2);
    assertThat(campaign).isCompleted();
    Duration slot = ManualMember.SETTINGS.electionSlot();
    assertThat(timeToLeave(n2, n1)).isBetween(slot, slot.plusMillis(1));
  }

  @Test
  void when_nobody_succeeds_a_primary_that_leaves_then_it_is_gone_after_an_election_slot() {
    joined(() -> CompletableFuture.completedFuture(null));
    assertThat(timeToLeave(n1)).isEqualTo(ManualMember.SETTINGS.electionSlot());
  }

  @Test
  void when_the_application_drains_then_the_member_is_leaving_until_that_is_done() {
    CompletableFuture<Void> drained = new CompletableFuture<>();
    ManualMember n2 = joined(() -> drained);
    CompletableFuture<Void> left = n2.driver().leave();
    ManualMember.pass(DRAIN.dividedBy(2), n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEAVING);
    assertThat(new Registry(store.snapshot(), KEYS).state(NodeId.of("n2"))).isEqualTo(NodeState.LEAVING);
    assertThat(left).isNotDone();
    assertThat(n2.driver().health().leaseLeft()).isPositive();
    drained.complete(null);
    assertThat(n2.wantsToRun()).isTrue();
    n2.pass(GRAIN);
    assertThat(left).isCompleted();
  }

  @Test
  void when_the_listener_is_slow_then_the_member_goes_on_as_soon_as_its_actors_have_stopped() {
    List<Runnable> kept = new ArrayList<>();
    ManualMember n2 =
        joined(new ManualMember("n2", store, kept::add, Runnable::run, Runnable::run, new LeastLoaded()));
    n2.driver().actors().activate(A).join();
    n2.driver().leave();
    ManualMember.pass(DRAIN.dividedBy(2), n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.ACTIVE);
    List.copyOf(kept).forEach(Runnable::run);
    assertThat(n2.listener().events()).endsWith("deactivated a 1");
    assertThat(n2.wantsToRun()).isTrue();
    n2.pass(GRAIN);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEAVING);
  }

  @Test
  void when_the_application_never_drains_then_the_member_leaves_at_the_time_limit() {
    ManualMember n2 = joined(CompletableFuture::new);
    assertThat(timeToLeave(n2, n1)).isBetween(DRAIN, DRAIN.plus(GRAIN));
  }

  @Test
  void when_the_drain_fails_or_throws_or_is_none_then_the_member_leaves_at_once() {
    assertThat(timeToLeave(joined(() -> CompletableFuture.failedFuture(new IllegalStateException("a test's failure"))),
        n1)).isLessThanOrEqualTo(GRAIN);
    assertThat(timeToLeave(joined(() -> {
      throw new IllegalStateException("a test's failure");
    }), n1)).isLessThanOrEqualTo(GRAIN);
    assertThat(timeToLeave(joined(() -> null), n1)).isLessThanOrEqualTo(GRAIN);
  }

  @Test
  void when_it_has_actors_then_the_member_hands_them_over_and_leaves_without_a_primary() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    n2.driver().actors().activate(A).join();
    assertThat(timeToLeave(n2)).isLessThanOrEqualTo(GRAIN);
    assertThat(n2.listener().events()).containsSubsequence("deactivated a 1", "left n2");
    n1.pass(GRAIN);
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void when_two_members_leave_together_then_they_do_not_pass_their_actors_to_each_other_for_long() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    ManualMember n3 = joined(new ManualMember("n3", store));
    n2.driver().actors().activate(A).join();
    n3.driver().actors().activate(ActorId.of("b")).join();
    List<CompletableFuture<Void>> left = List.of(n2.driver().leave(), n3.driver().leave());
    ManualMember.pass(POLL.multipliedBy(3), n2, n3, n1);
    assertThat(left).allMatch(CompletableFuture::isDone);
    assertThat(n1.driver().actors().count()).isEqualTo(2);
  }

  @Test
  void when_the_strategy_does_not_return_then_the_member_leaves_its_actors_to_the_primary() {
    List<Runnable> kept = new ArrayList<>();
    ManualMember n2 = joined(
        new ManualMember("n2", store, Runnable::run, kept::add, Runnable::run, new LeastLoaded()));
    CompletableFuture<Long> activated = n2.driver().actors().activate(A);
    kept.remove(0).run();
    assertThat(activated).isCompleted();
    assertThat(timeToLeave(n2, n1)).isBetween(POLL, POLL.multipliedBy(3));
    n1.pass(GRAIN);
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void when_its_actors_cannot_be_moved_then_the_member_leaves_at_the_time_limit() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    n2.driver().actors().activate(A).join();
    StoreFixture.commit(store, transaction -> transaction.set(KEYS.actors().placement(A), Bytes.of((byte) 9)));
    assertThat(timeToLeave(n2, n1)).isBetween(DRAIN, DRAIN.plus(GRAIN));
  }

  @Test
  void when_its_counter_of_actors_is_damaged_then_the_member_says_so_and_leaves_once_the_primary_has_removed_it() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    n2.driver().actors().activate(A).join();
    Bytes counter = KEYS.actors().host(new ActorHost(n2.context().self(), n2.driver().process().incarnation()));
    StoreFixture.commit(store, transaction -> transaction.set(counter, Bytes.of((byte) 9)));
    assertThat(timeToLeave(n2, n1)).isBetween(GRAIN, POLL.multipliedBy(2));
    assertThat(n2.listener().events()).contains("damaged " + Keys.describe(counter));
  }

  @Test
  void when_a_member_could_not_hand_its_actors_over_then_it_waits_for_the_primary_also_after_an_outage() {
    HookedLink way = new HookedLink(store);
    ManualMember n2 = joined(new ManualMember(
        "n2", way, Runnable::run, Runnable::run, Runnable::run, (candidates, loads) -> Map.of()));
    n2.driver().actors().activate(A).join();
    n2.driver().leave();
    n2.pass(Duration.ofMillis(1));
    way.cut();
    n2.pass(POLL);
    way.heal();
    n2.pass(POLL);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEAVING);
    ManualMember.pass(POLL.multipliedBy(2), n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void when_the_store_is_away_then_a_primary_claims_nothing_after_its_lease_and_leaves_soon_after_it_is_back() {
    HookedLink way = new HookedLink(store);
    assertThat(timeToLeave(n1)).isLessThanOrEqualTo(GRAIN);
    ManualMember n2 = joined(new ManualMember("n2", way));
    assertThat(n2.driver().process().believesPrimary()).isTrue();
    way.cut();
    CompletableFuture<Void> left = n2.driver().leave();
    n2.pass(ManualMember.CONFIG.leaseDuration().plus(POLL));
    assertThat(n2.listener().events()).contains("leaseLost");
    assertThat(n2.driver().process().isPrimary(n2.context().reading())).isFalse();
    assertThat(left).isNotDone();
    way.heal();
    n2.pass(ManualMember.CONFIG.longestBackoff());
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(left).isCompleted();
  }

  /** It was taken all the same. */
  @Test
  void when_the_last_step_ends_with_an_exception_then_the_member_has_left() {
    HookedLink way = new HookedLink(store);
    ManualMember n2 = joined(new ManualMember("n2", way));
    way.tells(outcome -> {
      if (new Registry(store.snapshot(), KEYS).record(n2.context().self()) == null) {
        way.tells(any -> any);
        throw new IllegalStateException("a test's failure");
      }
      return outcome;
    });
    assertThat(timeToLeave(n2, n1)).isLessThanOrEqualTo(POLL);
  }

  @Test
  void when_no_member_can_take_its_actors_then_the_last_member_leaves_at_once() {
    n1.driver().actors().activate(A).join();
    assertThat(timeToLeave(n1)).isLessThanOrEqualTo(GRAIN.multipliedBy(2));
    assertThat(n1.listener().events()).containsSubsequence("deactivated a 1", "left n1");
    n1.driver().join();
    n1.pass(POLL.multipliedBy(2));
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void when_its_steps_conflict_then_the_member_leaves_after_growing_pauses() {
    AtomicInteger conflicts = new AtomicInteger();
    ScriptedStore scripted = new ScriptedStore(store,
        transaction -> conflicts.getAndDecrement() > 0 ? Fault.CONFLICT : Fault.NONE);
    ManualMember n2 = joined(new ManualMember("n2", scripted));
    conflicts.set(8);
    assertThat(timeToLeave(n2, n1)).isBetween(Duration.ofMillis(10), POLL);
    joined(n2);
    conflicts.set(3);
    assertThat(timeToLeave(n2, n1)).as("the first pauses are short again").isLessThan(Duration.ofMillis(50));
  }

  /** A step that was taken for lost may have been applied. */
  @Test
  void when_its_record_is_leaving_already_then_the_member_goes_on_from_there() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    NodeId node = n2.context().self();
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.putRecord(node, registry.existingRecord(node).to(NodeState.LEAVING));
    });
    assertThat(timeToLeave(n2, n1)).isLessThanOrEqualTo(POLL);
    assertThat(n2.listener().events()).contains("left n2").doesNotContain("failed n2");
    assertThat(new Registry(store.snapshot(), KEYS).failures(node)).isEmpty();
  }

  @Test
  void an_actor_whose_start_outlasts_the_drain_timeout_is_deactivated_before_left() {
    ManualMember slow = new ManualMember("n9", new MemoryStore());
    ManualMember.join(slow);
    List<String> events = new ArrayList<>();
    slow.listener().onEvent(event -> {
      events.add(event.split(" ")[0]);
      if (event.startsWith("activated")) {
        slow.driver().leave();
        slow.pass(ManualMember.SETTINGS.drainTimeout().multipliedBy(2));
      }
    });

    slow.driver().actors().activate(ActorId.of("a"));

    assertThat(events).containsSubsequence("activated", "deactivated", "left");
  }
}
