package dev.rollcall.conformance.prove.cover;

import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Bound;
import dev.rollcall.conformance.tlc.Expression.Instance;
import dev.rollcall.conformance.tlc.Expression.Literal;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the syntax trees of a proof's spec and a model's spec, including all definitions that they use. Only
 * parameter names and definition names may differ. Methods take the proof's tree before the model's. Not thread-safe.
 */
final class SameDefinitions {
  private static final Set<String> FAIRNESS = Set.of("$WF", "$SF");

  private final Set<Symbol> empty;
  /** Maps each bound variable or parameter in the proof's spec to its counterpart in the model's spec. */
  private final Map<Symbol, Symbol> bound = new HashMap<>();
  private final Map<List<Symbol>, Boolean> compared = new HashMap<>();
  /** Describes the innermost definition that differs between the proof and the model; empty if none is known. */
  private String difference = "";

  /** @param empty the proof's constants to treat as empty sets, because the model lacks them */
  SameDefinitions(Set<Symbol> empty) {
    this.empty = empty;
  }

  /** Describes how the initial predicates or next-state relations differ. Ignores fairness, as proofs do. */
  Optional<String> behavior(Spec proof, Spec model) {
    return unless(all(initial(proof), initial(model), this::same), "the initial predicate")
        .or(() -> unless(all(next(proof), next(model), this::same), "the next-state relation"));
  }

  /** Describes how two definitions differ, or returns empty if they are the same. */
  Optional<String> definition(Symbol proof, Symbol model) {
    return unless(same(proof, model), proof.name());
  }

  private Optional<String> unless(boolean isSame, String what) {
    return isSame ? Optional.empty() : Optional.of(what + " is not the one that was proved" + difference);
  }

  /** Returns the first conjunct that occurs in the proof's formulas but not in the model's. */
  Optional<Expression> firstMissing(List<Expression> proof, List<Expression> model) {
    List<Expression> given = model.stream().flatMap(SameDefinitions::conjuncts).toList();
    return proof.stream().flatMap(SameDefinitions::conjuncts)
        .filter(part -> !isAboutEmptySet(part, "\\subseteq", 0) && given.stream().noneMatch(other -> same(part, other)))
        .findFirst();
  }

  private static List<Expression> initial(Spec spec) {
    return conjuncts(spec.behavior() == null ? spec.init().body() : spec.behavior().body())
        .filter(part -> action(part).isEmpty() && !isFairness(part)).toList();
  }

  private static List<Expression> next(Spec spec) {
    Stream<Expression> actions = spec.behavior() == null ? Stream.of(spec.next().body())
        : conjuncts(spec.behavior().body()).flatMap(part -> action(part).stream());
    return actions.flatMap(SameDefinitions::conjuncts).toList();
  }

  /** Returns the A of {@code [][A]_v}. */
  private static Optional<Expression> action(Expression formula) {
    return formula instanceof Apply always && always.operator().equals("[]")
        && always.args().get(0) instanceof Apply step && step.operator().equals("$SquareAct")
            ? Optional.of(step.args().get(0)) : Optional.empty();
  }

  private static boolean isFairness(Expression formula) {
    if (formula instanceof Use use) {
      return use.symbol().body() != null && isFairness(use.symbol().body());
    }
    return formula instanceof Apply apply && (FAIRNESS.contains(apply.operator())
        || Set.of("$BoundedForall", "\\land").contains(apply.operator())
            && apply.args().stream().allMatch(SameDefinitions::isFairness));
  }

  private static Stream<Expression> conjuncts(Expression formula) {
    if (formula instanceof Apply and && and.operator().equals("\\land")) {
      return and.args().stream().flatMap(SameDefinitions::conjuncts);
    }
    return formula instanceof Use use && use.args().isEmpty() && use.symbol().body() != null
        ? conjuncts(use.symbol().body()) : Stream.of(formula);
  }

  private boolean same(Expression proof, Expression model) {
    if (isAboutEmptySet(proof, "\\in", 1)) {
      return model instanceof Apply constant && constant.operator().equals("FALSE");
    } else if (proof instanceof Apply choice && choice.operator().equals("$IfThenElse")
        && isAboutEmptySet(choice.args().get(0), "\\in", 1)) {
      return same(choice.args().get(2), model);
    } else if (proof instanceof Use a && model instanceof Use b) {
      return same(a.symbol(), b.symbol()) && all(a.args(), b.args(), this::same);
    } else if (proof instanceof Apply a && model instanceof Apply b) {
      return a.operator().equals(b.operator()) && all(a.bounds(), b.bounds(), this::same)
          && all(a.args(), b.args(), this::same);
    } else if (proof instanceof Instance a && model instanceof Instance b) {
      return all(List.copyOf(a.substitutes().keySet()), List.copyOf(b.substitutes().keySet()),
          (x, y) -> same(x, y) && same(a.substitutes().get(x), b.substitutes().get(y))) && same(a.body(), b.body());
    }
    return proof instanceof Literal a && model instanceof Literal b && a.value().equals(b.value());
  }

  private boolean isAboutEmptySet(Expression formula, String operator, int operand) {
    return formula instanceof Apply apply && apply.operator().equals(operator)
        && apply.args().get(operand) instanceof Use set && empty.contains(set.symbol());
  }

  private boolean same(Bound proof, Bound model) {
    return proof.isTuple() == model.isTuple() && bind(proof.names(), model.names())
        && (proof.set() == null ? model.set() == null : same(proof.set(), model.set()));
  }

  private boolean bind(List<Symbol> proof, List<Symbol> model) {
    return all(proof, model, (a, b) -> {
      bound.put(a, b);
      return true;
    });
  }

  private boolean same(Symbol proof, Symbol model) {
    return proof.kind() == model.kind() && switch (proof.kind()) {
      case BOUND -> model.equals(bound.get(proof));
      case CONSTANT, VARIABLE -> proof.name().equals(model.name()) && !empty.contains(proof);
      case DEFINITION -> sameBodies(proof, model);
    };
  }

  private boolean sameBodies(Symbol proof, Symbol model) {
    List<Symbol> pair = List.of(proof, model);
    // Assume that the two definitions are equal while comparing their bodies, so that recursive ones terminate.
    Boolean known = compared.putIfAbsent(pair, true);
    if (known != null) {
      return known;
    }
    boolean hasBodies = proof.body() != null && model.body() != null;
    boolean isSame = hasBodies && bind(proof.params(), model.params()) && same(proof.body(), model.body());
    compared.put(pair, isSame);
    if (!isSame && hasBodies && difference.isEmpty()) {
      difference = ": " + proof + " (" + proof.body().at() + ") differs from the model's " + model + " ("
          + model.body().at() + ")";
    }
    return isSame;
  }

  private static <T> boolean all(List<T> proof, List<T> model, BiPredicate<T, T> same) {
    return proof.size() == model.size()
        && IntStream.range(0, proof.size()).allMatch(i -> same.test(proof.get(i), model.get(i)));
  }
}
