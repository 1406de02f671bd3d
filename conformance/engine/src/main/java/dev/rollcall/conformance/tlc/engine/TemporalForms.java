package dev.rollcall.conformance.tlc.engine;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.Specs;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.LazyValue;

/** Classifies formulas by their form. It looks through definitions, instances and the configuration's overrides. */
record TemporalForms(FastTool tool) {
  /** The operators whose level is the highest level of their operands. */
  private static final Set<String> CONNECTIVES = Set.of("$ConjList", "\\land", "$DisjList", "\\lor", "=>", "\\equiv",
      "\\lnot", "$BoundedForall", "$UnboundedForall", "$BoundedExists", "$UnboundedExists", "$IfThenElse", "$Case",
      "$Pair");

  /** Returns whether a definition depends on the state, and has no temporal part. */
  boolean isStatePredicate(OpDefNode definition) {
    return level(new Action(definition.getBody(), Context.Empty)) == LevelConstants.VariableLevel;
  }

  /**
   * Finds a conjunct of the specification that forbids states or steps: {@code []P}, or a further {@code [][A]_v}. TLC
   * takes it for a fairness condition, and so ignores it when it computes the reachable states.
   */
  Optional<SemanticNode> furtherSafetyConjunct() {
    ITool spec = tool;
    // A part that is not temporal restricts only the initial state.
    return Arrays.stream(spec.getTemporals()).flatMap(conjunct -> decidingParts(conjunct, false).stream())
        .filter(this::isTemporal).map(part -> part.pred).findFirst();
  }

  /** Returns whether a finite behaviour may violate the formula, whatever follows it. If not, it is only liveness. */
  boolean hasSafetyPart(Action formula) {
    return !decidingParts(formula, false).isEmpty();
  }

  /**
   * Returns the parts through which a finite behaviour may give a formula this value, whatever follows it. An unknown
   * form counts as such a part, so that it is refused. Nothing is evaluated, so {@code <>P} is taken to be satisfiable.
   */
  private List<Action> decidingParts(Action given, boolean value) {
    Action formula = unwrapped(given);
    if (isTrue(formula)) {
      return value ? List.of(formula) : List.of();
    } else if (!isTemporal(formula)) {
      return List.of(formula);
    }
    List<Action> operands = operands(formula);
    return switch (operator(formula)) {
      case "$WF", "$SF", "~>" -> List.of();
      case "[]" -> value ? List.of() : inAnyState(formula, false);
      case "<>" -> value ? inAnyState(formula, true) : List.of();
      case "$ConjList", "\\land" -> value ? all(each(operands, true)) : any(each(operands, false));
      case "$DisjList", "\\lor" -> value ? any(each(operands, true)) : all(each(operands, false));
      case "\\lnot" -> negated(formula, operands.getFirst(), value);
      case "=>" -> {
        var disjuncts = List.of(negated(formula, operands.getFirst(), value), decidingParts(operands.getLast(), value));
        yield value ? any(disjuncts) : all(disjuncts);
      }
      case "\\equiv" -> any(List.of(
          all(List.of(negated(formula, operands.getFirst(), false), decidingParts(operands.getLast(), value))),
          all(List.of(negated(formula, operands.getFirst(), true), negated(formula, operands.getLast(), value)))));
      case "$BoundedForall", "$UnboundedForall" -> quantified(formula, value, true);
      case "$BoundedExists", "$UnboundedExists" -> quantified(formula, value, false);
      case "$IfThenElse" -> selected(operands.subList(0, 1), operands.subList(1, operands.size()), value);
      case "$Case" -> selected(operands.stream().flatMap(arm -> operands(arm).reversed().stream().skip(1)).toList(),
          operands.stream().map(arm -> operands(arm).getLast()).toList(), value);
      default -> List.of(formula);
    };
  }

  private List<List<Action>> each(List<Action> operands, boolean value) {
    return operands.stream().map(operand -> decidingParts(operand, value)).toList();
  }

  /** For {@code []F} and {@code <>F}. A part of F that is not temporal is replaced, because any state may decide it. */
  private List<Action> inAnyState(Action formula, boolean value) {
    return decidingParts(operands(formula).getFirst(), value).stream().map(part -> isTemporal(part) ? part : formula)
        .toList();
  }

  /** Returns the deciding parts of {@code ~operand}. A temporal one is replaced by the formula that negates it. */
  private List<Action> negated(Action formula, Action operand, boolean value) {
    return decidingParts(operand, !value).stream().map(part -> isTemporal(part) ? formula : part).toList();
  }

  /** A set that depends on the state is a deciding part too, because it may be empty. */
  private List<Action> quantified(Action formula, boolean value, boolean valueIfEmpty) {
    return any(List.of(decidingParts(operands(formula).getFirst(), value),
        value == valueIfEmpty ? sets(formula).toList() : List.of()));
  }

  /** The conditions are parts too, because they may select a branch that is a constant. */
  private List<Action> selected(List<Action> conditions, List<Action> branches, boolean value) {
    List<List<Action>> parts = each(branches, value);
    return parts.stream().allMatch(List::isEmpty) ? List.of() : any(List.of(conditions, any(parts)));
  }

  /**
   * Combines operands of which each decides the formula by itself. A constant does not count, because no behaviour
   * affects it. It is usually a guard, as in {@code \E n \in S : n \notin Faulty /\ <>P(n)}.
   */
  private List<Action> any(List<List<Action>> parts) {
    return parts.stream().flatMap(List::stream).filter(part -> level(part) > LevelConstants.ConstantLevel).toList();
  }

  /** Combines operands that decide the formula only together. */
  private List<Action> all(List<List<Action>> parts) {
    return parts.stream().anyMatch(List::isEmpty) ? List.of() : any(parts);
  }

  /** Recognizes the literal, as in {@code IF Fair THEN WF_v(A) ELSE TRUE}, and a recursive call of an operator. */
  private boolean isTrue(Action formula) {
    return operator(formula).equals("TRUE") || (formula.pred instanceof OpApplNode use
        && tool.lookup(use.getOperator(), formula.con, false) == BoolValue.ValTrue);
  }

  private boolean isTemporal(Action formula) {
    return level(formula) == LevelConstants.TemporalLevel;
  }

  /** The parser's own level is that of the definitions before they are overridden. */
  int level(Action given) {
    Action formula = unwrapped(given);
    if (CONNECTIVES.contains(operator(formula))) {
      return Stream.concat(operands(formula).stream(), sets(formula)).mapToInt(this::level).max()
          .orElse(LevelConstants.ConstantLevel);
    }
    return Specs.getLevel((LevelNode) formula.pred, formula.con);
  }

  /** Replaces a name, an instance, a LET or a label by the formula that it stands for. */
  private Action unwrapped(Action formula) {
    Context context = formula.con;
    if (formula.pred instanceof SubstInNode instance) {
      for (Subst substitute : instance.getSubsts()) {
        context = context.cons(substitute.getOp(), tool.getVal(substitute.getExpr(), formula.con, false));
      }
      return unwrapped(new Action(instance.getBody(), context));
    } else if (formula.pred instanceof LetInNode let) {
      return unwrapped(new Action(let.getBody(), context));
    } else if (formula.pred instanceof LabelNode label) {
      return unwrapped(new Action(label.getBody(), context));
    } else if (operator(formula).equals("$Nop")) {
      return unwrapped(operands(formula).get(0));
    } else if (formula.pred instanceof OpApplNode use) {
      Object meaning = tool.lookup(use.getOperator(), context, false);
      if (meaning instanceof LazyValue argument) {
        return unwrapped(new Action(argument.expr, argument.con));
      } else if (meaning instanceof OpDefNode definition && definition.getBody() != null) {
        for (int i = 0; i < use.getArgs().length; i++) {
          context = context.cons(definition.getParams()[i], tool.getVal(use.getArgs()[i], formula.con, false));
        }
        // Bind a recursive operator to a value, so that it is expanded only once.
        return unwrapped(new Action(definition.getBody(),
            definition.getInRecursive() ? context.cons(use.getOperator(), BoolValue.ValTrue) : context));
      }
    }
    return formula;
  }

  private static String operator(Action formula) {
    return formula.pred instanceof OpApplNode use ? use.getOperator().getName().toString() : "";
  }

  /** Returns the sets over which a quantifier ranges. */
  private static Stream<Action> sets(Action formula) {
    return Stream.ofNullable(((OpApplNode) formula.pred).getBdedQuantBounds()).flatMap(Arrays::stream)
        .map(set -> new Action(set, formula.con));
  }

  /** The OTHER arm of a CASE has null as its condition. */
  private static List<Action> operands(Action formula) {
    return formula.pred instanceof OpApplNode use
        ? Arrays.stream(use.getArgs()).flatMap(Stream::ofNullable).map(arg -> new Action(arg, formula.con)).toList()
        : List.of();
  }
}
