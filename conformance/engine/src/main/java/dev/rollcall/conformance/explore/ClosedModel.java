package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.SpecInfo.ActionInfo;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The model data needed to explore a closed system: one that simulates its own environment. TLC reads this data without
 * model checking. Immutable.
 *
 * @param header the trace header, with the model's constants
 * @param first the initial state
 * @param actions the names of the spec's actions
 * @param constraints the names under CONSTRAINT
 * @param symmetry the SYMMETRY permutations, without the identity
 */
public record ClosedModel(
    TraceHeader header, TraceState first, List<String> actions, List<String> constraints,
    List<Map<Value, Value>> symmetry) {
  // Metadata is stored among a trace's constants under these keys. As TLC keywords, they cannot clash with a constant.
  private static final String ACTIONS = "NEXT";
  private static final String CONSTRAINTS = "CONSTRAINT";
  private static final String SYMMETRY = "SYMMETRY";

  public ClosedModel {
    actions = List.copyOf(actions);
    constraints = List.copyOf(constraints);
    symmetry = List.copyOf(symmetry);
  }

  /**
   * Reads a model.
   *
   * @param name the model's name in traces
   * @param sets the {@linkplain ExplorableSystem.Factory#sets sets} that the system needs
   * @return empty if exploring the model needs TLC, because it has a VIEW or several initial states
   * @throws dev.rollcall.conformance.tlc.Evaluator.SpecErrorException if the spec does not load or an ASSUME is false
   */
  public static Optional<ClosedModel> read(TlcRun run, String name, Set<String> sets) {
    return Tlc.evaluate(run.withSets(sets), evaluator -> {
      evaluator.checkAssumptions();
      SpecInfo spec = evaluator.spec();
      List<TraceState> initial = evaluator.initialStates().stream()
          .map(state -> new TraceState(0, TraceState.INIT, Map.of(), state.values())).toList();
      boolean isPlain = initial.size() == 1 && spec.lacksStates() == !spec.symmetry().isEmpty();
      TraceHeader header = TraceHeader.of(run.rootModule(), name, "exploration", spec.variables());
      return !isPlain ? Optional.empty()
          : Optional.of(new ClosedModel(header.withConstants(spec.constants()), initial.get(0),
              spec.actions().stream().map(ActionInfo::name).toList(), spec.constraints(), spec.symmetry()));
    });
  }

  public static ClosedModel of(Trace trace) {
    Map<String, Value> constants = new LinkedHashMap<>(trace.header().constants());
    List<String> actions = names(constants.remove(ACTIONS));
    List<String> constraints = names(constants.remove(CONSTRAINTS));
    List<Map<Value, Value>> symmetry = ((Value.Seq) constants.remove(SYMMETRY)).elements().stream()
        .<Map<Value, Value>>map(permutation -> ((Value.Fun) permutation).entries()).toList();
    return new ClosedModel(
        trace.header().withConstants(constants), trace.states().get(0), actions, constraints, symmetry);
  }

  /** Encodes this model as a trace with only the initial state, so that it can be saved in the trace file format. */
  public Trace toTrace() {
    Map<String, Value> constants = new LinkedHashMap<>(header.constants());
    constants.put(ACTIONS, Value.seqOf(actions.stream().map(Value::of).toList()));
    constants.put(CONSTRAINTS, Value.seqOf(constraints.stream().map(Value::of).toList()));
    constants.put(SYMMETRY, Value.seqOf(symmetry.stream().map(Value::funOf).toList()));
    return new Trace(header.withConstants(constants), List.of(first));
  }

  private static List<String> names(Value names) {
    return ((Value.Seq) names).elements().stream().map(Value::toString).toList();
  }

  /**
   * Returns whether the system can be explored without TLC: it must simulate its own environment, and implement every
   * CONSTRAINT.
   */
  public boolean fits(ExplorableSystem.Factory factory) {
    try (ExplorableSystem system = factory.start(header, first)) {
      return system instanceof ClosedSystem closed && closed.constraints().containsAll(constraints);
    }
  }

  ClosedSystem start(ExplorableSystem.Factory factory) {
    return (ClosedSystem) factory.start(header, first);
  }

  SpecInfo spec() {
    return new SpecInfo(header.constants(), header.vars(),
        actions.stream().map(action -> new ActionInfo(action, "", Map.of())).toList(), List.of(), constraints, symmetry,
        !symmetry.isEmpty());
  }
}
