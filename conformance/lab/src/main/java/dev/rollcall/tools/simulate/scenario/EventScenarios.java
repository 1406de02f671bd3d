package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.CHANGES_ARE_DELIVERED_ONCE;
import static dev.rollcall.tools.history.Guarantee.CHANGE_MATCHES_THE_STORE;
import static dev.rollcall.tools.history.Guarantee.DROPPED_EVENTS_ARE_COUNTED;
import static dev.rollcall.tools.history.Guarantee.EXPIRY_IS_PROMPT;
import static dev.rollcall.tools.history.Guarantee.HEALTH_ISSUES_ARE_REPORTED;
import static dev.rollcall.tools.history.Guarantee.LEASE_EVENTS_ALTERNATE;
import static dev.rollcall.tools.history.Guarantee.OBSERVER_GETS_EACH_CHANGE;
import static dev.rollcall.tools.history.Guarantee.PRIMARY_EVENTS_ALTERNATE;
import static dev.rollcall.tools.history.Guarantee.SLOW_LISTENER_KEEPS_LEASE;
import static dev.rollcall.tools.history.Guarantee.SUSPICION_IS_REPORTED;
import static dev.rollcall.tools.history.Guarantee.VIEW_PRECEDES_ITS_EVENTS;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.CONFLICT_COMMITS;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.FAIL_WATCHES;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.LOSE_WATCHES;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.NODE_PAUSE;

import dev.rollcall.ClusterObserver;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberHealth;
import dev.rollcall.protocol.schema.Keys;

/** Scenarios for the events of members and observers. The history compares each one with the store. */
final class EventScenarios extends Script {

  @Checks({CHANGES_ARE_DELIVERED_ONCE, VIEW_PRECEDES_ITS_EVENTS, CHANGE_MATCHES_THE_STORE})
  void a_member_gets_each_change_once_across_a_fault() {
    member();
    ScriptedMember n2 = member();

    either(() -> {}, n2::cut, n2::pause, () -> n2.inject(LOSE_WATCHES), () -> n2.inject(FAIL_WATCHES),
        () -> n2.block("viewChanged"), () -> n2.throwIn("viewChanged"));
    ScriptedMember n3 = member();
    await(n3.leave().succeeds());
    await(n3.join().succeeds());
    n3.crash();
    n2.heal();
    n2.unblockAll();
    await(n2.saw("joined n2", "joined n3", "left n3", "joined n3", "failed n3"), RECOVERY);
  }

  @Checks(CHANGES_ARE_DELIVERED_ONCE)
  void the_fastest_restart_is_a_failure_and_a_join() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();

    n2.crash();
    secondProcessOf(n2);
    await(n1.saw("joined n2", "failed n2", "joined n2"), RECOVERY);
  }

  @Checks({CHANGES_ARE_DELIVERED_ONCE, OBSERVER_GETS_EACH_CHANGE})
  void changes_that_are_missing_from_the_store_are_derived() {
    member();
    ScriptedMember n2 = member();
    ScriptedMember n3 = member();
    n2.openObserver();
    await(n2.saw("joined n3").and(n2.saw("observer: joined n3")), LEASE);

    n2.cut();
    await(n3.leave().succeeds());
    await(n3.join().succeeds());
    either(() -> {
      member();
      dropChangeLog();
    }, () -> {
      // The log goes on after its gap.
      dropChangeLog();
      member();
    });
    n2.heal();
    await(n2.saw("left n3", "joined n3").and(n2.saw(1, "joined n4")), FAILOVER);
    await(n2.saw("observer: left n3", "observer: joined n3").and(n2.saw(1, "observer: joined n4")), FAILOVER);
  }

  @Checks({CHANGE_MATCHES_THE_STORE, OBSERVER_GETS_EACH_CHANGE})
  void a_failure_that_is_missing_from_the_store_is_not_reported_as_a_leave() {
    member();
    ScriptedMember n2 = member();
    ScriptedMember router = outsider();
    router.openObserver();
    await(router.saw("observer: joined n2"));

    router.cut();
    n2.crash();
    await(not(n2.isInView()), RECOVERY);
    either(() -> {}, () -> await(secondProcessOf(n2).saw("joined n2"), RECOVERY));
    dropChangeLog();
    router.heal();
    await(router.saw("observer: failed n2"), RECOVERY);
  }

  @Checks(SUSPICION_IS_REPORTED)
  void a_silent_node_is_suspected_before_it_fails() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();

    either(n2::crash, n2::cut);
    keep(not(n1.saw("suspected n2")), LEASE.minus(POLL));
    await(n1.saw("suspected n2", "failed n2"), RECOVERY);
  }

  @Checks(PRIMARY_EVENTS_ALTERNATE)
  void a_primary_is_lost_before_the_next_is_elected() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    n2.openObserver();
    await(n2.saw("primaryElected n1").and(n2.saw("observer: primaryElected n1")));

    either(n1::resign, n1::leave, n1::close, n1::pause);
    await(n2.saw("primaryLost n1", "primaryElected n2"), RECOVERY);
    await(n2.saw("observer: primaryLost n1", "observer: primaryElected n2"), LEASE);
    n1.heal();
    await(n1.saw("primaryLost n1"), LEASE);
  }

  @Checks(PRIMARY_EVENTS_ALTERNATE)
  void a_former_primary_learns_of_its_successor_once() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    either(n1::pause, n1::suspend, n1::cut);
    await(n2.saw("primaryElected n2"), FAILOVER);

    n1.heal();
    // If its heartbeats conflict, the member reads the new primary before it has stepped down.
    either(() -> {}, () -> n1.inject(CONFLICT_COMMITS));
    either(() -> {}, n1::resign);
    pass(MOMENT);
    n1.heal();
    await(n1.saw("primaryLost n1", "primaryElected n2").and(n1.saw("leaseRegained")), LEASE);
    // A member that was marked as failed starts over without a primary.
    keep(not(n1.saw("primaryLost n2").and(not(n1.saw("failed n1")))), SOON);
  }

  @Checks(LEASE_EVENTS_ALTERNATE)
  void lease_events_alternate_across_a_leave_without_a_lease() {
    member();
    ScriptedMember n2 = member();
    either(n2::cut, () -> n2.inject(CONFLICT_COMMITS));
    await(oneOf(n2.saw("leaseLost"), not(n2.isInView())), RECOVERY);

    Call<?> leave = n2.leave();
    n2.heal();
    await(leave.succeeds(), LEASE);
    await(n2.join().succeeds(), RECOVERY);
    await(n2.saw("leaseLost", "leaseRegained"));
  }

  /** A member without work gets no query that would wake its timer. The history judges the time of each event. */
  @Checks(EXPIRY_IS_PROMPT)
  void a_store_that_stalls_delays_neither_the_first_expiry_nor_a_later_one() {
    ScriptedMember n1 = member();
    either(() -> {}, () -> interruptLease(n1, n1::pause), () -> interruptLease(n1, n1::suspend),
        () -> interruptLease(n1, n1::stallStore), () -> {
          await(n1.leave().succeeds());
          pass(LEASE);
          await(n1.join().succeeds());
        });

    interruptLease(n1, n1::stallStore);
  }

  private void interruptLease(ScriptedMember member, Runnable fault) {
    fault.run();
    await(not(member.hasLease()), FAILOVER);
    pass(POLL);
    member.heal();
    await(member.hasLease(), LEASE);
    pass(MOMENT);
  }

  @Checks(SLOW_LISTENER_KEEPS_LEASE)
  void a_blocked_listener_delays_no_heartbeat() {
    ScriptedMember n1 = member();
    String callback = oneOf("joined n2", "start x");
    n1.block(callback);

    n1.activate("x");
    member();
    await(n1.saw(callback), LEASE);
    keep(n1.hasLease(), FAILOVER);
  }

  @Checks(HEALTH_ISSUES_ARE_REPORTED)
  void an_eviction_is_reported_once() {
    member();
    ScriptedMember n2 = member();
    either(() -> {}, n2::cut);

    n2.evict();
    await(not(n2.isInView()), RECOVERY);
    n2.heal();
    await(n2.saw("evicted"), LEASE);
    keep(n2.saw(1, "evicted").and(not(n2.isInView())), LEASE);
  }

  @Checks(HEALTH_ISSUES_ARE_REPORTED)
  void a_process_learns_that_another_has_its_node_id() {
    ScriptedMember n1 = member();

    either(n1::cut, n1::pause);
    await(secondProcessOf(n1).saw("joined n1"), RECOVERY);
    n1.heal();
    await(n1.saw("superseded"), RECOVERY);
    keep(n1.saw(1, "superseded"), LEASE);
    MemberHealth health = n1.api().health();
    expect(new Condition("n1 needs a restart because it is superseded, and reports no lost commits",
        () -> health.needsRestart() && health.complainsOf(Code.SUPERSEDED)
            && !health.complainsOf(Code.STORE_LOST_COMMITS))
        .showing("its health", () -> health));
  }

  @Checks(HEALTH_ISSUES_ARE_REPORTED)
  void a_damaged_key_is_reported_once() {
    ScriptedMember n1 = member();
    n1.openObserver();
    Condition reportedOnce = n1.saw(1, "damaged").and(n1.saw(1, "observer: damaged"));

    Runnable repair = damage(Keys::primary);
    await(reportedOnce, FAILOVER);
    keep(reportedOnce, RECOVERY);
    repair.run();
  }

  @Checks(DROPPED_EVENTS_ARE_COUNTED)
  void a_listener_learns_how_many_events_it_missed() {
    ScriptedMember n1 = member();
    n1.fillListenerQueue();

    member();
    pass(LEASE);
    n1.unblockAll();
    await(n1.saw("missed 3"), AT_ONCE);
    member();
    await(n1.saw("joined n3"), LEASE);
  }

  @Checks(OBSERVER_GETS_EACH_CHANGE)
  void an_observer_gets_the_current_state_and_then_each_change() {
    member();
    ScriptedMember router = outsider();
    ClusterObserver observer = router.openObserver();
    await(router.saw("observer: joined n1", "observer: primaryElected n1"));

    either(router::cut, router::pause, () -> router.inject(LOSE_WATCHES), () -> router.inject(FAIL_WATCHES),
        () -> router.block("observer: viewChanged"), () -> router.throwIn("observer: viewChanged"));
    await(member().leave().succeeds());
    router.heal();
    router.unblockAll();
    await(router.saw("observer: joined n3", "observer: left n3"), RECOVERY);
    expect(new Condition("the observer lists one member", () -> observer.members().size() == 1));
  }

  @Checks(OBSERVER_GETS_EACH_CHANGE)
  void a_closed_observer_delivers_no_further_event() {
    ScriptedMember router = outsider();
    ClusterObserver observer = router.openObserver();
    router.on("observer: viewChanged", observer::close);

    member();
    await(router.saw("observer: viewChanged"));
    keep(not(router.saw("observer: joined n2")), SOON);
    router.crash();
  }

  @Checks(OBSERVER_GETS_EACH_CHANGE)
  void an_observer_loses_no_event_if_the_store_fails_during_a_read() {
    ScriptedMember n1 = member();
    ScriptedMember router = outsider();
    router.openObserver();
    pass(MOMENT);
    router.pause();
    member();
    await(n1.leave().succeeds());

    router.heal();
    router.inject(NODE_PAUSE, oneOf(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12));
    pass(LEASE); // The paused transaction times out.
    router.heal();
    await(router.saw("observer: joined n3", "observer: left n1", "observer: primaryElected n3"), RECOVERY);
  }
}
