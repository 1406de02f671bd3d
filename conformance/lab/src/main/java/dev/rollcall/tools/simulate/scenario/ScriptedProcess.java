package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.doctor.Eviction;
import dev.rollcall.migration.StepGroup;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.runtime.dispatch.Events;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.conflicts.CallSite;
import dev.rollcall.tools.harness.InterceptedStore;
import dev.rollcall.tools.simulate.cluster.FaultyStore.ThrowPoint;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.SimulatedProcess;
import dev.rollcall.tools.simulate.cluster.SimulatedThreads;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A process as a {@link Script} controls it: its faults, and what its callbacks do. A callback has a name, such as
 * "start x", "stop x", "leaseLost" or "joined n2". Not thread-safe.
 */
abstract class ScriptedProcess {
  private static final Latency STALLED = new Latency(MembershipConfig.DEFAULT.leaseDuration(), Duration.ZERO);
  /** Several times the listener's queue, which some scripts fill. */
  private static final int MAX_CALLBACKS = 5 * Events.MAX_PENDING;

  private final ScenarioRun run;
  private final FleetMember machine;
  private final List<String> invoked = new ArrayList<>();
  private final Map<String, CompletableFuture<Void>> blocked = new LinkedHashMap<>();
  private final Map<String, Runnable> bodies = new HashMap<>();
  private SimulatedProcess process;

  ScriptedProcess(ScenarioRun run, FleetMember machine) {
    this.run = run;
    this.machine = machine;
  }

  final void launch(Consumer<MemberBuilder> options) {
    process = machine.launch(options);
  }

  /** Records a callback, and then does what the script has arranged for it. */
  final void callback(String name) {
    if (hasCrashed()) {
      return;
    }
    invoked.add(name);
    if (invoked.size() > MAX_CALLBACKS) {
      run.fleet().budget().abort("the series of callbacks does not end: " + this + " has had over " + MAX_CALLBACKS
          + ", and the latest is \"" + name + "\"");
    }
    run.log("  " + this + " " + name + (blocked.containsKey(name) ? ", which blocks" : ""));
    if (blocked.containsKey(name)) {
      threads().join(blocked.get(name));
      run.log("  " + this + " " + name + " continues");
    }
    Optional.ofNullable(bodies.remove(name)).ifPresent(Runnable::run);
  }

  /** Makes these callbacks block from now on. They ignore interrupts. */
  final void block(String... callbacks) {
    for (String callback : callbacks) {
      blocked.putIfAbsent(callback, new CompletableFuture<>());
    }
  }

  final void unblock(String callback) {
    blocked.remove(callback).complete(null);
  }

  final void unblockAll() {
    List.copyOf(blocked.keySet()).forEach(this::unblock);
  }

  /** Runs the code in the next invocation of the callback. */
  final void on(String callback, Supervisor.Code body) {
    bodies.put(callback, () -> {
      try {
        body.run();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    });
  }

  /** Makes the next invocation of the callback throw an {@link Error}, which a handler of exceptions would miss. */
  final void throwIn(String callback) {
    bodies.put(callback, () -> {
      run.log("  " + this + " " + callback + " throws");
      throw new AssertionError("thrown by the scenario");
    });
  }

  /** These callbacks have begun in this order, possibly with others in between. */
  final Condition saw(String... callbacks) {
    return new Condition(this + " has seen " + String.join(", then ", callbacks), () -> {
      int matched = 0;
      for (int i = 0; i < invoked.size() && matched < callbacks.length; i++) {
        matched += invoked.get(i).equals(callbacks[matched]) ? 1 : 0;
      }
      return matched == callbacks.length;
    });
  }

  final Condition saw(int times, String callback) {
    return new Condition(this + " has seen " + callback + " exactly " + count(times, "time"),
        () -> Collections.frequency(invoked, callback) == times)
        .showing("the count of " + callback, () -> Collections.frequency(invoked, callback));
  }

  /** The lease is valid according to the simulator's commits and clocks. */
  final Condition hasLease() {
    return new Condition(this + " has a valid lease", this::isLeaseValid);
  }

  final boolean isLeaseValid() {
    return process.lease().isValid();
  }

  final Condition isInView() {
    return new Condition(this + " is in the store's view", () -> run.registry().state(node()).isMember());
  }

  final Condition isStoredAs(NodeState state) {
    return new Condition(this + " is " + state.specName() + " in the store",
        () -> run.registry().state(node()) == state)
        .showing(toString(), () -> run.registry().state(node()).specName());
  }

  final Condition isSuspected() {
    return new Condition(this + " is suspected", () -> !run.registry().voters(node()).isEmpty());
  }

  final Condition isPrimary() {
    return new Condition(this + " is primary", () -> !hasCrashed() && api().isPrimary());
  }

  /** Injects a fault into all commits or watches. */
  final void inject(ScheduledAction fault) {
    inject(fault, 1.0);
  }

  final void inject(ScheduledAction fault, Object argument) {
    Schedule.Entry entry = new Schedule.Entry(run.fleet().time().now(), fault, List.of(node()), argument);
    run.log("* " + entry);
    if (!run.steps().apply(entry)) {
      throw new IllegalStateException(entry + " was skipped, because it does not apply in this state");
    }
  }

  final void cut() {
    inject(ScheduledAction.CUT_STORE, null);
  }

  /** Cuts the link after the commit that makes the condition true, before its reply arrives. */
  final void cutAtCommitOf(Condition effect) {
    if (effect.holds()) {
      cut();
    } else {
      run.after(run.roundTrip().dividedBy(4), () -> cutAtCommitOf(effect));
    }
  }

  /**
   * Holds back the reply to the next step that acquires or releases a name, in a blocked callback. The step must begin
   * before the next {@link #heal}.
   */
  final void holdNextReply(String callback) {
    block(callback);
    machine.storeFaults().intercept(transaction -> InterceptedStore.committingWith(transaction, open -> {
      CommitOutcome outcome = open.tryCommit();
      if (!invoked.contains(callback) && CallSite.isCalledFrom(StepGroup.class)) {
        callback(callback);
      }
      return outcome;
    }));
  }

  /** Makes transactions block until they time out. */
  final void stallStore() {
    run.log("* the store stalls for " + this);
    machine.latency(STALLED);
  }

  /** Makes the given fraction of store calls throw something that the store's contract does not mention. */
  final void throwInStore(ThrowPoint point, double rate, Throwable thrown) {
    run.log("* the store of " + this + " throws " + thrown.getClass().getSimpleName() + " " + point + " " + rate);
    machine.storeFaults().throwAt(point, rate, thrown);
  }

  final void pause() {
    inject(ScheduledAction.NODE_PAUSE, null);
  }

  final void suspend() {
    inject(ScheduledAction.NODE_SUSPEND, null);
  }

  final void setWallClockBack(Duration by) {
    inject(ScheduledAction.STEP_CLOCK, by.negated());
  }

  void crash() {
    run.log("* NodeCrash " + this);
    machine.crash();
    unblockAll();
  }

  void evict() {
    run.log("* an operator evicts " + this);
    long incarnation = run.registry().existingRecord(node()).incarnation();
    Eviction.ask(run.fleet().storeOfOperator(node()), Fleet.CLUSTER, node(), incarnation);
  }

  /** Ends the faults of the link, a pause and a suspension. */
  final void heal() {
    if (machine.isCut() || machine.isStopped() || machine.storeFaults().any() || machine.latency().equals(STALLED)) {
      run.log("* the faults of " + this + " end");
    }
    machine.latency(new Latency(run.roundTrip(), Duration.ZERO));
    machine.heal();
    machine.storeFaults().heal();
    if (machine.isSuspended()) {
      machine.wakeUp();
    }
    if (machine.isPaused()) {
      machine.resume();
    }
  }

  final boolean hasCrashed() {
    return process.isEnded();
  }

  /** Returns whether the process has neither crashed, nor called {@code close()}, nor been replaced. */
  final boolean isLive() {
    return !hasCrashed() && !process.isAskedToClose() && run.fleet().member(node()) == machine;
  }

  final ClusterMember api() {
    return process.api();
  }

  final NodeId node() {
    return machine.node();
  }

  final FleetMember machine() {
    return machine;
  }

  final SimulatedProcess process() {
    return process;
  }

  final SimulatedThreads threads() {
    return process.threads();
  }

  final ScenarioRun run() {
    return run;
  }

  @Override
  public final String toString() {
    return node().value();
  }
}
