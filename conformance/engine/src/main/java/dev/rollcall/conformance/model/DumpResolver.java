package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.StepResults;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.TlcDump;
import dev.rollcall.conformance.trace.TlcJson;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceFormatException;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Turns a {@link TlcDump} into a trace by taking its steps in the specification. Every value of the trace comes from
 * the specification; the dump only selects among the successors of each state. If the dump does not name a step's
 * action, and several actions lead to the same state, the first one in the specification is used.
 */
public final class DumpResolver {
  private final TlcDump dump;
  private final TlcRun model;
  private final Set<String> ignored;
  private final Evaluator spec;
  private final DumpActions actions;
  private final List<TraceState> states = new ArrayList<>();

  private DumpResolver(TlcDump dump, TlcRun model, Set<String> ignored, Evaluator spec) {
    this.dump = dump;
    this.model = model;
    this.ignored = ignored;
    this.spec = spec;
    this.actions = new DumpActions(spec);
  }

  /**
   * Returns the behaviour that a dump describes. A lasso ends with the step that closes its loop.
   *
   * @param ignored variables to omit. Guards may depend on them, so the trace lists no enabled steps if any variable is
   *     omitted
   * @throws TraceFormatException if the dump is not a behaviour of the model
   * @throws BadSpecException if TLC cannot load the model, or evaluate a step of the dump
   */
  public static Trace resolve(TlcDump dump, TlcRun model, Set<String> ignored) {
    try {
      return Tlc.evaluate(model, spec -> new DumpResolver(dump, model, ignored, spec).trace());
    } catch (SpecErrorException e) {
      throw new BadSpecException(ModelCheck.describe(e.error()));
    }
  }

  private Trace trace() {
    spec.checkAssumptions();
    checkVariables(dump.initial());
    List<StateHandle> initial = spec.initialStates();
    StateHandle state = select(initial, dump.initial()).orElseThrow(
        () -> mismatch(dump.initial(), "it is not an initial state" + difference(initial, dump.initial())));
    add(TraceState.INIT, Map.of(), new StepResults(initial).ofInitial(state), state, dump.initial());
    for (TlcDump.Step step : dump.steps()) {
      checkVariables(step.to());
      state = take(step, state);
    }
    List<String> variables = List.copyOf(states.get(0).vars().keySet());
    if (variables.size() < spec.spec().variables().size()) {
      warn("disabled steps are not tried, because they may depend on an ignored variable");
    }
    return new Trace(TraceHeader.of(model.rootModule(), model.model(), "TLC", variables)
        .withConstants(spec.spec().constants()).withNote("story", "A counterexample from TLC." + ending()), states);
  }

  private void checkVariables(TlcDump.State written) {
    Set<String> found = new TreeSet<>(written.vars().keySet());
    if (!found.equals(Set.copyOf(spec.spec().variables()))) {
      throw dump.error(written, "it has the variables " + found + " instead of " + spec.spec().variables(),
          advice() + ", and run TLC without ALIAS");
    }
  }

  /** Takes the first action that matches the step's name and leads to the step's target state. */
  private StateHandle take(TlcDump.Step step, StateHandle from) {
    List<StateHandle> others = new ArrayList<>();
    for (ActionLabel action : actions.denotedBy(step, spec.actions(from))) {
      List<StateHandle> successors = spec.successors(from, action);
      Optional<StateHandle> found = select(successors, step.to());
      if (found.isPresent()) {
        Nondeterminism open = new StepResults(successors).ofStep(from, action, found.get());
        add(action.action(), action.params(), open, found.get(), step.to());
        return found.get();
      }
      others.addAll(successors);
    }
    String name = TraceState.step(step.action(), step.params());
    throw mismatch(step.from(), others.isEmpty() ? "the specification has no step " + name + " from this state"
        : name + " does not lead to state " + step.to().number() + difference(others, step.to()));
  }

  private Optional<StateHandle> select(List<StateHandle> candidates, TlcDump.State written) {
    List<StateHandle> matching = candidates.stream().filter(state -> differing(state, written).isEmpty()).toList();
    if (matching.stream().map(StateHandle::values).distinct().count() > 1) {
      throw dump.error(written, "several states have this JSON, which does not distinguish sets from sequences",
          "Give each variable values of one type, or find the counterexample with 'rollcall check', which writes ITF");
    }
    return matching.stream().findFirst();
  }

  private List<String> differing(StateHandle state, TlcDump.State written) {
    return spec.spec().variables().stream()
        .filter(name -> !TlcJson.matches(state.values().get(name), written.vars().get(name))).toList();
  }

  /** Describes a variable in which the nearest candidate differs from the dump. */
  private String difference(List<StateHandle> candidates, TlcDump.State written) {
    return candidates.stream().min(Comparator.comparingInt(state -> differing(state, written).size())).map(nearest -> {
      String name = differing(nearest, written).get(0);
      return ": " + name + " is " + written.vars().get(name).literal() + " in the file, but "
          + nearest.values().get(name).literal() + " in the specification";
    }).orElse("");
  }

  private void add(String action, Map<String, Value> params, Nondeterminism open, StateHandle state,
      TlcDump.State written) {
    Map<String, Value> variables = new LinkedHashMap<>(state.values());
    boolean omitsAny = variables.keySet().removeAll(ignored);
    TraceState resolved = open.recordedIn(new TraceState(states.size(), action, params, variables));
    states.add(omitsAny ? resolved : enabled(state, written).map(resolved::withEnabled).orElse(resolved));
  }

  private Optional<List<String>> enabled(StateHandle state, TlcDump.State written) {
    try {
      return Optional.of(spec.actions(state).stream().filter(action -> !spec.successors(state, action).isEmpty())
          .map(ActionLabel::step).toList());
    } catch (SpecErrorException e) {
      // TLC stopped at the violation, for example of a type invariant, and never evaluated these steps.
      warn("disabled steps are not tried in state " + written.number() + ": " + e.getMessage());
      return Optional.empty();
    }
  }

  private void warn(String text) {
    model.messages().accept(TlcMessage.warning(dump.name() + ": " + text));
  }

  private String ending() {
    return dump.stutters() ? " It stutters forever after the last step."
        : dump.steps().stream().filter(step -> step.to().number() < step.from().number()).findAny()
            .map(closing -> " Steps " + closing.to().number() + " to " + dump.steps().size() + " repeat forever.")
            .orElse("");
  }

  private TraceFormatException mismatch(TlcDump.State at, String problem) {
    return dump.error(at, problem, advice());
  }

  private String advice() {
    return "This file from -dumpTrace json was read with " + model.rootModule() + ".tla and " + model.configSource()
        + ". If TLC checked other files, give them with --spec FILE.tla --cfg FILE.cfg";
  }
}
