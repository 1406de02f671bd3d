package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Proof.Verdict;
import dev.rollcall.conformance.prove.search.BoundedSearch;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.translate.Encoding;
import dev.rollcall.conformance.prove.translate.ProofGoal;
import dev.rollcall.conformance.prove.translate.StepTranslator.Step;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.TlcRun;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds a counterexample for each failed proof goal. Tries larger sets and other branches of the action until TLC
 * confirms a counterexample. If that never happens, keeps the smallest counterexample. Not thread-safe.
 */
final class CounterexampleSearch {
  private final Spec spec;
  private final Map<String, String> sorts;
  private final CounterexampleCheck check;
  private final Map<Failure, Gap> gaps = new LinkedHashMap<>();

  record Failure(String action, String property, Place at) {
    private boolean isAbout(ProofGoal goal) {
      return goal.property().equals(property) && goal.formula().at().equals(at);
    }
  }

  /** @param left the invariants that are left to TLC, each with the reason */
  CounterexampleSearch(TlcRun run, Spec spec, Map<String, String> sorts, Map<String, String> left) {
    this.spec = spec;
    this.sorts = sorts;
    this.check = new CounterexampleCheck(run, left);
  }

  /** Returns a counterexample to induction for each distinct failure. Those that TLC confirms are listed first. */
  List<Gap> of(List<Failure> failures) {
    if (failures.isEmpty()) {
      return List.of();
    }
    BoundedSearch small;
    try (Encoding general = new Encoding(spec, sorts, Map.of())) {
      failures.forEach(failure -> gaps.computeIfAbsent(failure, key -> undecided(general, failure)));
      // Translate the obligations only to collect their strings and model values, which a counterexample may contain.
      failures.stream().flatMap(failure -> steps(general, failure).stream()).distinct().forEach(general::obligations);
      small = new BoundedSearch(spec, sorts, general.logic.literals());
    }
    for (int size = 1; size <= BoundedSearch.MAX_SIZE && !areAllConfirmed(); size++) {
      if (size == 1 || !small.universe(size).equals(small.universe(size - 1))) {
        search(small, size);
      }
    }
    return gaps.values().stream().sorted(Comparator.comparing(gap -> !isConfirmed(gap))).toList();
  }

  private boolean areAllConfirmed() {
    return gaps.values().stream().allMatch(CounterexampleSearch::isConfirmed);
  }

  private static boolean isConfirmed(Gap gap) {
    return gap.verdict() == Verdict.CONFIRMED;
  }

  private List<Step> steps(Encoding encoding, Failure failure) {
    return encoding.initialAndSteps().stream().filter(step -> encoding.actionName(step).equals(failure.action))
        .toList();
  }

  private Gap undecided(Encoding general, Failure failure) {
    Map<Place, String> abstractions = new LinkedHashMap<>();
    steps(general, failure).forEach(step -> abstractions.putAll(abstractions(general, step, failure::isAbout)));
    return check.undecided(failure, abstractions);
  }

  private void search(BoundedSearch small, int size) {
    try (Encoding bounded = new Encoding(spec, sorts, small.universe(size))) {
      gaps.replaceAll((failure, known) -> {
        Gap best = known;
        for (Step step : steps(bounded, failure)) {
          if (!isConfirmed(best)) {
            best = better(best, bounded.logic.scoped(() -> search(small, bounded, step, failure)));
          }
        }
        return best;
      });
    }
  }

  private Optional<Gap> search(BoundedSearch small, Encoding bounded, Step step, Failure failure) {
    return bounded.obligations(step, failure::isAbout).stream()
        .flatMap(obligation -> small.find(bounded, step, obligation).stream())
        .map(found -> check.of(failure, found,
            name -> abstractions(bounded, step, goal -> goal.property().equals(name))))
        .reduce((first, next) -> better(first, Optional.of(next)));
  }

  private static Gap better(Gap known, Optional<Gap> found) {
    return found.filter(gap -> known.counterexample().isEmpty() || (isConfirmed(gap) && !isConfirmed(known)))
        .orElse(known);
  }

  /** Returns the over-approximated expressions in a step's guards, its assignments and the selected proof goals. */
  private static Map<Place, String> abstractions(Encoding encoding, Step step, Predicate<ProofGoal> goals) {
    Map<Place, String> all = new TreeMap<>(Comparator.comparing(Place::module).thenComparingInt(Place::line));
    encoding.obligations(step, goals).forEach(obligation -> all.putAll(encoding.abstractions(step, obligation)));
    step.values().forEach((variable, value) -> {
      try {
        all.putAll(encoding.translator
            .abstractionsIn(List.of(encoding.logic.equal(value, encoding.before.get(variable)))));
      } catch (Untranslatable | Untranslatable.SortsOverlap e) {
        // Safe to ignore: the step assigns a value of the wrong type, and that is already a violation.
      }
    });
    return all;
  }
}
