package dev.rollcall.runtime.election;

import static dev.rollcall.runtime.election.ElectionsTest.LEASE;
import static dev.rollcall.runtime.election.ElectionsTest.SOON;
import static dev.rollcall.runtime.election.ElectionsTest.STEP;
import static dev.rollcall.runtime.election.ElectionsTest.listener;
import static dev.rollcall.runtime.election.ElectionsTest.reports;
import static dev.rollcall.runtime.election.ElectionsTest.timeUntilLeads;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests elections under store outages, unknown commit outcomes and damaged values. */
class ElectionFaultsTest {
  private static final Bytes RECORD = new Keys("test").elections().actors().placement(ActorId.of("reports"));
  private static final Bytes WOKEN = new Keys("test").elections().actors().woken(NodeId.of("n1"));

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", link);
  private final List<String> events = new ArrayList<>();
  /** The queued tasks of members from {@link #withQueuedWorkers}. The test runs these tasks explicitly. */
  private final Deque<Runnable> work = new ArrayDeque<>();

  private ManualMember withQueuedWorkers(String id, Store memberStore) {
    return new ManualMember(id, memberStore, Runnable::run, work::add, Runnable::run, new LeastLoaded());
  }

  @Test
  void a_resignation_during_an_outage_completes_when_the_lease_expires() {
    ManualMember.join(n1);
    reports(n1).campaign();
    n1.advance(SOON);
    link.cut();
    CompletableFuture<Void> resigned = reports(n1).resign();
    n1.advance(LEASE.dividedBy(2));
    assertThat(resigned).isNotDone();
    n1.advance(LEASE);
    assertThat(resigned).isCompleted();
  }

  @Test
  void a_leader_that_regains_an_expired_lease_leads_again_in_the_next_term() {
    ManualMember.join(n1);
    reports(n1).listen(listener("n1", events));
    reports(n1).campaign();
    n1.advance(SOON);
    link.cut();
    n1.advance(LEASE.multipliedBy(2));
    assertThat(events).containsExactly("n1 gained 1", "n1 lost 1");
    link.heal();
    n1.advance(LEASE);
    assertThat(events).containsExactly("n1 gained 1", "n1 lost 1", "n1 gained 2");
  }

  @Test
  void a_late_heartbeat_does_not_restore_leadership_that_another_member_has_taken() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    reports(n1).listen(listener("n1", events));
    reports(n1).campaign();
    ManualMember.advance(LEASE, n1, n2);
    reports(n2).campaign();
    ManualMember.advance(LEASE, n1, n2);
    long incarnation = n1.driver().process().incarnation();
    AtomicBoolean isPaused = new AtomicBoolean();
    link.onCall(call -> {
      if (call.name().equals(HookedLink.BEGIN) && !isPaused.getAndSet(true)) {
        n1.pauseFor(timeUntilLeads(n2, n2));
      }
    });
    ManualMember.timeUntil(isPaused::get, STEP, n1);
    assertThat(reports(n1).isLeader()).isFalse();
    ManualMember.advanceInSteps(STEP, SOON, n1, n2);
    assertThat(n1.driver().process().incarnation()).as("it was not failed").isEqualTo(incarnation);
    assertThat(n1.driver().process().lapses()).isPositive();
    assertThat(events).containsExactly("n1 gained 1", "n1 lost 1");
    assertThat(reports(n2).isLeader()).isTrue();
  }

  @Test
  void another_member_leads_after_an_outage_during_which_the_leader_resigned() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    reports(n1).campaign();
    ManualMember.advance(LEASE, n1, n2);
    reports(n2).campaign();
    ManualMember.advance(LEASE, n1, n2);
    link.cut();
    CompletableFuture<Void> resigned = reports(n1).resign();
    ManualMember.advance(LEASE.dividedBy(2), n1, n2);
    assertThat(reports(n1).isLeader()).isFalse();
    link.heal();
    ManualMember.advance(LEASE, n1, n2);
    assertThat(resigned).isCompleted();
    assertThat(reports(n2).isLeader()).isTrue();
  }

  @Test
  void a_leader_can_resign_after_its_lease_has_expired_and_is_then_removed_from_the_store() {
    ManualMember.join(n1);
    reports(n1).campaign();
    n1.advance(SOON);
    AtomicBoolean fails = new AtomicBoolean(true);
    link.onCall(call -> {
      if (fails.get() && call.name().equals("get") && call.arguments().contains(RECORD)) {
        throw new StoreUnavailableException("injected failure");
      }
    });
    n1.pauseFor(LEASE.multipliedBy(2));
    n1.advance(LEASE);
    assertThat(n1.driver().health().leaseLeft()).isPositive();
    assertThat(reports(n1).isLeader()).isFalse();
    reports(n1).resign();
    fails.set(false);
    n1.advance(LEASE);
    assertThat(reports(n1).leader().join()).isEmpty();
  }

  @Test
  void a_candidate_leads_in_the_next_term_if_its_lease_expires_before_it_learns_that_it_won() {
    ManualMember slow = withQueuedWorkers("n1", link);
    ManualMember.join(slow);
    CompletableFuture<Long> campaign = reports(slow).campaign();
    AtomicBoolean isPaused = new AtomicBoolean();
    link.tells(outcome -> {
      if (store.snapshot().get(RECORD) != null && !isPaused.getAndSet(true)) {
        slow.pauseFor(LEASE.multipliedBy(2));
        passWithWork(LEASE, slow);
      }
      return outcome;
    });
    passWithWork(LEASE, slow);
    assertThat(slow.driver().process().lapses()).isPositive();
    assertThat(campaign).as("the first term ended with that lease").isCompletedWithValue(2L);
  }

  /** Advances time, and runs the queued worker tasks after each clock step. */
  private void passWithWork(Duration time, ManualMember... members) {
    for (long steps = time.dividedBy(STEP); steps > 0; steps--) {
      ManualMember.advanceInSteps(STEP, STEP, members);
      for (Runnable next = work.poll(); next != null; next = work.poll()) {
        next.run();
      }
    }
  }

  @Test
  void a_member_that_resigns_and_campaigns_during_an_outage_leads_again_afterwards() {
    ManualMember.join(n1);
    reports(n1).campaign();
    n1.advance(SOON);
    link.cut();
    reports(n1).resign();
    CompletableFuture<Long> campaign = reports(n1).campaign();
    n1.advance(SOON);
    link.heal();
    n1.advance(LEASE);
    assertThat(campaign).isCompletedWithValue(2L);
  }

  @Test
  void a_campaign_with_an_unknown_commit_outcome_completes_once_the_outcome_is_resolved() {
    ManualMember.join(n1);
    link.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    CompletableFuture<Long> campaign = reports(n1).campaign();
    n1.advance(STEP);
    assertThat(campaign).isNotDone();
    link.tells(outcome -> outcome);
    n1.advance(LEASE);
    assertThat(campaign).isCompletedWithValue(1L);
  }

  @Test
  void a_member_that_resigns_while_its_campaign_has_an_unknown_outcome_never_leads() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    reports(n1).listen(listener("n1", events));
    link.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    reports(n1).campaign();
    ManualMember.timeUntil(() -> reports(n2).leader().join().isPresent(), STEP, n1);
    CompletableFuture<Void> resigned = reports(n1).resign();
    link.tells(outcome -> outcome);
    ManualMember.advance(LEASE, n1, n2);
    assertThat(resigned).isCompleted();
    assertThat(reports(n2).leader().join()).isEmpty();
    assertThat(events).isEmpty();
    reports(n2).campaign();
    ManualMember.advance(LEASE, n1, n2);
    assertThat(reports(n2).isLeader()).isTrue();
  }

  @Test
  void a_member_can_leave_once_the_unknown_outcome_of_its_resignation_is_resolved() {
    ManualMember.join(n1);
    reports(n1).campaign();
    n1.advance(SOON);
    link.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    CompletableFuture<Void> resigned = reports(n1).resign();
    CompletableFuture<Void> left = n1.driver().leave();
    n1.advance(STEP);
    assertThat(resigned).isNotDone();
    link.tells(outcome -> outcome);
    n1.advance(LEASE);
    assertThat(resigned).isCompleted();
    assertThat(left).isCompleted();
  }

  @Test
  void a_candidate_does_not_miss_a_resignation_that_happens_while_it_reads_the_leader() {
    ManualMember leader = new ManualMember("n1", store);
    ManualMember candidate = withQueuedWorkers("n2", link);
    ManualMember.join(leader, candidate);
    reports(leader).campaign();
    ManualMember.advance(LEASE, leader, candidate);
    CompletableFuture<Long> campaign = reports(candidate).campaign();
    ManualMember.advanceInSteps(STEP, STEP, leader, candidate);
    AtomicInteger reads = new AtomicInteger();
    link.onCall(call -> {
      if (call.name().equals("close") && reads.getAndIncrement() == 0) {
        reports(leader).resign();
        ManualMember.advanceInSteps(STEP, SOON, leader, candidate);
        assertThat(reports(leader).leader().join()).isEmpty();
      }
    });
    for (int i = 0; i < 8; i++) {
      for (Runnable next = work.poll(); next != null; next = work.poll()) {
        next.run();
      }
      ManualMember.advanceInSteps(STEP, STEP, leader, candidate);
    }
    assertThat(reads).hasPositiveValue();
    assertThat(campaign).isCompletedWithValue(2L);
  }

  @Test
  void a_delayed_resignation_is_not_written_to_the_store_once_the_member_is_in_the_leaving_state() {
    Queue<Runnable> held = new ArrayDeque<>();
    AtomicBoolean holds = new AtomicBoolean();
    ManualMember leader = new ManualMember("n1", link, Runnable::run, work -> {
      if (holds.get()) {
        held.add(work);
      } else {
        work.run();
      }
    }, Runnable::run, new LeastLoaded());
    ManualMember.join(leader);
    reports(leader).campaign();
    leader.advance(LEASE);
    Bytes led = store.snapshot().get(RECORD);
    assertThat(led).isNotNull();
    holds.set(true);
    link.onCall(call -> {
      if (leader.driver().state() == NodeState.LEAVING && holds.getAndSet(false)) {
        held.forEach(Runnable::run);
      }
    });
    CompletableFuture<Void> left = leader.driver().leave();
    leader.advance(ManualMember.SETTINGS.drainTimeout().plus(LEASE));
    assertThat(left).isCompleted();
    assertThat(holds).isFalse();
    assertThat(store.snapshot().get(RECORD)).as("the specification has no such step").isEqualTo(led);
  }

  @Test
  void a_candidate_that_sees_a_vacancy_is_elected_even_if_its_next_store_call_fails() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    reports(n2).campaign();
    ManualMember.advance(LEASE, n1, n2);
    CompletableFuture<Long> campaign = reports(n1).campaign();
    ManualMember.advance(LEASE, n1, n2);
    AtomicBoolean hasFailed = new AtomicBoolean();
    link.onCall(call -> {
      if (call.name().equals("watch") && call.arguments().contains(WOKEN) && !hasFailed.getAndSet(true)) {
        throw new StoreUnavailableException("injected failure");
      }
    });
    reports(n2).resign();
    ManualMember.advance(LEASE.multipliedBy(10), n1, n2);
    assertThat(hasFailed).isTrue();
    assertThat(campaign).isCompletedWithValue(2L);
  }

  @Test
  void resigning_then_campaigning_then_resigning_leaves_no_leader_even_if_commit_outcomes_are_unknown() {
    ManualMember.join(n1);
    reports(n1).campaign();
    n1.advance(SOON);
    hideWritesOfRecord();
    reports(n1).resign();
    link.cut();
    n1.advance(Duration.ofNanos(1));
    link.heal();
    reports(n1).campaign();
    ManualMember.timeUntil(() -> reports(n1).leader().join().isPresent(), STEP, n1);
    CompletableFuture<Void> resigned = reports(n1).resign();
    n1.advance(LEASE.multipliedBy(10));
    assertThat(resigned).isCompleted();
    assertThat(reports(n1).leader().join()).isEmpty();
  }

  @Test
  void a_leader_service_is_retried_if_it_fails_to_open_while_an_earlier_resignation_is_pending() {
    ManualMember slow = withQueuedWorkers("n1", link);
    ManualMember.join(slow);
    hideWritesOfRecord();
    reports(slow).campaign();
    while (store.snapshot().get(RECORD) == null) {
      passWithWork(STEP, slow);
    }
    link.tells(outcome -> outcome);
    reports(slow).resign();
    AtomicInteger opened = new AtomicInteger();
    reports(slow).openWhileLeading(() -> {
      if (opened.incrementAndGet() == 1) {
        link.cut();
        throw new StoreUnavailableException("injected failure");
      }
      return () -> {};
    });
    passWithWork(SOON, slow);
    assertThat(opened).hasValue(1);
    link.heal();
    passWithWork(LEASE.multipliedBy(4), slow);
    assertThat(reports(slow).isLeader()).isTrue();
    assertThat(opened).hasValue(2);
  }

  /** Reports an unknown outcome for every commit that writes the election record. */
  private void hideWritesOfRecord() {
    AtomicBoolean writes = new AtomicBoolean();
    link.onCall(call -> writes.compareAndSet(false, call.isWriteOf(RECORD)));
    link.tells(outcome -> writes.getAndSet(false) ? CommitOutcome.Unknown.INSTANCE : outcome);
  }

  @Test
  @Tag("slow")
  void leadership_fails_over_after_the_drain_timeout_if_a_service_hangs_in_close_after_lease_expiry() {
    ManualMember stuck = withQueuedWorkers("n1", link);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(stuck, n2);
    reports(stuck).openWhileLeading(() -> () -> {
      for (Duration time : List.of(ManualMember.SETTINGS.drainTimeout().minus(LEASE), LEASE.multipliedBy(3))) {
        passWithWork(time, stuck, n2);
        events.add("n1 " + reports(stuck).isLeader() + ", n2 " + reports(n2).isLeader());
      }
    });
    passWithWork(LEASE, stuck, n2);
    reports(n2).campaign();
    passWithWork(LEASE, stuck, n2);
    stuck.suspendFor(LEASE);
    passWithWork(LEASE, stuck, n2);
    assertThat(events).containsExactly("n1 false, n2 false", "n1 false, n2 true");
  }

  @Test
  @Tag("slow")
  void leadership_fails_over_after_the_drain_timeout_if_a_service_hangs_in_open_after_lease_expiry() {
    ManualMember stuck = withQueuedWorkers("n1", link);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(stuck, n2);
    reports(stuck).openWhileLeading(() -> {
      reports(n2).campaign();
      stuck.suspendFor(LEASE);
      passWithWork(ManualMember.SETTINGS.drainTimeout().plus(LEASE.multipliedBy(3)), stuck, n2);
      events.add("n1 " + reports(stuck).isLeader() + ", n2 " + reports(n2).isLeader());
      reports(stuck).resign();
      return () -> {};
    });
    passWithWork(LEASE, stuck, n2);
    assertThat(events).containsExactly("n1 false, n2 true");
  }

  @Test
  void a_campaign_wins_the_next_term_if_it_runs_before_an_earlier_resignation_commits() {
    ManualMember slow = withQueuedWorkers("n1", link);
    ManualMember.join(slow);
    reports(slow).campaign();
    passWithWork(LEASE, slow);
    reports(slow).resign();
    CompletableFuture<Long> campaign = reports(slow).campaign();
    // Run the newest task first, to simulate threads that run the campaign before the resignation.
    work.removeLast().run();
    passWithWork(LEASE, slow);
    assertThat(campaign).isCompletedWithValue(2L);
  }

  @Test
  void a_candidate_that_missed_a_leader_change_takes_over_when_the_new_leader_dies() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember slow = withQueuedWorkers("n3", store);
    ManualMember.join(n1, n2, slow);
    reports(n1).campaign();
    passWithWork(LEASE, n1, n2, slow);
    reports(n2).campaign();
    CompletableFuture<Long> campaign = reports(slow).campaign();
    passWithWork(LEASE, n1, n2, slow);
    long incarnation = n1.driver().process().incarnation();
    n1.pauseFor(timeUntilLeads(n2, n2, slow));
    ManualMember.advanceInSteps(STEP, SOON, n1, n2, slow);
    assertThat(n1.driver().process().incarnation()).as("it was not failed").isEqualTo(incarnation);
    reports(n1).resign();
    passWithWork(LEASE, n1, n2, slow);
    passWithWork(ManualMember.CONFIG.failureTimeout().multipliedBy(3), n1, slow);
    assertThat(campaign).isCompletedWithValue(3L);
  }

  @Test
  void a_lease_expiry_starts_a_new_term_even_if_only_the_application_noticed_the_expiry() {
    ManualMember.join(n1);
    reports(n1).listen(listener("n1", events));
    reports(n1).campaign();
    n1.advance(SOON);
    n1.suspendFor(LEASE);
    assertThat(reports(n1).isLeader()).as("a job returns now").isFalse();
    // Undo the jump of the wall clock.
    n1.suspendFor(LEASE.negated());
    n1.advance(LEASE);
    assertThat(events).containsExactly("n1 gained 1", "n1 lost 1", "n1 gained 2");
  }

  @Test
  void a_damaged_election_record_does_not_block_other_elections() {
    ManualMember.join(n1);
    StoreFixture.commit(store, transaction -> transaction.set(RECORD, Bytes.of((byte) 9)));
    CompletableFuture<Long> damaged = reports(n1).campaign();
    CompletableFuture<Long> intact = n1.driver().election("bills").campaign();
    n1.advance(LEASE);
    assertThat(intact).isCompletedWithValue(1L);
    assertThat(damaged).isNotDone();
    assertThat(n1.complainsOf(Complaint.Code.DAMAGED_KEY)).isTrue();
    StoreFixture.commit(store, transaction -> transaction.clear(RECORD));
    n1.advance(LEASE);
    assertThat(damaged).isCompletedWithValue(1L);
  }

  @Test
  void a_member_that_rejoins_after_a_failure_resumes_its_campaign() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    reports(n1).campaign();
    ManualMember.advance(SOON, n1, n2);
    reports(n2).campaign();
    link.cut();
    ManualMember.advance(ManualMember.CONFIG.failureTimeout().multipliedBy(2), n1, n2);
    assertThat(reports(n2).isLeader()).isTrue();
    link.heal();
    ManualMember.advance(LEASE, n1, n2);
    assertThat(reports(n1).isLeader()).isFalse();
    reports(n2).resign();
    assertThat(timeUntilLeads(n1, n1, n2)).isLessThan(SOON);
  }
}
