package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.EVERY_WAITER_IS_SERVED;
import static dev.rollcall.tools.history.Guarantee.FIRST_COME_FIRST_SERVED;
import static dev.rollcall.tools.history.Guarantee.LOSS_IS_TOLD;
import static dev.rollcall.tools.history.Guarantee.NO_LOCK_IS_LEFT_BEHIND;
import static dev.rollcall.tools.history.Guarantee.NO_PROCESS_STARVES;
import static dev.rollcall.tools.history.Guarantee.NO_THREAD_OVERTAKES;
import static dev.rollcall.tools.history.Guarantee.NO_TRY_GETS_A_STALE_ANSWER;
import static dev.rollcall.tools.history.Guarantee.NO_TRY_WAITS_FOR_THE_HOLDER;
import static dev.rollcall.tools.history.Guarantee.ONE_THREAD_HOLDS;
import static dev.rollcall.tools.history.Guarantee.ONLY_THE_HOLDERS_FENCE_PASSES;
import static dev.rollcall.tools.history.Guarantee.WAITERS_KEEP_THEIR_PLACE;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LOCK;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.CONFLICT_COMMITS;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.LOSE_WATCHES;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.NODE_PAUSE;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_COMMITTED;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_COMMITTED_LATER;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_NOT_COMMITTED;

import dev.rollcall.ClusterLock;
import dev.rollcall.store.StoreUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** Scenarios for what locks guarantee beyond elections. */
final class LockScenarios extends Script {
  /** How long a member keeps its place in a queue after its last caller has given up. */
  private static final Duration GRACE_PERIOD = ScenarioRun.SETTINGS.electionSlot().multipliedBy(5);

  @Checks({ONE_THREAD_HOLDS, ONLY_THE_HOLDERS_FENCE_PASSES})
  void the_next_thread_waits_until_the_holder_has_closed_even_a_lost_lock() {
    ScriptedMember n1 = member();
    LockCaller first = holder(n1);
    LockCaller second = n1.lock("x").acquire();
    n1.block("stop x");

    either(first::close, n1::cut);
    await(n1.saw("stop x"), LEASE);
    n1.mayOverlapAfter(DRAIN_TIMEOUT);
    n1.heal();
    pass(oneOf(SOON, DRAIN_TIMEOUT.plus(SOON)));
    n1.unblock("stop x");
    await(second.holds(), LEASE);
  }

  @Checks(ONE_THREAD_HOLDS)
  void closing_a_handle_again_does_not_release_the_next_acquisition() {
    ScriptedMember n1 = member();

    await(n1.onThread("acquire, close, acquire, and close the first handle again", () -> {
      ClusterLock.Held first = n1.api().lock("x").acquire();
      // A waiter keeps the lock in use. Otherwise the member forgets it, and the two handles share no state.
      n1.api().lock("x").acquireAsync().thenAccept(ClusterLock.Held::close);
      first.close();
      n1.api().lock("x").acquire();
      first.close();
      return first.isHeld();
    }).returns(false));
    LockCaller other = n1.lock("x").acquire(SOON);
    await(other.fails(TimeoutException.class), LEASE);
    n1.crash();
  }

  @Checks(ONLY_THE_HOLDERS_FENCE_PASSES)
  void each_holder_fences_off_the_earlier_ones() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    LockCaller first = holder(n1);
    LockCaller second = waiter(n1);
    first.close();
    await(second.holds());
    either(() -> {}, () -> {
      await(n2.leave().succeeds());
      n2.join();
      // The member's thread has yet to process the join.
      await(n2.call("lock(y).acquireAsync()", api -> api.lock("y").acquireAsync().thenAccept(ClusterLock.Held::close))
          .succeeds());
    });
    LockCaller third = n2.lock("x").acquire();

    either(second::close, n1::pause, n1::leave);
    await(third.holds(), FAILOVER);
  }

  @Checks(LOSS_IS_TOLD)
  void the_holder_is_notified_when_the_lease_expires() {
    ScriptedMember n1 = member();
    LockCaller holder = holder(n1);
    n1.block("leaseLost");

    either(n1::cut, n1::stallStore);
    await(not(n1.hasLease()), FAILOVER);
    await(holder.isNotified(), AT_ONCE);
  }

  @Checks(LOSS_IS_TOLD)
  void only_the_current_holder_is_notified_when_the_member_stops() {
    ScriptedMember n1 = member(WORKER);
    n1.take("actor");
    n1.block("stop actor");
    LockCaller former = holder(n1);
    former.close();
    LockCaller holder = holder(n1);
    LockCaller waiter = n1.lock("x").acquire();
    pass(MOMENT);

    either(n1::leave, n1::close);
    await(holder.isNotified().and(waiter.fails(IllegalStateException.class)), MOMENT);
    expect(not(former.isNotified()));
  }

  @Checks(NO_LOCK_IS_LEFT_BEHIND)
  void a_caller_that_gives_up_around_its_turn_leaks_nothing() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    LockCaller holder = holder(n1);
    Duration patience = MOMENT.plus(roundTrips(oneOf(-2, 2, 4, 5, 6, 8)));
    LockCaller caller = n2.lock("x");
    either(() -> caller.acquire(patience), () -> after(patience, caller.acquire()::close),
        () -> after(patience, caller.acquireAsync()::close));

    pass(MOMENT);
    holder.close();
    await(caller.isAnswered());
    caller.close();
    pass(SOON);
    expect(not(n2.owns("x")));
    await(n1.lock("x").tryAcquire().holds());
  }

  @Checks(NO_LOCK_IS_LEFT_BEHIND)
  void a_future_that_times_out_between_the_grant_and_its_delivery_leaks_nothing() {
    ScriptedMember n1 = member();
    n1.blockElectionThreads();
    CompletableFuture<ClusterLock.Held> request = n1.api().lock("x").acquireAsync();
    Call<?> call = n1.call("lock(x).acquireAsync()", api -> request);
    LockCaller next = waiter(n1);
    expect(n1.owns("x").and(not(call.isDone())));

    // These are the effects of orTimeout and completeOnTimeout, which use real time.
    either(() -> request.completeExceptionally(new TimeoutException()), () -> request.complete(null));
    n1.unblockAll();
    await(next.holds());
  }

  @Checks(NO_THREAD_OVERTAKES)
  void threads_acquire_in_call_order() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    LockCaller holder = holder(oneOf(n1, n2));
    List<LockCaller> callers = new ArrayList<>(List.of(n1.lock("x").acquireAsync(), n1.lock("x").acquire(RECOVERY),
        n1.lock("x").acquireAsync(), n1.lock("x").acquire()));
    pass(MOMENT);
    either(() -> {}, () -> callers.remove(0).close(), () -> callers.remove(1).close());

    holder.close();
    callers.add(n1.lock("x").acquire());
    serveInOrder(callers, SOON);
  }

  @Checks(FIRST_COME_FIRST_SERVED)
  void members_acquire_in_the_order_of_their_arrival() {
    ScriptedMember n1 = member(LOCK);
    List<ScriptedMember> waiters = new ArrayList<>(List.of(member(), member(), member()));
    Collections.rotate(waiters, oneOf(0, 1, 2));
    LockCaller holder = holder(n1);
    n1.take("y", "z");
    List<LockCaller> callers = waiters.stream().map(this::waiter).toList();

    either(holder::close, n1::leave, n1::close, n1::crash);
    serveInOrder(callers, FAILOVER);
  }

  @Checks(WAITERS_KEEP_THEIR_PLACE)
  void a_waiter_keeps_its_place_while_its_lease_is_valid() {
    LockCaller holder = holder(member());
    ScriptedMember n2 = member();
    List<LockCaller> callers = List.of(waiter(n2), waiter(member()));
    pass(oneOf(Duration.ZERO, FAILOVER));

    either(n2::cut, n2::pause, () -> n2.inject(CONFLICT_COMMITS), () -> n2.inject(LOSE_WATCHES));
    holder.close();
    pass(LEASE.dividedBy(2));
    n2.heal();
    serveInOrder(callers, LEASE);
  }

  @Checks(WAITERS_KEEP_THEIR_PLACE)
  void a_member_that_retries_after_a_timeout_keeps_its_place() {
    LockCaller holder = holder(member());
    ScriptedMember n2 = member();
    ScriptedMember n3 = member();
    LockCaller impatient = n2.lock("x").acquire(SOON);
    pass(MOMENT);
    LockCaller later = waiter(n3);

    await(impatient.fails(TimeoutException.class));
    either(() -> {}, () -> {
      // The first grace period would end early in the second one.
      await(n2.lock("x").acquire(GRACE_PERIOD.minus(roundTrips(1))).fails(TimeoutException.class));
    });
    passRoundTrips(6);
    LockCaller retry = waiter(n2);
    holder.close();
    serveInOrder(List.of(retry, later), SOON);
  }

  @Checks(NO_PROCESS_STARVES)
  void a_member_goes_to_the_end_of_the_queue_after_its_turn() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    List<LockCaller> ofN1 = List.of(holder(n1), waiter(n1), waiter(n1));
    List<LockCaller> ofN2 = List.of(waiter(n2), waiter(n2));

    serveInOrder(List.of(ofN1.get(0), ofN2.get(0), ofN1.get(1), ofN2.get(1), ofN1.get(2)), SOON);
  }

  @Checks(NO_TRY_WAITS_FOR_THE_HOLDER)
  void a_try_for_a_held_lock_is_answered_at_once() {
    ScriptedMember n1 = member();
    ScriptedMember trying = oneOf(n1, member());
    holder(n1);
    either(() -> {}, () -> waiter(trying));

    await(trying.lock("x").tryAcquire().findsItBusy(), MOMENT);
  }

  @Checks(NO_TRY_GETS_A_STALE_ANSWER)
  void a_try_is_not_answered_by_a_read_that_began_before_it() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    LockCaller holder = holder(n1);
    n2.inject(NODE_PAUSE, oneOf(2, 3, 4, 5, 6));
    n2.lock("x").tryAcquire();
    pass(MOMENT);
    holder.close();
    await(not(n1.owns("x")));

    n2.heal();
    n2.lock("x").tryAcquire();
    await(n2.works("x"), MOMENT);
  }

  @Checks(NO_TRY_GETS_A_STALE_ANSWER)
  void a_try_after_a_release_gets_the_lock() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    LockCaller holder = holder(n1);
    await(n2.lock("x").tryAcquire().findsItBusy());

    holder.close();
    await(not(n1.owns("x")));
    passRoundTrips(oneOf(0, 3));
    await(n2.lock("x").tryAcquire().holds(), MOMENT);
  }

  @Checks(NO_TRY_GETS_A_STALE_ANSWER)
  void a_try_without_a_decision_does_not_call_a_free_lock_busy() {
    ScriptedMember n1 = member();
    either(n1::cut, n1::stallStore, () -> n1.inject(CONFLICT_COMMITS));
    pass(oneOf(Duration.ZERO, FAILOVER));

    await(n1.lock("x").tryAcquire().fails(StoreUnavailableException.class), FAILOVER);
  }

  @Checks(NO_TRY_GETS_A_STALE_ANSWER)
  void a_try_without_a_lease_fails_at_once_even_for_the_former_holder() {
    ScriptedMember n1 = member();
    String tried = oneOf("x", "other");

    Call<?> attempt = n1.onThread("acquire x, lose it, and try " + tried, () -> {
      try (ClusterLock.Held held = n1.api().lock("x").acquire()) {
        n1.cut();
        n1.threads().join(held.lost().toCompletableFuture());
        return n1.api().lock(tried).tryAcquire();
      }
    });
    await(not(n1.hasLease()), FAILOVER);
    await(attempt.fails(StoreUnavailableException.class), AT_ONCE);
  }

  @Checks(EVERY_WAITER_IS_SERVED)
  void a_waiter_is_served_although_the_one_ahead_is_gone() {
    LockCaller holder = holder(member());
    ScriptedMember n2 = member();
    LockCaller ahead = waiter(n2);
    LockCaller behind = waiter(member());
    boolean isGraceful = oneOf(true, false);

    if (isGraceful) {
      either(ahead::close, n2::leave, n2::close);
    } else {
      either(n2::crash, n2::cut, n2::pause);
    }
    holder.close();
    await(behind.holds(), isGraceful ? SOON : FAILOVER);
  }

  @Checks(EVERY_WAITER_IS_SERVED)
  void a_wait_outlasts_an_outage_and_a_rejoin() {
    LockCaller holder = holder(member());
    ScriptedMember n2 = member();
    LockCaller waiter = waiter(n2);

    either(n2::cut, n2::pause);
    holder.close();
    await(not(oneOf(n2.hasLease(), n2.isInView())), RECOVERY);
    n2.heal();
    await(waiter.holds(), RECOVERY);
  }

  @Checks(EVERY_WAITER_IS_SERVED)
  void a_member_that_waits_for_many_locks_is_woken_for_each() {
    ScriptedMember n1 = member(LOCK);
    ScriptedMember n2 = member(LOCK);
    String[] locks = "a b c d e f g h i j k l".split(" ");
    n1.take(locks);
    n2.request(locks);
    pass(SOON);
    either(() -> {}, () -> failAndRejoin(n2));

    for (String lock : locks) {
      n1.release(lock);
      await(n2.works(lock), MOMENT);
    }
  }

  @Checks(EVERY_WAITER_IS_SERVED)
  void an_enqueue_with_an_unknown_outcome_leaves_no_second_entry() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    LockCaller holder = holder(n1);
    n2.inject(oneOf(UNKNOWN_COMMITTED, UNKNOWN_COMMITTED_LATER, UNKNOWN_NOT_COMMITTED));
    LockCaller unsure = waiter(n2);
    n2.heal();
    pass(SOON);

    serveInOrder(List.of(holder, unsure, waiter(n1)), MOMENT);
  }

  private LockCaller holder(ScriptedMember member) {
    LockCaller caller = member.lock("x").acquire(LEASE);
    await(caller.holds());
    return caller;
  }

  /** Returns a caller whose request has had the time to reach the store. */
  private LockCaller waiter(ScriptedMember member) {
    LockCaller caller = member.lock("x").acquire();
    pass(MOMENT);
    return caller;
  }

  /** A caller that overtakes is not asked to close, so the one whose turn it was never gets the lock. */
  private void serveInOrder(List<LockCaller> callers, Duration eachWithin) {
    for (LockCaller caller : callers) {
      await(caller.holds(), eachWithin);
      pass(MOMENT);
      caller.close();
    }
  }
}
