package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.HookedStore;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.memory.ScriptedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a member does with what it learns, in a time of the test's. */
class MemberDriverTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final NodeId N1 = NodeId.of("n1");
  private static final Keys KEYS = new Keys("test");

  private final MemoryStore store = new MemoryStore();
  private ManualMember n1;
  private ManualMember n2;

  @BeforeEach
  void twoJoinAndTheFirstIsPrimary() {
    n1 = joined("n1", store);
    n2 = joined("n2", store);
  }

  private static ManualMember joined(String id, Store store) {
    ManualMember member = new ManualMember(id, store, Runnable::run, Runnable::run, Runnable::run, new LeastLoaded());
    member.driver().join();
    member.pass(Duration.ofSeconds(1));
    return member;
  }

  private Registry registry() {
    return new Registry(store.snapshot(), KEYS);
  }

  @Test
  void a_primary_that_follows_another_is_told_of_after_the_loss_of_that_one() {
    PrimaryRecord before = registry().primary();
    assertThat(before.holder().orElseThrow().node()).isEqualTo(N1);
    PrimaryRecord.Holder next = new PrimaryRecord.Holder(n2.context().self(), n2.driver().process().incarnation(), 2);
    n2.listener().clear();
    StoreFixture.commit(store, t -> Registry.writable(t, KEYS).putPrimary(before.elect(next)));
    n2.pass(LEASE);
    assertThat(n2.listener().events()).filteredOn(event -> event.startsWith("primary"))
        .startsWith("primaryLost n1", "primaryElected n2");
  }

  @Test
  void when_a_member_is_always_late_itself_then_it_replaces_a_silent_primary_but_fails_it_only_after_twice_the_time() {
    Duration timeout = ManualMember.CONFIG.failureTimeout();
    Duration pause = LEASE.multipliedBy(11).dividedBy(20);
    long began = n2.context().clock().getAsLong();
    List<Duration> primaryWhileActive = new ArrayList<>();
    while (registry().record(N1).state() == NodeState.ACTIVE) {
      Duration passed = Duration.ofNanos(n2.context().clock().getAsLong() - began);
      assertThat(passed).isLessThan(timeout.multipliedBy(2).plus(pause.multipliedBy(2)));
      if (n2.driver().process().believesPrimary()) {
        primaryWhileActive.add(passed);
      }
      n2.pauses(pause);
      n2.pass(Duration.ofMillis(1));
      assertThat(n2.complainsOf(Complaint.Code.PAUSED)).isTrue();
    }
    assertThat(primaryWhileActive).first().matches(first -> first.compareTo(LEASE.plus(pause.multipliedBy(2))) < 0);
    assertThat(primaryWhileActive).last().matches(last -> last.compareTo(timeout.plus(pause)) > 0);
    n2.pass(LEASE);
    assertThat(n2.driver().health().complaints()).isEmpty();
  }

  @Test
  void heartbeats_are_an_interval_apart_however_long_each_takes() {
    HookedStore slow = new HookedStore(store);
    ManualMember n3 = new ManualMember("n3", slow, Runnable::run, Runnable::run, Runnable::run, new LeastLoaded());
    n3.driver().join();
    n3.pass(Duration.ofSeconds(1));
    takesTime(slow, n3);
    long before = beats();
    int intervals = 40;
    ManualMember.pass(
        ManualMember.SETTINGS.heartbeatInterval().multipliedBy(intervals), n1, n2, n3);
    assertThat(beats() - before).isGreaterThanOrEqualTo(intervals);
  }

  private void takesTime(HookedStore slow, ManualMember member) {
    slow.beforeNextBegin(() -> {
      member.pauses(Duration.ofMillis(300));
      takesTime(slow, member);
    });
  }

  private long beats() {
    return registry().heartbeat(NodeId.of("n3")).orElseThrow().counter();
  }

  @Test
  void a_member_that_is_closed_runs_no_actor_though_its_lease_goes_on() {
    ActorId actor = ActorId.of("cart");
    assertThat(n2.driver().actors().activate(actor)).isCompleted();
    assertThat(n2.driver().actors().runs(actor)).isTrue();
    n2.driver().close();
    assertThat(n2.driver().actors().runs(actor)).isFalse();
    assertThat(n2.driver().actors().fence(actor)).isEmpty();
  }

  /** Nobody knows whether such a step was applied; this one was. */
  @Test
  void a_primary_whose_leave_ends_with_an_exception_claims_nothing_afterwards() {
    HookedLink way = new HookedLink(new MemoryStore());
    ManualMember alone = joined("n1", way);
    assertThat(alone.driver().process().believesPrimary()).isTrue();
    AtomicBoolean leaves = new AtomicBoolean();
    AtomicInteger claims = new AtomicInteger();
    way.onCall(call -> {
      leaves.compareAndSet(false, call.isWriteOf(KEYS.node(N1)));
      if (leaves.get() && alone.driver().process().believesPrimary()) {
        claims.incrementAndGet();
      }
    });
    way.tells(outcome -> {
      if (leaves.get()) {
        way.tells(any -> any);
        throw new IllegalStateException("a test's failure");
      }
      return outcome;
    });
    alone.driver().leave();
    alone.pass(LEASE);
    assertThat(alone.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(claims).hasValue(0);
  }

  @Test
  void a_member_that_another_process_has_superseded_stays_out() {
    ManualMember twin = joined("n1", store);
    Duration enough = ManualMember.CONFIG.failureTimeout().multipliedBy(3);
    ManualMember.pass(enough, n2, twin);
    assertThat(twin.driver().state()).isEqualTo(NodeState.ACTIVE);
    n1.pauses(enough);
    ManualMember.pass(enough, n1, n2, twin);
    assertThat(n1.listener().events()).containsOnlyOnce("superseded").contains("leaseLost")
        .doesNotContain("failed n1", "leaseRegained");
    assertThat(twin.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(twin.listener().events()).doesNotContain("superseded", "leaseLost");
    // Also when the other process is gone.
    ManualMember.pass(enough, n1, n2);
    assertThat(n1.driver().process().isRunning()).isFalse();
    assertThat(registry().record(N1).state()).isEqualTo(NodeState.FAILED);
  }

  @Test
  void a_lease_that_ends_while_a_step_waits_for_the_store_is_told_of_at_once() {
    HookedStore slow = new HookedStore(store);
    ManualMember n3 = joined("n3", slow);
    n3.pauses(ManualMember.SETTINGS.heartbeatInterval());
    slow.beforeNextBegin(() -> n3.pauses(LEASE.multipliedBy(2)));
    n3.driver().run();
    assertThat(n3.listener().events()).contains("leaseLost");
  }

  @Test
  void a_member_that_leaves_has_lost_no_lease() {
    n2.driver().leave();
    n2.pass(LEASE.multipliedBy(2));
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(n2.listener().events()).contains("left n2").doesNotContain("leaseLost");
  }

  @Test
  void a_join_ends_under_a_live_lease() {
    HookedLink slow = new HookedLink(store);
    ManualMember n3 = new ManualMember("n3", slow);
    slow.onCall(call -> {
      if (call.isWriteOf(KEYS.viewNumber())) {
        slow.onCall(any -> {});
        n3.pauses(LEASE.multipliedBy(2));
      }
    });
    AtomicBoolean live = new AtomicBoolean();
    n3.driver().join().thenRun(() -> live.set(n3.driver().process().lease().isLive(n3.context().reading())));
    n3.pass(LEASE.multipliedBy(3));
    assertThat(n3.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(live).isTrue();
  }

  @Test
  void when_the_store_is_away_then_a_member_tries_ever_more_rarely_and_goes_on_soon_after_it_is_back() {
    HookedLink way = new HookedLink(store);
    ManualMember n3 = joined("n3", way);
    n3.pass(LEASE);
    way.cut();
    n3.pass(LEASE);
    assertThat(n3.driver().health().complaints()).extracting(Complaint::code)
        .contains(Complaint.Code.STORE_UNREACHABLE, Complaint.Code.LEASE_OVER);
    long before = way.calls();
    n3.pass(LEASE.multipliedBy(2));
    assertThat(way.calls() - before).as("about one each second").isBetween(20L, 60L);
    way.heal();
    n3.pass(ManualMember.CONFIG.longestBackoff());
    assertThat(n3.driver().health().leaseLeft()).isPositive();
    assertThat(n3.listener().events()).containsSubsequence("leaseLost", "leaseRegained").containsOnlyOnce("leaseLost");
    assertThat(n3.complainsOf(Complaint.Code.HEARTBEAT_LATE)).isTrue();
    n3.pass(LEASE.multipliedBy(2));
    assertThat(n3.driver().health().complaints()).isEmpty();
    int steps = n3.measured().size();
    for (int i = 0; i < 1_000 && n3.measured().size() == steps; i++) {
      n3.pass(Duration.ofMillis(10));
    }
    way.cut();
    for (int i = 0; i < 1_000 && n3.driver().health().storeReachable(); i++) {
      n3.pass(Duration.ofMillis(10));
    }
    assertThat(n3.driver().health().storeReachable()).as("a poll found that").isFalse();
    way.heal();
    n3.pass(Duration.ofMillis(50));
    assertThat(n3.driver().health().storeReachable()).isTrue();
  }

  @Test
  void when_a_machine_was_suspended_then_its_member_renews_the_lease_at_once_and_keeps_its_role() {
    for (ManualMember member : List.of(n1, n2)) {
      member.pass(LEASE);
      member.isSuspended(LEASE);
      assertThat(member.driver().health().leaseLeft()).isZero();
      assertThat(member.driver().process().isPrimary(member.context().reading())).isFalse();
      member.pass(Duration.ofMillis(1));
      assertThat(member.driver().health().leaseLeft()).isPositive();
      assertThat(member.listener().events()).containsSubsequence("leaseLost", "leaseRegained").doesNotContain("failed n1");
    }
    assertThat(n1.driver().process().isPrimary(n1.context().reading())).isTrue();
  }

  @Test
  void when_the_outcome_of_a_step_is_unknown_then_the_member_claims_the_older_lease_until_it_is_settled() {
    HookedLink way = new HookedLink(store);
    ManualMember n3 = joined("n3", way);
    ManualMember.pass(LEASE, n1, n2, n3);
    way.tells(outcome -> {
      way.cut();
      return CommitOutcome.Unknown.INSTANCE;
    });
    n3.pass(LEASE.dividedBy(2));
    assertThat(n3.driver().health().complaints()).containsExactly(
        new Complaint(Complaint.Code.STORE_UNREACHABLE, "the store did not answer"),
        new Complaint(Complaint.Code.STEP_UNSETTLED, "it is not known whether the latest step took effect"));
    assertThat(n3.driver().health().leaseLeft()).isLessThan(LEASE.dividedBy(2));
    n3.pass(LEASE);
    assertThat(n3.listener().events()).contains("leaseLost");
    way.tells(outcome -> outcome);
    way.heal();
    n3.pass(LEASE.dividedBy(3).plus(ManualMember.CONFIG.longestBackoff()));
    assertThat(n3.driver().health().settled()).isTrue();
    assertThat(n3.listener().events()).contains("leaseRegained");
  }

  @Test
  void when_members_start_together_then_their_heartbeats_are_spread_over_the_interval() {
    assertThat(firstBeatAfter(0.9).minus(firstBeatAfter(0.1)))
        .isBetween(ManualMember.SETTINGS.heartbeatInterval().dividedBy(2), ManualMember.SETTINGS.heartbeatInterval());
  }

  /** How long after its join, where chance draws this number. */
  private static Duration firstBeatAfter(double random) {
    MemoryStore store = new MemoryStore();
    ManualMember alone = new ManualMember("n3", store);
    alone.draws(random);
    alone.driver().join();
    alone.pass(LEASE);
    // The second time is no different.
    alone.driver().leave();
    alone.pass(LEASE);
    alone.driver().join();
    alone.pass(Duration.ofMillis(1));
    int steps = alone.measured().size();
    return ManualMember.timeUntil(() -> alone.measured().subList(steps, alone.measured().size()).stream()
        .anyMatch(line -> line.startsWith("SendHeartbeat")), Duration.ofMillis(50), alone);
  }

  @Test
  void when_a_member_was_paused_then_it_says_for_how_long() {
    n2.pass(Duration.ofSeconds(1));
    n2.pauses(LEASE);
    n2.pass(Duration.ofMillis(1));
    assertThat(n2.driver().health().complaints()).extracting(Complaint::text)
        .anyMatch(text -> text.matches("paused for \\d{4} ms"));
  }

  @Test
  void when_a_member_takes_steps_then_its_metrics_hear_of_each_and_how_long_it_took() {
    HookedLink way = new HookedLink(store);
    ManualMember n3 = joined("n3", way);
    assertThat(n3.measured()).contains("NodeJoin performed 0", "NodeJoinComplete performed 0");
    assertThat(n3.counted()).filteredOn(event -> !event.equals("changed"))
        .containsExactlyElementsOf(n3.listener().events().stream().map(event -> event.split(" ")[0]).toList());
    way.onCall(call -> n3.pauses(Duration.ofMillis(call.name().equals("tryCommit") ? 7 : 0)));
    n3.pass(LEASE.dividedBy(2));
    assertThat(n3.measured()).contains("SendHeartbeat performed 7");
    way.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    n3.pass(LEASE.dividedBy(2));
    assertThat(n3.measured()).contains("SendHeartbeat unknown 7");
    way.cut();
    n3.pass(LEASE);
    way.tells(outcome -> outcome);
    way.heal();
    n3.pass(LEASE);
    way.cut();
    n3.pass(LEASE);
    assertThat(n3.measured()).contains("SendHeartbeat store_unavailable 0")
        .noneMatch(line -> line.startsWith("paused"));
    n3.pauses(LEASE);
    n3.driver().run();
    n3.driver().close();
    assertThat(n3.measured()).anyMatch(line -> line.matches("paused \\d{4}")).endsWith("closed");
    assertThat(n3.driver().run()).as("it is over").isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void when_a_member_has_nothing_to_do_for_long_then_it_was_not_paused() {
    n2.driver().leave();
    n2.pass(LEASE);
    n2.pauses(Duration.ofHours(1));
    n2.pass(Duration.ofMillis(1));
    assertThat(n2.driver().health().complaints()).isEmpty();
    assertThat(n2.measured()).noneMatch(line -> line.startsWith("paused"));
  }

  @Test
  void when_many_outcomes_were_unknown_then_a_later_one_is_settled_as_soon_as_the_first() {
    AtomicReference<Fault> fault = new AtomicReference<>(Fault.NONE);
    ManualMember n3 = joined("n3", new ScriptedStore(store, transaction -> fault.get()));
    fault.set(Fault.UNKNOWN_NOT_COMMITTED);
    n3.pass(LEASE.dividedBy(2));
    assertThat(n3.driver().health().settled()).isFalse();
    fault.set(Fault.NONE);
    n3.pass(LEASE);
    assertThat(n3.driver().health().settled()).isTrue();
    fault.set(Fault.UNKNOWN_NOT_COMMITTED);
    ManualMember.timeUntil(() -> !n3.driver().health().settled(), Duration.ofMillis(1), n3);
    fault.set(Fault.NONE);
    n3.pass(Duration.ofMillis(20));
    assertThat(n3.driver().health().settled()).isTrue();
  }

  @Test
  void when_a_member_may_wait_without_end_then_it_works_all_the_same() {
    Duration endless = Duration.ofSeconds(Long.MAX_VALUE);
    ManualMember n3 = new ManualMember("n3", store,
        ManualMember.SETTINGS.withRefreshInterval(endless).withDrainTimeout(endless).withForgetAfter(endless));
    n3.driver().join();
    n3.pass(LEASE.multipliedBy(3));
    assertThat(n3.driver().health().isHealthy()).isTrue();
    assertThat(n3.driver().leave()).isNotDone();
    n3.pass(LEASE);
    assertThat(n3.driver().state()).isEqualTo(NodeState.LEFT);
  }

  @Test
  void when_the_store_is_back_but_a_heartbeat_is_damaged_then_the_member_complains_only_of_that() {
    HookedLink way = new HookedLink(store);
    ManualMember n3 = joined("n3", way);
    way.cut();
    n3.pass(LEASE.dividedBy(2));
    assertThat(n3.driver().health().storeReachable()).isFalse();
    Bytes heartbeat = KEYS.heartbeat(n3.context().self());
    StoreFixture.commit(store, t -> t.set(heartbeat, Bytes.of((byte) 9)));
    way.heal();
    n3.pass(LEASE.dividedBy(4));
    assertThat(n3.driver().health().storeReachable()).isTrue();
    assertThat(n3.complainsOf(Complaint.Code.DAMAGED_KEY)).isTrue();
  }

  private static AtomicInteger transactions(HookedLink way) {
    AtomicInteger begun = new AtomicInteger();
    way.onCall(call -> begun.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
    return begun;
  }

  @Test
  void when_the_store_is_away_then_only_heartbeats_ask_for_it() {
    HookedLink way = new HookedLink(store);
    Duration poll = ManualMember.SETTINGS.pollInterval();
    ManualMember n3 = new ManualMember("n3", way, ManualMember.SETTINGS.withForgetAfter(poll), new SwitchedProbes());
    for (ManualMember member : List.of(n1, n2)) {
      member.driver().leave();
      member.pass(LEASE);
    }
    n3.driver().join();
    n3.pass(LEASE);
    assertThat(n3.driver().process().believesPrimary()).isTrue();
    ActorId damaged = ActorId.of("a");
    StoreFixture.commit(store, t -> t.set(KEYS.actors().placement(damaged), Bytes.of((byte) 9)));
    assertThat(n3.driver().actors().activate(damaged)).isCompletedExceptionally();
    way.cut();
    n3.pass(poll.plusMillis(100));
    AtomicInteger begun = transactions(way);
    int before = n3.measured().size();
    n3.pass(LEASE.dividedBy(2));
    assertThat(begun.get()).isPositive().isEqualTo(n3.measured().size() - before);
    assertThat(n3.measured().subList(before, n3.measured().size())).containsOnly("SendHeartbeat store_unavailable 0");
  }

  @Test
  void when_a_part_of_a_member_fails_then_it_is_tried_again_ever_more_rarely_and_the_others_go_on() {
    HookedLink way = new HookedLink(store);
    ManualMember n3 = joined("n3", way);
    List<Long> tries = new ArrayList<>();
    way.onCall(call -> {
      if (call.name().equals("watch")) {
        tries.add(n3.context().clock().getAsLong());
        throw new IllegalStateException("a test's failure");
      }
    });
    tellOfArrivals(n3);
    ManualMember.pass(LEASE.multipliedBy(10), n1, n2, n3);
    assertThat(tries).as("once a poll in the end").hasSizeBetween(75, 90);
    assertThat(n3.listener().events()).doesNotContain("leaseLost");
    way.onCall(call -> {});
    ManualMember.pass(LEASE.multipliedBy(4), n1, n2, n3);
    tries.clear();
    way.onCall(call -> {
      if (call.name().equals("watch")) {
        tries.add(n3.context().clock().getAsLong());
        if (tries.size() == 1) {
          throw new IllegalStateException("a test's failure");
        }
      }
    });
    tellOfArrivals(n3);
    ManualMember.pass(LEASE, n1, n2, n3);
    assertThat(Duration.ofNanos(tries.get(1) - tries.get(0))).as("the first pause is short")
        .isLessThan(Duration.ofMillis(10));
  }

  /** Tells the member that actors have arrived, so that it polls and sets a new watch. */
  private void tellOfArrivals(ManualMember member) {
    StoreFixture.commit(store, t -> t.add(KEYS.actors().arrived(member.context().self()), 1));
  }

  @Test
  void when_another_part_finds_the_store_away_then_a_heartbeat_soon_asks_for_it_again() {
    HookedLink way = new HookedLink(store);
    ManualMember n3 = joined("n3", way);
    ManualMember.pass(LEASE, n1, n2, n3);
    int steps = n3.measured().size();
    ManualMember.timeUntil(() -> n3.measured().size() > steps, Duration.ofMillis(1), n3);
    way.cut();
    // A watch tells n3 of the new view, which it then cannot read.
    n2.driver().leave();
    n2.pass(Duration.ofMillis(1));
    n3.pass(Duration.ofMillis(1));
    assertThat(n3.driver().health().storeReachable()).isFalse();
    way.heal();
    n3.pass(Duration.ofMillis(20));
    assertThat(n3.driver().health().storeReachable()).isTrue();
    assertThat(n3.driver().process().view().size()).isEqualTo(2);
  }

  @Test
  void when_its_probes_fail_then_a_member_says_so() {
    SwitchedProbes probes = new SwitchedProbes();
    ManualMember n3 = new ManualMember("n3", store, ManualMember.SETTINGS, probes);
    ManualMember.join(n3);
    probes.complain("no host can be looked up");
    assertThat(n3.driver().health().complaints())
        .containsExactly(new Complaint(Complaint.Code.PROBES_FAILING, "no host can be looked up"));
  }
}
