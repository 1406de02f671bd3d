package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.st.Location;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.LazyValue;
import util.UniqueString;

/** Finds the conjuncts of an action that are false in a state, through all definitions that it uses. Not thread-safe. */
final class GuardReader {
  /** How many definitions and connectives a guard is followed through: a recursive one has no end. */
  private static final int DEEPEST = 6;

  private final FastTool tool;
  private final SourceText source;

  GuardReader(FastTool tool, SourceText source) {
    this.tool = tool;
    this.source = source;
  }

  /** A formula, and what its names stand for. */
  record Scoped(SemanticNode formula, Context names) {}

  List<FalseConjunct> falseConjuncts(Action action, TLCState state) {
    return of(new Scoped(action.pred, action.con), state);
  }

  /** What has no value here stands behind a guard that is false. */
  private List<FalseConjunct> of(Scoped at, TLCState state) {
    try {
      return evaluated(at, state);
    } catch (RuntimeException e) {
      return List.of();
    }
  }

  private List<FalseConjunct> evaluated(Scoped at, TLCState state) {
    Scoped inner = unwrapped(at, state);
    // SANY has not looked whether a conjunction that ActionSplitter made speaks of the next state.
    boolean isGuard = !(inner.formula instanceof OpApplNode made && isConjunction(made))
        && ActionSplitter.isOfState(inner.formula);
    if (isGuard && isTrue(inner.formula, inner.names, state) || !(inner.formula instanceof OpApplNode use)) {
      return List.of();
    }
    Stream<Scoped> args = Arrays.stream(use.getArgs()).map(arg -> new Scoped(arg, inner.names));
    return switch (BuiltInOPs.getOpCode(use.getOperator().getName())) {
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> args.flatMap(arg -> of(arg, state).stream()).toList();
      case ToolGlobals.OPCODE_ite ->
          of(new Scoped(use.getArgs()[isTrue(use.getArgs()[0], inner.names, state) ? 1 : 2], inner.names), state);
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
          isGuard ? List.of(falseGuard(at, state)) : nearest(args.toList(), state);
      case ToolGlobals.OPCODE_be ->
          isGuard ? List.of(falseGuard(at, state)) : nearest(choices(use, inner.names, state), state);
      default -> isGuard ? List.of(falseGuard(at, state)) : List.of();
    };
  }

  /** Of several ways to take a step, the one that lacks least. */
  private List<FalseConjunct> nearest(List<Scoped> ways, TLCState state) {
    return ways.stream().map(way -> of(way, state)).min(Comparator.comparingInt(List::size)).orElse(List.of());
  }

  List<Scoped> choices(OpApplNode exists, Context names, TLCState state) {
    List<Scoped> choices = new ArrayList<>();
    IContextEnumerator all = tool.contexts(exists, names, state, TLCState.Empty, EvalControl.Clear);
    for (Context choice = all.nextElement(); choice != null; choice = all.nextElement()) {
      choices.add(new Scoped(exists.getArgs()[0], choice));
    }
    return choices;
  }

  private FalseConjunct falseGuard(Scoped at, TLCState state) {
    Map<String, Value> values = new LinkedHashMap<>();
    addCompared(at, state, values, DEEPEST);
    Location place = at.formula.getLocation();
    return new FalseConjunct(source.of(at.formula), place.source(), place.beginLine(), values,
        variablesRead(at, state));
  }

  /**
   * Returns the variables without which the formula is not false; none if a name stands for a formula, which TLC
   * evaluates once.
   */
  private Set<String> variablesRead(Scoped guard, TLCState state) {
    if (guard.names.lookupName(name -> guard.names.lookup(name) instanceof LazyValue) != null) {
      return Set.of();
    }
    return Arrays.stream(state.getVars()).map(OpDeclNode::getName)
        .filter(variable -> !isFalse(guard, state.copy().unbind(variable)))
        .map(UniqueString::toString).collect(Collectors.toUnmodifiableSet());
  }

  private boolean isFalse(Scoped guard, TLCState state) {
    try {
      return !isTrue(guard.formula, guard.names, state);
    } catch (RuntimeException e) {
      return false;
    }
  }

  static boolean isConjunction(OpApplNode use) {
    int code = BuiltInOPs.getOpCode(use.getOperator().getName());
    return code == ToolGlobals.OPCODE_cl || code == ToolGlobals.OPCODE_land;
  }

  /** Both sides of a comparison; of anything else, what it is made of. */
  private void addCompared(Scoped at, TLCState state, Map<String, Value> values, int depth) {
    Scoped inner = unwrapped(at, state);
    if (depth == 0 || !(inner.formula instanceof OpApplNode use)) {
      return;
    }
    int code = BuiltInOPs.getOpCode(use.getOperator().getName());
    if (code == ToolGlobals.OPCODE_bf) {
      addCounterexample(use, inner.names, state, values, depth);
      return;
    }
    boolean isLogic = code == ToolGlobals.OPCODE_lnot || code == ToolGlobals.OPCODE_dl
        || code == ToolGlobals.OPCODE_lor || isConjunction(use) || code == ToolGlobals.OPCODE_implies;
    for (ExprOrOpArgNode arg : code == ToolGlobals.OPCODE_fa ? new ExprOrOpArgNode[0] : use.getArgs()) {
      if (isLogic) {
        addCompared(new Scoped(arg, inner.names), state, values, depth - 1);
      } else {
        addValue(arg, inner.names, state, values);
      }
    }
  }

  /** Of a formula about all elements, the first for which it is false. */
  private void addCounterexample(OpApplNode forAll, Context names, TLCState state, Map<String, Value> values,
      int depth) {
    choices(forAll, names, state).stream().filter(choice -> !isTrue(choice.formula, choice.names, state)).findFirst()
        .ifPresent(choice -> {
          for (FormalParamNode[] symbols : forAll.getBdedQuantSymbolLists()) {
            for (FormalParamNode symbol : symbols) {
              if (choice.names.lookup(symbol) instanceof IValue value) {
                values.put(symbol.getName().toString(), ValueConverter.convert(value));
              }
            }
          }
          addCompared(choice, state, values, depth - 1);
        });
  }

  private void addValue(ExprOrOpArgNode expression, Context names, TLCState state, Map<String, Value> values) {
    String text = source.of(expression);
    try {
      Value value = ValueConverter.convert(tool.eval(expression, names, state));
      if (!text.equals(value.toString()) && !text.equals('"' + value.toString() + '"')) {
        values.put(text, value);
      }
    } catch (RuntimeException e) {
      // A set without end, or what has no value here: the formula itself says enough.
    }
  }

  /** The formula for which this one is only another name. */
  Scoped unwrapped(Scoped at, TLCState state) {
    if (at.formula instanceof LetInNode let) {
      return unwrapped(new Scoped(let.getBody(), at.names), state);
    } else if (at.formula instanceof LabelNode label) {
      return unwrapped(new Scoped(label.getBody(), at.names), state);
    } else if (at.formula instanceof SubstInNode instance) {
      Context inner = at.names;
      for (Subst substitute : instance.getSubsts()) {
        inner = inner.cons(substitute.getOp(), tool.getVal(substitute.getExpr(), at.names, false));
      }
      return unwrapped(new Scoped(instance.getBody(), inner), state);
    } else if (at.formula instanceof OpApplNode use && BuiltInOPs.getOpCode(use.getOperator().getName()) == 0
        && tool.lookup(use.getOperator(), at.names, state, false) instanceof OpDefNode called
        && BuiltInOPs.getOpCode(called.getName()) == 0) {
      Context inner = at.names;
      FormalParamNode[] params = called.getParams();
      for (int i = 0; i < params.length; i++) {
        inner = inner.cons(params[i], tool.getVal(use.getArgs()[i], at.names, false));
      }
      return unwrapped(new Scoped(called.getBody(), inner), state);
    }
    return at;
  }

  boolean isTrue(SemanticNode formula, Context names, TLCState state) {
    return tool.eval(formula, names, state) instanceof BoolValue bool && bool.val;
  }
}
