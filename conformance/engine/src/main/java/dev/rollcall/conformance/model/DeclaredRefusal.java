package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.trace.Trace;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A refusal that a witness exists to show: one guard, and no other, refuses a step. If a second guard refused the step
 * too, an implementation with a bug in the first would still pass. Immutable.
 *
 * @param step the step as a trace names it, such as {@code Acquire(c = c1)}
 * @param guard the guard's source text
 */
public record DeclaredRefusal(String step, String guard) {
  /** Returns the refusals that a witness declares. */
  public static List<DeclaredRefusal> of(Manifest.Witness witness) {
    return witness.refuses().entrySet().stream().map(each -> new DeclaredRefusal(each.getKey(), each.getValue()))
        .toList();
  }

  /**
   * Returns why the trace does not show this refusal; empty if it does. The state that counts is the last one in which
   * the guard is false. If the witness is a step, the state after that step is ignored.
   */
  public Optional<String> whyNotShown(Evaluator spec, Manifest.Witness witness, Trace trace) {
    int last = witness.kind() == Manifest.Kind.step ? trace.steps() - 1 : trace.steps();
    for (int index = last; index >= 0; index--) {
      List<FalseConjunct> guards =
          DivergenceCause.falseGuards(spec, trace.states().get(index), this::isStep).orElse(List.of());
      List<FalseConjunct> others = guards.stream().filter(each -> !isSameText(each.formula(), guard)).toList();
      if (others.size() < guards.size()) {
        return others.isEmpty() ? Optional.empty() : Optional.of(step + " is also refused by " + describe(others));
      }
    }
    return Optional.of("it refuses " + step + " in no state of the trace. In state " + last + ", "
        + DivergenceCause.falseGuards(spec, trace.states().get(last), this::isStep)
            .map(guards -> "that step is " + (guards.isEmpty() ? "not refused" : "refused by " + describe(guards)))
            .orElse("the spec has no such step"));
  }

  private boolean isStep(String text) {
    return isSameText(text, step);
  }

  private static boolean isSameText(String one, String other) {
    return one.replaceAll("\\s", "").equals(other.replaceAll("\\s", ""));
  }

  private static String describe(List<FalseConjunct> guards) {
    return guards.stream().map(DivergenceCause::describe).collect(Collectors.joining(" and "));
  }
}
