package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.FREE_LOCK_IS_GRANTED;
import static dev.rollcall.tools.simulate.scenario.WorkKind.JOB;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LEADER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER_ON_EXECUTOR;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.CONFLICT_COMMITS;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_NOT_COMMITTED;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipConfig;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** Scenarios for a lock's timeout of zero, and for how long the close of a lock waits. */
final class FreeLockScenarios extends ClusterScript {
  private static final Duration STEP_TIMEOUT = MembershipConfig.DEFAULT.stepTimeout();

  @Checks(FREE_LOCK_IS_GRANTED)
  void a_timeout_of_zero_or_less_gets_a_free_lock() {
    await(member().lock("x").acquire(oneOf(Duration.ZERO, LEASE.negated())).holds(), MOMENT);
  }

  @Checks(FREE_LOCK_IS_GRANTED)
  void a_timeout_of_zero_does_not_wait_for_the_holder() {
    ScriptedMember n1 = member();
    ScriptedMember trying = oneOf(n1, member());
    await(n1.lock("x").acquire().holds());

    await(trying.lock("x").acquire(Duration.ZERO).fails(TimeoutException.class), MOMENT);
  }

  @Checks(FREE_LOCK_IS_GRANTED)
  void a_timeout_of_zero_without_a_decision_times_out() {
    ScriptedMember n1 = member();
    either(n1::cut, () -> n1.inject(CONFLICT_COMMITS));

    await(n1.lock("x").acquire(Duration.ZERO).fails(TimeoutException.class), LEASE.plus(AT_ONCE));
  }

  @Checks(FREE_LOCK_IS_GRANTED)
  void another_member_finds_the_lock_free_when_its_close_has_returned() {
    WorkKind caller = oneOf(WORKER, WORKER_ON_EXECUTOR, LEADER, JOB);
    ScriptedMember n1 = member(caller);
    ScriptedMember n2 = member();
    Held held = acquired(n1);
    n1.on("start work", () -> close(n1, held));

    n1.request("work");
    await(n1.saw("closed"));
    expect(not(n1.owns("x")));
    await(n2.lock("x").tryAcquire().holds(), MOMENT);
  }

  @Checks(FREE_LOCK_IS_GRANTED)
  void the_close_of_a_lock_waits_through_a_retry_and_an_interrupt() {
    ScriptedMember n1 = member();
    Held held = acquired(n1);
    n1.inject(oneOf(CONFLICT_COMMITS, UNKNOWN_NOT_COMMITTED));
    after(roundTrips(4), n1::heal);

    await(n1.onThread("close x on an interrupted thread", () -> {
      Thread.currentThread().interrupt();
      held.close();
      return Thread.interrupted();
    }).returns(true), STEP_TIMEOUT);
    expect(not(n1.owns("x")));
  }

  @Checks(FREE_LOCK_IS_GRANTED)
  void the_close_of_a_lock_waits_for_a_step_timeout_at_most_and_not_without_a_lease() {
    ScriptedMember n1 = member();
    Held held = acquired(n1);
    n1.cut();
    boolean hasLease = oneOf(true, false);
    if (!hasLease) {
      await(n1.saw("leaseLost"), LEASE);
    }

    n1.threads().start("close x", () -> close(n1, held));
    awaitAt(n1.saw("closed"), now().plus(hasLease ? STEP_TIMEOUT : Duration.ZERO), AT_ONCE);
    n1.heal();
    await(not(n1.owns("x")), LEASE);
  }

  @Checks(FREE_LOCK_IS_GRANTED)
  void a_close_of_a_lock_that_is_waiting_returns_when_the_lease_expires() {
    ScriptedMember n1 = member();
    Held held = acquired(n1);
    n1.cut();
    await(new Condition("the lease of n1 ends well within a step timeout",
        () -> n1.api().leaseLeft().compareTo(STEP_TIMEOUT.dividedBy(2)) <= 0), LEASE);

    n1.threads().start("close x", () -> close(n1, held));
    await(n1.saw("leaseLost"), LEASE);
    await(n1.saw("closed"), AT_ONCE);
  }

  @Checks(FREE_LOCK_IS_GRANTED)
  void the_close_of_an_asynchronous_lock_does_not_wait() {
    ScriptedMember n1 = member();
    Call<Held> request = n1.call("lock(x).acquireAsync()", api -> api.lock("x").acquireAsync());
    await(request.succeeds());

    n1.threads().start("close x", () -> close(n1, request.future().join()));
    await(n1.saw("closed"), AT_ONCE);
  }

  @Checks(FREE_LOCK_IS_GRANTED)
  void the_close_of_a_lock_blocks_no_thread_of_steps_or_transactions() {
    CompletableFuture<Void> inStep = new CompletableFuture<>();
    CompletableFuture<Void> inLockTransaction = new CompletableFuture<>();
    CompletableFuture<Void> inRequest = new CompletableFuture<>();
    ScriptedMember n1 = member(WORKER, builder -> builder.metrics(new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        if (action.equals("PrimaryResign")) {
          inStep.complete(null);
        }
      }

      @Override
      public void lockRequested(String lock, String result, Duration waited) {
        if (lock.equals("other")) {
          inLockTransaction.complete(null);
        }
      }
    }));
    Held held = acquired(n1);
    CompletableFuture<Void> trigger = oneOf(inStep, inLockTransaction, inRequest);
    n1.call("close x", api -> trigger.thenRun(() -> {
      n1.callback("closing");
      close(n1, held);
    }));

    n1.resign();
    n1.call("lock(other).acquireAsync()", api -> api.lock("other").acquireAsync().thenAccept(Held::close));
    n1.call("locate(a)", api -> api.actors().locate(ActorId.of("a")).thenRun(() -> inRequest.complete(null)));
    await(n1.saw("closing"));
    await(n1.saw("closed"), AT_ONCE);
    await(not(n1.owns("x")));
  }

  private Held acquired(ScriptedMember member) {
    run().declare("x", WorkKind.LOCK);
    Call<Held> request = member.onThread("lock(x).acquire()", () -> member.api().lock("x").acquire());
    await(request.succeeds());
    return request.future().join();
  }

  private static void close(ScriptedMember member, Held held) {
    held.close();
    member.callback("closed");
  }
}
