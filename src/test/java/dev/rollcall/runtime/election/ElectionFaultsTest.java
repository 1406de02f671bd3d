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
import org.junit.jupiter.api.Test;

/** Elections while the store cannot be reached, keeps its answers, or has damaged values. */
class ElectionFaultsTest {
  private static final Bytes RECORD = new Keys("test").elections().actors().placement(ActorId.of("reports"));
  private static final Bytes WOKEN = new Keys("test").elections().actors().woken(NodeId.of("n1"));

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", way);
  private final List<String> heard = new ArrayList<>();
  /** What late workers have yet to do. */
  private final Deque<Runnable> work = new ArrayDeque<>();

  private ManualMember withLateWorkers(String id, Store its) {
    return new ManualMember(id, its, Runnable::run, work::add, Runnable::run, new LeastLoaded());
  }

  @Test
  void when_the_lease_of_a_member_that_resigned_is_over_then_it_need_not_wait_for_the_store() {
    ManualMember.join(n1);
    reports(n1).campaign();
    n1.pass(SOON);
    way.cut();
    CompletableFuture<Void> resigned = reports(n1).resign();
    n1.pass(LEASE.dividedBy(2));
    assertThat(resigned).isNotDone();
    n1.pass(LEASE);
    assertThat(resigned).isCompleted();
  }

  @Test
  void when_a_lease_was_over_for_a_while_then_its_holder_leads_again_in_the_next_term() {
    ManualMember.join(n1);
    reports(n1).listen(listener("n1", heard));
    reports(n1).campaign();
    n1.pass(SOON);
    way.cut();
    n1.pass(LEASE.multipliedBy(2));
    assertThat(heard).containsExactly("n1 gained 1", "n1 lost 1");
    way.heal();
    n1.pass(LEASE);
    assertThat(heard).containsExactly("n1 gained 1", "n1 lost 1", "n1 gained 2");
  }

  @Test
  void when_a_heartbeat_succeeds_after_the_lease_was_over_then_the_member_leads_nothing_that_another_took() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    reports(n1).listen(listener("n1", heard));
    reports(n1).campaign();
    ManualMember.pass(LEASE, n1, n2);
    reports(n2).campaign();
    ManualMember.pass(LEASE, n1, n2);
    long incarnation = n1.driver().process().incarnation();
    AtomicBoolean isPaused = new AtomicBoolean();
    way.onCall(call -> {
      if (call.name().equals(HookedLink.BEGIN) && !isPaused.getAndSet(true)) {
        n1.pauses(timeUntilLeads(n2, n2));
      }
    });
    ManualMember.timeUntil(isPaused::get, STEP, n1);
    assertThat(reports(n1).isLeader()).isFalse();
    ManualMember.passInSteps(STEP, SOON, n1, n2);
    assertThat(n1.driver().process().incarnation()).as("it was not failed").isEqualTo(incarnation);
    assertThat(n1.driver().process().lapses()).isPositive();
    assertThat(heard).containsExactly("n1 gained 1", "n1 lost 1");
    assertThat(reports(n2).isLeader()).isTrue();
  }

  @Test
  void when_a_member_resigned_without_the_store_then_others_lead_once_the_store_is_back() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    reports(n1).campaign();
    ManualMember.pass(LEASE, n1, n2);
    reports(n2).campaign();
    ManualMember.pass(LEASE, n1, n2);
    way.cut();
    CompletableFuture<Void> resigned = reports(n1).resign();
    ManualMember.pass(LEASE.dividedBy(2), n1, n2);
    assertThat(reports(n1).isLeader()).isFalse();
    way.heal();
    ManualMember.pass(LEASE, n1, n2);
    assertThat(resigned).isCompleted();
    assertThat(reports(n2).isLeader()).isTrue();
  }

  @Test
  void when_a_member_resigns_after_a_lapse_before_it_leads_again_then_the_store_has_no_leader() {
    ManualMember.join(n1);
    reports(n1).campaign();
    n1.pass(SOON);
    AtomicBoolean fails = new AtomicBoolean(true);
    way.onCall(call -> {
      if (fails.get() && call.name().equals("get") && call.arguments().contains(RECORD)) {
        throw new StoreUnavailableException("a test's failure");
      }
    });
    n1.pauses(LEASE.multipliedBy(2));
    n1.pass(LEASE);
    assertThat(n1.driver().health().leaseLeft()).isPositive();
    assertThat(reports(n1).isLeader()).isFalse();
    reports(n1).resign();
    fails.set(false);
    n1.pass(LEASE);
    assertThat(reports(n1).leader().join()).isEmpty();
  }

  @Test
  void when_a_member_learns_only_under_its_next_lease_that_it_was_elected_then_it_leads() {
    ManualMember slow = withLateWorkers("n1", way);
    ManualMember.join(slow);
    CompletableFuture<Long> campaign = reports(slow).campaign();
    AtomicBoolean isPaused = new AtomicBoolean();
    way.tells(outcome -> {
      if (store.snapshot().get(RECORD) != null && !isPaused.getAndSet(true)) {
        slow.pauses(LEASE.multipliedBy(2));
        passWithWork(LEASE, slow);
      }
      return outcome;
    });
    passWithWork(LEASE, slow);
    assertThat(slow.driver().process().lapses()).isPositive();
    assertThat(campaign).as("the first term ended with that lease").isCompletedWithValue(2L);
  }

  /** Lets time pass, and does the work of the members' workers between their runs. */
  private void passWithWork(Duration time, ManualMember... members) {
    for (long steps = time.dividedBy(STEP); steps > 0; steps--) {
      ManualMember.passInSteps(STEP, STEP, members);
      for (Runnable next = work.poll(); next != null; next = work.poll()) {
        next.run();
      }
    }
  }

  @Test
  void when_a_member_resigns_without_the_store_and_stands_again_then_it_leads_again() {
    ManualMember.join(n1);
    reports(n1).campaign();
    n1.pass(SOON);
    way.cut();
    reports(n1).resign();
    CompletableFuture<Long> campaign = reports(n1).campaign();
    n1.pass(SOON);
    way.heal();
    n1.pass(LEASE);
    assertThat(campaign).isCompletedWithValue(2L);
  }

  @Test
  void when_it_is_not_known_whether_a_member_was_elected_then_it_finds_out() {
    ManualMember.join(n1);
    way.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    CompletableFuture<Long> campaign = reports(n1).campaign();
    n1.pass(STEP);
    assertThat(campaign).isNotDone();
    way.tells(outcome -> outcome);
    n1.pass(LEASE);
    assertThat(campaign).isCompletedWithValue(1L);
  }

  @Test
  void when_a_member_resigns_from_what_it_may_have_won_then_it_never_leads_and_another_can() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    reports(n1).listen(listener("n1", heard));
    way.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    reports(n1).campaign();
    ManualMember.timeUntil(() -> reports(n2).leader().join().isPresent(), STEP, n1);
    CompletableFuture<Void> resigned = reports(n1).resign();
    way.tells(outcome -> outcome);
    ManualMember.pass(LEASE, n1, n2);
    assertThat(resigned).isCompleted();
    assertThat(reports(n2).leader().join()).isEmpty();
    assertThat(heard).isEmpty();
    reports(n2).campaign();
    ManualMember.pass(LEASE, n1, n2);
    assertThat(reports(n2).isLeader()).isTrue();
  }

  @Test
  void when_the_outcome_of_a_resignation_is_unknown_then_the_member_leaves_once_it_is_settled() {
    ManualMember.join(n1);
    reports(n1).campaign();
    n1.pass(SOON);
    way.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    CompletableFuture<Void> resigned = reports(n1).resign();
    CompletableFuture<Void> left = n1.driver().leave();
    n1.pass(STEP);
    assertThat(resigned).isNotDone();
    way.tells(outcome -> outcome);
    n1.pass(LEASE);
    assertThat(resigned).isCompleted();
    assertThat(left).isCompleted();
  }

  @Test
  void when_a_candidate_hears_of_a_vacancy_while_it_still_reads_who_led_then_it_leads_soon() {
    ManualMember leader = new ManualMember("n1", store);
    ManualMember candidate = withLateWorkers("n2", way);
    ManualMember.join(leader, candidate);
    reports(leader).campaign();
    ManualMember.pass(LEASE, leader, candidate);
    CompletableFuture<Long> campaign = reports(candidate).campaign();
    ManualMember.passInSteps(STEP, STEP, leader, candidate);
    AtomicInteger reads = new AtomicInteger();
    way.onCall(call -> {
      if (call.name().equals("close") && reads.getAndIncrement() == 0) {
        reports(leader).resign();
        ManualMember.passInSteps(STEP, SOON, leader, candidate);
        assertThat(reports(leader).leader().join()).isEmpty();
      }
    });
    for (int i = 0; i < 8; i++) {
      for (Runnable next = work.poll(); next != null; next = work.poll()) {
        next.run();
      }
      ManualMember.passInSteps(STEP, STEP, leader, candidate);
    }
    assertThat(reads).hasPositiveValue();
    assertThat(campaign).isCompletedWithValue(2L);
  }

  @Test
  void when_a_member_begins_to_leave_before_it_could_resign_then_it_leaves_its_election_to_others() {
    Queue<Runnable> held = new ArrayDeque<>();
    AtomicBoolean holds = new AtomicBoolean();
    ManualMember leader = new ManualMember("n1", way, Runnable::run, work -> {
      if (holds.get()) {
        held.add(work);
      } else {
        work.run();
      }
    }, Runnable::run, new LeastLoaded());
    ManualMember.join(leader);
    reports(leader).campaign();
    leader.pass(LEASE);
    Bytes led = store.snapshot().get(RECORD);
    assertThat(led).isNotNull();
    holds.set(true);
    way.onCall(call -> {
      if (leader.driver().state() == NodeState.LEAVING && holds.getAndSet(false)) {
        held.forEach(Runnable::run);
      }
    });
    CompletableFuture<Void> left = leader.driver().leave();
    leader.pass(ManualMember.SETTINGS.drainTimeout().plus(LEASE));
    assertThat(left).isCompleted();
    assertThat(holds).isFalse();
    assertThat(store.snapshot().get(RECORD)).as("the specification has no such step").isEqualTo(led);
  }

  @Test
  void when_the_store_fails_just_after_a_candidate_has_read_of_a_vacancy_then_it_leads_later() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    reports(n2).campaign();
    ManualMember.pass(LEASE, n1, n2);
    CompletableFuture<Long> campaign = reports(n1).campaign();
    ManualMember.pass(LEASE, n1, n2);
    AtomicBoolean hasFailed = new AtomicBoolean();
    way.onCall(call -> {
      if (call.name().equals("watch") && call.arguments().contains(WOKEN) && !hasFailed.getAndSet(true)) {
        throw new StoreUnavailableException("a test's failure");
      }
    });
    reports(n2).resign();
    ManualMember.pass(LEASE.multipliedBy(10), n1, n2);
    assertThat(hasFailed).isTrue();
    assertThat(campaign).isCompletedWithValue(2L);
  }

  @Test
  void when_a_member_resigns_stands_and_resigns_with_unknown_outcomes_then_the_store_has_no_leader() {
    ManualMember.join(n1);
    reports(n1).campaign();
    n1.pass(SOON);
    hideWritesOfRecord();
    reports(n1).resign();
    way.cut();
    n1.pass(Duration.ofNanos(1));
    way.heal();
    reports(n1).campaign();
    ManualMember.timeUntil(() -> reports(n1).leader().join().isPresent(), STEP, n1);
    CompletableFuture<Void> resigned = reports(n1).resign();
    n1.pass(LEASE.multipliedBy(10));
    assertThat(resigned).isCompleted();
    assertThat(reports(n1).leader().join()).isEmpty();
  }

  @Test
  void when_a_service_fails_while_an_earlier_resignation_is_under_way_then_it_is_opened_again() {
    ManualMember slow = withLateWorkers("n1", way);
    ManualMember.join(slow);
    hideWritesOfRecord();
    reports(slow).campaign();
    while (store.snapshot().get(RECORD) == null) {
      passWithWork(STEP, slow);
    }
    way.tells(outcome -> outcome);
    reports(slow).resign();
    AtomicInteger opened = new AtomicInteger();
    reports(slow).openWhileLeading(() -> {
      if (opened.incrementAndGet() == 1) {
        way.cut();
        throw new StoreUnavailableException("a test's failure");
      }
      return () -> {};
    });
    passWithWork(SOON, slow);
    assertThat(opened).hasValue(1);
    way.heal();
    passWithWork(LEASE.multipliedBy(4), slow);
    assertThat(reports(slow).isLeader()).isTrue();
    assertThat(opened).hasValue(2);
  }

  /** The member does not learn the outcome of commits that write the record of the election. */
  private void hideWritesOfRecord() {
    AtomicBoolean writes = new AtomicBoolean();
    way.onCall(call -> writes.compareAndSet(false, call.isWriteOf(RECORD)));
    way.tells(outcome -> writes.getAndSet(false) ? CommitOutcome.Unknown.INSTANCE : outcome);
  }

  @Test
  void when_a_service_does_not_close_after_a_lapse_then_another_member_leads_after_the_drain_timeout() {
    ManualMember stuck = withLateWorkers("n1", way);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(stuck, n2);
    reports(stuck).openWhileLeading(() -> () -> {
      for (Duration time : List.of(ManualMember.SETTINGS.drainTimeout().minus(LEASE), LEASE.multipliedBy(3))) {
        passWithWork(time, stuck, n2);
        heard.add("n1 " + reports(stuck).isLeader() + ", n2 " + reports(n2).isLeader());
      }
    });
    passWithWork(LEASE, stuck, n2);
    reports(n2).campaign();
    passWithWork(LEASE, stuck, n2);
    stuck.isSuspended(LEASE);
    passWithWork(LEASE, stuck, n2);
    assertThat(heard).containsExactly("n1 false, n2 false", "n1 false, n2 true");
  }

  @Test
  void when_a_service_is_still_being_opened_after_a_lapse_then_another_member_leads_after_the_drain_timeout() {
    ManualMember stuck = withLateWorkers("n1", way);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(stuck, n2);
    reports(stuck).openWhileLeading(() -> {
      reports(n2).campaign();
      stuck.isSuspended(LEASE);
      passWithWork(ManualMember.SETTINGS.drainTimeout().plus(LEASE.multipliedBy(3)), stuck, n2);
      heard.add("n1 " + reports(stuck).isLeader() + ", n2 " + reports(n2).isLeader());
      reports(stuck).resign();
      return () -> {};
    });
    passWithWork(LEASE, stuck, n2);
    assertThat(heard).containsExactly("n1 false, n2 true");
  }

  @Test
  void when_a_member_stands_again_before_its_resignation_has_begun_then_its_campaign_ends_with_the_next_term() {
    ManualMember slow = withLateWorkers("n1", way);
    ManualMember.join(slow);
    reports(slow).campaign();
    passWithWork(LEASE, slow);
    reports(slow).resign();
    CompletableFuture<Long> campaign = reports(slow).campaign();
    // The threads of elections are faster than the workers.
    work.removeLast().run();
    passWithWork(LEASE, slow);
    assertThat(campaign).isCompletedWithValue(2L);
  }

  @Test
  void when_a_candidate_missed_that_the_lead_was_taken_and_the_new_leader_dies_then_it_leads() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember slow = withLateWorkers("n3", store);
    ManualMember.join(n1, n2, slow);
    reports(n1).campaign();
    passWithWork(LEASE, n1, n2, slow);
    reports(n2).campaign();
    CompletableFuture<Long> campaign = reports(slow).campaign();
    passWithWork(LEASE, n1, n2, slow);
    long incarnation = n1.driver().process().incarnation();
    n1.pauses(timeUntilLeads(n2, n2, slow));
    ManualMember.passInSteps(STEP, SOON, n1, n2, slow);
    assertThat(n1.driver().process().incarnation()).as("it was not failed").isEqualTo(incarnation);
    reports(n1).resign();
    passWithWork(LEASE, n1, n2, slow);
    passWithWork(ManualMember.CONFIG.failureTimeout().multipliedBy(3), n1, slow);
    assertThat(campaign).isCompletedWithValue(3L);
  }

  @Test
  void when_only_the_application_saw_that_the_lease_was_over_then_it_is_told_that_it_leads_again() {
    ManualMember.join(n1);
    reports(n1).listen(listener("n1", heard));
    reports(n1).campaign();
    n1.pass(SOON);
    n1.isSuspended(LEASE);
    assertThat(reports(n1).isLeader()).as("a job returns now").isFalse();
    // The wall clock is set right again.
    n1.isSuspended(LEASE.negated());
    n1.pass(LEASE);
    assertThat(heard).containsExactly("n1 gained 1", "n1 lost 1", "n1 gained 2");
  }

  @Test
  void when_the_record_of_one_election_is_damaged_then_the_others_have_leaders() {
    ManualMember.join(n1);
    StoreFixture.commit(store, transaction -> transaction.set(RECORD, Bytes.of((byte) 9)));
    CompletableFuture<Long> damaged = reports(n1).campaign();
    CompletableFuture<Long> sound = n1.driver().election("bills").campaign();
    n1.pass(LEASE);
    assertThat(sound).isCompletedWithValue(1L);
    assertThat(damaged).isNotDone();
    assertThat(n1.complainsOf(Complaint.Code.DAMAGED_KEY)).isTrue();
    StoreFixture.commit(store, transaction -> transaction.clear(RECORD));
    n1.pass(LEASE);
    assertThat(damaged).isCompletedWithValue(1L);
  }

  @Test
  void when_a_member_is_failed_and_joins_again_then_it_stands_again() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    reports(n1).campaign();
    ManualMember.pass(SOON, n1, n2);
    reports(n2).campaign();
    way.cut();
    ManualMember.pass(ManualMember.CONFIG.failureTimeout().multipliedBy(2), n1, n2);
    assertThat(reports(n2).isLeader()).isTrue();
    way.heal();
    ManualMember.pass(LEASE, n1, n2);
    assertThat(reports(n1).isLeader()).isFalse();
    reports(n2).resign();
    assertThat(timeUntilLeads(n1, n1, n2)).isLessThan(SOON);
  }
}
