package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.CLOSE_LEAVES;
import static dev.rollcall.tools.history.Guarantee.NOTHING_STARTS_AFTER_CLOSE;
import static dev.rollcall.tools.simulate.scenario.WorkKind.JOB;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LEADER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER_ON_EXECUTOR;

import dev.rollcall.ClusterLock;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.MemberBuilder;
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

  @Checks({CLOSE_LEAVES, NOTHING_STARTS_AFTER_CLOSE})
  void a_callback_or_job_closes_without_leaving() {
    ScriptedMember n1 = closing(oneOf(WORKER, WORKER_ON_EXECUTOR, LEADER, JOB));
    n1.on("start x", () -> closeAndReturn(n1));

    n1.request("x");
    await(n1.saw("close() returns"));
    expectClosedWithoutLeaving(n1);
  }

  @Checks({CLOSE_LEAVES, NOTHING_STARTS_AFTER_CLOSE})
  void the_holder_of_a_lock_closes_without_leaving() {
    ScriptedMember n1 = closing(WORKER);
    ClusterLock lock = n1.api().lock("y");
    Consumer<ClusterLock.Held> closeUnderLock = held -> {
      try (held) {
        closeAndReturn(n1);
      }
    };

    either(() -> n1.call("acquireAsync(), then close()", api -> lock.acquireAsync().thenAccept(closeUnderLock)),
        () -> n1.onThread("acquire(), then close()", () -> {
          closeUnderLock.accept(lock.acquire());
          return null;
        }));
    await(n1.saw("close() returns"), LEASE);
    expectClosedWithoutLeaving(n1);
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
    run().fleet().keepDefaultClose();
    return member(kind, options);
  }

  private static void closeAndReturn(ScriptedMember member) {
    member.closeHere();
    member.callback("close() returns");
  }

  private void expectClosedWithoutLeaving(ScriptedMember member) {
    member.request("late");
    keep(member.isStoredAs(NodeState.ACTIVE).and(not(member.saw("start late"))), SOON);
  }
}
