package dev.rollcall.tools.simulate;

import static dev.rollcall.tools.simulate.ScheduledAction.ACTIVATE_ACTOR;
import static dev.rollcall.tools.simulate.ScheduledAction.CALL_API;
import static dev.rollcall.tools.simulate.ScheduledAction.CAMPAIGN;
import static dev.rollcall.tools.simulate.ScheduledAction.DEACTIVATE_ACTOR;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.membership.TraceConstants;
import dev.rollcall.tools.simulate.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Turns a witness trace into a schedule. Members choose their own steps, so a trace cannot dictate them. A trial run
 * takes the trace's faults and requests in order. Between them, virtual time runs until the members have taken the
 * trace's next protocol step, or a bound has passed. The schedule ends with random API calls. Not thread-safe.
 */
final class WitnessSchedule {
  /** Steps that need no transaction of their own, or whose timing no trace decides. */
  private static final Set<String> UNOBSERVED = Set.of("FindSilent", "SyncViews", "SendHeartbeat");
  private static final List<Latency> LINKS = List.of(new Latency(Duration.ofMillis(1), Duration.ZERO));
  private static final Duration BOUND = Duration.ofSeconds(20);
  private static final Duration TICK = Duration.ofMillis(20);
  private static final Duration MAX_TICK = Duration.ofMillis(250);
  private static final Duration CALLS_LAST = Duration.ofSeconds(3);
  private static final int CALLS = 3;

  private final boolean isOfElections;
  private final Simulation trial;
  private final Fleet fleet;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, NodeId> nodes = new HashMap<>();
  private final Set<String> processes = new HashSet<>();
  private final Map<String, Integer> expected = new HashMap<>();
  private final Map<String, Integer> takenInTrial;
  private final Schedule schedule;

  /** Returns whether the trace is about whole members, rather than one of their pure machines. */
  static boolean fits(Trace trace) {
    return trace.header().vars().contains("registry") && trace.steps() > 0;
  }

  WitnessSchedule(Trace trace, long seed, MemberBuild build) {
    this.isOfElections = trace.header().module().contains("Elections");
    TraceConstants constants = TraceConstants.of(trace.header(), Map.of());
    int votes = constants.positive("Votes");
    // These two entries are never taken. They give the trial run its applications and all its nodes.
    Entry calls = new Entry(Duration.ZERO, CALL_API, List.of(), CALLS);
    int size = Math.max(votes, constants.names("Nodes").size());
    Entry allNodes = new Entry(Duration.ZERO, ScheduledAction.NODE_RESUME, List.of(NodeId.of("n" + size)), null);
    Schedule empty = new Schedule(seed, votes, MembershipConfig.DEFAULT.withVotes(votes), true, Duration.ZERO,
        List.of(calls, allNodes), LINKS);
    this.trial = new Simulation(empty, build, false);
    this.fleet = trial.fleet();
    this.takenInTrial = count(fleet);
    trial.keepJournal();
    trial.begin();
    try {
      trace.states().subList(1, trace.states().size()).forEach(this::follow);
      fleet.time().pass(TICK);
      entries.add(new Entry(fleet.time().now(), CALL_API, List.of(), CALLS));
      fleet.shutDown();
    } catch (IllegalStateException e) {
      // The schedule so far fails in the same way, and that run reports it.
      entries.add(new Entry(fleet.time().now(), CALL_API, List.of(), CALLS));
    }
    this.schedule = empty.with(entries).withLasts(entries.get(entries.size() - 1).at().plus(CALLS_LAST));
  }

  Schedule schedule() {
    return schedule;
  }

  /**
   * Watches a run of the schedule. The result tells whether the members have taken each of the trace's protocol steps.
   * Any member may take a step, because members do not choose voters and successors as TLC does.
   */
  BooleanSupplier isReachedIn(Simulation simulation) {
    Map<String, Integer> taken = count(simulation.fleet());
    return () -> expected.entrySet().stream().allMatch(step -> taken.getOrDefault(step.getKey(), 0) >= step.getValue());
  }

  private static Map<String, Integer> count(Fleet fleet) {
    Map<String, Integer> taken = new HashMap<>();
    fleet.afterEachStep((member, action) -> taken.merge(action, 1, Integer::sum));
    return taken;
  }

  private void follow(TraceState state) {
    List<Value> params = List.copyOf(state.params().values());
    if (params.isEmpty()) {
      return;
    } else if (params.get(0) instanceof Value.Set link) {
      List<NodeId> ends = link.elements().stream().map(Value::toString).sorted().map(this::node).toList();
      take(state.action().equals("HealPartition") ? ScheduledAction.HEAL_PARTITION : ScheduledAction.CREATE_PARTITION,
          ends.get(0), ends.subList(1, ends.size()));
      return;
    }
    String process = params.get(0).toString();
    NodeId node = node(process);
    switch (state.action()) {
      case "NodeCrash" -> take(ScheduledAction.NODE_CRASH, node, null);
      case "CutStore" -> take(ScheduledAction.CUT_STORE, node, null);
      case "HealStore" -> take(ScheduledAction.HEAL_STORE, node, null);
      case "LeaseEnds" -> {
        FleetMember member = fleet.member(node);
        if (!member.isCut()) {
          take(ScheduledAction.NODE_PAUSE, node, null);
        }
        await(() -> !member.process().lease().isLive(member.reading()));
      }
      default -> {
        letRun(process, node);
        request(state.action(), node, params);
        if (!UNOBSERVED.contains(state.action())) {
          int times = expected.merge(state.action(), 1, Integer::sum);
          await(() -> takenInTrial.getOrDefault(state.action(), 0) >= times);
        }
      }
    }
  }

  /** Numbers the nodes in the order of their first step. A second process of n1 is named n1b in a trace. */
  private NodeId node(String process) {
    return nodes.computeIfAbsent(process.replaceFirst("(?<=\\d)[a-z]$", ""),
        any -> NodeId.of("n" + (nodes.size() + 1)));
  }

  /** Starts or resumes the process that takes the trace's next step. */
  private void letRun(String process, NodeId node) {
    boolean isNew = processes.add(process);
    if (!fleet.member(node).isRunning()) {
      take(ScheduledAction.NODE_START, node, null);
    } else if (isNew && !nodes.containsKey(process)) {
      take(ScheduledAction.NODE_START_ELSEWHERE, node, null);
    } else if (nodes.containsKey(process)
        && fleet.members().stream().anyMatch(member -> member.node().equals(node) && member.isPaused())) {
      take(ScheduledAction.NODE_RESUME, node, null);
    }
  }

  /** Makes the application's request that leads to the action, if the action needs one. */
  private void request(String action, NodeId node, List<Value> params) {
    ActorId name = ActorId.of(params.size() > 1 && params.get(1) instanceof Value.Str text ? text.toString() : "a1");
    switch (action) {
      case "NodeJoin" -> {
        if (fleet.member(node).isAskedToLeave()) {
          take(ScheduledAction.NODE_JOIN, node, null);
        }
      }
      case "NodeLeave" -> take(ScheduledAction.NODE_LEAVE, node, null);
      case "PrimaryResign" -> take(ScheduledAction.PRIMARY_RESIGN, node, null);
      case "ActivateActor", "TakeDueActor" -> take(isOfElections ? CAMPAIGN : ACTIVATE_ACTOR, node, name);
      case "DeactivateActor" -> take(isOfElections ? ScheduledAction.RESIGN : DEACTIVATE_ACTOR, node, name);
      case "PlaceActor" -> take(ScheduledAction.PLACE_ACTOR, node, name);
      default -> {
        // Members take the other steps by themselves.
      }
    }
  }

  private void take(ScheduledAction action, NodeId node, Object argument) {
    Entry entry = new Entry(fleet.time().now().plusNanos(1), action, List.of(node), argument);
    entries.add(entry);
    fleet.time().at(entry.at().toNanos(), () -> trial.take(entry));
    fleet.time().pass(TICK);
  }

  private void await(BooleanSupplier holds) {
    long deadline = fleet.time().nowNanos() + BOUND.toNanos();
    // Double the wait, because most steps follow at once, and the others take a lease.
    for (Duration wait = TICK; !holds.getAsBoolean() && fleet.time().nowNanos() < deadline;) {
      fleet.time().pass(wait);
      wait = wait.compareTo(MAX_TICK) < 0 ? wait.multipliedBy(2) : wait;
    }
  }
}
