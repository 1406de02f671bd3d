package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.DRAIN_TIMEOUT_RELEASES;
import static dev.rollcall.tools.history.Guarantee.LAST_REQUEST_WINS;
import static dev.rollcall.tools.history.Guarantee.NOTHING_LEFT_BEHIND;
import static dev.rollcall.tools.history.Guarantee.NO_LOCK_IS_LEFT_BEHIND;
import static dev.rollcall.tools.history.Guarantee.PLACEMENT_FOLLOWS_STRATEGY;
import static dev.rollcall.tools.simulate.scenario.WorkKind.JOB;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LEADER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LOCK;
import static dev.rollcall.tools.simulate.scenario.WorkKind.SERVICE;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER_ON_EXECUTOR;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_COMMITTED;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_COMMITTED_LATER;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_NOT_COMMITTED;

import dev.rollcall.LeastLoaded;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Scenarios in which a request coincides with a retry, a planned move, or earlier work of its member. */
final class InterferenceScenarios extends Script {
  /** A transaction reads only the front of a wait queue. A holder and its waiters fill it with this many members. */
  private static final int MEMBERS_AT_THE_FRONT = 17;

  @Checks(NOTHING_LEFT_BEHIND)
  void a_request_that_fails_in_an_outage_does_not_replace_a_pending_release() {
    ScriptedMember n1 = member(oneOf(WORKER, WORKER_ON_EXECUTOR));
    n1.take("x");
    n1.cut();
    n1.deactivate("x");

    either(() -> n1.activate("x"), () -> n1.place("x"), () -> n1.deactivate("x"));
    await(allCallsAreDone(), RECOVERY.multipliedBy(2));
    n1.heal();
    await(not(n1.owns("x")), LEASE);
  }

  @Checks(LAST_REQUEST_WINS)
  void a_release_that_is_still_retried_does_not_undo_a_later_request() {
    ScriptedMember n1 = member();
    either(() -> n1.take("x"), () -> n1.activate("x"));
    n1.cutAtCommitOf(n1.owns("x"));
    await(n1.deactivate("x").isDone(), RECOVERY);

    n1.heal();
    Call<?> request = oneOf(true, false) ? n1.place("x") : n1.activate("x");
    await(request.isDone(), RECOVERY);
    pass(LEASE);
    expect(request.succeeds().holds() ? n1.works("x") : not(n1.owns("x")));
  }

  @Checks(NOTHING_LEFT_BEHIND)
  void an_acquisition_whose_reply_is_lost_is_resolved_after_a_long_outage() {
    ScriptedMember n1 = member(oneOf(WORKER, WORKER_ON_EXECUTOR, LEADER, LOCK));
    n1.cutAtCommitOf(n1.owns("x"));
    n1.request("x");

    pass(RECOVERY.multipliedBy(2));
    n1.heal();
    await(n1.works("x"), RECOVERY);
  }

  @Checks(LAST_REQUEST_WINS)
  void a_request_prevails_over_a_move_that_rebalancing_has_planned() {
    ScriptedMember n1 = memberWithStrategy();
    await(n1.place("x").succeeds().and(n1.place("y").succeeds()));
    n1.block("choose among [n1, n2]");
    ScriptedMember n2 = member();
    await(n1.saw("choose among [n1, n2]"), LEASE.multipliedBy(10));

    List.of("x", "y").forEach(oneOf(false, true) ? n1::deactivate : n1::activate);
    await(allCallsAreDone());
    n1.unblockAll();
    keep(not(n2.owns("x")).and(not(n2.owns("y"))), POLL);
  }

  @Checks(LAST_REQUEST_WINS)
  void a_deactivation_waits_for_a_placement_although_another_is_cancelled() {
    ScriptedMember n1 = memberWithStrategy();
    n1.block("choose among [n1]");
    Call<?> cancelled = n1.place("x");
    n1.place("x");
    Call<?> deactivation = n1.deactivate("x");

    cancelled.cancel();
    pass(MOMENT);
    n1.unblockAll();
    await(deactivation.succeeds());
    keep(not(n1.owns("x")), SOON);
  }

  @Checks(DRAIN_TIMEOUT_RELEASES)
  void a_member_does_not_take_a_name_back_while_its_overdue_work_still_runs() {
    ScriptedMember n1 = member(oneOf(LEADER, JOB, SERVICE));
    ScriptedMember n2 = member(n1.kind());
    n1.block("stop x");
    n1.take("x");
    n1.mayOverlapAfter(DRAIN_TIMEOUT);
    n1.release("x");
    n1.request("x");

    pass(DRAIN_TIMEOUT.plus(SOON));
    n2.take("x");
  }

  @Checks(NOTHING_LEFT_BEHIND)
  void an_actor_that_is_moved_back_to_its_overdue_work_runs_elsewhere() {
    ScriptedMember n1 = member(oneOf(WORKER, WORKER_ON_EXECUTOR));
    ScriptedMember n2 = member();
    n1.block("stop x");
    n1.take("x");
    n1.mayOverlapAfter(DRAIN_TIMEOUT);
    n1.move("x", n2);
    await(n2.works("x"), DRAIN_TIMEOUT.plus(SOON));

    await(n2.move("x", n1).succeeds());

    await(n2.saw(2, "start x"), DRAIN_TIMEOUT.plus(LEASE));
  }

  @Checks(PLACEMENT_FOLLOWS_STRATEGY)
  void a_host_refuses_actors_across_a_rejoin_until_its_hung_starts_have_ended() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member(WORKER);
    // The last two starts stay queued, and the end of the incarnation cancels them.
    for (int i = 0; i < Purpose.OPEN.quota() + 2; i++) {
      n2.block("start a" + i);
      n2.throwIn("start a" + i);
      await(n2.activate("a" + i).succeeds());
    }
    await(n2.isFailingHost(), LEASE.plus(SOON));

    failAndRejoin(n2);

    await(n1.place("during").succeeds());
    expect(n1.owns("during"));
    n2.unblockAll();
    pass(LEASE.multipliedBy(10));
    n1.place("trial");
    await(n2.works("trial"));
  }

  @Checks(NO_LOCK_IS_LEFT_BEHIND)
  void a_waiter_that_gives_up_leaves_no_entry_in_a_long_queue_whatever_became_of_its_commits() {
    List<ScriptedMember> front = Stream.generate(this::member).limit(MEMBERS_AT_THE_FRONT).toList();
    front.get(0).take(LOCK, "other");
    List<LockCaller> ahead = new ArrayList<>();
    for (ScriptedMember member : front) {
      ahead.add(member.lock("x").acquire());
      passRoundTrips(6);
    }
    // A member's first wait sets a watch, which refreshes its read version. Only later waits can read stale data.
    ScriptedMember last = member(LOCK);
    last.request("other");

    for (ScheduledAction fault : List.of(UNKNOWN_NOT_COMMITTED, UNKNOWN_COMMITTED, UNKNOWN_COMMITTED_LATER)) {
      pass(SOON);
      last.inject(fault);
      LockCaller waiter = last.lock("x").acquire();
      passRoundTrips(4);
      last.heal();
      pass(MOMENT);
      waiter.close();
    }
    pass(SOON);
    ahead.forEach(LockCaller::close);
    pass(SOON);
    await(front.get(0).lock("x").tryAcquire().holds());
  }

  /** Returns a member that rebalances, and whose placement strategy is a callback such as "choose among [n1]". */
  private ScriptedMember memberWithStrategy() {
    AtomicReference<ScriptedMember> host = new AtomicReference<>();
    ScriptedMember member = member(WORKER, builder -> builder.rebalance(true).placement((actors, loads) -> {
      host.get().callback("choose among " + loads.keySet());
      return new LeastLoaded().choose(actors, loads);
    }));
    host.set(member);
    return member;
  }
}
