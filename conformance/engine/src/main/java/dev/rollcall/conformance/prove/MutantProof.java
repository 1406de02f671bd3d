package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Prover.UnprovableException;
import dev.rollcall.conformance.prove.translate.Encoding;
import dev.rollcall.conformance.prove.translate.Encoding.Obligation;
import dev.rollcall.conformance.prove.translate.ProofGoal;
import dev.rollcall.conformance.prove.translate.StepSolver;
import dev.rollcall.conformance.prove.translate.StepTranslator.Step;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.trace.TraceState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Attempts the proof of a mutant: a specification that differs from a proved one in a single definition. Only the steps
 * and properties that use that definition are checked again. Immutable.
 */
public final class MutantProof {
  /** The locations of the goals that the proof of the original specification leaves to TLC. */
  private final Set<Place> left = new HashSet<>();
  /** The names of the properties that use Cardinality or quantify over sets. */
  private final Set<String> counting = new HashSet<>();
  /** The proof goals that may fall back to TLC, and the goals that did fall back for the unmutated spec. */
  private final Set<GoalId> optional = new HashSet<>();
  private final Set<GoalId> fallenBack = new HashSet<>();

  /** A goal ID that is the same in the original spec and its mutants. The index distinguishes goals on one line. */
  private record GoalId(String property, Place at, long index) {
    static GoalId of(ProofGoal goal, List<ProofGoal> all) {
      Place at = goal.formula().at();
      return new GoalId(goal.property(), at, all.subList(0, all.indexOf(goal)).stream()
          .filter(earlier -> earlier.property().equals(goal.property()) && earlier.formula().at().equals(at)).count());
    }
  }

  /**
   * @param mayBeLeft tests whether the property with a given name may fall back to TLC
   * @throws UnprovableException if the original cannot be translated for Z3
   */
  public MutantProof(Spec original, Predicate<String> mayBeLeft) {
    Set<String> candidates = new HashSet<>();
    encoding(original, Set.of(), encoding -> {
      encoding.initialAndSteps().forEach(step -> encoding.obligations(step).forEach(obligation -> {
        if (isLeft(encoding, step, obligation)) {
          left.add(obligation.goal().formula().at());
        } else if (obligation.counts()) {
          counting.add(obligation.goal().property());
        }
        if (obligation.isOptional() || isLeft(encoding, step, obligation)) {
          candidates.add(obligation.goal().property());
        }
      }));
      return left;
    });
    if (candidates.stream().anyMatch(mayBeLeft)) {
      Prover.Fallback fallback = Prover.fallback(original);
      List<ProofGoal> all = ProofGoal.of(original);
      Predicate<ProofGoal> isAllowed = goal -> mayBeLeft.test(goal.property());
      fallback.optional().stream().filter(isAllowed).forEach(goal -> optional.add(GoalId.of(goal, all)));
      fallback.left().stream().filter(isAllowed).forEach(goal -> fallenBack.add(GoalId.of(goal, all)));
    }
  }

  private static <T> T encoding(Spec spec, Set<ProofGoal> unproved, Function<Encoding, T> work) {
    Map<String, String> sorts = new HashMap<>();
    return Prover.mergingSorts(sorts, () -> {
      try (Encoding encoding = new Encoding(spec, sorts, Map.of(), unproved)) {
        return work.apply(encoding);
      }
    });
  }

  private static boolean isLeft(Encoding encoding, Step step, Obligation obligation) {
    return !obligation.unknown().isEmpty() && !encoding.isTrivial(step, obligation);
  }

  /**
   * Returns the first goal that is proved for the original spec but not for the mutant, if any. A goal counts as
   * unproved if the mutation makes it untranslatable. Does not search for a counterexample.
   *
   * @param definition the name of the mutated definition
   * @param likely the property to check first
   * @throws UnprovableException if the mutant cannot be translated for Z3
   */
  public Optional<Gap> firstGap(Spec mutant, String definition, String likely) {
    return firstGap(mutant, definition, likely, fallenBack);
  }

  /** Returns the mutant's first unproved goal, if any. Ignores the properties that may fall back to TLC. */
  public Optional<Gap> firstRequiredGap(Spec mutant, String definition, String likely) {
    return firstGap(mutant, definition, likely)
        .flatMap(gap -> optional.isEmpty() ? Optional.of(gap) : firstGap(mutant, definition, likely, optional));
  }

  private Optional<Gap> firstGap(Spec mutant, String definition, String likely, Set<GoalId> skipped) {
    List<ProofGoal> all = ProofGoal.of(mutant);
    Set<ProofGoal> unproved = all.stream().filter(goal -> skipped.contains(GoalId.of(goal, all)))
        .collect(Collectors.toSet());
    return encoding(mutant, unproved, encoding -> {
      Uses uses = new Uses(definition, Set.of());
      Uses aroundActions = new Uses(definition,
          encoding.steps.stream().map(Step::action).filter(Objects::nonNull).collect(Collectors.toSet()));
      boolean isEverywhere = Stream.of(mutant.behavior(), mutant.init(), mutant.next()).anyMatch(aroundActions::in)
          || mutant.invariants().stream().anyMatch(uses::in) || mutant.assumptions().stream().anyMatch(uses::in);
      Set<String> properties =
          mutant.properties().stream().filter(uses::in).map(Symbol::name).collect(Collectors.toSet());
      List<Step> steps =
          encoding.initialAndSteps().stream().sorted(Comparator.comparing(step -> !uses.in(step.action()))).toList();
      // Cardinality properties are the slowest to prove, so they come last unless they are expected to fail.
      Predicate<ProofGoal> isLate = goal -> counting.contains(goal.property()) && !goal.property().equals(likely);
      for (Predicate<ProofGoal> turn : List.of(isLate.negate(), isLate)) {
        for (Step step : steps) {
          Predicate<ProofGoal> wanted =
              turn.and(goal -> isEverywhere || uses.in(step.action()) || properties.contains(goal.property()));
          Optional<Gap> gap =
              encoding.logic.scoped(() -> gap(encoding, step, encoding.obligations(step, wanted).stream()
                  .filter(obligation -> obligation.unknown().isEmpty() || !unproved.contains(obligation.goal()))
                  .toList(),
                  likely));
          if (gap.isPresent()) {
            return gap;
          }
        }
      }
      return encoding.assertions.stream().filter(assertion -> !StepSolver.proves(encoding, assertion)).findFirst()
          .map(assertion -> new Gap(assertion.isInitial() ? TraceState.INIT : "a step",
              "the Assert or CASE (" + assertion.at() + ")", assertion.at(), List.of()));
    });
  }

  private Optional<Gap> gap(Encoding encoding, Step step, List<Obligation> obligations, String likely) {
    List<Obligation> open = obligations.stream().filter(obligation -> !encoding.isTrivial(step, obligation)
        && !(isLeft(encoding, step, obligation) && left.contains(obligation.goal().formula().at())))
        .sorted(Comparator.comparing(obligation -> !obligation.goal().property().equals(likely))).toList();
    if (open.isEmpty()) {
      return Optional.empty();
    }
    try (StepSolver solver = new StepSolver(encoding, encoding.premises(step))) {
      return open.stream()
          .filter(obligation -> isLeft(encoding, step, obligation) || !solver.proves(obligation))
          .findFirst()
          .map(obligation -> new Gap(encoding.actionName(step), obligation.goal().property(),
              obligation.goal().formula().at(), List.of()));
    }
  }

  /** Finds direct and indirect uses of the mutated definition. Not thread-safe. */
  private static final class Uses {
    private final String definition;
    private final Map<Symbol, Boolean> known = new HashMap<>();

    /** @param others the definitions whose bodies are not searched */
    Uses(String definition, Set<Symbol> others) {
      this.definition = definition;
      others.forEach(other -> known.put(other, false));
    }

    boolean in(Symbol symbol) {
      if (symbol == null || symbol.kind() != Symbol.Kind.DEFINITION) {
        return false;
      } else if (!known.containsKey(symbol)) {
        known.put(symbol, false);
        known.put(symbol, symbol.name().equals(definition) || in(symbol.body()));
      }
      return known.get(symbol);
    }

    boolean in(Expression expression) {
      return expression instanceof Use use && in(use.symbol()) || expression.parts().anyMatch(this::in);
    }
  }
}
