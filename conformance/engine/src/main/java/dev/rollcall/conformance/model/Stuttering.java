package dev.rollcall.conformance.model;

import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.IdleStep;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Outcome.Counterexample;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains why a behaviour may stay in its last state forever. Omits the actions that are neither fair nor enabled,
 * because enabling one would not force a step. Stateless.
 */
final class Stuttering {
  private static final int MAX_INSTANCES = 3;
  private static final int WIDTH = 105;
  private static final List<String> NO_FAIRNESS = List.of(
      "The specification has no fairness condition, so no action ever has to be taken.",
      "To require progress, add WF or SF conditions to the formula that the configuration names as SPECIFICATION.");

  private Stuttering() {}

  /** TLC may show a loop although stuttering violates the property too, so a loop also reports missing fairness. */
  static List<String> explain(TlcRun model, Counterexample behaviour) {
    try {
      // The check has already reported the warnings and the output of the spec.
      return Tlc.evaluate(model.withMessages(message -> {}),
          spec -> lastState(spec, behaviour.steps()).map(last -> behaviour.stuttering() ? explain(spec, last)
              : spec.idleSteps(last).isEmpty() ? NO_FAIRNESS : List.<String>of()).orElse(List.of()));
    } catch (SpecErrorException e) {
      return List.of("TLC cannot evaluate the actions in this state: " + e.getMessage());
    }
  }

  /** Takes the steps again, because a trace's values do not always distinguish strings from model values. */
  private static Optional<StateHandle> lastState(Evaluator spec, List<TraceState> behaviour) {
    Optional<StateHandle> reached = matching(spec.initialStates().stream(), behaviour.get(0));
    for (TraceState next : behaviour.subList(1, behaviour.size())) {
      reached = reached.flatMap(
          from -> matching(spec.actions(from).stream().flatMap(step -> spec.successors(from, step).stream()), next));
    }
    return reached;
  }

  private static Optional<StateHandle> matching(Stream<StateHandle> states, TraceState wanted) {
    return states.filter(state -> wanted.vars().equals(state.values())).findFirst();
  }

  private static List<String> explain(Evaluator spec, StateHandle last) {
    List<IdleStep> fair = spec.idleSteps(last);
    List<String> lines = new ArrayList<>(fair.isEmpty() ? NO_FAIRNESS : List.of("No fair action can take a step:"));
    grouped(fair, IdleStep::action).forEach((action, steps) -> grouped(steps, Stuttering::reason).forEach(
        (reason, same) -> lines.addAll(item(instances(action, same.stream().map(IdleStep::params)) + " " + reason))));
    List<ActionLabel> enabled = spec.actions(last).stream()
        .filter(step -> spec.successors(last, step).stream().anyMatch(next -> !next.values().equals(last.values())))
        .toList();
    lines.add(enabled.isEmpty() ? "No action can change this state." : "Enabled, but not fair:");
    grouped(enabled, ActionLabel::action)
        .forEach((action, steps) -> lines.addAll(item(instances(action, steps.stream().map(ActionLabel::params)))));
    return lines;
  }

  private static String reason(IdleStep step) {
    return step.falseGuard().map(guard -> "needs " + DivergenceCause.describe(guard))
        .orElse(step.subscript().isEmpty() ? "holds without a step" : "cannot change " + step.subscript());
  }

  /** Formats the first few instances of an action, as in {@code Join(n = n1), (n = n2)}. */
  private static String instances(String action, Stream<Map<String, Value>> params) {
    return action + TextLayout.joinFirst(params.map(each -> TraceState.step("", each)).distinct().toList(),
        MAX_INSTANCES);
  }

  private static List<String> item(String text) {
    return TextLayout.wrap(text, WIDTH, "    ").stream().map(line -> "  " + line).toList();
  }

  private static <T> Map<String, List<T>> grouped(Collection<T> all, Function<T, String> key) {
    return all.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }
}
