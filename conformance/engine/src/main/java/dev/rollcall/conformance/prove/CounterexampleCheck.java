package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.prove.CounterexampleSearch.Failure;
import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Proof.Verdict;
import dev.rollcall.conformance.prove.search.BoundedSearch;
import dev.rollcall.conformance.prove.translate.Translator;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.GivenStep;
import dev.rollcall.conformance.tlc.GivenStep.Formula;
import dev.rollcall.conformance.tlc.GivenStep.Role;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Evaluates counterexamples to induction with TLC, and explains whether they are real. Not thread-safe. */
final class CounterexampleCheck {
  private static final int MAX_ERROR_LENGTH = 240;
  private static final int MAX_CAUSES = 5;

  private final TlcRun run;
  private final Map<String, String> left;
  private final Map<GivenStep, List<Formula>> evaluated = new HashMap<>();

  /** @param left the invariants that are left to TLC, each with the reason */
  CounterexampleCheck(TlcRun run, Map<String, String> left) {
    this.run = run;
    this.left = left;
  }

  /** Describes a failed goal for which Z3 finds neither a proof nor a counterexample. */
  Gap undecided(Failure failure, Map<Place, String> abstractions) {
    String unassumed = left.isEmpty() || failure.action().equals(TraceState.INIT) ? ""
        : "\nThe proof does not assume the invariants that are left to TLC: " + String.join(", ", left.keySet()) + ".";
    Map<Place, String> untranslated = new LinkedHashMap<>(abstractions);
    untranslated.values().removeIf(Translator.COUNTS::equals);
    return new Gap(failure.action(), failure.property(), failure.at(), List.of(), Verdict.NOT_EVALUATED,
        "Z3 finds neither a proof nor a counterexample with up to " + BoundedSearch.MAX_SIZE
            + " elements in each constant set. "
            + "The property may hold, or fail only for larger sets: check a larger model with TLC." + unassumed
            + (untranslated.isEmpty() ? "" : "\n" + causes(untranslated)));
  }

  /**
   * @param abstractions maps a property's name to the over-approximated expressions in that property and in the step
   */
  Gap of(Failure failure, GivenStep step, Function<String, Map<Place, String>> abstractions) {
    Optional<String> unread = step.states().stream().flatMap(state -> Stream.of(state.vars(), state.params()))
        .flatMap(values -> values.entrySet().stream()).filter(value -> isUnread(value.getValue()))
        .map(Map.Entry::getKey).findFirst();
    if (unread.isPresent()) {
      return notEvaluated(failure, step, "the value of " + unread.get() + " could not be read from Z3");
    }
    List<Formula> formulas;
    try {
      formulas = evaluated.computeIfAbsent(step, given -> Tlc.evaluateStep(run, given));
    } catch (SpecErrorException e) {
      return notEvaluated(failure, step, brief(e.error().message()));
    }
    List<Formula> premises = with(formulas, Role.ASSUMPTION, Role.INVARIANT_BEFORE, Role.INIT).toList();
    Optional<Formula> violated = premises.stream().filter(Formula::isFalse).findFirst();
    if (violated.isPresent()) {
      return spurious(failure, step, falsePremise(failure, violated.get(), abstractions));
    }
    List<Formula> actions = with(formulas, Role.ACTION).toList();
    boolean isStep = step.states().size() == 1 || actions.stream().anyMatch(Formula::isTrue);
    // Errors in unrelated actions are ignored, because they are common in an unreachable state.
    List<Formula> own = actions.stream().filter(action -> action.name().equals(failure.action())).toList();
    List<Formula> unsure = isStep ? List.of() : own.isEmpty() ? actions : own;
    if (!isStep && unsure.stream().allMatch(Formula::isFalse)) {
      return spurious(failure, step,
          "the specification does not allow this step.\n" + causes(abstractions.apply(failure.property())));
    }
    List<Formula> parts = with(formulas, Role.PROPERTY).filter(part -> part.name().equals(failure.property())).toList();
    if (parts.isEmpty()) {
      return notEvaluated(failure, step, "it treats " + failure.property() + " as a temporal formula");
    } else if (parts.stream().allMatch(Formula::isTrue)) {
      return spurious(failure, step,
          "it does not violate " + failure.property() + ".\n" + causes(abstractions.apply(failure.property())));
    }
    return Stream.of(premises, unsure, parts.stream().anyMatch(Formula::isFalse) ? List.<Formula>of() : parts)
        .flatMap(List::stream).filter(formula -> !formula.error().isEmpty()).findFirst()
        .map(formula -> notEvaluated(failure, step, "in " + formula.name() + ": " + brief(formula.error())))
        .orElseGet(() -> confirmed(failure, step));
  }

  private static Stream<Formula> with(List<Formula> formulas, Role... roles) {
    return formulas.stream().filter(formula -> List.of(roles).contains(formula.role()));
  }

  private static boolean isUnread(Value value) {
    return value instanceof Value.Unserializable || Stream
        .concat(value.parts().stream(), value.asFunction().keySet().stream()).anyMatch(CounterexampleCheck::isUnread);
  }

  private String falsePremise(Failure failure, Formula premise, Function<String, Map<Place, String>> abstractions) {
    String name = premise.name();
    if (premise.role() == Role.ASSUMPTION) {
      return "its constants violate an ASSUME (" + name + ").\nThe prover cannot translate that assumption exactly. "
          + "Add an ASSUME in the supported subset of TLA+ that states what the proof needs.";
    } else if (premise.role() == Role.INIT) {
      return "the state is not an initial state.\n" + causes(abstractions.apply(failure.property()));
    }
    return "the first state violates " + name + ".\n" + (!left.containsKey(name) ? causes(abstractions.apply(name))
        : "The proof does not assume " + name + ", which is left to TLC because it " + left.get(name) + ".\nRewrite "
            + name + " in the supported subset of TLA+, so that it is proved and can be assumed.");
  }

  private static String causes(Map<Place, String> abstractions) {
    if (abstractions.isEmpty()) {
      return "No known approximation explains this. It may be an error in the translation to Z3: please report it.";
    }
    return abstractions.entrySet().stream().limit(MAX_CAUSES)
        .map(cause -> "The prover approximates an expression that " + cause.getValue() + " (" + cause.getKey() + ").\n")
        .collect(Collectors.joining())
        + (abstractions.values().stream().allMatch(reason -> reason.contains("CHOOSE"))
            ? "It allows a different choice each time. Make the choice unique, or use a CONSTANT with an ASSUME."
            : "Rewrite that in the supported subset of TLA+, or add a conjunct that states what the proof needs.");
  }

  /** Shortens a TLC error to one line. The middle is cut, because TLC quotes entire values there. */
  static String brief(String error) {
    String line = error.strip().replaceAll("\\s+", " ").replaceFirst("\\.$", "");
    return line.length() <= MAX_ERROR_LENGTH ? line
        : line.substring(0, MAX_ERROR_LENGTH / 2) + " ... " + line.substring(line.length() - MAX_ERROR_LENGTH / 2);
  }

  private static Gap confirmed(Failure failure, GivenStep step) {
    return gap(failure, step, Verdict.CONFIRMED, "TLC confirms this counterexample.\n" + (step.states().size() == 1
        ? "Correct the initial predicate or the property, or exclude these constants with an ASSUME."
        : "If the first state is reachable, the specification has a bug. "
            + "Otherwise, add an invariant that excludes it."));
  }

  private static Gap spurious(Failure failure, GivenStep step, String why) {
    return gap(failure, step, Verdict.SPURIOUS, "TLC finds that this counterexample is spurious: " + why);
  }

  private static Gap notEvaluated(Failure failure, GivenStep step, String why) {
    return gap(failure, step, Verdict.NOT_EVALUATED,
        "TLC cannot evaluate this counterexample, so it may be spurious: " + why + ".");
  }

  private static Gap gap(Failure failure, GivenStep step, Verdict verdict, String explanation) {
    List<TraceState> states = step.states();
    return new Gap(states.size() == 1 ? failure.action() : states.get(1).step(), failure.property(), failure.at(),
        states, verdict, explanation);
  }
}
