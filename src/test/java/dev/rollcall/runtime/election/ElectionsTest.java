package dev.rollcall.runtime.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.Complaint;
import dev.rollcall.Election;
import dev.rollcall.ElectionListener;
import dev.rollcall.Fence;
import dev.rollcall.LeaderInfo;
import dev.rollcall.StaleFenceException;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ElectionsTest {
  static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  static final Duration SOON = ManualMember.SETTINGS.electionSlot().multipliedBy(4);
  private static final Duration FAILOVER =
      ManualMember.SETTINGS.failoverBound(ManualMember.CONFIG).plus(Duration.ofSeconds(1));
  static final Duration STEP = ManualMember.SETTINGS.electionSlot().dividedBy(4);

  private final MemoryStore store = new MemoryStore();
  private final List<String> events = new ArrayList<>();

  static Election reports(ManualMember member) {
    return member.driver().election("reports");
  }

  /** Returns a listener that appends its callbacks to {@code events}. */
  static ElectionListener listener(String name, List<String> events) {
    return new ElectionListener() {
      @Override
      public void gained(long term) {
        events.add(name + " gained " + term);
      }

      @Override
      public void lost(long term) {
        events.add(name + " lost " + term);
      }
    };
  }

  private ManualMember[] joined(int count) {
    ManualMember[] members =
        IntStream.rangeClosed(1, count).mapToObj(i -> new ManualMember("n" + i, store)).toArray(ManualMember[]::new);
    ManualMember.join(members);
    return members;
  }

  /** Returns members that all campaign for one election. The first is the leader. */
  private ManualMember[] campaigning(int count) {
    ManualMember[] members = joined(count);
    for (ManualMember member : members) {
      reports(member).listen(listener(member.context().self().value(), events));
      reports(member).campaign();
      ManualMember.advanceInSteps(STEP, SOON, members);
    }
    assertThat(reports(members[0]).isLeader()).isTrue();
    return members;
  }

  static Duration timeUntilLeads(ManualMember member, ManualMember... members) {
    return ManualMember.timeUntil(() -> reports(member).isLeader(), STEP, members);
  }

  @Test
  void the_only_candidate_becomes_leader_and_gets_a_fencing_token() {
    ManualMember n1 = joined(1)[0];
    reports(n1).listen(listener("n1", events));
    CompletableFuture<Long> campaign = reports(n1).campaign();
    assertThat(campaign).isNotDone();
    n1.advance(SOON);
    assertThat(campaign).isCompletedWithValue(1L);
    assertThat(reports(n1).campaign()).as("it leads already").isCompletedWithValue(1L);
    assertThat(reports(n1).fence().orElseThrow().token()).isEqualTo(1);
    assertThat(reports(n1).leader().join()).map(LeaderInfo::term).contains(1L);
    reports(n1).listen(listener("late", events));
    assertThat(events).containsExactly("n1 gained 1", "late gained 1");
  }

  @Test
  void a_campaign_started_before_the_join_succeeds_after_it() {
    ManualMember n1 = new ManualMember("n1", store);
    CompletableFuture<Long> campaign = reports(n1).campaign();
    n1.advance(SOON);
    assertThat(campaign).isNotDone();
    n1.driver().join();
    n1.advance(ManualMember.SETTINGS.pollInterval());
    assertThat(campaign).isCompletedWithValue(1L);
  }

  @Test
  void a_resignation_passes_leadership_on_immediately_and_invalidates_the_old_fence() {
    ManualMember[] members = campaigning(3);
    Fence old = reports(members[0]).fence().orElseThrow();
    CompletableFuture<Void> resigned = reports(members[0]).resign();
    ManualMember.advanceInSteps(STEP, SOON, members);
    assertThat(resigned).isCompleted();
    assertThat(events.subList(0, 2)).containsExactly("n1 gained 1", "n1 lost 1");
    assertThat(events).hasSize(3);
    assertThat(List.of(members).stream().filter(member -> reports(member).isLeader())).hasSize(1);
    assertThat(reports(members[0]).isLeader()).isFalse();
    try (Transaction transaction = store.begin()) {
      assertThatThrownBy(() -> old.check(transaction)).isInstanceOf(StaleFenceException.class)
          .hasMessageContainingAll("led the election reports in term 1, which has ended", "leads in term 2");
    }
  }

  @Test
  void a_leaving_leader_loses_leadership_before_it_has_left_and_campaigns_again_after_rejoining() {
    ManualMember[] members = campaigning(2);
    members[0].listener().onEvent(event -> events.add("n1 received " + event));
    members[0].driver().leave();
    ManualMember.advanceInSteps(STEP, LEASE, members);
    assertThat(events).containsSubsequence("n1 lost 1", "n1 received left n1");
    assertThat(reports(members[1]).isLeader()).isTrue();
    members[0].driver().join();
    members[1].driver().leave();
    ManualMember.advanceInSteps(STEP, LEASE, members);
    assertThat(reports(members[0]).isLeader()).as("it is still a candidate").isTrue();
  }

  @Test
  @Tag("slow")
  void a_thousand_elections_fail_over_at_most_one_second_after_the_failover_bound_when_their_leader_dies() {
    ManualMember[] members = joined(4);
    List<String> names = IntStream.range(0, 1_000).mapToObj(i -> "job-" + i).toList();
    for (ManualMember member : members) {
      names.forEach(name -> member.driver().election(name).campaign());
      ManualMember.advanceInSteps(STEP, SOON, members);
    }
    assertThat(names).allMatch(name -> members[0].driver().election(name).isLeader());
    ManualMember[] others = {members[1], members[2], members[3]};
    ManualMember.advanceInSteps(STEP, LEASE.multipliedBy(3), members);
    Duration took = ManualMember.timeUntil(() -> names.stream().allMatch(
        name -> List.of(others).stream().anyMatch(member -> member.driver().election(name).isLeader())), STEP, others);
    assertThat(took).isLessThan(FAILOVER);
    assertThat(others).allMatch(member -> names.stream()
        .filter(name -> member.driver().election(name).isLeader()).count() > names.size() / 5);
  }

  @Test
  void many_simultaneous_campaigns_are_batched_into_shared_transactions_and_none_is_refused() {
    AtomicInteger commits = new AtomicInteger();
    ManualMember[] members = IntStream.rangeClosed(1, 4).mapToObj(i -> {
      HookedLink link = new HookedLink(store);
      link.onCall(call -> commits.addAndGet(call.name().equals("tryCommit") ? 1 : 0));
      return new ManualMember("n" + i, link);
    }).toArray(ManualMember[]::new);
    ManualMember.join(members);
    List<String> names = IntStream.range(0, 400).mapToObj(i -> "job-" + i).toList();
    commits.set(0);
    for (ManualMember member : members) {
      names.forEach(name -> member.driver().election(name).campaign());
    }
    ManualMember.advanceInSteps(Duration.ofMillis(1), SOON, members);
    assertThat(members).allMatch(member -> member.refusedSteps().stream().noneMatch(step -> step.contains("Actor")));
    assertThat(names).allMatch(
        name -> List.of(members).stream().anyMatch(member -> member.driver().election(name).isLeader()));
    assertThat(commits).hasValueLessThan(names.size() / 10);
  }

  @Test
  void a_member_stays_a_candidate_if_only_one_of_its_two_campaigns_is_cancelled() {
    ManualMember[] members = campaigning(1);
    ManualMember n2 = new ManualMember("n2", store);
    n2.driver().join();
    CompletableFuture<Long> campaign = reports(n2).campaign();
    CompletableFuture<Long> other = reports(n2).campaign();
    ManualMember.advance(LEASE, members[0], n2);
    campaign.cancel(false);
    reports(members[0]).resign();
    ManualMember.advance(LEASE, members[0], n2);
    assertThat(other).as("the second campaign is still open").isCompletedWithValue(2L);
    reports(members[0]).campaign();
    CompletableFuture<Long> third = reports(members[0]).campaign();
    ManualMember.advance(LEASE, members[0], n2);
    third.cancel(false);
    reports(n2).resign();
    ManualMember.advance(LEASE, members[0], n2);
    assertThat(reports(members[0]).isLeader()).isTrue();
  }

  @Test
  void a_member_stops_being_a_candidate_when_its_only_campaign_is_cancelled_or_times_out() {
    ManualMember[] members = joined(2);
    reports(members[0]).campaign();
    ManualMember.advance(LEASE, members);
    reports(members[1]).campaign().cancel(false);
    reports(members[1]).campaign().completeExceptionally(new TimeoutException());
    ManualMember.advance(LEASE, members);
    reports(members[0]).resign();
    ManualMember.advance(LEASE, members);
    assertThat(reports(members[1]).leader().join()).isEmpty();
  }

  @Test
  void resigning_cancels_a_pending_campaign() {
    ManualMember[] members = joined(2);
    reports(members[0]).campaign();
    ManualMember.advance(LEASE, members);
    CompletableFuture<Long> campaign = reports(members[1]).campaign();
    ManualMember.advance(LEASE, members);
    assertThat(reports(members[1]).resign()).isCompleted();
    assertThat(campaign).isCancelled();
  }

  @Test
  void a_leader_that_resigns_and_campaigns_again_leads_in_the_next_term() {
    ManualMember n1 = campaigning(1)[0];
    CompletableFuture<Void> resigned = reports(n1).resign();
    CompletableFuture<Long> again = reports(n1).campaign();
    n1.advance(SOON);
    assertThat(resigned).isCompleted();
    assertThat(again).isCompletedWithValue(2L);
    assertThat(events).containsExactly("n1 gained 1", "n1 lost 1", "n1 gained 2");
  }

  @Test
  void an_election_listener_that_throws_does_not_keep_callbacks_from_other_listeners() {
    ManualMember n1 = joined(1)[0];
    reports(n1).listen(new ElectionListener() {
      @Override
      public void gained(long term) {
        throw new IllegalStateException("injected failure");
      }

      @Override
      public void lost(long term) {
        throw new IllegalStateException("injected failure");
      }
    });
    reports(n1).listen(listener("n1", events));
    reports(n1).campaign();
    n1.advance(SOON);
    assertThat(reports(n1).isLeader()).isFalse();
    assertThat(events).containsExactly("n1 gained 1", "n1 lost 1");
  }

  @Test
  void a_leader_whose_service_fails_to_open_steps_down_and_campaigns_again_later() {
    ManualMember[] members = joined(2);
    AtomicBoolean isBroken = new AtomicBoolean(true);
    reports(members[0]).openWhileLeading(() -> {
      if (isBroken.get()) {
        throw new IllegalStateException("injected failure");
      }
      return () -> events.add("closed");
    });
    ManualMember.advance(SOON, members);
    assertThat(reports(members[0]).isLeader()).isFalse();
    reports(members[1]).campaign();
    ManualMember.advance(SOON, members);
    assertThat(reports(members[1]).isLeader()).isTrue();
    isBroken.set(false);
    ManualMember.advance(LEASE.multipliedBy(2), members);
    reports(members[1]).resign();
    assertThat(timeUntilLeads(members[0], members)).isLessThan(SOON);
    reports(members[0]).resign();
    assertThat(events).containsExactly("closed");
  }

  @Test
  void a_leader_service_that_keeps_failing_to_open_is_a_health_issue_until_it_opens() {
    ManualMember n1 = joined(1)[0];
    AtomicBoolean isBroken = new AtomicBoolean(true);
    reports(n1).openWhileLeading(() -> {
      if (isBroken.get()) {
        throw new IllegalStateException("no printer");
      }
      return () -> {};
    });
    for (long steps = LEASE.multipliedBy(4).dividedBy(SOON); steps > 0; steps--) {
      n1.advance(SOON);
      assertThat(n1.driver().health().complaints()).containsExactly(new Complaint(Complaint.Code.JOB_FAILED,
          "the job of election reports threw, so this member gave up leadership: "
              + "java.lang.IllegalStateException: no printer"));
    }
    isBroken.set(false);
    n1.advance(LEASE.multipliedBy(2));
    assertThat(reports(n1).isLeader()).isTrue();
    assertThat(n1.driver().health().complaints()).isEmpty();
  }

  @Test
  void a_leader_whose_listener_throws_in_gained_gives_up_the_term_and_campaigns_again_after_a_lease() {
    ManualMember n1 = joined(1)[0];
    reports(n1).listen(listener("n1", events));
    reports(n1).listen(new ElectionListener() {
      @Override
      public void gained(long term) {
        if (term == 1) {
          throw new IllegalStateException("no printer");
        }
      }
    });
    reports(n1).campaign();

    ManualMember.advanceInSteps(STEP, LEASE.dividedBy(2), n1);
    assertThat(events).containsExactly("n1 gained 1", "n1 lost 1");
    assertThat(n1.driver().health().complaints()).containsExactly(new Complaint(Complaint.Code.JOB_FAILED,
        "the listener of election reports threw, so this member gave up leadership: "
            + "java.lang.IllegalStateException: no printer"));

    ManualMember.advanceInSteps(STEP, LEASE, n1);
    assertThat(events).containsExactly("n1 gained 1", "n1 lost 1", "n1 gained 2");
  }

  @Test
  void a_listener_that_is_removed_during_a_term_gets_lost_once_and_the_member_still_leads() {
    ManualMember n1 = campaigning(1)[0];
    ElectionListener removed = listener("removed", events);
    reports(n1).listen(removed);

    reports(n1).removeListener(removed);
    reports(n1).removeListener(removed);
    n1.advance(SOON);
    assertThat(reports(n1).isLeader()).isTrue();
    reports(n1).resign();
    reports(n1).campaign();
    ManualMember.advanceInSteps(STEP, SOON, n1);

    assertThat(events).containsExactly("n1 gained 1", "removed gained 1", "removed lost 1", "n1 lost 1", "n1 gained 2");
  }

  @Test
  void a_listener_that_is_removed_before_a_term_gets_no_callback() {
    ManualMember n1 = joined(1)[0];
    ElectionListener removed = listener("removed", events);
    reports(n1).listen(removed);

    reports(n1).removeListener(removed);
    reports(n1).campaign();
    n1.advance(SOON);

    assertThat(reports(n1).isLeader()).isTrue();
    assertThat(events).isEmpty();
  }

  @Test
  void a_listener_that_removes_itself_in_gained_gets_lost_after_that_callback_has_returned() {
    ManualMember n1 = campaigning(1)[0];

    reports(n1).listen(new ElectionListener() {
      @Override
      public void gained(long term) {
        reports(n1).removeListener(this);
        events.add("gained returns");
      }

      @Override
      public void lost(long term) {
        events.add("lost");
      }
    });

    assertThat(events).containsExactly("n1 gained 1", "gained returns", "lost");
  }

  @Test
  void resigning_closes_leader_services_and_they_do_not_reopen_in_later_terms() {
    ManualMember n1 = joined(1)[0];
    for (int i = 1; i <= 3; i++) {
      String service = "service " + i;
      reports(n1).openWhileLeading(() -> {
        events.add(service);
        return () -> events.add(service + " closed");
      });
      n1.advance(SOON);
      reports(n1).resign();
      n1.advance(SOON);
    }
    assertThat(events).containsExactly("service 1", "service 1 closed", "service 2", "service 2 closed", "service 3",
        "service 3 closed");
  }

  @Test
  void closing_a_member_cancels_its_campaigns_and_notifies_listeners_of_lost_leadership() {
    ManualMember[] members = campaigning(2);
    CompletableFuture<Long> campaign = reports(members[1]).campaign();
    members[1].driver().close();
    members[0].driver().close();
    assertThat(campaign).isCancelled();
    assertThat(events).containsExactly("n1 gained 1", "n1 lost 1");
    assertThat(reports(members[0]).isLeader()).isFalse();
    assertThat(reports(members[0]).campaign()).isCancelled();
  }
}
