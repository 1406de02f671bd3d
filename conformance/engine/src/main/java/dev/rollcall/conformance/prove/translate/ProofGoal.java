package dev.rollcall.conformance.prove.translate;

import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Instance;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A part of a property that is proved separately.
 *
 * @param property the property's name in the configuration
 * @param unchanged the v of [A]_v; null if the goal is not an action, or if the formula already allows stuttering
 * @param isNested whether the temporal operator is inside a quantifier or a definition with parameters
 */
public record ProofGoal(String property, Kind kind, Expression formula, Expression unchanged, boolean isNested) {
  public enum Kind {
    /** The goal must hold in the initial states. */
    INIT,
    /** The goal must hold in every state. */
    INVARIANT,
    /** The goal must hold for every step. */
    STEP,
    /** Induction cannot prove the goal, so it is left to TLC. */
    LIVENESS
  }

  /** Splits all invariants and properties into goals. */
  public static List<ProofGoal> of(Spec spec) {
    return Stream.concat(spec.invariants().stream().map(ProofGoal::ofInvariant),
        spec.properties().stream().map(ProofGoal::ofProperty)).flatMap(List::stream).toList();
  }

  static List<ProofGoal> ofInvariant(Symbol name) {
    return conjuncts(name.body(), null).map(part -> new ProofGoal(name.name(), Kind.INVARIANT, part, null, false))
        .toList();
  }

  /** Splits a temporal formula, such as {@code Init /\ [][Next]_vars}, into goals. */
  public static List<ProofGoal> ofBehavior(Symbol name) {
    return parts(name.name(), name.body(), null).toList();
  }

  /** Splits a temporal formula into goals, with a separate goal for each conjunct of an action. */
  static List<ProofGoal> ofProperty(Symbol name) {
    return ofBehavior(name).stream().flatMap(goal -> {
      List<Expression> parts = goal.kind == Kind.STEP ? conjuncts(goal.formula, null).toList() : List.of();
      return parts.size() < 2 ? Stream.of(goal)
          : parts.stream().map(part -> new ProofGoal(goal.property, goal.kind, part, goal.unchanged, goal.isNested));
    }).toList();
  }

  private static Stream<ProofGoal> parts(String property, Expression formula, Scope scope) {
    if (formula instanceof Instance instance) {
      return parts(property, instance.body(), Scope.with(scope, instance.substitutes()))
          .map(goal -> new ProofGoal(property, goal.kind, within(instance, goal.formula),
              within(instance, goal.unchanged),
              goal.isNested));
    } else if (formula instanceof Apply and && isConjunction(and)) {
      return and.args().stream().flatMap(part -> parts(property, part, scope));
    } else if (!isTemporal(formula, scope)) {
      return Stream.of(new ProofGoal(property, Kind.INIT, formula, null, false));
    } else if (formula instanceof Use use && isDefinition(use, scope)) {
      return use.args().isEmpty() ? parts(property, use.symbol().body(), scope) : parts(property, called(use), scope)
          .map(goal -> new ProofGoal(property, goal.kind, goal.formula, goal.unchanged, true));
    } else if (formula instanceof Apply always && always.operator().equals("[]")) {
      return always(property, always.args().get(0), scope);
    } else if (formula instanceof Apply all && isForAll(all)
        && all.bounds().stream().noneMatch(bound -> ExpressionFinder.forVariables().in(bound.set(), scope))) {
      return parts(property, all.args().get(0), scope).map(goal -> goal.forAll(all));
    }
    return Stream.of(new ProofGoal(property, Kind.LIVENESS, formula, null, false));
  }

  private static Stream<ProofGoal> always(String property, Expression formula, Scope scope) {
    if (formula instanceof Apply step && step.operator().equals("$SquareAct")) {
      return Stream.of(new ProofGoal(property, Kind.STEP, step.args().get(0), step.args().get(1), false));
    }
    return isTemporal(formula, scope) ? Stream.of(new ProofGoal(property, Kind.LIVENESS, formula, null, false))
        : conjuncts(formula, scope).map(part -> new ProofGoal(property, Kind.INVARIANT, part, null, false));
  }

  /** Over a constant set, {@code \A n : [][A]_v} is {@code [](\A n : A \/ UNCHANGED v)}. */
  private ProofGoal forAll(Apply all) {
    Place at = formula.at();
    return new ProofGoal(property, kind, within(all, unchanged == null ? formula
        : new Apply("\\lor", List.of(formula, new Apply("UNCHANGED", List.of(unchanged), List.of(), at)), List.of(),
            at)),
        null, true);
  }

  private static Instance called(Use use) {
    Map<Symbol, Expression> args = new LinkedHashMap<>();
    use.symbol().params().forEach(param -> args.put(param, use.args().get(args.size())));
    return new Instance(args, use.symbol().body(), use.at());
  }

  private static Expression within(Instance instance, Expression part) {
    return part == null ? null : new Instance(instance.substitutes(), part, part.at());
  }

  private static Expression within(Apply quantifier, Expression part) {
    return new Apply(quantifier.operator(), List.of(part), quantifier.bounds(), part.at());
  }

  private static boolean isDefinition(Use use, Scope scope) {
    return use.symbol().kind() == Symbol.Kind.DEFINITION && Scope.find(scope, use.symbol()) == null;
  }

  private static boolean isConjunction(Apply apply) {
    return apply.operator().equals("\\land");
  }

  private static boolean isForAll(Apply apply) {
    return apply.operator().equals("$BoundedForall");
  }

  private static boolean isTemporal(Expression formula, Scope scope) {
    return new ExpressionFinder(part -> part instanceof Apply apply && switch (apply.operator()) {
      case "[]", "<>", "~>", "$WF", "$SF", "-+->", "$TemporalExists", "$TemporalForall" -> true;
      default -> false;
    }).in(formula, scope);
  }

  /** Splits a formula into conjuncts, looking through definitions, instances and universal quantifiers. */
  public static Stream<Expression> conjuncts(Expression formula, Scope scope) {
    return switch (formula) {
      case Apply apply when isConjunction(apply) -> apply.args().stream().flatMap(part -> conjuncts(part, scope));
      case Apply all when isForAll(all) -> conjuncts(all.args().get(0), scope).map(part -> within(all, part));
      case Instance instance ->
          conjuncts(instance.body(), Scope.with(scope, instance.substitutes())).map(part -> within(instance, part));
      case Use use when use.args().isEmpty() && isDefinition(use, scope) -> conjuncts(use.symbol().body(), scope);
      default -> Stream.of(formula);
    };
  }
}
