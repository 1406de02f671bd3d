package dev.rollcall.tools.ownership;

import dev.rollcall.conformance.explore.ClosedSystem;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import dev.rollcall.runtime.ownership.Condition;
import dev.rollcall.runtime.ownership.Machine;
import dev.rollcall.runtime.ownership.MemberStatus;
import dev.rollcall.runtime.ownership.OwnershipAction;
import dev.rollcall.tools.ownership.MachineState.Variable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Maps {@code Ownership.tla} to the Java state machine of one actor or election. Not thread-safe.
 *
 * <p>The module MCOwnership models one member in isolation, so the state machine alone decides which steps are enabled.
 * The module OwnershipSystem adds the store and the other members, whose variables are copied from the trace. These
 * additions disable some events that the state machine would accept, so replay of OwnershipSystem traces does not check
 * that disabled steps are refused.
 */
final class OwnershipAdapter implements ClosedSystem {
  /** The TLA+ module OwnershipSystem adds these variables and actions to model the store and the other members. */
  static final List<String> OTHER_VARIABLES =
      List.of("host", "epoch", "arrival", "failed", "result", "read", "excused", "started", "applied", "asked");
  static final Set<String> OTHER_ACTIONS = Set.of("CommitAcquire", "CommitRelease", "CommitMove", "CommitNothing",
      "HandOver", "FailNode", "PlaceElsewhere", "PlaceHere", "VacateElsewhere", "AbandonElsewhere");

  static final VariableMap.Names NAMES = new VariableMap.Names(
      Stream.concat(Variable.ALL.stream().map(Variable::inSpec), OTHER_VARIABLES.stream()).toList());

  private static final List<OwnershipAction> ALL = List.of(OwnershipAction.values());
  private static final Map<String, OwnershipAction> TRANSITIONS =
      ALL.stream().collect(Collectors.toMap(OwnershipAdapter::action, transition -> transition));
  private static final String EPOCH = "e";
  /**
   * An arbitrary epoch for steps that are only checked and then discarded. The value does not matter, because the state
   * machine only stores it.
   */
  private static final long ANY_EPOCH = 7;

  private final MachineRules rules;
  private final List<ActionInstance> instances = new ArrayList<>();
  private Snapshot now;

  private record Snapshot(MachineState state, List<Value> others) {}

  /**
   * @param epochs the highest epoch to try in MCOwnership; 0 for OwnershipSystem
   * @param first the initial state, which supplies {@link #OTHER_VARIABLES}
   */
  OwnershipAdapter(MachineRules rules, MemberStatus.Kind kind, int epochs, Map<String, Value> first) {
    this.rules = rules;
    this.now = new Snapshot(MachineState.initial(kind), others(first));
    for (OwnershipAction transition : ALL) {
      if (transition == OwnershipAction.ACQUIRED) {
        IntStream.rangeClosed(1, epochs)
            .forEach(epoch -> instances.add(new ActionInstance(action(transition), Map.of(EPOCH, Value.of(epoch)))));
      } else if (epochs > 0) {
        instances.add(new ActionInstance(action(transition), Map.of()));
      }
    }
  }

  /** Converts an enum constant to its TLA+ name, for example GIVE_UP to GiveUp. */
  static String action(Enum<?> constant) {
    return Pattern.compile("_").splitAsStream(constant.name())
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT)).collect(Collectors.joining());
  }

  private static List<Value> others(Map<String, Value> variables) {
    return OTHER_VARIABLES.stream().map(variables::get).toList();
  }

  @Override
  public StepResult perform(String action, Map<String, Value> params) {
    OwnershipAction transition = TRANSITIONS.get(action);
    if (transition == null) {
      throw new UnknownActionException(action, TRANSITIONS.keySet());
    }
    long epoch = transition == OwnershipAction.ACQUIRED ? epoch(action, params) : 0;
    Optional<Machine.Step> step = rules.take().on(now.state, transition, epoch);
    if (step.isEmpty()) {
      return StepResult.refused(reason(transition));
    }
    now = new Snapshot(MachineState.after(step.get()), now.others);
    return StepResult.performed();
  }

  @Override
  public StepResult perform(String action, Map<String, Value> params, Map<String, Value> wanted) {
    StepResult result = OTHER_ACTIONS.contains(action) ? StepResult.performed() : perform(action, params);
    if (result instanceof StepResult.Performed) {
      now = new Snapshot(now.state, others(wanted));
    }
    return result;
  }

  private static long epoch(String action, Map<String, Value> params) {
    Value given = params.get(EPOCH);
    if (given instanceof Value.Int epoch && epoch.value().signum() > 0 && epoch.value().bitLength() < Long.SIZE) {
      return epoch.value().longValue();
    }
    throw new BadParameterException(action, EPOCH, "a positive epoch", given == null ? "nothing" : given);
  }

  /** Returns the first guard that does not hold. */
  private String reason(OwnershipAction refused) {
    for (Condition guard : refused.guards()) {
      if (now.state.take(refused, List.of(guard), 0).isEmpty()) {
        return guard.name();
      }
    }
    return "each guard holds";
  }

  @Override
  public VariableMap project() {
    Value[] values = new Value[NAMES.list().size()];
    int at = 0;
    for (Variable variable : Variable.ALL) {
      values[at++] = variable.valueIn(now.state);
    }
    for (Value other : now.others) {
      values[at++] = other;
    }
    return new VariableMap(NAMES, values);
  }

  @Override
  public List<InvariantViolation> violatedInvariants() {
    if (!StepContract.isQuiescent(now.state)) {
      return List.of();
    }
    return ALL.stream().flatMap(event -> StepContract.violation(rules.step(), now.state, event, ANY_EPOCH).stream())
        .map(violation -> new InvariantViolation(StepContract.NAME, violation)).toList();
  }

  @Override
  public List<ActionInstance> instances() {
    return Collections.unmodifiableList(instances);
  }

  @Override
  public List<ActionInstance> environment() {
    return List.of();
  }

  @Override
  public boolean isPossible(ActionInstance ofEnvironment) {
    throw new UnknownActionException(ofEnvironment.action(), Set.of());
  }

  @Override
  public Object snapshot() {
    return now;
  }

  @Override
  public void restore(Object snapshot) {
    now = (Snapshot) snapshot;
  }
}
