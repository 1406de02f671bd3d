package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Instance;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the variables that formulas mention, without evaluating them. A formula can mention a variable without
 * determining it, which only TLC detects. Not thread-safe.
 */
public final class SpecVariables {
  private static final Set<String> ANYWHERE = Set.of();
  private static final Set<String> DETERMINED = Set.of("'", "UNCHANGED");
  private static final Set<String> UNCHANGED = Set.of("UNCHANGED");

  /** Caches the results of {@link #mentioned}, which are needed once per variable. */
  private final Map<Set<String>, IdentityHashMap<Expression, Set<Symbol>>> cached = new HashMap<>();

  private SpecVariables() {}

  /** Returns the names of the variables on which a configured property depends; empty if there is no such property. */
  public static Set<String> ofProperty(TlcRun run, String name) {
    Expression.Spec spec = Tlc.read(run);
    return Stream.concat(spec.invariants().stream(), spec.properties().stream())
        .filter(property -> property.name().equals(name))
        .flatMap(property -> new SpecVariables().mentioned(property.body(), ANYWHERE).stream()).map(Symbol::name)
        .collect(Collectors.toSet());
  }

  /** Returns the names of the definitions that the next-state action uses, directly or not. */
  public static Set<String> usedByActions(TlcRun run) {
    Set<Symbol> used = new HashSet<>();
    Expression.Spec spec = Tlc.read(run.withoutProperties());
    Optional.ofNullable(spec.next()).ifPresent(used::add);
    nextStateActions(spec).forEach(action -> used.addAll(action.usedSymbols()));
    return used.stream().filter(symbol -> symbol.body() != null).map(Symbol::name).collect(Collectors.toSet());
  }

  public static boolean mentions(Expression formula, Symbol variable) {
    return new SpecVariables().mentioned(formula, ANYWHERE).contains(variable);
  }

  /** Describes why a spec cannot be loaded, or each place where its initial state or an action omits a variable. */
  public static Stream<String> omissions(TlcRun run) {
    try {
      // A new variable is usually missing from the subscript too, and that refusal would hide this list.
      return new SpecVariables().omissions(Tlc.read(run.withoutProperties().withoutRefusals()));
    } catch (SpecErrorException e) {
      return Stream.of(ModelCheck.describe(e.error())
          .replaceFirst("(?s)Parsing or .*?Substitution missing for symbol (\\w+).*", "the INSTANCE does not set $1"));
    }
  }

  private Stream<String> omissions(Expression.Spec spec) {
    List<Expression> initial = behaviour(spec).filter(formula -> mentioned(formula, DETERMINED).isEmpty()).toList();
    List<Expression> steps = nextStateActions(spec);
    return spec.variables().stream().flatMap(variable -> Stream.concat(
        initial.stream().limit(1)
            .filter(_ -> initial.stream().noneMatch(formula -> mentioned(formula, ANYWHERE).contains(variable)))
            .map(first -> first.at() + ": the initial state gives no value to " + variable),
        steps.stream().flatMap(step -> omitting(step, variable, "the next-state action"))));
  }

  private static Stream<Expression> behaviour(Expression.Spec spec) {
    return Stream.of(spec.behavior(), spec.init()).filter(Objects::nonNull)
        .flatMap(formula -> conjuncts(formula.body()));
  }

  private static List<Expression> nextStateActions(Expression.Spec spec) {
    return spec.next() != null ? List.of(spec.next().body())
        : behaviour(spec).filter(formula -> is(formula, "[]")).flatMap(Expression::parts)
            .filter(step -> is(step, "$SquareAct")).flatMap(step -> step.parts().limit(1)).toList();
  }

  private static Stream<Expression> conjuncts(Expression formula) {
    return formula instanceof Use use && use.symbol().body() != null ? conjuncts(use.symbol().body())
        : is(formula, "\\land") ? formula.parts().flatMap(SpecVariables::conjuncts) : Stream.of(formula);
  }

  /** Describes each branch of an action that leaves the variable undetermined; {@code owner} is its definition. */
  private Stream<String> omitting(Expression action, Symbol variable, String owner) {
    List<Expression> parts = withoutConditions(action).filter(part -> !mentioned(part, DETERMINED).isEmpty()).toList();
    if (action instanceof Use use && use.args().stream().noneMatch(arg -> mentioned(arg, ANYWHERE).contains(variable))
        && use.symbol().body() != null) {
      return omitting(use.symbol().body(), variable, use.symbol().name());
    } else if (isBranching(action)) {
      return parts.stream().flatMap(part -> omitting(part, variable, owner));
    } else if (is(action, "\\land")) {
      // If no conjunct determines the variable, blame one that does so in some branch, or else the longest UNCHANGED.
      Comparator<Expression> blame = Comparator
          .<Expression, Boolean>comparing(part -> mentioned(part, DETERMINED).contains(variable))
          .thenComparingInt(part -> isBranching(part) ? 0 : mentioned(part, UNCHANGED).size())
          .thenComparingInt(part -> mentioned(part, UNCHANGED).size());
      return parts.stream().anyMatch(part -> omitting(part, variable, owner).findAny().isEmpty()) ? Stream.empty()
          : parts.stream().max(blame).stream().flatMap(part -> omitting(part, variable, owner));
    }
    return mentioned(action, DETERMINED).contains(variable) ? Stream.empty()
        : Stream.of(action.at() + ": " + owner + " neither sets " + variable + " nor lists it as UNCHANGED");
  }

  /** Returns the parts of an action except its condition or bounds, which may read a primed variable. */
  private static Stream<Expression> withoutConditions(Expression action) {
    if (!(action instanceof Apply apply)) {
      return action.parts();
    }
    // The arm OTHER of a CASE is a pair without a condition.
    boolean hasCondition = is(action, "$IfThenElse") || (is(action, "$Pair") && apply.args().size() == 2);
    return apply.args().stream().skip(hasCondition ? 1 : 0);
  }

  /**
   * Returns the variables and parameters in a formula. If {@code under} names operators, returns only those that occur
   * in an operand of such an operator.
   */
  private Set<Symbol> mentioned(Expression formula, Set<String> under) {
    IdentityHashMap<Expression, Set<Symbol>> known = cached.computeIfAbsent(under, _ -> new IdentityHashMap<>());
    Set<Symbol> found = known.get(formula);
    if (found == null) {
      found = collect(formula, under);
      known.put(formula, found);
    }
    return found;
  }

  private Set<Symbol> collect(Expression formula, Set<String> under) {
    Set<Symbol> found = new HashSet<>();
    Map<Symbol, Expression> substitutes = new HashMap<>();
    switch (formula) {
      case Use use when use.symbol().body() != null -> {
        found.addAll(mentioned(use.symbol().body(), under));
        for (int i = 0; i < use.args().size(); i++) {
          substitutes.put(use.symbol().params().get(i), use.args().get(i));
          found.addAll(mentioned(use.args().get(i), under));
        }
      }
      case Instance instance -> {
        found.addAll(mentioned(instance.body(), under));
        substitutes.putAll(instance.substitutes());
      }
      case Use use when under.isEmpty() -> found.add(use.symbol());
      default -> {
        // The subscript of [A]_v lists all variables, and so says nothing about A.
        formula.parts().limit(is(formula, "$SquareAct") ? 1 : Long.MAX_VALUE).forEach(part -> found
            .addAll(mentioned(part, under.stream().anyMatch(each -> is(formula, each)) ? ANYWHERE : under)));
      }
    }
    return found.stream().flatMap(symbol -> substitutes.containsKey(symbol)
        ? mentioned(substitutes.get(symbol), ANYWHERE).stream() : Stream.of(symbol)).collect(Collectors.toSet());
  }

  private static boolean isBranching(Expression action) {
    return Stream.of("\\lor", "$BoundedExists", "$IfThenElse", "$Case", "$Pair").anyMatch(each -> is(action, each));
  }

  private static boolean is(Expression formula, String operator) {
    return formula instanceof Apply apply && apply.operator().equals(operator);
  }
}
