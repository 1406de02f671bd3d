package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.CLOSED_MEMBER_FAILS_OVER;
import static dev.rollcall.tools.history.Guarantee.CLOSE_RELEASES_ELECTIONS;
import static dev.rollcall.tools.history.Guarantee.DRAIN_TIMEOUT_RELEASES;
import static dev.rollcall.tools.history.Guarantee.EXPIRY_UNBLOCKS_OTHERS;
import static dev.rollcall.tools.history.Guarantee.SELF_WAIT_RELEASES;
import static dev.rollcall.tools.history.Guarantee.START_TIMEOUT_RELEASES;
import static dev.rollcall.tools.history.Guarantee.TERM_ENDS_IN_ORDER;
import static dev.rollcall.tools.history.Guarantee.WORKS_ONLY_WHILE_PLACED;
import static dev.rollcall.tools.simulate.scenario.WorkKind.JOB;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LEADER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LOCK;
import static dev.rollcall.tools.simulate.scenario.WorkKind.SERVICE;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER_ON_EXECUTOR;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.CONFLICT_COMMITS;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_NOT_COMMITTED;

import dev.rollcall.Election;
import java.time.Duration;

/** Scenarios for mutual exclusion, its five exceptions, and the end of a term. */
final class HandoverScenarios extends Script {

  @Checks(WORKS_ONLY_WHILE_PLACED)
  void a_handover_waits_for_the_work() {
    WorkKind kind = oneOf(WorkKind.values());
    String slowCallback = oneOf("start x", "stop x");
    ScriptedMember n1 = member(kind);
    either(() -> {}, () -> stopBeforeTheDrainTimeout(n1), () -> leaveWithoutAnotherHost(n1));
    ScriptedMember n2 = member(kind);
    n1.block(slowCallback);
    n1.take("x");
    n2.request("x");

    either(() -> n1.handOver("x", n2), n1::leave);
    keep(n1.owns("x"), DRAIN_TIMEOUT.minus(SOON));
    n1.unblock(slowCallback);
    await(n2.works("x"));
  }

  /** The timeout of this drain would pass during the next one. */
  private void stopBeforeTheDrainTimeout(ScriptedMember member) {
    member.take("x");
    member.release("x");
    await(not(member.owns("x")));
    pass(DRAIN_TIMEOUT.dividedBy(2));
  }

  /** The handover of this leave has ended when "x" stops, and a queued join follows at once. */
  private void leaveWithoutAnotherHost(ScriptedMember member) {
    member.take(WORKER, "other");
    member.take("x");
    member.block("stop x");
    member.leave();
    Call<?> join = member.join();
    pass(SOON);
    member.unblock("stop x");
    await(join.succeeds());
    pass(SOON);
    member.release("x");
    await(not(member.owns("x")));
  }

  @Checks(WORKS_ONLY_WHILE_PLACED)
  void a_leave_waits_for_the_last_of_several_works() {
    ScriptedMember n1 = member(WORKER, builder -> builder.leaveOnClose(DRAIN_TIMEOUT));
    member(WORKER);
    n1.take("actor");
    n1.take(JOB, "job");
    n1.take(LOCK, "lock");
    String last = oneOf("stop actor", "stop job", "stop lock");
    n1.block(last);

    either(n1::leave, n1::close);
    keep(n1.isInView(), LEASE.plus(SOON));
    n1.unblock(last);
    await(not(n1.isInView()));
  }

  @Checks(EXPIRY_UNBLOCKS_OTHERS)
  void others_do_not_wait_for_work_whose_lease_has_expired() {
    WorkKind kind = oneOf(WorkKind.values());
    ScriptedMember n1 = member(kind);
    ScriptedMember n2 = member(kind);
    n1.take("x");
    n2.request("x");
    n1.block("stop x");

    either(n1::cut, n1::pause);
    await(n2.works("x"), kind.isActor() ? RECOVERY : FAILOVER);
    n1.heal();
    await(n1.saw("stop x"), RECOVERY);
  }

  @Checks(DRAIN_TIMEOUT_RELEASES)
  void work_that_outlasts_the_drain_timeout_is_given_up() {
    WorkKind kind = oneOf(WORKER, WORKER_ON_EXECUTOR, LEADER, JOB, SERVICE);
    ScriptedMember n1 = member(kind);
    ScriptedMember n2 = member(kind);
    n1.take("x");
    n2.request("x");
    n1.block("stop x");

    n1.mayOverlapAfter(DRAIN_TIMEOUT);
    either(() -> n1.handOver("x", n2), n1::leave);
    await(n2.works("x"), DRAIN_TIMEOUT.plus(POLL).plus(SOON));
  }

  @Checks(DRAIN_TIMEOUT_RELEASES)
  void work_that_hangs_after_an_expiry_is_given_up() {
    WorkKind kind = oneOf(WORKER, JOB, LOCK);
    ScriptedMember n1 = member(kind);
    n1.take("x");
    n1.block("stop x");
    n1.cut();
    await(n1.saw("stop x"), LEASE);

    n1.mayOverlapAfter(DRAIN_TIMEOUT);
    n1.heal();
    await(not(n1.owns("x")), DRAIN_TIMEOUT.plus(SOON));
  }

  @Checks(START_TIMEOUT_RELEASES)
  void a_start_that_times_out_is_given_up_and_stopped_when_it_returns() {
    WorkKind kind = oneOf(WORKER, WORKER_ON_EXECUTOR);
    ScriptedMember n1 = member(kind);
    ScriptedMember n2 = member(kind, builder -> builder.startTimeout(LEASE));
    either(() -> {}, () -> {
      // The timeout of this start would pass during the next one.
      n2.take("x");
      await(n2.deactivate("x").succeeds());
      pass(LEASE.dividedBy(2));
    });
    n2.block("start x");
    n2.take("x");

    n2.mayOverlapAfter(LEASE);
    await(not(n2.owns("x")), LEASE.plus(SOON));
    await(n1.works("x"), RECOVERY);
    n2.unblock("start x");
    await(not(n2.works("x")), AT_ONCE);
  }

  @Checks(WORKS_ONLY_WHILE_PLACED)
  void a_start_has_no_timeout_by_default() {
    ScriptedMember n1 = member(oneOf(WORKER, WORKER_ON_EXECUTOR));
    either(() -> {}, () -> {
      n1.take("earlier");
      pass(LEASE);
      // Two starts that hang make a host refuse other actors, but only after a lease, and only until they end.
      n1.block("start y");
      await(n1.activate("y").succeeds());
    });
    n1.block("start x");
    n1.activate("x");

    keep(not(n1.isFailingHost()), LEASE.minus(SOON));
    keep(n1.owns("x"), DRAIN_TIMEOUT.multipliedBy(4));
    n1.unblockAll();
    await(not(n1.isFailingHost()));
  }

  @Checks(SELF_WAIT_RELEASES)
  void a_callback_can_wait_for_the_release_of_its_own_actor() {
    ScriptedMember n1 = member(oneOf(WORKER, WORKER_ON_EXECUTOR));
    ScriptedMember n2 = member();
    boolean moves = oneOf(false, true);
    n1.on("start x", () -> (moves ? n1.move("x", n2) : n1.deactivate("x")).future().get());

    n1.mayOverlapAfter(Duration.ZERO);
    n1.activate("x");
    await(n1.saw("start x", "stop x").and(not(n1.owns("x"))));
  }

  @Checks(CLOSED_MEMBER_FAILS_OVER)
  void work_that_outlasts_close_keeps_its_name_until_the_lease_expires() {
    WorkKind kind = oneOf(WorkKind.values());
    ScriptedMember n1 = member(kind);
    ScriptedMember n2 = member(kind);
    n1.take("x");
    n2.request("x");
    n1.block("stop x");

    await(n1.close().succeeds(), LEASE.plus(AT_ONCE));
    await(n2.works("x"), RECOVERY);
  }

  @Checks(TERM_ENDS_IN_ORDER)
  void a_term_ends_with_interrupts_then_lost_then_services_then_jobs() {
    ScriptedMember n1 = member(LEADER);
    n1.take("x");
    Election election = n1.api().election("x");
    election.whileLeading(() -> n1.job("first job"));
    election.openWhileLeading(() -> () -> n1.callback("close service"));
    election.whileLeading(() -> n1.job("second job"));
    n1.listen("x");
    await(n1.saw("first job").and(n1.saw("second job")));
    n1.block("lost", "first job interrupted", "second job interrupted");

    either(() -> n1.resign("x"), n1::leave, n1::close, n1::cut);
    await(n1.saw("lost"), LEASE);
    await(n1.saw("first job interrupted").and(n1.saw("second job interrupted")), AT_ONCE);
    expect(not(n1.saw("close service")));
    n1.heal();
    n1.unblock("lost");
    await(n1.saw("close service"), AT_ONCE);
    n1.unblock(oneOf("first job interrupted", "second job interrupted"));
    keep(n1.owns("x").and(n1.saw(1, "start x")), SOON);
  }

  @Checks(CLOSE_RELEASES_ELECTIONS)
  void close_releases_each_election_when_its_work_has_ended() {
    WorkKind kind = oneOf(LEADER, JOB, SERVICE, LOCK);
    ScriptedMember n1 = member(kind);
    ScriptedMember n2 = member(kind);
    n1.take("quick", "slow");
    n2.request("quick", "slow");
    n1.block("stop slow");

    n1.close();
    await(n2.works("quick"));
    pass(oneOf(Duration.ZERO, LEASE.dividedBy(2)));
    n1.unblock("stop slow");
    await(n2.works("slow"));
  }

  @Checks(CLOSE_RELEASES_ELECTIONS)
  void the_process_can_exit_as_soon_as_close_has_returned() {
    ScriptedMember n1 = member(oneOf(LEADER, JOB, SERVICE, LOCK));
    n1.take("x");
    Call<?> close = n1.close();
    either(() -> {}, () -> {
      n1.inject(UNKNOWN_NOT_COMMITTED);
      pass(MOMENT);
      n1.heal();
    });

    await(close.succeeds());
    expect(not(n1.owns("x")));
  }

  @Checks(CLOSE_RELEASES_ELECTIONS)
  void close_from_a_job_or_callback_releases_its_election() {
    WorkKind kind = oneOf(LEADER, JOB, SERVICE);
    Duration leaveOnClose = oneOf(Duration.ZERO, DRAIN_TIMEOUT);
    ScriptedMember n1 = leaveOnClose.isZero() ? member(kind) : member(kind, each -> each.leaveOnClose(leaveOnClose));
    ScriptedMember n2 = member(kind);
    n1.on("start x", n1::closeHere);
    n1.take("x");

    n2.request("x");
    await(n2.works("x"));
  }

  @Checks(CLOSE_RELEASES_ELECTIONS)
  void close_from_a_job_or_callback_returns_when_the_other_elections_are_released() {
    ScriptedMember n1 = member(oneOf(WORKER, LEADER, JOB));
    n1.take(LEADER, "other");
    n1.on("start x", () -> {
      n1.closeHere();
      n1.callback("close() returns");
    });

    n1.request("x");
    await(n1.saw("close() returns"));
    expect(not(n1.owns("other")));
  }

  @Checks(CLOSE_RELEASES_ELECTIONS)
  void a_release_after_close_is_retried_after_a_conflict() {
    WorkKind kind = oneOf(LEADER, JOB, LOCK);
    ScriptedMember n1 = member(kind);
    ScriptedMember n2 = member(kind);
    n1.take("x");
    n2.request("x");
    n1.block("stop x");
    await(n1.close().succeeds(), LEASE);

    n1.inject(CONFLICT_COMMITS);
    n1.unblock("stop x");
    await(hasOccurred(CONFLICT_COMMITS));
    n1.heal();
    await(n2.works("x"), MOMENT);
  }
}
