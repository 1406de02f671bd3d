package dev.rollcall.tools.simulate.schedule;

import static dev.rollcall.tools.simulate.schedule.ScheduledAction.ACTIVATE_ACTOR;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.CALL_API;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.CAMPAIGN;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.DEACTIVATE_ACTOR;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.harness.TraceConstants;
import dev.rollcall.tools.history.Name;
import dev.rollcall.tools.simulate.cluster.ActionRequest;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import dev.rollcall.tools.verify.Production;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Turns a witness trace into a schedule. Members choose their own steps, so a trace cannot dictate them. A trial run
 * takes the trace's faults and requests in order. Between them, virtual time runs until the members have taken the
 * trace's next protocol step, or a bound has passed. The schedule ends with random API calls.
 *
 * <p>The witness is reached if each step occurs after the previous one, at the same process and with the same target.
 * Members may take further steps in between. Not thread-safe.
 */
public final class WitnessSchedule {
  /** Any member may take these steps, because members do not choose voters and successors as TLC does. */
  private static final Set<String> OF_ANY_MEMBER =
      Set.of("DetectFailure", "MarkNodeFailed", "ElectPrimary", "NodeForget", "MigrateActors");
  /** After these steps, an actor starts without a request, at the host that the placement strategy has chosen. */
  private static final Set<String> PLACING = Set.of("PlaceActor", "MigrateActors", "HandOverActors");
  private static final Set<String> FORGETTING = Set.of("NodeForget", "ForgetActors");
  private static final Duration SHORT_RETENTION = Duration.ofSeconds(1);
  private static final List<Latency> LINKS = List.of(new Latency(Duration.ofMillis(1), Duration.ZERO));
  private static final Duration BOUND = Duration.ofSeconds(20);
  private static final Duration TICK = Duration.ofMillis(250);
  private static final Duration CALLS_LAST = Duration.ofSeconds(3);
  private static final int CALLS = 3;
  private static final int STEP_DOWN_SEEDS = 12;

  private final boolean isOfElections;
  private final Protocol protocol;
  private final Simulation trial;
  private final Fleet fleet;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, NodeId> nodes = new HashMap<>();
  private final Map<String, FleetMember> processes = new HashMap<>();
  private final StepLog taken;
  private final Schedule schedule;
  private final List<TraceState> states;
  private Optional<String> firstMiss = Optional.empty();
  private boolean isPossible = true;

  /** Returns whether the trace is about whole members, rather than one of their pure machines. */
  public static boolean fits(Trace trace) {
    return trace.header().vars().contains("registry") && trace.steps() > 0;
  }

  /**
   * Returns the schedule of the first seed from the given one on that reaches the witness, or else of the last one
   * tried. Only a trace with a step-down needs several: a primary checks for that once per poll interval, so the phases
   * of the members' timers decide whether a vote comes first.
   */
  public static WitnessSchedule reaching(Trace trace, long firstSeed, MemberBuild build) {
    int seeds = contains(trace.states(), Set.of("PrimaryStepDown")) ? STEP_DOWN_SEEDS : 1;
    WitnessSchedule tried = new WitnessSchedule(trace, firstSeed, build);
    for (int i = 1; i < seeds && tried.isPossible && tried.firstMiss.isPresent(); i++) {
      tried = new WitnessSchedule(trace, firstSeed + i, build);
    }
    return tried;
  }

  public WitnessSchedule(Trace trace, long seed, MemberBuild build) {
    this.isOfElections = trace.header().module().contains("Elections");
    TraceConstants constants = TraceConstants.of(trace.header(), Map.of());
    int votes = constants.positive("Votes");
    // The trial run does not take these two entries. They give it its applications and all its nodes.
    Entry calls = new Entry(Duration.ZERO, CALL_API, List.of(), CALLS);
    int size = Math.max(votes, constants.names("Nodes").size());
    Entry allNodes = new Entry(Duration.ZERO, ScheduledAction.NODE_RESUME, List.of(NodeId.of("n" + size)), null);
    this.states = trace.states();
    Duration forgetAfter = contains(states, FORGETTING) ? SHORT_RETENTION : Schedule.Members.DEFAULT.forgetAfter();
    Schedule empty = new Schedule(seed, votes, MembershipConfig.builder().votes(votes).build(), true, Duration.ZERO,
        List.of(calls, allNodes), LINKS, new Schedule.Members(forgetAfter, true, List.of()));
    this.protocol = build.protocol();
    this.trial = new Simulation(empty, build, false);
    this.fleet = trial.fleet();
    this.taken = new StepLog(fleet, protocol);
    // Stop at each step, so that the trace's next fault comes before the members' next step.
    fleet.afterEachStep((member, action) -> fleet.time().stop());
    // Random choices depend on the number of nodes, so the schedule needs as many to repeat the trial run.
    entries.add(allNodes);
    trial.keepJournal();
    trial.begin();
    try {
      // A schedule starts one process for each vote, but the trace decides when they join.
      fleet.members().subList(1, votes).forEach(member -> take(ScheduledAction.NODE_CRASH, member.node(), null));
      followAll();
      entries.add(new Entry(fleet.time().now().plus(TICK), CALL_API, List.of(), CALLS));
      fleet.shutDown();
    } catch (IllegalStateException e) {
      // The schedule so far fails in the same way, and that run reports it.
      firstMiss = firstMiss.or(() -> Optional.of("a failure of the run"));
      entries.add(new Entry(fleet.time().now(), CALL_API, List.of(), CALLS));
    }
    this.schedule = empty.with(entries).withLasts(entries.getLast().at().plus(CALLS_LAST));
  }

  public Schedule schedule() {
    return schedule;
  }

  /** Returns false if the trace has a step of the environment that no schedule can bring about, such as a clone. */
  public boolean isPossible() {
    return isPossible;
  }

  /** Watches a run of the schedule. The result names the first step that the members have not taken, if any. */
  public Supplier<Optional<String>> firstMissIn(Simulation simulation) {
    StepLog repeated = new StepLog(simulation.fleet(), protocol);
    return () -> firstMiss
        .or(() -> repeated.repeats(taken) ? Optional.empty() : Optional.of("a step that only the trial run took"));
  }

  private static boolean contains(List<TraceState> steps, Set<String> actions) {
    return steps.stream().map(TraceState::action).anyMatch(actions::contains);
  }

  private void followAll() {
    for (int index = 1; index < states.size(); index++) {
      if (!follow(index) && firstMiss.isEmpty()) {
        firstMiss = Optional.of("step " + index + ", " + states.get(index).step());
      }
    }
  }

  /** Brings about one step of the trace, and returns whether it has occurred. */
  private boolean follow(int index) {
    String action = states.get(index).action();
    List<Value> params = List.copyOf(states.get(index).params().values());
    if (params.isEmpty()) {
      return cannotTake();
    } else if (params.get(0) instanceof Value.Set link) {
      List<NodeId> ends = link.elements().stream().map(Value::toString).sorted().map(this::node).toList();
      taken.skipAll();
      take(action.equals("HealPartition") ? ScheduledAction.HEAL_PARTITION : ScheduledAction.CREATE_PARTITION,
          ends.get(0), ends.subList(1, ends.size()));
      return true;
    }
    String process = params.get(0).toString();
    return switch (action) {
      case "NodeCrash" -> inject(ScheduledAction.NODE_CRASH, process);
      case "CutStore" -> inject(ScheduledAction.CUT_STORE, process);
      case "HealStore" -> inject(ScheduledAction.HEAL_STORE, process);
      case "LeaseEnds" -> expireLease(machine(process));
      case "FindSilent" -> {
        // This step is local. The vote or takeover that it enables shows it.
        letRun(process, node(process));
        yield true;
      }
      default -> Production.actions(protocol).map(GuardedAction::name).anyMatch(action::equals)
          ? awaitStep(index, process, params) : cannotTake();
    };
  }

  private boolean cannotTake() {
    isPossible = false;
    return false;
  }

  /** Returns false for a process that has been replaced, because a schedule addresses only a node's latest one. */
  private boolean inject(ScheduledAction fault, String process) {
    taken.skipAll();
    take(fault, node(process), null);
    return machine(process) == fleet.member(node(process));
  }

  private boolean expireLease(FleetMember member) {
    if (!member.isCut()) {
      take(ScheduledAction.NODE_PAUSE, member.node(), null);
    }
    return await(() -> {
      boolean isValid = member.isRunning() && member.simulated().lease().isValid();
      if (isValid) {
        taken.skipAll();
      }
      return !isValid;
    });
  }

  private boolean awaitStep(int index, String process, List<Value> params) {
    letRun(process, node(process));
    FleetMember member = machine(process);
    String action = states.get(index).action();
    if (action.equals("SyncViews")) {
      // Members follow the view by themselves, so only the effect of this step can be required.
      return await(() -> member.process().view().equals(new Registry(trial.contents(), fleet.keys()).view()));
    }
    boolean isArrival = action.equals("ActivateActor") && contains(states.subList(1, index), PLACING);
    if (isFollowedBy(index, "ReleaseActor")) {
      // A member releases an actor that it cannot start.
      take(ScheduledAction.FAIL_CALLBACKS, member.node(), 1.0);
    } else if (action.equals("ActivateActor") && isFollowedBy(index, "ElectPrimary")) {
      // An election takes about as long as an activation, so the candidate must wait for its turn.
      NodeId candidate = node(states.get(index + 1).params().values().iterator().next().toString());
      if (!candidate.equals(member.node())) {
        take(ScheduledAction.NODE_PAUSE, candidate, null);
      }
    }
    Optional<NodeId> target = taken.hasTarget(action) ? Optional.of(node(params.get(1).toString())) : Optional.empty();
    ActionRequest request = new ActionRequest(action, target);
    if (request.actionIn(protocol).isPresent()) {
      take(ScheduledAction.REQUEST, member.node(), request);
    } else if (!isArrival) {
      callApi(action, member.node(), params);
    }
    // A worker releases a lock while it closes, and that step has the same name.
    BooleanSupplier hasEffect = () -> isOfElections || !action.equals("DeactivateActor")
        || Name.actor(params.get(1).toString()).read(trial.contents(), fleet.keys()).isVacant();
    boolean isTaken = await(() -> hasEffect.getAsBoolean() && taken.skipPast(step -> step.action().equals(action)
        && step.target().equals(target)
        && (isArrival || OF_ANY_MEMBER.contains(action) || fleet.members().get(step.machine()) == member)));
    if (action.equals("ReleaseActor")) {
      take(ScheduledAction.HEAL_CALLBACKS, member.node(), null);
    }
    return isTaken;
  }

  private boolean isFollowedBy(int index, String action) {
    return index + 1 < states.size() && states.get(index + 1).action().equals(action);
  }

  private FleetMember machine(String process) {
    return processes.getOrDefault(process, fleet.member(node(process)));
  }

  /** Numbers the nodes in the order of their first step. A second process of n1 is named n1b in a trace. */
  private NodeId node(String process) {
    return nodes.computeIfAbsent(process.replaceFirst("(?<=\\d)[a-z]$", ""),
        _ -> NodeId.of("n" + (nodes.size() + 1)));
  }

  /** Starts or resumes the process that takes the trace's next step. */
  private void letRun(String process, NodeId node) {
    boolean isNew = !processes.containsKey(process);
    if (!fleet.member(node).isRunning()) {
      take(ScheduledAction.NODE_START, node, null);
    } else if (isNew && !nodes.containsKey(process)) {
      take(ScheduledAction.NODE_START_ELSEWHERE, node, null);
    } else if (nodes.containsKey(process)
        && fleet.members().stream().anyMatch(member -> member.node().equals(node) && member.isPaused())) {
      take(ScheduledAction.NODE_RESUME, node, null);
    }
    processes.putIfAbsent(process, fleet.member(node));
  }

  /** Makes the call that leads to the action, if it is one step of a longer operation, such as a leave. */
  private void callApi(String action, NodeId node, List<Value> params) {
    ActorId name = ActorId.of(params.size() > 1 && params.get(1) instanceof Value.Str text ? text.toString() : "a1");
    switch (action) {
      case "NodeJoin" -> {
        if (fleet.member(node).isAskedToLeave()) {
          take(ScheduledAction.NODE_JOIN, node, null);
        }
      }
      case "NodeLeave", "HandOverActors" -> take(ScheduledAction.NODE_LEAVE, node, null);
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
    fleet.time().pass(Duration.ofNanos(1));
  }

  private boolean await(BooleanSupplier holds) {
    long deadline = fleet.time().nowNanos() + BOUND.toNanos();
    while (!holds.getAsBoolean()) {
      if (fleet.time().nowNanos() >= deadline) {
        return false;
      }
      fleet.time().pass(TICK);
    }
    return true;
  }
}
