package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.CALLBACKS_ALTERNATE;
import static dev.rollcall.tools.history.Guarantee.FUTURES_COMPLETE;
import static dev.rollcall.tools.history.Guarantee.NOTHING_LEFT_BEHIND;
import static dev.rollcall.tools.history.Guarantee.NOTHING_OPENS_AFTER_LEAVE;
import static dev.rollcall.tools.history.Guarantee.NOTHING_STARTS_AFTER_CLOSE;
import static dev.rollcall.tools.history.Guarantee.STARTS_ONLY_UNDER_LEASE;
import static dev.rollcall.tools.simulate.scenario.WorkKind.JOB;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LEADER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.SERVICE;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER_ON_EXECUTOR;

import dev.rollcall.runtime.dispatch.Purpose;
import java.time.Duration;

/** Scenarios for when start and stop callbacks are invoked, and when they are not. */
final class CallbackScenarios extends Script {

  @Checks(CALLBACKS_ALTERNATE)
  void a_name_does_not_start_again_beside_its_earlier_work() {
    ScriptedMember n1 = member(oneOf(WORKER, WORKER_ON_EXECUTOR, LEADER, JOB, SERVICE));
    String slowCallback = oneOf("start x", "stop x");
    n1.block(slowCallback);
    n1.take("x");

    n1.mayOverlapAfter(DRAIN_TIMEOUT);
    n1.release("x");
    n1.request("x");
    pass(oneOf(MOMENT, DRAIN_TIMEOUT.plus(SOON)));
    n1.unblock(slowCallback);
    await(n1.saw("start x", "stop x", "start x"), LEASE);
  }

  @Checks({CALLBACKS_ALTERNATE, NOTHING_LEFT_BEHIND})
  void a_start_that_throws_is_repeated_without_a_stop() {
    ScriptedMember n1 = member(oneOf(WORKER, WORKER_ON_EXECUTOR, JOB, SERVICE));
    int earlierStarts = oneOf(0, 1);
    if (earlierStarts == 0) {
      n1.throwIn("start x");
      n1.request("x");
    } else {
      n1.take("x");
      n1.throwIn("start x");
      n1.cut();
      expireAndRegain(n1);
    }

    await(n1.saw(earlierStarts + 2, "start x"), RECOVERY);
    expect(n1.saw(earlierStarts, "stop x"));
    n1.release("x");
    await(not(n1.owns("x")));
    n1.take("x");
  }

  @Checks(NOTHING_LEFT_BEHIND)
  void a_stop_that_throws_still_releases_the_name() {
    ScriptedMember n1 = member(oneOf(WORKER, WORKER_ON_EXECUTOR, LEADER, JOB, SERVICE));
    n1.take("x");
    n1.throwIn("stop x");

    n1.release("x");
    await(not(n1.owns("x")));
  }

  @Checks(STARTS_ONLY_UNDER_LEASE)
  void a_queued_start_waits_for_the_lease() {
    ScriptedMember n1 = memberWithQueuedStart(oneOf(WORKER, WORKER_ON_EXECUTOR, LEADER, JOB, SERVICE));

    n1.cut();
    await(not(n1.hasLease()), FAILOVER);
    either(() -> {
      n1.unblockAll();
      pass(SOON);
      n1.heal();
    }, () -> {
      // The cancelled start is still queued, ahead of the next one.
      expireAndRegain(n1);
      n1.unblockAll();
    });
    await(n1.works("x"), LEASE);
  }

  @Checks(FUTURES_COMPLETE)
  void a_blocked_lease_event_does_not_delay_the_release_of_an_actor() {
    ScriptedMember n1 = member(oneOf(WORKER, WORKER_ON_EXECUTOR));
    n1.take("x");
    n1.block(oneOf("leaseLost", "leaseRegained"));
    n1.cut();
    expireAndRegain(n1);

    await(n1.deactivate("x").succeeds());
  }

  @Checks(NOTHING_LEFT_BEHIND)
  void a_leader_whose_listener_throws_gives_up_the_term() {
    ScriptedMember n1 = member(LEADER);
    ScriptedMember n2 = member(LEADER);
    n1.block("start x");
    n1.throwIn("start x");
    n1.take("x");
    n2.request("x");

    n1.unblock("start x");
    await(n1.saw("stop x").and(n2.works("x")));
    n2.resign("x");
    await(n1.saw(2, "start x"), RECOVERY);
  }

  @Checks(CALLBACKS_ALTERNATE)
  void a_start_that_outlasts_a_leave_is_stopped_when_it_returns() {
    ScriptedMember n1 = member(oneOf(WORKER, WORKER_ON_EXECUTOR));
    n1.block("start x");
    n1.take("x");
    n1.mayOverlapAfter(DRAIN_TIMEOUT);

    n1.leave();
    pass(DRAIN_TIMEOUT.plus(LEASE));
    n1.unblock("start x");
    await(n1.saw("stop x").and(n1.saw("left n1")));
  }

  @Checks(CALLBACKS_ALTERNATE)
  void every_worker_of_a_leaving_member_closes_although_one_blocks_their_executor() {
    ScriptedMember n1 = singleThreadedMember();
    n1.block(oneOf("start slow", "stop slow"));
    n1.take("x", "slow");
    n1.mayOverlapAfter(DRAIN_TIMEOUT);

    n1.leave();
    pass(oneOf(SOON, DRAIN_TIMEOUT.plus(SOON)));
    n1.unblockAll();
    await(n1.saw("stop x").and(n1.saw("stop slow")).and(n1.saw("left n1")));
  }

  @Checks(NOTHING_STARTS_AFTER_CLOSE)
  void close_cancels_a_queued_start() {
    ScriptedMember n1 = memberWithQueuedStart(oneOf(WORKER, WORKER_ON_EXECUTOR, LEADER, JOB, SERVICE));

    Call<?> close = n1.close();
    either(() -> pass(MOMENT), () -> await(close.succeeds(), LEASE));
    n1.unblockAll();
    keep(not(n1.saw("start x")), SOON);
  }

  @Checks({NOTHING_STARTS_AFTER_CLOSE, FUTURES_COMPLETE})
  void close_stops_what_has_started_and_ends_all_requests() {
    ScriptedMember n1 = member(oneOf(WorkKind.values()));
    n1.take("running");
    n1.request("racing");
    passRoundTrips(oneOf(0, 1, 2));

    await(n1.close().succeeds());
    expect(n1.saw("stop running"));
    n1.request("late");
    keep(not(n1.saw("start late")), SOON);
  }

  @Checks(NOTHING_OPENS_AFTER_LEAVE)
  void leave_cancels_a_worker_that_has_not_begun_to_open() {
    ScriptedMember n1 = memberWithQueuedStart(WORKER);
    await(n1.activate("y").succeeds());
    ScriptedMember n2 = member(WORKER);
    either(() -> {}, () -> {
      n1.stallStore();
      pass(POLL);
    });

    n1.leave();
    pass(oneOf(Duration.ZERO, MOMENT));
    n1.unblockAll();
    n1.heal();
    await(n2.works("x").and(not(n1.isInView())), LEASE);

    // The cancelled starts do not count as hung.
    joined(n1);
    keep(not(n1.isFailingHost()), LEASE.plus(SOON));
  }

  /** Returns a member that has acquired "x", whose start is queued behind blocked callbacks. */
  private ScriptedMember memberWithQueuedStart(WorkKind kind) {
    ScriptedMember member = kind == WORKER_ON_EXECUTOR ? singleThreadedMember() : member(kind);
    if (kind.isActor()) {
      for (int i = kind == WORKER ? Purpose.OPEN.quota() : 1; i > 0; i--) {
        member.block("start other" + i);
        member.take("other" + i);
      }
    } else {
      either(member::blockElectionThreads, () -> {
        member.block("gained");
        member.listen("x");
      });
    }
    member.request("x");
    await(member.owns("x"));
    keep(not(member.saw("start x")), MOMENT);
    return member;
  }
}
