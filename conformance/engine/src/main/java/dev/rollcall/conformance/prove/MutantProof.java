package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.prove.Encoding.Question;
import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Prover.UnprovableException;
import dev.rollcall.conformance.prove.Steps.Step;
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
 * Looks for gaps in proofs of mutants: specs that differ in one definition from one that is proved. Asks only about steps and
 * properties that use the definition, as nothing else has changed. Immutable.
 */
public final class MutantProof {
  /** The places of those parts of properties that the proof of the original leaves to a model checker. */
  private final Set<Place> left = new HashSet<>();
  /** The names of the properties that count. */
  private final Set<String> counting = new HashSet<>();
  /** The parts that may fall back to TLC, and those of them that do so in the original. */
  private final Set<Part> optional = new HashSet<>();
  private final Set<Part> fallenBack = new HashSet<>();

  /** Identifies a goal in the original and in a mutant. Several may stand on one line. */
  private record Part(String property, Place at, long index) {
    static Part of(Goal goal, List<Goal> all) {
      Place at = goal.formula().at();
      return new Part(goal.property(), at, all.subList(0, all.indexOf(goal)).stream()
          .filter(earlier -> earlier.property().equals(goal.property()) && earlier.formula().at().equals(at)).count());
    }
  }

  /**
   * Requires a proof of every property that can be translated.
   *
   * @throws UnprovableException if the original cannot be said to Z3
   */
  public MutantProof(Spec original) {
    this(original, property -> false);
  }

  /**
   * @param mayBeLeft says of the name of a property whether it may fall back to TLC
   * @throws UnprovableException if the original cannot be said to Z3
   */
  public MutantProof(Spec original, Predicate<String> mayBeLeft) {
    Set<String> candidates = new HashSet<>();
    encoding(original, Set.of(), encoding -> {
      encoding.initialAndSteps().forEach(step -> encoding.questions(step).forEach(question -> {
        if (isLeft(encoding, step, question)) {
          left.add(question.goal().formula().at());
        } else if (question.counts()) {
          counting.add(question.goal().property());
        }
        if (question.isOptional() || isLeft(encoding, step, question)) {
          candidates.add(question.goal().property());
        }
      }));
      return left;
    });
    if (candidates.stream().anyMatch(mayBeLeft)) {
      Prover.Fallback fallback = Prover.fallback(original);
      List<Goal> all = Goal.of(original);
      Predicate<Goal> isAllowed = goal -> mayBeLeft.test(goal.property());
      fallback.optional().stream().filter(isAllowed).forEach(goal -> optional.add(Part.of(goal, all)));
      fallback.left().stream().filter(isAllowed).forEach(goal -> fallenBack.add(Part.of(goal, all)));
    }
  }

  private static <T> T encoding(Spec spec, Set<Goal> unproved, Function<Encoding, T> work) {
    Map<String, String> sorts = new HashMap<>();
    return Prover.translating(sorts, () -> {
      try (Encoding encoding = new Encoding(spec, sorts, Map.of(), unproved)) {
        return work.apply(encoding);
      }
    });
  }

  private static boolean isLeft(Encoding encoding, Step step, Question question) {
    return !question.unknown().isEmpty() && !encoding.isPlain(step, question);
  }

  /**
   * Returns the first gap, without a counterexample; empty if the mutant is proved like the original. It is a gap, too, if less
   * can be said to Z3 than of the original.
   *
   * @param definition the name of the one that is changed
   * @param likely the property that is asked about first
   * @throws UnprovableException if the mutant cannot be said to Z3
   */
  public Optional<Gap> firstGap(Spec mutant, String definition, String likely) {
    return firstGap(mutant, definition, likely, fallenBack);
  }

  /** The same, but empty also if the proof holds with all optional properties left to TLC. */
  public Optional<Gap> firstRequiredGap(Spec mutant, String definition, String likely) {
    return firstGap(mutant, definition, likely)
        .flatMap(gap -> optional.isEmpty() ? Optional.of(gap) : firstGap(mutant, definition, likely, optional));
  }

  private Optional<Gap> firstGap(Spec mutant, String definition, String likely, Set<Part> skipped) {
    List<Goal> all = Goal.of(mutant);
    Set<Goal> unproved = all.stream().filter(goal -> skipped.contains(Part.of(goal, all))).collect(Collectors.toSet());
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
      // A property that counts takes longest to prove, so it comes last unless it is the likely one.
      Predicate<Goal> isLate = goal -> counting.contains(goal.property()) && !goal.property().equals(likely);
      for (Predicate<Goal> turn : List.of(isLate.negate(), isLate)) {
        for (Step step : steps) {
          Predicate<Goal> wanted =
              turn.and(goal -> isEverywhere || uses.in(step.action()) || properties.contains(goal.property()));
          Optional<Gap> gap =
              encoding.logic.trial(() -> gap(mutant, encoding, step, encoding.questions(step, wanted).stream()
                  .filter(question -> question.unknown().isEmpty() || !unproved.contains(question.goal())).toList(),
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

  private Optional<Gap> gap(Spec mutant, Encoding encoding, Step step, List<Question> questions, String likely) {
    List<Question> open = questions.stream().filter(question -> !encoding.isPlain(step, question)
        && !(isLeft(encoding, step, question) && left.contains(question.goal().formula().at())))
        .sorted(Comparator.comparing(question -> !question.goal().property().equals(likely))).toList();
    if (open.isEmpty()) {
      return Optional.empty();
    }
    try (StepSolver solver = new StepSolver(encoding, encoding.known(step))) {
      return open.stream()
          .filter(question -> isLeft(encoding, step, question) || !solver.proves(question))
          .findFirst()
          .map(question -> new Gap(Gaps.action(mutant, encoding, step), question.goal().property(),
              question.goal().formula().at(), List.of()));
    }
  }

  /** Finds out where the changed definition is used. Not thread-safe. */
  private static final class Uses {
    private final String definition;
    private final Map<Symbol, Boolean> known = new HashMap<>();

    /** @param others definitions in which it does not count */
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
