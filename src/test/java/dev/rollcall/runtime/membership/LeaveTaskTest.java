package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.timing.Backoff;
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

/** Tests what a leaving member waits for, and for how long. */
class LeaveTaskTest {
  private static final Keys KEYS = new Keys("test");
  private static final ActorId A = ActorId.of("a");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration DRAIN = ManualMember.SETTINGS.drainTimeout();
  private static final Duration TICK = Duration.ofMillis(50);

  private final MemoryStore store = new MemoryStore();
  /** The initial primary. */
  private final ManualMember n1 = new ManualMember("n1", store);

  @BeforeEach
  void startPrimary() {
    n1.driver().join();
    n1.advance(POLL);
  }

  private ManualMember joined(Supplier<CompletionStage<?>> drain) {
    return joined(new ManualMember("n2", store, ManualMember.SETTINGS, PeerProbes.NONE, drain));
  }

  private ManualMember joined(ManualMember member) {
    member.driver().join();
    ManualMember.advance(POLL, n1, member);
    assertThat(member.driver().state()).isEqualTo(NodeState.ACTIVE);
    return member;
  }

  private static Duration timeToLeave(ManualMember member, ManualMember... others) {
    long began = member.context().clock().getAsLong();
    AtomicLong ended = new AtomicLong();
    CompletableFuture<Void> left = member.driver().leave();
    left.thenRun(() -> ended.set(member.context().clock().getAsLong()));
    for (Duration passed = Duration.ZERO; !left.isDone(); passed = passed.plus(TICK)) {
      assertThat(passed).isLessThan(DRAIN.multipliedBy(2));
      member.advance(TICK);
      ManualMember.advanceInSteps(TICK, TICK, others);
    }
    assertThat(member.driver().state()).isEqualTo(NodeState.LEFT);
    return Duration.ofNanos(ended.get() - began);
  }

  @Test
  void an_idle_member_leaves_immediately() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    assertThat(timeToLeave(n2, n1)).isLessThan(Duration.ofMillis(1));
    assertThat(new Registry(store.snapshot(), KEYS).record(NodeId.of("n2"))).isNull();
    assertThat(n2.listener().events()).endsWith("left n2", "primaryLost n1").doesNotContain("leaseLost");
    assertThat(n2.driver().primary()).isEmpty();
    assertThat(n2.driver().process().view().size()).isZero();
    assertThat(n2.driver().health().complaints()).isEmpty();
    n2.advance(ManualMember.CONFIG.leaseDuration().multipliedBy(2));
    assertThat(n2.listener().events()).as("after the last lease would have expired").doesNotContain("leaseLost");
  }

  @Test
  void a_leaving_primary_delays_its_last_step_by_one_election_slot_so_that_the_next_primary_can_start() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    CompletableFuture<Void> left = n1.driver().leave();
    n1.advance(TICK);
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEAVING);
    n2.advance(TICK);
    assertThat(n2.driver().process().believesPrimary()).isTrue();
    n1.advance(Duration.ofMillis(1));
    assertThat(left).isNotDone();
    n1.advance(ManualMember.SETTINGS.electionSlot().minus(TICK));
    assertThat(left).isCompleted();
  }

  @Test
  void a_leaving_election_leader_waits_one_election_slot_before_it_finishes_leaving() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    CompletableFuture<Long> campaign = n2.driver().election("reports").campaign();
    ManualMember.advance(POLL, n1, n2);
    assertThat(campaign).isCompleted();
    Duration slot = ManualMember.SETTINGS.electionSlot();
    assertThat(timeToLeave(n2, n1)).isBetween(slot, slot.plusMillis(1));
  }

  @Test
  void a_leaving_primary_waits_only_one_election_slot_even_if_no_new_primary_is_elected() {
    joined(() -> CompletableFuture.completedFuture(null));
    assertThat(timeToLeave(n1)).isEqualTo(ManualMember.SETTINGS.electionSlot());
  }

  @Test
  void a_member_stays_in_the_leaving_state_until_the_application_has_drained() {
    CompletableFuture<Void> drained = new CompletableFuture<>();
    ManualMember n2 = joined(() -> drained);
    CompletableFuture<Void> left = n2.driver().leave();
    ManualMember.advance(DRAIN.dividedBy(2), n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEAVING);
    assertThat(new Registry(store.snapshot(), KEYS).state(NodeId.of("n2"))).isEqualTo(NodeState.LEAVING);
    assertThat(left).isNotDone();
    assertThat(n2.driver().health().leaseLeft()).isPositive();
    drained.complete(null);
    assertThat(n2.wantsToRun()).isTrue();
    n2.advance(TICK);
    assertThat(left).isCompleted();
  }

  @Test
  void a_leave_proceeds_as_soon_as_a_slow_executor_has_closed_the_workers() {
    List<Runnable> queued = new ArrayList<>();
    ManualMember n2 =
        joined(new ManualMember("n2", store, queued::add, Runnable::run, Runnable::run, new LeastLoaded()));
    n2.driver().actors().activate(A).join();
    while (!queued.isEmpty()) {
      queued.remove(0).run();
    }
    n2.driver().leave();
    ManualMember.advance(DRAIN.dividedBy(2), n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.ACTIVE);
    List.copyOf(queued).forEach(Runnable::run);
    assertThat(n2.listener().events()).endsWith("deactivated a 1");
    assertThat(n2.wantsToRun()).isTrue();
    n2.advance(TICK);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEAVING);
  }

  @Test
  void a_member_leaves_at_the_drain_timeout_if_the_application_never_drains() {
    ManualMember n2 = joined(CompletableFuture::new);
    assertThat(timeToLeave(n2, n1)).isBetween(DRAIN, DRAIN.plus(TICK));
  }

  @Test
  void a_member_leaves_immediately_if_the_drain_hook_fails_or_throws_or_returns_null() {
    assertThat(timeToLeave(joined(() -> CompletableFuture.failedFuture(new IllegalStateException("injected failure"))),
        n1)).isLessThanOrEqualTo(TICK);
    assertThat(timeToLeave(joined(() -> {
      throw new IllegalStateException("injected failure");
    }), n1)).isLessThanOrEqualTo(TICK);
    assertThat(timeToLeave(joined(() -> null), n1)).isLessThanOrEqualTo(TICK);
  }

  @Test
  void a_leaving_member_hands_over_its_actors_without_help_from_the_primary() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    n2.driver().actors().activate(A).join();
    assertThat(timeToLeave(n2)).isLessThanOrEqualTo(TICK);
    assertThat(n2.listener().events()).containsSubsequence("deactivated a 1", "left n2");
    n1.advance(TICK);
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void the_actors_of_two_members_that_leave_together_soon_reach_the_remaining_member() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    ManualMember n3 = joined(new ManualMember("n3", store));
    n2.driver().actors().activate(A).join();
    n3.driver().actors().activate(ActorId.of("b")).join();
    List<CompletableFuture<Void>> left = List.of(n2.driver().leave(), n3.driver().leave());
    ManualMember.advance(POLL.multipliedBy(3), n2, n3, n1);
    assertThat(left).allMatch(CompletableFuture::isDone);
    assertThat(n1.driver().actors().count()).isEqualTo(2);
  }

  @Test
  void the_primary_moves_the_actors_of_a_leaving_member_whose_placement_strategy_blocks() {
    List<Runnable> queued = new ArrayList<>();
    ManualMember n2 = joined(
        new ManualMember("n2", store, Runnable::run, queued::add, Runnable::run, new LeastLoaded()));
    CompletableFuture<Long> activated = n2.driver().actors().activate(A);
    queued.remove(0).run();
    assertThat(activated).isCompleted();
    assertThat(timeToLeave(n2, n1)).isBetween(POLL, POLL.multipliedBy(3));
    n1.advance(TICK);
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void a_member_leaves_at_the_drain_timeout_if_its_actors_cannot_be_moved() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    n2.driver().actors().activate(A).join();
    StoreFixture.commit(store, transaction -> transaction.set(KEYS.actors().placement(A), Bytes.of((byte) 9)));
    assertThat(timeToLeave(n2, n1)).isBetween(DRAIN, DRAIN.plus(TICK));
  }

  @Test
  void a_member_whose_stored_actor_count_is_damaged_reports_the_damage_and_leaves_within_two_polls() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    n2.driver().actors().activate(A).join();
    Bytes counter = KEYS.actors().host(new ActorHost(n2.context().self(), n2.driver().process().incarnation()));
    StoreFixture.commit(store, transaction -> transaction.set(counter, Bytes.of((byte) 9)));
    assertThat(timeToLeave(n2, n1)).isBetween(TICK, POLL.multipliedBy(2));
    assertThat(n2.listener().events()).contains("damaged " + Keys.describe(counter));
  }

  @Test
  void a_leaving_member_keeps_waiting_for_the_primary_to_move_its_actors_after_an_outage() {
    HookedLink link = new HookedLink(store);
    ManualMember n2 = joined(new ManualMember(
        "n2", link, Runnable::run, Runnable::run, Runnable::run, (candidates, loads) -> Map.of()));
    n2.driver().actors().activate(A).join();
    n2.driver().leave();
    n2.advance(Duration.ofMillis(1));
    link.cut();
    n2.advance(POLL);
    link.heal();
    n2.advance(POLL);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEAVING);
    ManualMember.advance(POLL.multipliedBy(2), n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void during_an_outage_a_leaving_primary_steps_down_at_lease_expiry_and_it_finishes_leaving_afterwards() {
    HookedLink link = new HookedLink(store);
    assertThat(timeToLeave(n1)).isLessThanOrEqualTo(TICK);
    ManualMember n2 = joined(new ManualMember("n2", link));
    assertThat(n2.driver().process().believesPrimary()).isTrue();
    link.cut();
    CompletableFuture<Void> left = n2.driver().leave();
    n2.advance(ManualMember.CONFIG.leaseDuration().plus(POLL));
    assertThat(n2.listener().events()).contains("leaseLost");
    assertThat(n2.driver().process().isPrimary(n2.context().reading())).isFalse();
    assertThat(left).isNotDone();
    link.heal();
    n2.advance(Backoff.longestFor(ManualMember.CONFIG.leaseDuration()));
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(left).isCompleted();
  }

  @Test
  void a_leave_completes_if_its_last_commit_is_applied_but_throws() {
    HookedLink link = new HookedLink(store);
    ManualMember n2 = joined(new ManualMember("n2", link));
    link.tells(outcome -> {
      if (new Registry(store.snapshot(), KEYS).record(n2.context().self()) == null) {
        link.tells(any -> any);
        throw new IllegalStateException("injected failure");
      }
      return outcome;
    });
    assertThat(timeToLeave(n2, n1)).isLessThanOrEqualTo(POLL);
  }

  @Test
  void the_last_member_leaves_immediately_even_if_it_has_actors() {
    n1.driver().actors().activate(A).join();
    assertThat(timeToLeave(n1)).isLessThanOrEqualTo(TICK.multipliedBy(2));
    assertThat(n1.listener().events()).containsSubsequence("deactivated a 1", "left n1");
    n1.driver().join();
    n1.advance(POLL.multipliedBy(2));
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void a_conflicting_leave_is_retried_with_backoff() {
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

  /** This happens if the member assumes that a commit failed, but the store applied it. */
  @Test
  void a_leave_completes_if_the_node_record_is_already_in_the_leaving_state() {
    ManualMember n2 = joined(() -> CompletableFuture.completedFuture(null));
    NodeId node = n2.context().self();
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.putRecord(node, registry.existingRecord(node).to(NodeState.LEAVING));
    });
    assertThat(timeToLeave(n2, n1)).isLessThanOrEqualTo(POLL);
    assertThat(n2.listener().events()).contains("left n2").doesNotContain("failed n2");
    assertThat(Kinds.FAILURES.get(new Registry(store.snapshot(), KEYS), node)).isEmpty();
  }

  @Test
  void a_worker_whose_open_outlasts_the_leave_is_still_closed() {
    ManualMember slow = new ManualMember("n9", new MemoryStore());
    ManualMember.join(slow);
    List<String> events = new ArrayList<>();
    slow.listener().onEvent(event -> {
      events.add(event.split(" ")[0]);
      if (event.startsWith("activated")) {
        slow.driver().leave();
        slow.advance(ManualMember.SETTINGS.drainTimeout().multipliedBy(2));
      }
    });

    slow.driver().actors().activate(ActorId.of("a"));

    assertThat(events).containsOnlyOnce("deactivated").containsSubsequence("activated", "left", "deactivated");
  }
}
