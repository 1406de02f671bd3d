package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.FUTURES_COMPLETE;
import static dev.rollcall.tools.history.Guarantee.FUTURES_TELL_THE_TRUTH;
import static dev.rollcall.tools.history.Guarantee.LAST_REQUEST_WINS;
import static dev.rollcall.tools.history.Guarantee.NOTHING_LEFT_BEHIND;
import static dev.rollcall.tools.simulate.scenario.WorkKind.JOB;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LEADER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LOCK;
import static dev.rollcall.tools.simulate.scenario.WorkKind.SERVICE;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER_ON_EXECUTOR;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.CONFLICT_COMMITS;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_COMMITTED;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_COMMITTED_LATER;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_NOT_COMMITTED;

import dev.rollcall.ActorRefusedException;
import dev.rollcall.store.OutcomeUnknownException;
import java.util.concurrent.CancellationException;

/** Scenarios for requests and their futures. */
final class RequestScenarios extends Script {

  @Checks(LAST_REQUEST_WINS)
  void requests_for_an_actor_take_effect_in_call_order() {
    // The host is the primary, which reads before it deactivates, unless another member has joined first.
    either(() -> {}, this::gateway);
    ScriptedMember host = member();
    either(() -> {}, () -> host.take("x"));

    either(() -> host.activate("x"), () -> host.place("x"));
    host.deactivate("x");
    either(() -> settle(not(host.owns("x"))), () -> {
      host.activate("x");
      settle(host.works("x"));
    }, () -> {
      host.place("x");
      settle(host.works("x"));
    });
  }

  @Checks(LAST_REQUEST_WINS)
  void a_deactivation_waits_for_all_earlier_placements() {
    gateway();
    ScriptedMember n2 = member();

    n2.place("x");
    passRoundTrips(oneOf(1, 2, 3));
    Call<?> second = n2.place("x");
    await(n2.deactivate("x").succeeds());
    expect(second.succeeds());
    settle(not(n2.owns("x")));
  }

  @Checks(LAST_REQUEST_WINS)
  void cancelling_one_campaign_does_not_withdraw_another() {
    ScriptedMember n1 = member(LEADER);
    ScriptedMember n2 = member(oneOf(LEADER, JOB));
    n1.take("x");
    n2.request("x");

    n2.call("campaign(x)", api -> api.election("x").campaign()).cancel();
    n1.resign("x");
    await(n2.works("x"));
  }

  @Checks(NOTHING_LEFT_BEHIND)
  void a_term_that_is_won_during_a_leave_is_released_before_the_actors_have_stopped() {
    ScriptedMember n1 = member(WORKER);
    n1.take("actor");
    n1.block("stop actor");
    n1.inject(oneOf(UNKNOWN_COMMITTED, UNKNOWN_COMMITTED_LATER));
    n1.campaign("x");
    passRoundTrips(oneOf(1, 2, 3));

    n1.leave();
    passRoundTrips(2);
    n1.heal();
    pass(SOON);
    expect(not(n1.owns("x")));
  }

  @Checks(LAST_REQUEST_WINS)
  void a_move_follows_an_earlier_request_and_precedes_a_later_one() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    either(() -> {}, () -> leaveAndJoin(n2), () -> failDuringAnArrival(n2, n1));

    n1.activate("x");
    Call<?> move = n1.move("x", n2);
    passRoundTrips(oneOf(0, 4));
    either(() -> n1.activate("x"), () -> n1.place("x"), () -> n1.deactivate("x"));
    settle(move.succeeds().and(n2.works("x")));
  }

  /** The incarnation ends before the member learns that it has activated an actor that was moved to it. */
  private void failDuringAnArrival(ScriptedMember member, ScriptedMember other) {
    other.take("earlier");
    member.holdNextReply("reply");
    other.move("earlier", member);
    await(member.saw("reply"));
    failAndRejoin(member);
    member.unblock("reply");
  }

  @Checks(LAST_REQUEST_WINS)
  void the_last_of_campaign_and_resign_wins() {
    ScriptedMember n1 = member(oneOf(LEADER, JOB, SERVICE));
    int gap = oneOf(0, 1, 3, 6);

    n1.request("x");
    passRoundTrips(gap);
    n1.resign("x");
    n1.request("x");
    settle(n1.works("x"));
    n1.resign("x");
    n1.request("x");
    passRoundTrips(gap);
    n1.resign("x");
    settle(not(n1.owns("x")));
  }

  @Checks({LAST_REQUEST_WINS, NOTHING_LEFT_BEHIND})
  void a_release_undoes_a_request_whose_outcome_is_unknown() {
    ScriptedMember n1 = member(oneOf(WORKER, LEADER, LOCK));
    n1.inject(oneOf(UNKNOWN_COMMITTED, UNKNOWN_NOT_COMMITTED, UNKNOWN_COMMITTED_LATER));

    n1.request("x");
    passRoundTrips(oneOf(2, 5));
    n1.release("x");
    pass(MOMENT);
    n1.heal();
    settle(not(n1.owns("x")));
  }

  @Checks(FUTURES_TELL_THE_TRUTH)
  void a_future_succeeds_only_if_the_request_was_applied() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    either(() -> {}, () -> n1.inject(UNKNOWN_COMMITTED), () -> n1.inject(UNKNOWN_COMMITTED_LATER));

    await(n1.activate("x").returns(1L));
    expect(n1.owns("x"));
    await(n2.activate("x").fails(ActorRefusedException.class));
    await(n2.deactivate("x").fails(ActorRefusedException.class));
    await(n2.move("x", n1).fails(ActorRefusedException.class));
    n1.heal();
    await(n1.move("x", n2).succeeds());
    expect(n2.owns("x"));
    await(n2.deactivate("x").succeeds());
    expect(not(n2.owns("x")));
    await(n1.campaign("election").returns(1L));
    expect(n1.owns("election"));
    await(n1.resign("election").succeeds());
    expect(not(n1.owns("election")));
  }

  @Checks(FUTURES_TELL_THE_TRUTH)
  void a_refused_request_is_not_applied_later() {
    ScriptedMember n1 = member();
    either(n1::cut, () -> n1.inject(CONFLICT_COMMITS));

    await(n1.activate("x").fails(ActorRefusedException.class), RECOVERY);
    n1.heal();
    keep(not(n1.owns("x")), LEASE);
  }

  @Checks({FUTURES_TELL_THE_TRUTH, NOTHING_LEFT_BEHIND})
  void a_request_whose_reply_is_lost_in_an_outage_has_an_unknown_outcome() {
    ScriptedMember n1 = member(oneOf(WORKER, WORKER_ON_EXECUTOR));

    n1.cutAtCommitOf(n1.owns("x"));
    await((oneOf(false, true) ? n1.place("x") : n1.activate("x")).fails(OutcomeUnknownException.class), RECOVERY);
    n1.heal();
    await(n1.works("x"), LEASE);
    n1.cutAtCommitOf(not(n1.owns("x")));
    await(n1.deactivate("x").fails(OutcomeUnknownException.class), RECOVERY);
  }

  @Checks(NOTHING_LEFT_BEHIND)
  void a_release_is_retried_until_the_store_is_back() {
    ScriptedMember n1 = member(oneOf(WORKER, LEADER, LOCK));
    n1.take("x");
    either(n1::cut, () -> n1.inject(UNKNOWN_NOT_COMMITTED));

    n1.release("x");
    pass(oneOf(SOON, FAILOVER));
    n1.heal();
    await(not(n1.owns("x")), LEASE);
  }

  @Checks(NOTHING_LEFT_BEHIND)
  void a_cancelled_campaign_leaves_no_leader_behind() {
    ScriptedMember n1 = member();
    either(() -> {}, () -> {
      await(n1.campaign("x").succeeds());
      await(n1.resign("x").succeeds());
    });
    Call<?> campaign = n1.campaign("x");
    passRoundTrips(oneOf(0, 1, 2));

    settle(campaign.cancel() ? not(n1.owns("x")) : n1.owns("x"));
  }

  @Checks(FUTURES_COMPLETE)
  void a_campaign_waits_for_the_leader_and_then_completes() {
    ScriptedMember n1 = member(LEADER);
    ScriptedMember n2 = member(LEADER);
    boolean hasLed = oneOf(false, true);
    if (hasLed) {
      n2.take("x");
      await(n2.resign("x").succeeds());
    }
    n1.take("x");
    await(n1.campaign("x").succeeds(), AT_ONCE);
    if (hasLed) {
      n2.evict();
      await(not(n2.isInView()), LEASE.plus(SOON));
      pass(MOMENT);
      n2.join();
    }
    n2.listen("x");
    Call<?> campaign = n2.campaign("x");
    keep(not(campaign.isDone()).and(not(n2.saw("gained"))), SOON);

    either(() -> n1.resign("x"), n1::leave, n1::crash, () -> n2.resign("x"), n2::close, n2::evict);
    await(campaign.isDone(), FAILOVER);
  }

  @Checks(FUTURES_COMPLETE)
  void requests_complete_although_the_member_stops() {
    ScriptedMember n1 = member(WORKER);
    ScriptedMember n2 = member(WORKER);
    n1.take("moved", "deactivated", "stopping");
    either(() -> {}, () -> n1.block("stop stopping"));
    n1.move("moved", n2);
    n1.deactivate("deactivated");
    n1.activate("activated");
    n1.place("placed");
    passRoundTrips(oneOf(0, 1, 3));

    either(n1::leave, n1::close);
    pass(SOON);
    n1.activate("late");
    n1.move("stopping", n2);
    pass(MOMENT);
    n1.unblockAll();
    n1.join();
    await(allCallsAreDone(), LEASE);
  }

  @Checks(FUTURES_COMPLETE)
  void close_cancels_a_request_that_waits_for_a_retry() {
    ScriptedMember n1 = member();
    n1.cut();
    Call<?> request = oneOf(false, true) ? n1.place("x") : n1.activate("x");
    // The first attempt fails at once. Backoffs are random, so a longer wait could use up all the others.
    pass(AT_ONCE);

    await(n1.close().succeeds(), LEASE);
    expect(request.fails(CancellationException.class));
  }

  @Checks(FUTURES_COMPLETE)
  void a_callback_can_wait_for_a_stop_that_is_queued_behind_it() {
    ScriptedMember n1 = singleThreadedMember();
    n1.take("x");
    n1.on("start y", () -> n1.deactivate("x").future().get());

    n1.take("y");
    await(not(n1.owns("x")));
  }

  /** Expects a lasting state once all requests have completed. */
  private void settle(Condition state) {
    pass(SOON);
    keep(allCallsAreDone().and(state), POLL);
  }
}
