package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.CLOSE_LEAVES;
import static dev.rollcall.tools.history.Guarantee.CLOSE_WAITS_FOR_OTHER_WORK;
import static dev.rollcall.tools.history.Guarantee.EVERY_CALLER_LEAVES;
import static dev.rollcall.tools.history.Guarantee.NOTHING_STARTS_AFTER_CLOSE;
import static dev.rollcall.tools.simulate.scenario.WorkKind.JOB;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LEADER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LOCK;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.tools.simulate.cluster.BuilderOption;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Scenarios for {@code close()} without {@code leaveOnClose}. In the other scenarios, that option is zero. */
final class CloseScenarios extends ClusterScript {
  @Checks(CLOSE_LEAVES)
  void close_hands_over_the_work_and_leaves() {
    WorkKind kind = oneOf(WorkKind.values());
    ScriptedMember n1 = closing(kind);
    ScriptedMember n2 = member(kind);
    n1.take("x");
    n2.request("x");

    await(n1.close().succeeds());
    expect(not(n1.isInView()).and(n1.saw("stop x", "left n1")).and(not(n1.saw("leaseLost"))));
    await(n2.works("x"), MOMENT);
  }

  @Checks(CLOSE_LEAVES)
  void close_completes_a_leave_that_is_in_progress() {
    ScriptedMember n1 = closing(WORKER);
    n1.leave();
    passRoundTrips(oneOf(1, 2, 3, 4, 5, 6));

    await(n1.close().succeeds());
    expect(not(n1.isInView()));
  }

  @Checks(CLOSE_LEAVES)
  void close_leaves_after_the_drain_timeout_if_the_drain_hook_hangs() {
    ScriptedMember n1 = closing(WORKER, builder -> builder.drain(CompletableFuture::new));

    awaitAt(n1.close().succeeds(), now().plus(DRAIN_TIMEOUT), MOMENT);
    expect(not(n1.isInView()));
  }

  @Checks(CLOSE_LEAVES)
  void close_gives_up_half_a_lease_after_the_drain_timeout() {
    ScriptedMember n1 = closing(WORKER);
    Runnable repair = damage(Keys::primary);

    awaitAt(n1.close().succeeds(), now().plus(DRAIN_TIMEOUT).plus(LEASE.dividedBy(2)), MOMENT);
    repair.run();
    expect(n1.isInView());
  }

  @Checks(CLOSE_LEAVES)
  void the_leave_of_close_ends_with_the_lease() {
    ScriptedMember n1 = closing(WORKER);
    n1.take("x");
    n1.cut();
    either(() -> {}, () -> await(not(n1.hasLease()), LEASE));

    Call<?> close = n1.close();
    await(not(n1.hasLease()), LEASE);
    await(close.succeeds(), MOMENT);
  }

  @Checks(CLOSE_LEAVES)
  void the_leave_of_close_outlasts_a_short_outage() {
    ScriptedMember n1 = closing(WORKER);
    n1.cut();
    Call<?> close = n1.close();
    pass(SOON);

    n1.heal();
    await(close.succeeds(), LEASE);
    expect(not(n1.isInView()));
  }

  @Checks({EVERY_CALLER_LEAVES, CLOSE_WAITS_FOR_OTHER_WORK, NOTHING_STARTS_AFTER_CLOSE})
  void every_caller_waits_for_the_other_work_and_leaves() {
    ScriptedMember n1 = closing(WORKER);
    ScriptedMember n2 = member(WORKER);
    WorkKind other = oneOf(WORKER, JOB);
    n1.take(other, "other");
    n2.request(other, "other");
    n1.block("stop other");

    closeFromAnyCaller(n1);
    await(n1.saw("stop other"));
    keep(not(n1.saw("close() returns")), SOON);
    n1.unblock("stop other");

    await(n1.saw("close() returns"));
    expect(not(n1.owns("other")));
    n1.request(LEADER, "late");
    await(not(n1.isInView()).and(n2.works("other")));
  }

  private void closeFromAnyCaller(ScriptedMember member) {
    Runnable close = () -> closeAndReturn(member);
    either(() -> member.threads().start("close()", close),
        () -> {
          member.on("primaryLost n1", close::run);
          member.resign();
        },
        () -> member.call("locate(), then close()", api -> api.actors().locate(ActorId.of("x")).thenRun(close)),
        () -> closeInStart(member, WORKER), () -> closeInStop(member, WORKER),
        () -> closeInStart(member, LEADER), () -> closeInStop(member, LEADER),
        () -> closeInStart(member, JOB), () -> closeInStart(member, LOCK));
  }

  private static void closeInStart(ScriptedMember member, WorkKind kind) {
    member.on("start x", () -> closeAndReturn(member));
    member.request(kind, "x");
  }

  private static void closeInStop(ScriptedMember member, WorkKind kind) {
    member.take(kind, "x");
    member.on("stop x", () -> closeAndReturn(member));
    member.release("x");
  }

  @Checks({EVERY_CALLER_LEAVES, CLOSE_WAITS_FOR_OTHER_WORK})
  void a_second_close_joins_the_leave() {
    ScriptedMember n1 = closing(WORKER);
    n1.take("other");
    n1.take(oneOf(WORKER, LEADER, JOB, LOCK), "x");
    n1.block("stop other");
    n1.on("stop x", () -> closeAndReturn(n1));

    Call<?> first = n1.close();
    keep(not(first.isDone()).and(not(n1.saw("close() returns"))), SOON);
    n1.unblock("stop other");

    await(first.succeeds().and(n1.saw("close() returns")).and(not(n1.isInView())));
  }

  @Checks(NOTHING_STARTS_AFTER_CLOSE)
  void a_term_reaches_no_further_listener_after_one_has_closed_the_member() {
    ScriptedMember n1 = closing(LEADER);

    closeInStart(n1, LEADER);
    n1.listen("x");

    await(n1.saw("close() returns").and(not(n1.isInView())));
    expect(not(n1.saw("gained")));
  }

  @Checks(CLOSE_WAITS_FOR_OTHER_WORK)
  void a_holder_keeps_its_lock_until_the_other_work_has_stopped() {
    ScriptedMember n1 = closing(WORKER);
    n1.take("other");
    n1.block("stop other");

    closeInStart(n1, LOCK);
    await(n1.saw("stop other"));
    keep(n1.owns("x").and(not(n1.saw("close() returns"))), LEASE.plus(SOON));
    n1.unblock("stop other");

    await(n1.saw("close() returns"));
    expect(not(n1.isInView()));
  }

  @Checks({EVERY_CALLER_LEAVES, CLOSE_WAITS_FOR_OTHER_WORK})
  void a_callback_or_job_waits_for_a_lease_and_the_leave_follows() {
    ScriptedMember n1 = closing(WORKER);
    n1.take("other");
    n1.block("stop other");

    closeInStart(n1, oneOf(WORKER, LEADER, JOB));
    await(n1.saw("start x"));
    awaitAt(n1.saw("close() returns"), now().plus(LEASE).minus(AT_ONCE), MOMENT);
    keep(n1.isInView(), SOON);
    n1.unblock("stop other");

    await(not(n1.isInView()));
  }

  @Checks(CLOSE_WAITS_FOR_OTHER_WORK)
  void a_callback_or_job_returns_after_the_resignation_and_the_drain_hook() {
    CompletableFuture<Void> drained = new CompletableFuture<>();
    ScriptedMember n1 = closing(WORKER, builder -> builder.drain(() -> drained));

    closeInStart(n1, oneOf(WORKER, LEADER, JOB));
    await(n1.saw("primaryLost n1"));
    keep(not(n1.saw("close() returns")).and(not(n1.isPrimary())), LEASE.minus(SOON));
    drained.complete(null);

    await(n1.saw("close() returns"), MOMENT);
    await(not(n1.isInView()));
  }

  /** The member cannot know that this stage holds the lock for which it waits. */
  @Checks(EVERY_CALLER_LEAVES)
  void a_stage_with_an_asynchronous_lock_waits_for_a_lease_and_leaves() {
    ScriptedMember n1 = closing(WORKER);

    n1.call("acquireAsync(), then close()", api -> api.lock("y").acquireAsync().thenAccept(held -> {
      try (held) {
        closeAndReturn(n1);
      }
    }));

    await(n1.saw("close() returns").and(not(n1.isInView())), LEASE.plus(SOON));
  }

  @Checks(CLOSE_LEAVES)
  void a_thread_that_has_closed_its_lock_leaves() {
    ScriptedMember n1 = closing(WORKER);

    await(n1.onThread("acquire and close a lock, then close()", () -> {
      n1.api().lock("y").acquire().close();
      n1.closeHere();
      return null;
    }).succeeds());
    expect(not(n1.isInView()));
  }

  private ScriptedMember closing(WorkKind kind) {
    return closing(kind, builder -> {});
  }

  private ScriptedMember closing(WorkKind kind, Consumer<MemberBuilder> options) {
    run().fleet().keepDefault(BuilderOption.LEAVE_ON_CLOSE);
    return member(kind, options);
  }

  private static void closeAndReturn(ScriptedMember member) {
    member.closeHere();
    member.callback("close() returns");
  }
}
