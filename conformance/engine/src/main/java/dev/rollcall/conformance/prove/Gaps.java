package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Proof.Verdict;
import dev.rollcall.conformance.prove.Steps.Step;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds a counterexample for each failed part of a proof. It tries larger sets and the other branches of the action
 * until TLC confirms one, and otherwise keeps the smallest. Not thread-safe.
 */
final class Gaps {
  private final Spec spec;
  private final Map<String, String> sorts;
  private final Diagnosis diagnosis;
  private final Map<Failure, Gap> gaps = new LinkedHashMap<>();

  /** A part of a property that is not proved after an action. */
  record Failure(String action, String property, Place at) {
    private boolean isAbout(Goal goal) {
      return goal.property().equals(property) && goal.formula().at().equals(at);
    }
  }

  /** @param left the invariants that are left to TLC, each with the reason */
  Gaps(TlcRun run, Spec spec, Map<String, String> sorts, Map<String, String> left) {
    this.spec = spec;
    this.sorts = sorts;
    this.diagnosis = new Diagnosis(run, left);
  }

  /** Returns the name of a step. One that is not an action of its own is named after the next-state relation. */
  static String action(Spec spec, Encoding encoding, Step step) {
    if (encoding.isInitial(step)) {
      return TraceState.INIT;
    } else if (step.action() != null) {
      return step.name();
    }
    return spec.next() != null ? spec.next().name() : Goal.ofBehavior(spec.behavior()).stream()
        .filter(goal -> goal.kind() == Goal.Kind.STEP && goal.formula() instanceof Use)
        .map(goal -> ((Use) goal.formula()).symbol()).findFirst().orElse(spec.behavior()).name();
  }

  /** Returns a gap for each distinct failure, the confirmed ones first. */
  List<Gap> of(List<Failure> failures) {
    if (failures.isEmpty()) {
      return List.of();
    }
    SmallCase small;
    try (Encoding general = new Encoding(spec, sorts, Map.of())) {
      failures.forEach(failure -> gaps.computeIfAbsent(failure, key -> undecided(general, failure)));
      // This brings up the strings and model values that a counterexample may contain.
      failures.stream().flatMap(failure -> steps(general, failure).stream()).distinct().forEach(general::questions);
      small = new SmallCase(spec, sorts, general.logic.words());
    }
    for (int size = 1; size <= SmallCase.MOST && !gaps.values().stream().allMatch(Gaps::isConfirmed); size++) {
      if (size == 1 || !small.universe(size).equals(small.universe(size - 1))) {
        search(small, size);
      }
    }
    return gaps.values().stream().sorted(Comparator.comparing(gap -> !isConfirmed(gap))).toList();
  }

  private static boolean isConfirmed(Gap gap) {
    return gap.verdict() == Verdict.CONFIRMED;
  }

  private List<Step> steps(Encoding encoding, Failure failure) {
    return encoding.initialAndSteps().stream().filter(step -> action(spec, encoding, step).equals(failure.action))
        .toList();
  }

  private Gap undecided(Encoding general, Failure failure) {
    Map<Place, String> abstractions = new LinkedHashMap<>();
    steps(general, failure).forEach(step -> abstractions.putAll(abstractions(general, step, failure::isAbout)));
    return diagnosis.undecided(failure, abstractions);
  }

  private void search(SmallCase small, int size) {
    try (Encoding few = new Encoding(spec, sorts, small.universe(size))) {
      gaps.replaceAll((failure, known) -> {
        Gap best = known;
        for (Step step : steps(few, failure)) {
          if (!isConfirmed(best)) {
            best = better(best, few.logic.trial(() -> search(small, few, step, failure)));
          }
        }
        return best;
      });
    }
  }

  private Optional<Gap> search(SmallCase small, Encoding few, Step step, Failure failure) {
    return few.questions(step, failure::isAbout).stream().flatMap(question -> small.find(few, step, question).stream())
        .map(found -> diagnosis.of(failure, found,
            name -> abstractions(few, step, goal -> goal.property().equals(name))))
        .reduce((first, next) -> better(first, Optional.of(next)));
  }

  private static Gap better(Gap known, Optional<Gap> found) {
    return found.filter(gap -> known.counterexample().isEmpty() || (isConfirmed(gap) && !isConfirmed(known)))
        .orElse(known);
  }

  /**
   * Returns what is approximated in the guards of a step, in its next state and in these goals.
   */
  private static Map<Place, String> abstractions(Encoding encoding, Step step, Predicate<Goal> goals) {
    Map<Place, String> all = new TreeMap<>(Comparator.comparing(Place::module).thenComparing(Place::line));
    encoding.questions(step, goals).forEach(question -> all.putAll(encoding.abstractions(step, question)));
    step.values().forEach((variable, value) -> {
      try {
        all.putAll(encoding.translator
            .abstractionsIn(List.of(encoding.logic.equal(value, encoding.before.get(variable)))));
      } catch (Untranslatable | Untranslatable.SortsMeet e) {
        // A value of another kind than the variable's is a violation by itself.
      }
    });
    return all;
  }
}
