package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a member reacts to outages, pauses and changes in the store, in virtual time. */
class MemberDriverTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final NodeId N1 = NodeId.of("n1");
  private static final Keys KEYS = new Keys("test");

  private final MemoryStore store = new MemoryStore();
  private ManualMember n1;
  private ManualMember n2;

  @BeforeEach
  void join_two_members() {
    n1 = joined("n1", store);
    n2 = joined("n2", store);
  }

  private static ManualMember joined(String id, Store store) {
    ManualMember member = new ManualMember(id, store, Runnable::run, Runnable::run, Runnable::run, new LeastLoaded());
    member.driver().join();
    member.advance(Duration.ofSeconds(1));
    return member;
  }

  private Registry registry() {
    return new Registry(store.snapshot(), KEYS);
  }

  @Test
  void the_listener_is_notified_of_the_loss_of_the_old_primary_before_the_election_of_the_new_one() {
    PrimaryRecord before = registry().primary();
    assertThat(before.holder().orElseThrow().node()).isEqualTo(N1);
    PrimaryRecord.Holder next = new PrimaryRecord.Holder(n2.context().self(), n2.driver().process().incarnation(), 2);
    n2.listener().clear();
    StoreFixture.commit(store, t -> Registry.writable(t, KEYS).putPrimary(before.elect(next)));
    n2.advance(LEASE);
    assertThat(n2.listener().events()).filteredOn(event -> event.startsWith("primary"))
        .startsWith("primaryLost n1", "primaryElected n2");
  }

  @Test
  void a_member_that_keeps_pausing_replaces_a_dead_primary_but_waits_twice_as_long_to_mark_it_as_failed() {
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
      n2.pauseFor(pause);
      n2.advance(Duration.ofMillis(1));
      assertThat(n2.complainsOf(Complaint.Code.PAUSED)).isTrue();
    }
    assertThat(primaryWhileActive).first().matches(first -> first.compareTo(LEASE.plus(pause.multipliedBy(2))) < 0);
    assertThat(primaryWhileActive).last().matches(last -> last.compareTo(timeout.plus(pause)) > 0);
    n2.advance(LEASE);
    assertThat(n2.driver().health().complaints()).isEmpty();
  }

  @Test
  void slow_transactions_do_not_stretch_the_heartbeat_interval() {
    HookedLink slow = new HookedLink(store);
    ManualMember n3 = joined("n3", slow);
    slow.onBegin(() -> n3.pauseFor(Duration.ofMillis(300)));
    long before = beats();
    int intervals = 40;
    ManualMember.advance(ManualMember.SETTINGS.heartbeatInterval().multipliedBy(intervals), n1, n2, n3);
    assertThat(beats() - before).isGreaterThanOrEqualTo(intervals);
  }

  private long beats() {
    return registry().heartbeat(NodeId.of("n3")).orElseThrow().counter();
  }

  @Test
  void a_closed_member_runs_no_actor_even_before_its_lease_expires() {
    ActorId actor = ActorId.of("cart");
    assertThat(n2.driver().actors().activate(actor)).isCompleted();
    assertThat(n2.driver().actors().runs(actor)).isTrue();
    n2.driver().close();
    assertThat(n2.driver().actors().runs(actor)).isFalse();
    assertThat(n2.driver().actors().fence(actor)).isEmpty();
  }

  /** An exception from a commit leaves its outcome unknown. In this test, the commit was applied. */
  @Test
  void a_primary_holds_no_role_after_the_commit_of_its_leave_throws() {
    HookedLink link = new HookedLink(new MemoryStore());
    ManualMember alone = joined("n1", link);
    assertThat(alone.driver().process().believesPrimary()).isTrue();
    AtomicBoolean leaves = new AtomicBoolean();
    AtomicInteger claims = new AtomicInteger();
    link.onCall(call -> {
      leaves.compareAndSet(false, call.isWriteOf(KEYS.node(N1)));
      if (leaves.get() && alone.driver().process().believesPrimary()) {
        claims.incrementAndGet();
      }
    });
    link.tells(outcome -> {
      if (leaves.get()) {
        link.tells(any -> any);
        throw new IllegalStateException("injected failure");
      }
      return outcome;
    });
    alone.driver().leave();
    alone.advance(LEASE);
    assertThat(alone.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(claims).hasValue(0);
  }

  @Test
  void a_member_does_not_rejoin_after_another_process_has_taken_over_its_node_id() {
    ManualMember twin = joined("n1", store);
    Duration enough = ManualMember.CONFIG.failureTimeout().multipliedBy(3);
    ManualMember.advance(enough, n2, twin);
    assertThat(twin.driver().state()).isEqualTo(NodeState.ACTIVE);
    n1.pauseFor(enough);
    ManualMember.advance(enough, n1, n2, twin);
    assertThat(n1.listener().events()).containsOnlyOnce("superseded").contains("leaseLost")
        .doesNotContain("failed n1", "leaseRegained");
    assertThat(twin.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(twin.listener().events()).doesNotContain("superseded", "leaseLost");
    // The superseded process does not rejoin, even after the process that took over its node id has stopped.
    ManualMember.advance(enough, n1, n2);
    assertThat(n1.driver().process().isRunning()).isFalse();
    assertThat(registry().record(N1).state()).isEqualTo(NodeState.FAILED);
  }

  @Test
  void a_lease_that_expires_during_a_store_call_is_reported_immediately() {
    HookedLink slow = new HookedLink(store);
    ManualMember n3 = joined("n3", slow);
    n3.pauseFor(ManualMember.SETTINGS.heartbeatInterval());
    slow.onBegin(() -> {
      slow.onBegin(() -> {});
      n3.pauseFor(LEASE.multipliedBy(2));
    });
    n3.driver().run();
    assertThat(n3.listener().events()).contains("leaseLost");
  }

  @Test
  void a_join_completes_only_with_a_valid_lease() {
    HookedLink slow = new HookedLink(store);
    ManualMember n3 = new ManualMember("n3", slow);
    slow.onCall(call -> {
      if (call.isWriteOf(KEYS.viewNumber())) {
        slow.onCall(_ -> {});
        n3.pauseFor(LEASE.multipliedBy(2));
      }
    });
    AtomicBoolean live = new AtomicBoolean();
    n3.driver().join().thenRun(() -> live.set(n3.driver().process().lease().isLive(n3.context().reading())));
    n3.advance(LEASE.multipliedBy(3));
    assertThat(n3.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(live).isTrue();
  }

  @Test
  void a_member_backs_off_during_a_store_outage_and_recovers_soon_after_it() {
    HookedLink link = new HookedLink(store);
    ManualMember n3 = joined("n3", link);
    n3.advance(LEASE);
    link.cut();
    n3.advance(LEASE);
    assertThat(n3.driver().health().complaints()).extracting(Complaint::code)
        .contains(Complaint.Code.STORE_UNREACHABLE, Complaint.Code.LEASE_OVER);
    long before = link.calls();
    n3.advance(LEASE.multipliedBy(2));
    assertThat(link.calls() - before).as("about one each second").isBetween(20L, 60L);
    link.heal();
    n3.advance(Backoff.longestFor(ManualMember.CONFIG.leaseDuration()));
    assertThat(n3.driver().health().leaseLeft()).isPositive();
    assertThat(n3.listener().events()).containsSubsequence("leaseLost", "leaseRegained").containsOnlyOnce("leaseLost");
    assertThat(n3.complainsOf(Complaint.Code.HEARTBEAT_LATE)).isTrue();
    n3.advance(LEASE.multipliedBy(2));
    assertThat(n3.driver().health().complaints()).isEmpty();
    int steps = n3.recordedMetrics().size();
    for (int i = 0; i < 1_000 && n3.recordedMetrics().size() == steps; i++) {
      n3.advance(Duration.ofMillis(10));
    }
    link.cut();
    for (int i = 0; i < 1_000 && n3.driver().health().storeReachable(); i++) {
      n3.advance(Duration.ofMillis(10));
    }
    assertThat(n3.driver().health().storeReachable()).as("a poll found that").isFalse();
    link.heal();
    n3.advance(Duration.ofMillis(50));
    assertThat(n3.driver().health().storeReachable()).isTrue();
  }

  @Test
  void a_member_renews_its_lease_but_loses_its_term_after_a_machine_suspension() {
    for (ManualMember member : List.of(n1, n2)) {
      member.advance(LEASE);
      member.suspendFor(LEASE);
      assertThat(member.driver().health().leaseLeft()).isZero();
      assertThat(member.driver().process().isPrimary(member.context().reading())).isFalse();
      member.advance(Duration.ofMillis(1));
      assertThat(member.driver().health().leaseLeft()).isPositive();
      assertThat(member.listener().events()).containsSubsequence("leaseLost", "leaseRegained")
          .doesNotContain("failed n1");
    }
    assertThat(n1.listener().events()).containsSequence("leaseLost", "primaryLost n1", "leaseRegained");
    assertThat(n1.driver().isPrimary(n1.driver().process())).isFalse();
  }

  @Test
  void a_heartbeat_with_an_unknown_outcome_does_not_extend_the_lease_until_it_is_resolved() {
    HookedLink link = new HookedLink(store);
    ManualMember n3 = joined("n3", link);
    ManualMember.advance(LEASE, n1, n2, n3);
    link.tells(outcome -> {
      link.cut();
      return CommitOutcome.Unknown.INSTANCE;
    });
    n3.advance(LEASE.dividedBy(2));
    assertThat(n3.driver().health().complaints()).containsExactly(
        new Complaint(Complaint.Code.STORE_UNREACHABLE, "the store is unavailable: the link to the store is cut"),
        new Complaint(Complaint.Code.STEP_UNSETTLED, "it is not known whether the latest step took effect"));
    assertThat(n3.driver().health().leaseLeft()).isLessThan(LEASE.dividedBy(2));
    n3.advance(LEASE);
    assertThat(n3.listener().events()).contains("leaseLost");
    link.tells(outcome -> outcome);
    link.heal();
    n3.advance(LEASE.dividedBy(3).plus(Backoff.longestFor(ManualMember.CONFIG.leaseDuration())));
    assertThat(n3.driver().health().settled()).isTrue();
    assertThat(n3.listener().events()).contains("leaseRegained");
  }

  @Test
  void the_first_heartbeat_is_jittered_over_the_heartbeat_interval() {
    assertThat(firstBeatAfter(0.9).minus(firstBeatAfter(0.1)))
        .isBetween(ManualMember.SETTINGS.heartbeatInterval().dividedBy(2), ManualMember.SETTINGS.heartbeatInterval());
  }

  /** Returns the time from a join to the first heartbeat, for the given value of the random source. */
  private static Duration firstBeatAfter(double random) {
    MemoryStore store = new MemoryStore();
    ManualMember alone = new ManualMember("n3", store);
    alone.setRandom(random);
    alone.driver().join();
    alone.advance(LEASE);
    // Measure a second join, because the jitter must apply to it too.
    alone.driver().leave();
    alone.advance(LEASE);
    alone.driver().join();
    alone.advance(Duration.ofMillis(1));
    int steps = alone.recordedMetrics().size();
    return ManualMember.timeUntil(() -> alone.recordedMetrics().subList(steps, alone.recordedMetrics().size()).stream()
        .anyMatch(line -> line.startsWith("SendHeartbeat")), Duration.ofMillis(50), alone);
  }

  @Test
  void health_reports_the_length_of_a_process_pause() {
    n2.advance(Duration.ofSeconds(1));
    n2.pauseFor(LEASE);
    n2.advance(Duration.ofMillis(1));
    assertThat(n2.driver().health().complaints()).extracting(Complaint::text)
        .anyMatch(text -> text.matches("paused for \\d{4} ms"));
  }

  @Test
  void metrics_record_the_result_and_duration_of_each_step() {
    HookedLink link = new HookedLink(store);
    ManualMember n3 = joined("n3", link);
    assertThat(n3.recordedMetrics()).contains("NodeJoin performed 0", "NodeJoinComplete performed 0");
    assertThat(n3.countedEvents()).filteredOn(event -> !event.equals("changed"))
        .containsExactlyElementsOf(n3.listener().events().stream().map(event -> event.split(" ")[0]).toList());
    link.onCall(call -> n3.pauseFor(Duration.ofMillis(call.name().equals("tryCommit") ? 7 : 0)));
    n3.advance(LEASE.dividedBy(2));
    assertThat(n3.recordedMetrics()).contains("SendHeartbeat performed 7");
    link.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    n3.advance(LEASE.dividedBy(2));
    assertThat(n3.recordedMetrics()).contains("SendHeartbeat unknown 7");
    link.cut();
    n3.advance(LEASE);
    link.tells(outcome -> outcome);
    link.heal();
    n3.advance(LEASE);
    link.cut();
    n3.advance(LEASE);
    assertThat(n3.recordedMetrics()).contains("SendHeartbeat store_unavailable 0")
        .noneMatch(line -> line.startsWith("paused"));
    n3.pauseFor(LEASE);
    n3.driver().run();
    n3.driver().close();
    assertThat(n3.recordedMetrics()).anyMatch(line -> line.matches("paused \\d{4}")).endsWith("closed");
    assertThat(n3.driver().run()).as("it is over").isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void a_long_idle_period_is_not_reported_as_a_pause() {
    n2.driver().leave();
    n2.advance(LEASE);
    n2.pauseFor(Duration.ofHours(1));
    n2.advance(Duration.ofMillis(1));
    assertThat(n2.driver().health().complaints()).isEmpty();
    assertThat(n2.recordedMetrics()).noneMatch(line -> line.startsWith("paused"));
  }

  @Test
  void the_backoff_for_resolving_unknown_outcomes_resets_after_a_success() {
    AtomicReference<Fault> fault = new AtomicReference<>(Fault.NONE);
    ManualMember n3 = joined("n3", new ScriptedStore(store, transaction -> fault.get()));
    fault.set(Fault.UNKNOWN_NOT_COMMITTED);
    n3.advance(LEASE.dividedBy(2));
    assertThat(n3.driver().health().settled()).isFalse();
    fault.set(Fault.NONE);
    n3.advance(LEASE);
    assertThat(n3.driver().health().settled()).isTrue();
    fault.set(Fault.UNKNOWN_NOT_COMMITTED);
    ManualMember.timeUntil(() -> !n3.driver().health().settled(), Duration.ofMillis(1), n3);
    fault.set(Fault.NONE);
    n3.advance(Duration.ofMillis(20));
    assertThat(n3.driver().health().settled()).isTrue();
  }

  @Test
  void a_member_works_with_practically_infinite_timeouts() {
    Duration endless = Duration.ofSeconds(Long.MAX_VALUE);
    ManualMember n3 = new ManualMember("n3", store,
        ManualMember.SETTINGS.withRefreshInterval(endless).withDrainTimeout(endless).withForgetAfter(endless));
    n3.driver().join();
    n3.advance(LEASE.multipliedBy(3));
    assertThat(n3.driver().health().isHealthy()).isTrue();
    assertThat(n3.driver().leave()).isNotDone();
    n3.advance(LEASE);
    assertThat(n3.driver().state()).isEqualTo(NodeState.LEFT);
  }

  @Test
  void a_damaged_heartbeat_is_not_reported_as_an_unreachable_store() {
    HookedLink link = new HookedLink(store);
    ManualMember n3 = joined("n3", link);
    link.cut();
    n3.advance(LEASE.dividedBy(2));
    assertThat(n3.driver().health().storeReachable()).isFalse();
    Bytes heartbeat = KEYS.heartbeat(n3.context().self());
    StoreFixture.commit(store, t -> t.set(heartbeat, Bytes.of((byte) 9)));
    link.heal();
    n3.advance(LEASE.dividedBy(4));
    assertThat(n3.driver().health().storeReachable()).isTrue();
    assertThat(n3.complainsOf(Complaint.Code.DAMAGED_KEY)).isTrue();
  }

  @Test
  void only_heartbeats_call_the_store_during_an_outage() {
    HookedLink link = new HookedLink(store);
    Duration poll = ManualMember.SETTINGS.pollInterval();
    ManualMember n3 = new ManualMember("n3", link, ManualMember.SETTINGS.withForgetAfter(poll), new SwitchedProbes());
    for (ManualMember member : List.of(n1, n2)) {
      member.driver().leave();
      member.advance(LEASE);
    }
    n3.driver().join();
    n3.advance(LEASE);
    assertThat(n3.driver().process().believesPrimary()).isTrue();
    ActorId damaged = ActorId.of("a");
    StoreFixture.commit(store, t -> t.set(KEYS.actors().placement(damaged), Bytes.of((byte) 9)));
    assertThat(n3.driver().actors().activate(damaged)).isCompletedExceptionally();
    link.cut();
    n3.advance(poll.plusMillis(100));
    AtomicInteger begun = new AtomicInteger();
    link.onCall(call -> begun.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
    int before = n3.recordedMetrics().size();
    n3.advance(LEASE.dividedBy(2));
    assertThat(begun.get()).isPositive().isEqualTo(n3.recordedMetrics().size() - before);
    assertThat(n3.recordedMetrics().subList(before, n3.recordedMetrics().size()))
        .containsOnly("SendHeartbeat store_unavailable 0");
  }

  @Test
  void a_failing_task_is_retried_with_backoff_while_heartbeats_continue() {
    HookedLink link = new HookedLink(store);
    ManualMember n3 = joined("n3", link);
    List<Long> tries = new ArrayList<>();
    link.onCall(call -> {
      if (call.name().equals("watch")) {
        tries.add(n3.context().clock().getAsLong());
        throw new IllegalStateException("injected failure");
      }
    });
    signalArrivals(n3);
    ManualMember.advance(LEASE.multipliedBy(10), n1, n2, n3);
    assertThat(tries).as("once a poll in the end").hasSizeBetween(45, 55);
    assertThat(n3.listener().events()).doesNotContain("leaseLost");
    link.onCall(call -> {});
    ManualMember.advance(LEASE.multipliedBy(4), n1, n2, n3);
    tries.clear();
    link.onCall(call -> {
      if (call.name().equals("watch")) {
        tries.add(n3.context().clock().getAsLong());
        if (tries.size() == 1) {
          throw new IllegalStateException("injected failure");
        }
      }
    });
    signalArrivals(n3);
    ManualMember.advance(LEASE, n1, n2, n3);
    assertThat(Duration.ofNanos(tries.get(1) - tries.get(0))).as("the first pause is short")
        .isLessThan(Duration.ofMillis(10));
  }

  /** Signals that actors were moved to the member, so that it polls for them and sets a new store watch. */
  private void signalArrivals(ManualMember member) {
    StoreFixture.commit(store, t -> t.add(KEYS.actors().arrived(member.context().self()), 1));
  }

  @Test
  void a_member_sends_its_heartbeat_early_when_one_of_its_reads_finds_the_store_unavailable() {
    HookedLink link = new HookedLink(store);
    ManualMember n3 = joined("n3", link);
    ManualMember.advance(LEASE, n1, n2, n3);
    int steps = n3.recordedMetrics().size();
    ManualMember.timeUntil(() -> n3.recordedMetrics().size() > steps, Duration.ofMillis(1), n3);
    link.cut();
    // A watch notifies n3 of the new view, which n3 then cannot read.
    n2.driver().leave();
    n2.advance(Duration.ofMillis(1));
    n3.advance(Duration.ofMillis(1));
    assertThat(n3.driver().health().storeReachable()).as("only a heartbeat finds an outage").isTrue();
    n3.advance(Duration.ofMillis(5));
    assertThat(n3.driver().health().storeReachable()).isFalse();
    link.heal();
    n3.advance(Duration.ofMillis(20));
    assertThat(n3.driver().health().storeReachable()).isTrue();
    assertThat(n3.driver().process().view().size()).isEqualTo(2);
  }

  @Test
  void health_reports_failing_probes() {
    SwitchedProbes probes = new SwitchedProbes();
    ManualMember n3 = new ManualMember("n3", store, ManualMember.SETTINGS, probes);
    ManualMember.join(n3);
    probes.complain("no host can be looked up");
    assertThat(n3.driver().health().complaints())
        .containsExactly(new Complaint(Complaint.Code.PROBES_FAILING, "no host can be looked up"));
  }

  @Test
  void an_issue_about_unreachable_peers_says_whose_name_does_not_resolve() {
    MemoryStore own = new MemoryStore();
    SwitchedProbes probes = new SwitchedProbes();
    ManualMember first = new ManualMember("a", own, ManualMember.SETTINGS, probes);
    ManualMember second = new ManualMember("b", own);
    ManualMember.join(first, second);
    probes.cutFrom("b");
    probes.failLookupOf("b");
    ManualMember.advance(ManualMember.CONFIG.leaseDuration(), first, second);
    assertThat(first.driver().health().complaints()).map(Complaint::text).singleElement().asString()
        .endsWith("no answer from b (the host name does not resolve for b)");
  }
}
