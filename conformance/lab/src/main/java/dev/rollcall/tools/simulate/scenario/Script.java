package dev.rollcall.tools.simulate.scenario;

import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.store.Bytes;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.history.History;
import dev.rollcall.tools.simulate.cluster.DecisionChecks;
import dev.rollcall.tools.simulate.cluster.FleetInvariants;
import dev.rollcall.tools.simulate.cluster.SimulatedThreads;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The vocabulary of scenarios. A scenario is a method of a subclass with {@link Checks}. It runs in virtual time, once
 * for each combination of its choices. Besides its own expectations, the rules of the {@link History},
 * {@link FleetInvariants} and {@link DecisionChecks} apply after every event.
 */
abstract class Script {
  /** Enough for a timer or a callback. */
  static final Duration AT_ONCE = Duration.ofMillis(2);
  /** Enough for a few transactions. */
  static final Duration MOMENT = Duration.ofMillis(400);
  /** Enough for a handover, but less than a poll interval. */
  static final Duration SOON = Duration.ofSeconds(2);
  static final Duration POLL = ScenarioRun.SETTINGS.pollInterval();
  static final Duration LEASE = MembershipConfig.DEFAULT.leaseDuration();
  static final Duration DRAIN_TIMEOUT = ScenarioRun.SETTINGS.drainTimeout();
  /** Enough to replace a silent leader. */
  static final Duration FAILOVER = ScenarioRun.SETTINGS.failoverBound(MembershipConfig.DEFAULT).plus(MOMENT);
  /** Enough to mark a silent node as failed, and to move its actors. */
  static final Duration RECOVERY = ScenarioRun.SETTINGS.recoveryBound(MembershipConfig.DEFAULT, 1);

  private ScenarioRun run;

  /** Marks a scenario, and lists the guarantees that it exercises. A {@link ScenarioFailure} does not blame them. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.METHOD)
  @interface Checks {
    Guarantee[] value();

    /** Whether the quick set has the scenario. The other sets and the search have all. */
    boolean isQuick() default true;
  }

  final void attach(ScenarioRun current) {
    run = current;
  }

  final ScenarioRun run() {
    return run;
  }

  /** Returns this run's option. Other runs of the scenario get the others. */
  @SafeVarargs
  final <T> T oneOf(T... options) {
    return options[run.choose(options.length)];
  }

  final <T> T oneOf(List<T> options) {
    return options.get(run.choose(options.size()));
  }

  /** Takes one of the steps. Other runs of the scenario take the others. */
  final void either(Runnable... steps) {
    oneOf(steps).run();
  }

  final ScriptedMember member() {
    return member(WorkKind.WORKER);
  }

  final ScriptedMember member(WorkKind kind) {
    return member(kind, builder -> {});
  }

  /** Starts the next of n1, n2 and so on, and waits until it has joined. The first one becomes primary. */
  final ScriptedMember member(WorkKind kind, Consumer<MemberBuilder> options) {
    return joined(run.start(run.fleet().add(), kind, options));
  }

  /** Returns a member whose {@code actorExecutor} has one thread, so that a blocked open or close delays the others. */
  final ScriptedMember singleThreadedMember() {
    return joined(run.start(run.fleet().add(), WorkKind.WORKER_ON_EXECUTOR,
        (member, builder) -> builder.actorExecutor(SimulatedThreads.oneAtATime(member::inBackground))));
  }

  /** Returns a member that hosts no actors. */
  final ScriptedMember gateway() {
    return joined(run.startWithoutFactory(builder -> builder.hostsActors(false)));
  }

  final ScriptedMember joined(ScriptedMember member) {
    // A peer begins to probe the node after its next poll, and the node notices that in its own next poll.
    await(member.join().succeeds(), member.process().joinAwaitsProbes() ? POLL.multipliedBy(3) : SOON);
    pass(MOMENT);
    return member;
  }

  /** Gives the member a new incarnation, after a graceful leave. */
  final void leaveAndJoin(ScriptedMember member) {
    await(member.leave().succeeds());
    joined(member);
  }

  /** Gives the member a new incarnation, after another member has marked it as failed. */
  final void failAndRejoin(ScriptedMember member) {
    member.cut();
    await(not(member.isInView()), RECOVERY);
    member.heal();
    await(member.isInView(), RECOVERY);
    pass(MOMENT);
  }

  /** Ends the member's fault as soon as its lease has expired, and waits for the next heartbeat. */
  final void expireAndRegain(ScriptedMember member) {
    await(not(member.hasLease()), RECOVERY);
    member.heal();
    await(member.hasLease(), LEASE);
    pass(MOMENT);
  }

  /** Starts the next process, which does not join. */
  final ScriptedMember outsider() {
    return run.start(run.fleet().add(), WorkKind.WORKER, builder -> {});
  }

  /** Starts a process with the same node id and settings on another machine, and asks it to join. */
  final ScriptedMember secondProcessOf(ScriptedMember first) {
    ScriptedMember second = run.start(run.fleet().replace(first.machine()), first.kind(), builder -> {});
    second.join();
    return second;
  }

  final void expect(Condition condition) {
    run.keep(condition, Duration.ZERO);
  }

  /** Expects the condition to become true {@link #SOON}. */
  final void await(Condition condition) {
    await(condition, SOON);
  }

  /** Expects the condition to become true in time, and continues right after the event that made it so. */
  final void await(Condition condition, Duration within) {
    run.await(condition, within);
  }

  /** Expects the condition to hold after every event for the given time. */
  final void keep(Condition condition, Duration time) {
    run.keep(condition, time);
  }

  final void pass(Duration time) {
    run.passUntil(() -> false, time);
  }

  final Duration roundTrips(int count) {
    return run.roundTrip().multipliedBy(count);
  }

  final void passRoundTrips(int count) {
    pass(roundTrips(count));
  }

  /** Schedules a step, which must not wait. */
  final void after(Duration delay, Runnable step) {
    run.after(delay, step);
  }

  static Condition not(Condition condition) {
    return condition.negated();
  }

  final Condition allCallsAreDone() {
    return new Condition("all calls have completed",
        () -> run.calls().stream().allMatch(call -> call.isDone().holds()));
  }

  final Condition hasOccurred(ScheduledAction action) {
    return new Condition(action + " has occurred", () -> run.fleet().injectedFaults().containsKey(action.fault()));
  }

  /** Removes the membership changes from the store, as the end of their retention does. */
  final void dropChangeLog() {
    run.dropChangeLog();
  }

  /** Makes a value in the store unreadable, and returns the step that restores it. */
  final Runnable damage(Function<Keys, Bytes> which) {
    return run.damage(which.apply(run.fleet().keys()));
  }
}
