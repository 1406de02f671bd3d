package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.NO_SPLIT_BRAIN;
import static dev.rollcall.tools.history.Guarantee.RECOVERS_OR_NEEDS_RESTART;
import static dev.rollcall.tools.simulate.cluster.FaultyStore.ThrowPoint.AFTER_COMMIT;
import static dev.rollcall.tools.simulate.cluster.FaultyStore.ThrowPoint.BEFORE_COMMIT;
import static dev.rollcall.tools.simulate.cluster.FaultyStore.ThrowPoint.IN_READ;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.tools.simulate.cluster.FaultyStore.ThrowPoint;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Makes store calls throw exceptions and errors that the store's contract does not mention. */
abstract class ThrowingStoreScenarios extends ClusterScript {
  /** Starts the event while all calls of one kind throw, or only some, so that its later steps are hit too. */
  final void whileStoreThrows(List<ScriptedMember> members, Runnable event) {
    ThrowPoint where = oneOf(ThrowPoint.values());
    // A transaction has many reads.
    double rate = oneOf(1.0, where == IN_READ ? 0.04 : 0.4);
    members.forEach(member -> member.throwInStore(where, rate, error()));
    event.run();
    pass(LEASE);
    members.forEach(member -> member.throwInStore(where, rate, exception()));
    pass(LEASE);
    members.forEach(ScriptedMember::heal);
  }

  static Throwable error() {
    return new OutOfMemoryError("thrown by the scenario");
  }

  static Throwable exception() {
    return new UnsupportedOperationException("thrown by the scenario");
  }

  static Condition needsRestart(ScriptedMember member) {
    return new Condition(member + " needs a restart", () -> member.api().health().needsRestart());
  }

  static Condition haveRecovered(List<ScriptedMember> members) {
    return viewIs(members).and(primaryAmong(members)).and(new Condition(members + " are ready",
        () -> members.stream().allMatch(member -> member.api().health().isReady())));
  }

  static final class OfMembership extends ThrowingStoreScenarios {
    @Checks({NO_SPLIT_BRAIN, RECOVERS_OR_NEEDS_RESTART})
    void a_primary_gives_up_its_role_although_that_commit_throws() {
      List<ScriptedMember> all = members(2);
      ScriptedMember n1 = all.get(0);
      nextHeartbeat(n1);

      n1.throwInStore(oneOf(AFTER_COMMIT, BEFORE_COMMIT), 1, oneOf(error(), exception()));
      either(n1::resign, n1::leave);
      pass(SOON);
      n1.heal();

      await(all.get(1).isPrimary().and(allCallsAreDone()), LEASE);
    }

    @Checks(RECOVERS_OR_NEEDS_RESTART)
    void a_failover_and_a_leave_complete_after_store_calls_have_thrown() {
      List<ScriptedMember> all = members(3);

      whileStoreThrows(all, () -> {
        all.get(0).crash();
        all.get(1).leave();
      });

      await(haveRecovered(all.subList(2, 3)).and(allCallsAreDone()), RECOVERY);
    }

    @Checks(RECOVERS_OR_NEEDS_RESTART)
    void a_join_whose_store_calls_throw_completes_or_asks_for_a_restart() {
      ScriptedMember n1 = member();
      ScriptedMember n2 = outsider();
      Call<?> join = n2.join();
      either(() -> {}, () -> await(new Condition("n2 has begun to join", () -> n2.api().state().isAlive())));

      whileStoreThrows(List.of(n2), () -> after(SOON, () -> joinAndLeave(1)));

      await(join.isDone(), RECOVERY);
      if (needsRestart(n2).holds()) {
        n2.crash();
        await(haveRecovered(List.of(n1, secondProcessOf(n2))), RECOVERY);
      } else {
        await(haveRecovered(List.of(n1, n2)), RECOVERY);
      }
    }
  }

  static final class OfWork extends ThrowingStoreScenarios {
    private static final List<String> SHARDS = List.of("a", "b", "c", "d", "e", "f");

    @Checks(RECOVERS_OR_NEEDS_RESTART)
    void all_actors_run_after_store_calls_have_thrown_while_they_moved() {
      Consumer<MemberBuilder> shards =
          builder -> builder.requiredActors(SHARDS.stream().map(ActorId::of).toList()).rebalance(true);
      List<ScriptedMember> all = Stream.of(WorkKind.WORKER, WorkKind.WORKER_ON_EXECUTOR, WorkKind.WORKER)
          .map(kind -> member(kind, shards)).toList();
      ScriptedMember n1 = all.get(0);
      pass(POLL);

      whileStoreThrows(all, () -> either(() -> {}, n1::leave, n1::crash));

      // The old workers would satisfy the condition before a pending move has stopped them.
      pass(RECOVERY);
      SHARDS.forEach(shard -> await(runsAmong(all, shard)));
      expect(haveRecovered(all.stream().filter(member -> member.isInView().holds()).toList()));
    }

    @Checks(RECOVERS_OR_NEEDS_RESTART)
    void an_election_or_lock_is_handed_over_after_store_calls_have_thrown() {
      WorkKind kind = oneOf(WorkKind.SERVICE, WorkKind.LOCK);
      List<ScriptedMember> all = members(2);
      ScriptedMember n1 = all.get(0);
      n1.take(kind, "x");
      all.get(1).request(kind, "x");
      pass(MOMENT);

      whileStoreThrows(all, () -> either(() -> n1.release("x"), n1::leave, n1::crash));

      await(all.get(1).saw("start x").and(allCallsAreDone()), RECOVERY);
    }

    @Checks(RECOVERS_OR_NEEDS_RESTART)
    void a_member_needs_a_restart_if_a_full_heap_has_cost_it_the_outcome_of_a_commit() {
      WorkKind kind = oneOf(WorkKind.WORKER, WorkKind.LEADER);
      // Only the release may commit during the fault, because a simulated event loop does not survive this error.
      // So the fault lies between two heartbeats, and spares the primary, which also commits when it cleans up.
      gateway();
      ScriptedMember n2 = member(kind);
      n2.take("x");
      nextHeartbeat(n2);
      pass(MOMENT);

      Duration thrown = now();
      n2.throwInStore(oneOf(BEFORE_COMMIT, AFTER_COMMIT), 1, new FullHeapError());
      n2.release("x");
      passRoundTrips(6);
      n2.heal();

      awaitAt(needsRestart(n2), thrown.plus(LEASE.multipliedBy(4)), PROBING);
      n2.crash();
    }

    @Checks(RECOVERS_OR_NEEDS_RESTART)
    void neither_a_slow_callback_nor_an_outage_needs_a_restart_after_a_full_heap() {
      ScriptedMember n1 = member(WorkKind.WORKER);
      n1.take("running");
      n1.throwInStore(ThrowPoint.IN_BEGIN, 1, error());
      pass(POLL);
      n1.heal();

      either(n1::cut, () -> {
        n1.block("start slow");
        n1.take("slow");
      });

      keep(not(needsRestart(n1)), LEASE.multipliedBy(6));
    }

    /** On a full heap, the handler of an error fails too, for example when it logs the error. */
    private static final class FullHeapError extends OutOfMemoryError {
      private static final long serialVersionUID = 1L;

      @Override
      public StackTraceElement[] getStackTrace() {
        throw new OutOfMemoryError("thrown by the scenario");
      }
    }

    private static Condition runsAmong(List<ScriptedMember> members, String actor) {
      return new Condition(actor + " runs on one of " + members, () -> members.stream()
          .anyMatch(member -> member.isLive() && member.works(actor).and(member.reports(actor)).holds()));
    }
  }
}
