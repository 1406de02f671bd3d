package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.tlc.Evaluator.TrueConjunct;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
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

/** Finds the guards that forbid or allow a step, expanding definitions as needed. Not thread-safe. */
final class GuardReader {
  /** The depth limit for expanding definitions and connectives. It stops infinite recursion. */
  private static final int MAX_DEPTH = 12;
  /** The start of an expression that extends as far to the right as possible. */
  private static final Pattern OPEN_ENDED = Pattern.compile("(IF|CASE|CHOOSE|LET)\\b");

  private final FastTool tool;
  private final SourceText source;
  /** Whether an action that chooses a value from an empty set S has the false guard {@code S # {}}. */
  private final boolean reportsEmptySets;

  GuardReader(FastTool tool, SourceText source) {
    this(tool, source, false);
  }

  GuardReader(FastTool tool, SourceText source, boolean reportsEmptySets) {
    this.reportsEmptySets = reportsEmptySets;
    this.tool = tool;
    this.source = source;
  }

  /** A formula with the bindings of its free names. */
  record Scoped(SemanticNode formula, Context names) {}

  List<FalseConjunct> falseConjuncts(Action action, TLCState state) {
    return of(new Scoped(action.pred, action.con), state);
  }

  /** Returns a formula's false conjuncts. Ignores evaluation errors, which imply that an earlier guard is false. */
  private List<FalseConjunct> of(Scoped at, TLCState state) {
    try {
      return evaluated(at, state);
    } catch (RuntimeException e) {
      return List.of();
    }
  }

  private List<FalseConjunct> evaluated(Scoped at, TLCState state) {
    Scoped inner = unwrapped(at, state);
    // Always descend into conjunctions. Those built by ActionSplitter bypass the parser, so they have no TLA+ level.
    boolean isGuard = !(inner.formula instanceof OpApplNode made && isConjunction(made))
        && ActionSplitter.isStateLevel(inner.formula);
    if (isGuard && isTrue(inner.formula, inner.names, state) || !(inner.formula instanceof OpApplNode use)) {
      return List.of();
    }
    Stream<Scoped> args = Arrays.stream(use.getArgs()).map(arg -> new Scoped(arg, inner.names));
    return switch (BuiltInOPs.getOpCode(use.getOperator().getName())) {
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> args.flatMap(arg -> of(arg, state).stream()).toList();
      case ToolGlobals.OPCODE_ite ->
          of(new Scoped(use.getArgs()[isTrue(use.getArgs()[0], inner.names, state) ? 1 : 2], inner.names), state);
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
          isGuard ? List.of(falseGuard(at, state)) : fewestFalse(args.toList(), state);
      case ToolGlobals.OPCODE_be -> isGuard ? List.of(falseGuard(at, state)) : ofExists(use, inner.names, state);
      default -> isGuard ? List.of(falseGuard(at, state)) : List.of();
    };
  }

  /** @param disjuncts the parts of one action */
  List<TrueConjunct> trueConjuncts(List<Action> disjuncts, TLCState from, TLCState to) {
    return ofTaken(disjuncts.stream().map(part -> new Scoped(part.pred, part.con)).toList(), from, to);
  }

  /** Returns the guards of the first alternative that allows the step. */
  private List<TrueConjunct> ofTaken(List<Scoped> alternatives, TLCState from, TLCState to) {
    return alternatives.stream().filter(way -> allows(way, from, to)).findFirst()
        .map(way -> trueGuards(way, from, to)).orElse(List.of());
  }

  private List<TrueConjunct> trueGuards(Scoped at, TLCState from, TLCState to) {
    Scoped inner = unwrapped(at, from);
    if (!(inner.formula instanceof OpApplNode use)) {
      return List.of();
    } else if (!(at.formula instanceof OpApplNode written && isConjunction(written))
        && ActionSplitter.isStateLevel(use)) {
      return List.of(trueGuard(source.of(at.formula), at, from));
    }
    List<Scoped> args = Arrays.stream(use.getArgs()).map(arg -> new Scoped(arg, inner.names)).toList();
    return switch (BuiltInOPs.getOpCode(use.getOperator().getName())) {
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land ->
          args.stream().flatMap(arg -> trueGuards(arg, from, to).stream()).toList();
      case ToolGlobals.OPCODE_ite -> ofBranch(args, from, to);
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> ofTaken(args, from, to);
      case ToolGlobals.OPCODE_be -> ofTaken(choices(use, inner.names, from), from, to);
      default -> List.of();
    };
  }

  /** @param parts the condition and the two branches of an IF */
  private List<TrueConjunct> ofBranch(List<Scoped> parts, TLCState from, TLCState to) {
    Scoped condition = parts.get(0);
    boolean isThen = allows(condition, from, to);
    List<TrueConjunct> guards = new ArrayList<>();
    if (ActionSplitter.isStateLevel(condition.formula)) {
      String text = source.of(condition.formula);
      guards.add(trueGuard(isThen ? text : "~(" + text + ")", condition, from));
    }
    guards.addAll(trueGuards(parts.get(isThen ? 1 : 2), from, to));
    return guards;
  }

  private boolean allows(Scoped formula, TLCState from, TLCState to) {
    return TlcHooks.recorder().withoutOutput(() -> tool.isValid(new Action(formula.formula, formula.names), from, to));
  }

  private TrueConjunct trueGuard(String text, Scoped at, TLCState state) {
    Location place = at.formula.getLocation();
    return new TrueConjunct(text, place.source(), place.beginLine(), place.beginColumn(), compared(at, state));
  }

  private List<FalseConjunct> ofExists(OpApplNode exists, Context names, TLCState state) {
    List<Scoped> choices = choices(exists, names, state);
    if (!choices.isEmpty() || !reportsEmptySets) {
      return fewestFalse(choices, state);
    }
    return Arrays.stream(exists.getBdedQuantBounds()).map(set -> new Scoped(set, names))
        .filter(set -> value(set, state).orElse(null) instanceof Value.Set all && all.elements().isEmpty())
        .map(set -> implied("", set, " # {}")).toList();
  }

  /** Returns a guard that the spec only implies, as the source text of one of its parts between two texts. */
  FalseConjunct implied(String before, Scoped part, String after) {
    Location place = part.formula.getLocation();
    return new FalseConjunct(before + source.of(part.formula) + after, place.source(), place.beginLine(), Map.of(),
        Set.of());
  }

  /** Picks the disjunct with the fewest false conjuncts, and returns those conjuncts. */
  private List<FalseConjunct> fewestFalse(List<Scoped> alternatives, TLCState state) {
    return alternatives.stream().map(way -> of(way, state)).min(Comparator.comparingInt(List::size)).orElse(List.of());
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
    Location place = at.formula.getLocation();
    return new FalseConjunct(source.of(at.formula), place.source(), place.beginLine(), compared(at, state),
        variablesRead(at, state));
  }

  /** Returns the values that decide a guard: its variables and operands, or else its constants. */
  private Map<String, Value> compared(Scoped guard, TLCState state) {
    Map<String, Value> values = new LinkedHashMap<>();
    Map<String, Value> constants = new LinkedHashMap<>();
    addCompared(guard, state, values, constants, MAX_DEPTH);
    return values.isEmpty() ? constants : values;
  }

  /**
   * Finds the variables that a false guard reads, by unsetting each variable in turn and evaluating the guard again.
   * Returns an empty set if the guard's context has a lazy value, because its cached result would hide the reads.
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

  /** Collects the operands and variables of the subformulas that determine a formula's truth value. */
  private void addCompared(Scoped at, TLCState state, Map<String, Value> values, Map<String, Value> constants,
      int depth) {
    Scoped inner = resolved(at, state);
    if (depth == 0 || !(inner.formula instanceof OpApplNode use)) {
      return;
    }
    int code = BuiltInOPs.getOpCode(use.getOperator().getName());
    List<Scoped> args = Arrays.stream(use.getArgs()).map(arg -> new Scoped(arg, inner.names)).toList();
    boolean isJunction = code == ToolGlobals.OPCODE_dl || code == ToolGlobals.OPCODE_lor || isConjunction(use);
    if (code == ToolGlobals.OPCODE_bf && isFalse(inner, state)) {
      addCompared(counterexample(use, inner.names, state, values), state, values, constants, depth - 1);
      Arrays.stream(use.getBdedQuantBounds())
          .forEach(set -> addVariables(new Scoped(set, inner.names), state, values, MAX_DEPTH));
    } else if (isJunction || code == ToolGlobals.OPCODE_lnot || code == ToolGlobals.OPCODE_implies) {
      args.stream().filter(arg -> !isJunction || isFalse(arg, state) == isFalse(inner, state))
          .forEach(arg -> addCompared(arg, state, values, constants, depth - 1));
    } else {
      for (Scoped arg : args) {
        Map<String, Value> read = new LinkedHashMap<>();
        addVariables(arg, state, read, MAX_DEPTH);
        if (path(arg, state).isEmpty()) {
          addValue(operandText(arg, state), arg, state, read.isEmpty() ? constants : values);
        }
      }
      addVariables(inner, state, values, MAX_DEPTH);
    }
  }

  /** Returns an operand's text, in parentheses if {@code = VALUE} after it would read as a part of the operand. */
  private String operandText(Scoped operand, TLCState state) {
    String text = source.of(operand.formula);
    boolean needsParentheses = OPEN_ENDED.matcher(text).lookingAt()
        || (operand.formula instanceof OpApplNode use && !isApplication(use)
            && value(operand, state).orElse(null) instanceof Value.Bool);
    return needsParentheses ? "(" + text + ")" : text;
  }

  /** Returns whether an expression is a name, a call by name, or an entry of a function or a record. */
  private static boolean isApplication(OpApplNode use) {
    UniqueString name = use.getOperator().getName();
    int code = BuiltInOPs.getOpCode(name);
    return code == ToolGlobals.OPCODE_fa || code == ToolGlobals.OPCODE_rs || name.toString().matches("[\\w!]+");
  }

  /** Records the first counterexample to a universal quantifier, and returns the quantifier's body for that value. */
  private Scoped counterexample(OpApplNode forAll, Context names, TLCState state, Map<String, Value> values) {
    Scoped choice = choices(forAll, names, state).stream().filter(body -> isFalse(body, state)).findFirst()
        .orElseThrow();
    for (FormalParamNode[] symbols : forAll.getBdedQuantSymbolLists()) {
      for (FormalParamNode symbol : symbols) {
        if (choice.names.lookup(symbol) instanceof IValue value) {
          values.put(symbol.getName().toString(), ValueConverter.convert(value));
        }
      }
    }
    return choice;
  }

  /** Collects the variables that an expression reads. If an index or field is known, collects only that entry. */
  private void addVariables(Scoped at, TLCState state, Map<String, Value> values, int depth) {
    Scoped inner = resolved(at, state);
    if (depth > 0 && inner.formula instanceof OpApplNode use) {
      boolean isShown = path(inner, state).filter(path -> addValue(path, inner, state, values)).isPresent();
      Stream.concat(Arrays.stream(use.getArgs()).skip(isShown ? 1 : 0),
          Stream.ofNullable(use.getBdedQuantBounds()).flatMap(Arrays::stream))
          .forEach(part -> addVariables(new Scoped(part, inner.names), state, values, depth - 1));
    }
  }

  /** Returns the access path, such as {@code rec[a].count}, if an expression denotes a variable or a part of one. */
  private Optional<String> path(Scoped at, TLCState state) {
    Scoped inner = resolved(at, state);
    if (!(inner.formula instanceof OpApplNode use)) {
      return Optional.empty();
    }
    int code = BuiltInOPs.getOpCode(use.getOperator().getName());
    if (code != ToolGlobals.OPCODE_fa && code != ToolGlobals.OPCODE_rs) {
      return Optional.of(use.getOperator()).filter(name -> name.getKind() == ASTConstants.VariableDeclKind)
          .map(name -> name.getName().toString());
    }
    Scoped index = new Scoped(use.getArgs()[1], inner.names);
    // Print the index by name, as in f[p], if all enclosing calls name it p. Otherwise print its value.
    boolean isNamed = resolved(index, state).formula instanceof OpApplNode name
        && name.getOperator() instanceof FormalParamNode && source.of(name).equals(source.of(index.formula));
    return path(new Scoped(use.getArgs()[0], inner.names), state).flatMap(whole -> value(index, state)
        .map(key -> code == ToolGlobals.OPCODE_rs ? whole + "." + key
            : whole + "[" + (isNamed ? source.of(index.formula) : key) + "]"));
  }

  /** Records an expression's value unless it is a literal, and returns whether it could be evaluated. */
  private boolean addValue(String text, Scoped at, TLCState state, Map<String, Value> values) {
    Optional<Value> found = value(at, state);
    found.filter(value -> !text.equals(value.toString()) && !text.equals('"' + value.toString() + '"'))
        .ifPresent(value -> values.put(text, value));
    return found.isPresent();
  }

  /** Evaluates an expression, or returns empty for an infinite set or an evaluation error. */
  private Optional<Value> value(Scoped at, TLCState state) {
    try {
      return Optional.of(ValueConverter.convert(evaluate(at.formula, at.names, state)));
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }

  /** Like {@link #unwrapped}, but also replaces an operator's parameter with the actual argument. */
  Scoped resolved(Scoped at, TLCState state) {
    Scoped inner = unwrapped(at, state);
    return inner.formula instanceof OpApplNode use && inner.names.lookup(use.getOperator()) instanceof LazyValue given
        ? resolved(new Scoped(given.expr, given.con), state) : inner;
  }

  /** Expands LET, labels, instances and operator calls at the top of a formula. */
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

  boolean contains(Scoped set, tlc2.value.impl.Value element, TLCState state) {
    return ((tlc2.value.impl.Value) tool.eval(set.formula, set.names, state)).member(element);
  }

  boolean isTrue(SemanticNode formula, Context names, TLCState state) {
    return evaluate(formula, names, state) instanceof BoolValue bool && bool.val;
  }

  private IValue evaluate(SemanticNode formula, Context names, TLCState state) {
    return TlcHooks.recorder().withoutOutput(() -> tool.eval(formula, names, state));
  }
}
