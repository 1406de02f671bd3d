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
  /** The operators of which each operand can be required by itself, at least under some condition. */
  private static final Set<String> COMBINING = Set.of("$ConjList", "\\land", "$BoundedForall", "$UnboundedForall",
      "$BoundedExists", "$UnboundedExists", "$IfThenElse", "$Case", "$Pair");
  private static final Set<String> DISJUNCTION = Set.of("$DisjList", "\\lor");
  private static final Set<String> OTHER_CONNECTIVES = Set.of("=>", "\\equiv", "\\lnot");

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
    return Arrays.stream(spec.getTemporals()).flatMap(this::safetyParts).findFirst();
  }

  /** Returns the parts of a temporal formula that forbid states or steps. A liveness condition has none. */
  Stream<SemanticNode> safetyParts(Action given) {
    Action formula = unwrapped(given);
    String operator = operator(formula);
    List<Action> operands = operands(formula);
    if (!isTemporal(formula)) {
      return Stream.empty();
    } else if (operator.equals("[]")) {
      return hasNonTemporalConjunct(operands.get(0)) ? Stream.of(formula.pred) : safetyParts(operands.get(0));
    } else if (operator.equals("\\lnot")) {
      Action negated = unwrapped(operands.get(0));
      return operator(negated).equals("<>") && !isTemporal(operands(negated).get(0)) ? Stream.of(formula.pred)
          : Stream.empty();
    } else if (operator.equals("=>")) {
      return safetyParts(operands.get(1));
    }
    // A disjunction with a liveness condition forbids no finite behaviour.
    boolean isRequired = COMBINING.contains(operator) || (DISJUNCTION.contains(operator)
        && operands.stream().filter(this::isTemporal).allMatch(each -> safetyParts(each).findAny().isPresent()));
    return isRequired ? operands.stream().flatMap(this::safetyParts) : Stream.empty();
  }

  private boolean hasNonTemporalConjunct(Action given) {
    Action formula = unwrapped(given);
    return !isTemporal(formula) || (Set.of("$ConjList", "\\land", "$BoundedForall").contains(operator(formula))
        && operands(formula).stream().anyMatch(this::hasNonTemporalConjunct));
  }

  private boolean isTemporal(Action formula) {
    return level(formula) == LevelConstants.TemporalLevel;
  }

  /** The parser's own level is that of the definitions before they are overridden. */
  int level(Action given) {
    Action formula = unwrapped(given);
    String operator = operator(formula);
    if (formula.pred instanceof OpApplNode use
        && (COMBINING.contains(operator) || DISJUNCTION.contains(operator) || OTHER_CONNECTIVES.contains(operator))) {
      Stream<Action> sets =
          Stream.ofNullable(use.getBdedQuantBounds()).flatMap(Arrays::stream).map(set -> new Action(set, formula.con));
      return Stream.concat(operands(formula).stream(), sets).mapToInt(this::level).max()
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

  /** The OTHER arm of a CASE has null as its condition. */
  private static List<Action> operands(Action formula) {
    return formula.pred instanceof OpApplNode use
        ? Arrays.stream(use.getArgs()).flatMap(Stream::ofNullable).map(arg -> new Action(arg, formula.con)).toList()
        : List.of();
  }
}
