package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.engine.GuardReader.Scoped;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.Value;

/**
 * Splits the next-state relation into named actions, further than TLC does. TLC splits the relation only once, without
 * a state. So {@code \E t \in open : Close(t)} stays one unnamed action if {@code open} is a variable. This class
 * compiles such formulas, and {@link Part#split} then finds their named actions in each state. Single-use and not
 * thread-safe; the compiled formulas are immutable.
 */
final class ActionSplitter {
  private final FastTool tool;
  private final OpDefNode next;
  /**
   * Whether the configuration overrides a constant or state expression with an action. If so, the parser's TLA+ levels
   * (constant, state, action) are wrong.
   */
  private final boolean raisesLevel;
  /** If present, splitting also yields the actions that are disabled by a false guard in the next-state relation. */
  private final Optional<GuardReader> guardReader;
  /**
   * Present when splitting the action of a fairness condition: the names of the next-state relation's actions. Any
   * other definition is split as far as these.
   */
  private final Optional<Set<String>> namesInNext;
  private final Deque<OpDefNode> callStack = new ArrayDeque<>();

  ActionSplitter(FastTool tool, Optional<GuardReader> guardReader) {
    this(tool, guardReader, Optional.empty());
  }

  ActionSplitter(FastTool tool, Optional<GuardReader> guardReader, Optional<Set<String>> namesInNext) {
    this.guardReader = guardReader;
    this.namesInNext = namesInNext;
    this.tool = tool;
    this.next = next(tool.getNextStateSpec());
    this.raisesLevel = isRaisedAbove(LevelConstants.VariableLevel);
  }

  /** Returns whether a configuration override raises a symbol above the given TLA+ level (constant, state, action). */
  private boolean isRaisedAbove(int level) {
    ModuleNode root = tool.getSpecProcessor().getRootModule();
    return Stream.<LevelNode>concat(Arrays.stream(root.getOpDefs()), Arrays.stream(root.getConstantDecls()))
        .anyMatch(symbol -> symbol.getLevel() <= level && tool.lookup((SymbolNode) symbol) instanceof OpDefNode instead
            && instead.getLevel() > level);
  }

  /** Returns the definition of the next-state relation, or null if the relation is not a named definition. */
  private static OpDefNode next(Action relation) {
    if (relation == null || relation.getOpDef() != null) {
      return relation == null ? null : relation.getOpDef();
    }
    return relation.pred instanceof OpApplNode applied && applied.getOperator() instanceof OpDefNode definition
        && BuiltInOPs.getOpCode(definition.getName()) == 0 ? definition : null;
  }

  /** A guard that the next-state relation puts before an action. */
  sealed interface Guard {}

  /** Holds if the formula has the expected value. */
  record Condition(Scoped formula, boolean expected) implements Guard {}

  /** Holds if the range of a quantifier contains the element. */
  record Membership(Value element, Scoped range) implements Guard {}

  /** A candidate action and its guards from the next-state relation. The guards are not evaluated yet. */
  record Offer(Action action, List<Guard> guards) {
    Offer guardedBy(Guard guard) {
      return new Offer(action, Stream.concat(Stream.of(guard), guards.stream()).toList());
    }
  }

  interface Splitter {
    /** Splits a subformula into actions for the given state. Each action carries its parameters in its TLC context. */
    void split(Context context, TLCState state, Consumer<Offer> found);
  }

  /**
   * A subformula of the next-state relation that can be split into individual actions.
   *
   * @param leaves all actions that splitting can yield, in any state
   * @param isFixed whether splitting depends only on constants, and so yields the same actions in every state
   */
  record Part(List<Leaf> leaves, boolean isFixed, Splitter splitter) {
    private Part(Part body, boolean isFixed, Splitter splitter) {
      this(body.leaves, isFixed && body.isFixed, splitter);
    }

    boolean isLeaf() {
      return splitter instanceof Leaf;
    }

    void split(Context context, TLCState state, Consumer<Offer> found) {
      splitter.split(context, state, found);
    }
  }

  /** An action formula that cannot be split further. */
  record Leaf(SemanticNode formula, OpDefNode name) implements Splitter {
    @Override
    public void split(Context context, TLCState state, Consumer<Offer> found) {
      found.accept(new Offer(new Action(formula, context, name), List.of()));
    }
  }

  private static Part leaf(SemanticNode formula, OpDefNode name) {
    Leaf leaf = new Leaf(formula, name);
    return new Part(List.of(leaf), true, leaf);
  }

  /** Returns TLC's actions, after splitting those that can be split without a state. */
  List<Action> actions() {
    List<Action> found = new ArrayList<>();
    boolean areConstant = areConstantsFixed();
    for (Action action : tool.getActions()) {
      Part part = of(action);
      if (areConstant && part.isFixed() && !part.isLeaf()) {
        part.split(action.con, TLCState.Empty, offer -> found.add(offer.action()));
      } else {
        found.add(action);
      }
    }
    return found;
  }

  /** Returns false if the configuration replaces a constant by something that depends on the state. */
  boolean areConstantsFixed() {
    return !isRaisedAbove(LevelConstants.ConstantLevel);
  }

  /** Compiles a TLC action into a form that can be split into named actions in each state. */
  Part of(Action action) {
    return raisesLevel ? leaf(action.pred, action.getOpDef())
        : part(action.pred, action.getOpDef(), UnaryOperator.identity());
  }

  /**
   * Compiles a subformula of the next-state relation.
   *
   * @param name the innermost enclosing definition
   * @param around adds the conjuncts that surround the subformula to each action found in it
   */
  private Part part(SemanticNode formula, OpDefNode name, UnaryOperator<SemanticNode> around) {
    return switch (formula) {
      case LetInNode let -> part(let.getBody(), name, around);
      case LabelNode label -> part(label.getBody(), name, around);
      case SubstInNode instance -> instance(instance.getSubsts(), part(instance.getBody(), name, around));
      case OpApplNode application -> application(application, name, around);
      default -> leaf(around.apply(formula), name);
    };
  }

  private Part application(OpApplNode formula, OpDefNode name, UnaryOperator<SemanticNode> around) {
    ExprOrOpArgNode[] args = formula.getArgs();
    switch (BuiltInOPs.getOpCode(formula.getOperator().getName())) {
      case 0 :
        return call(formula, name, around);
      case ToolGlobals.OPCODE_be :
        return Arrays.stream(formula.getBdedQuantBounds()).allMatch(ActionSplitter::isStateLevel)
            ? withFallback(exists(formula, part(args[0], name, around)), around.apply(formula))
            : leaf(around.apply(formula), name);
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor :
        return either(Arrays.stream(args).map(arg -> part(arg, name, around)).toList());
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land :
        return conjunction(formula, name, around);
      case ToolGlobals.OPCODE_ite :
        return isNamed(name) || !isStateLevel(args[0])
            ? leaf(around.apply(formula), name)
            : withFallback(either(List.of(when(args[0], true, part(args[1], name, around)),
                when(args[0], false, part(args[2], name, around)))), around.apply(formula));
      default :
        return leaf(around.apply(formula), name);
    }
  }

  private Part call(OpApplNode formula, OpDefNode name, UnaryOperator<SemanticNode> around) {
    if (!(tool.lookup(formula.getOperator()) instanceof OpDefNode called)
        || BuiltInOPs.getOpCode(called.getName()) != 0) {
      return leaf(around.apply(formula), name);
    }
    boolean canBeEvaluated = Arrays.stream(formula.getArgs()).allMatch(ActionSplitter::isStateLevel);
    OpDefNode named = fromRoot(called, name);
    if (!canBeEvaluated || callStack.contains(called)) {
      return leaf(around.apply(formula), named);
    }
    callStack.push(called);
    Part body = part(called.getBody(), named, around);
    callStack.pop();
    return formula.getArgs().length == 0 ? body : call(formula.getArgs(), called.getParams(), body);
  }

  /** Returns a definition under its qualified name, so that two instances of a module have distinct actions. */
  private OpDefNode fromRoot(OpDefNode called, OpDefNode caller) {
    String instance = caller == null ? "" : caller.getName().toString().replaceFirst("[^!]*$", "");
    OpDefNode named = instance.isEmpty() ? null
        : tool.getSpecProcessor().getRootModule().getOpDef(instance + called.getName());
    return named == null ? called : named;
  }

  /**
   * Splits a conjunction into actions, as in G /\ (A \/ B). Only the conjunct with the named actions is split. The
   * other conjuncts are added to each resulting action.
   */
  private Part conjunction(OpApplNode formula, OpDefNode name, UnaryOperator<SemanticNode> around) {
    Part leaf = leaf(around.apply(formula), name);
    ExprOrOpArgNode[] conjuncts = formula.getArgs();
    if (isNamed(name)) {
      return leaf;
    }
    List<Integer> naming =
        IntStream.range(0, conjuncts.length).boxed().filter(i -> countNamedActions(conjuncts[i], name) > 0).toList();
    if (naming.size() > 1) {
      // Split the conjunct that has several actions. Each resulting action also includes the single-action conjuncts,
      // such as a clock tick.
      naming = naming.stream().filter(i -> countNamedActions(conjuncts[i], name) > 1).toList();
    }
    if (naming.size() != 1) {
      return leaf;
    }
    int named = naming.get(0);
    int guards = 0;
    while (isStateLevel(conjuncts[guards])) {
      guards++;
    }
    int first = guards;
    Part split = part(conjuncts[named], name, action -> {
      ExprOrOpArgNode[] rest = Arrays.copyOfRange(conjuncts, first, conjuncts.length);
      rest[named - first] = (ExprOrOpArgNode) action;
      return around.apply(rest.length == 1 ? action
          : new OpApplNode(ASTConstants.OP_cl, rest, formula.getTreeNode(), tool.getSpecProcessor().getRootModule()));
    });
    for (int i = guards - 1; i >= 0; i--) {
      split = when(conjuncts[i], true, split);
    }
    // Wrap even a single action in a disjunction. Otherwise it would be named after the whole conjunction.
    return guards == 0 ? either(List.of(split)) : withFallback(split, around.apply(formula));
  }

  /** Counts the named actions in a conjunct of the next-state relation. */
  private long countNamedActions(ExprOrOpArgNode conjunct, OpDefNode name) {
    return isStateLevel(conjunct) ? 0 : part(conjunct, name, UnaryOperator.identity()).leaves().stream()
        .filter(leaf -> isNamed(leaf.name())).count();
  }

  /** Returns whether this definition can name an action. The next-state relation cannot. */
  boolean isNamed(OpDefNode name) {
    return name != null && name != next
        && namesInNext.map(names -> names.contains(name.getName().toString())).orElse(true);
  }

  /** Returns whether a formula can be evaluated in a state, without the next one. */
  static boolean isStateLevel(SemanticNode node) {
    return !(node instanceof OpArgNode) && ((LevelNode) node).getLevel() <= LevelConstants.VariableLevel;
  }

  private static boolean isConstant(SemanticNode node) {
    return ((LevelNode) node).getLevel() == LevelConstants.ConstantLevel;
  }

  private static Part either(List<Part> parts) {
    return new Part(parts.stream().flatMap(part -> part.leaves().stream()).toList(),
        parts.stream().allMatch(Part::isFixed),
        (context, state, found) -> parts.forEach(part -> part.split(context, state, found)));
  }

  private Part exists(OpApplNode formula, Part body) {
    return new Part(body, Arrays.stream(formula.getBdedQuantBounds()).allMatch(ActionSplitter::isConstant),
        (context, state, found) -> {
          if (guardReader.isPresent() && splitFiltered(formula, body, context, state, found)) {
            return;
          }
          IContextEnumerator choices = tool.contexts(formula, context, state, TLCState.Empty, EvalControl.Clear);
          for (Context choice = choices.nextElement(); choice != null; choice = choices.nextElement()) {
            body.split(choice, state, found);
          }
        });
  }

  /**
   * Splits a quantifier whose range is a filtered set, an intersection or a difference. Enumerates the underlying set,
   * and treats the membership condition as a guard. Returns false for any other kind of range.
   */
  private boolean splitFiltered(OpApplNode exists, Part body, Context context, TLCState state, Consumer<Offer> found) {
    ExprOrOpArgNode bound = exists.getBdedQuantBounds()[0];
    Scoped set = guardReader.orElseThrow().unwrapped(new Scoped(bound, context), state);
    if (isConstant(bound) || !bindsOneName(exists) || !(set.formula() instanceof OpApplNode use)) {
      return false;
    }
    FormalParamNode name = exists.getBdedQuantSymbolLists()[0][0];
    BiConsumer<Object, Guard> split = (element, guard) -> body.split(context.cons(name, element), state,
        offer -> found.accept(offer.guardedBy(guard)));
    int code = BuiltInOPs.getOpCode(use.getOperator().getName());
    int wider = code == ToolGlobals.OPCODE_cap && isConstant(use.getArgs()[0]) ? 1 : 0;
    if ((code == ToolGlobals.OPCODE_cap || code == ToolGlobals.OPCODE_setdiff)
        && tool.eval(use.getArgs()[wider], set.names(), state) instanceof Enumerable all) {
      all.elements().forEach(element -> split.accept(element, new Membership(element, new Scoped(bound, context))));
    } else if (code == ToolGlobals.OPCODE_sso && bindsOneName(use)) {
      FormalParamNode filtered = use.getBdedQuantSymbolLists()[0][0];
      guardReader.orElseThrow().choices(use, set.names(), state)
          .forEach(filter -> split.accept(filter.names().lookup(filtered), new Condition(filter, true)));
    } else {
      return false;
    }
    return true;
  }

  private static boolean bindsOneName(OpApplNode binder) {
    FormalParamNode[][] names = binder.getBdedQuantSymbolLists();
    return names.length == 1 && names[0].length == 1 && !binder.isBdedQuantATuple()[0];
  }

  private Part when(SemanticNode condition, boolean expected, Part then) {
    if (guardReader.isPresent()) {
      return new Part(then, true, (context, state, found) -> then.split(context, state,
          offer -> found.accept(offer.guardedBy(new Condition(new Scoped(condition, context), expected)))));
    }
    return new Part(then, isConstant(condition), (context, state, found) -> {
      if (((BoolValue) tool.eval(condition, context, state)).val == expected) {
        then.split(context, state, found);
      }
    });
  }

  /**
   * Binds the arguments of an operator call. An undefined argument, like {@code Head(inbox)} of an empty inbox, stays
   * unevaluated, because the operator may use it only behind a guard.
   */
  private Part call(ExprOrOpArgNode[] args, FormalParamNode[] params, Part body) {
    return new Part(body, Arrays.stream(args).allMatch(ActionSplitter::isConstant), (context, state, found) -> {
      Context inner = context;
      for (int i = 0; i < args.length; i++) {
        inner = inner.cons(params[i], argument(args[i], context, state));
      }
      body.split(inner, state, found);
    });
  }

  private Object argument(ExprOrOpArgNode arg, Context context, TLCState state) {
    try {
      return tool.eval(arg, context, state);
    } catch (RuntimeException e) {
      return tool.getVal(arg, context, false);
    }
  }

  /**
   * Adds a fallback: if splitting hits an evaluation error, TLC evaluates the whole subformula instead. A conjunct with
   * primed variables may guard the failing expression, and TLC then finds no step. Otherwise TLC reports a real error
   * in the spec.
   */
  private Part withFallback(Part part, SemanticNode formula) {
    return new Part(part, true, (context, state, found) -> {
      List<Offer> actions = new ArrayList<>();
      try {
        part.split(context, state, actions::add);
      } catch (RuntimeException e) {
        // Skip the fallback when listing disabled actions too. A quantifier behind a false guard may then have an
        // undefined range, and simply yields no actions.
        if (guardReader.isEmpty()) {
          new Leaf(formula, part.leaves().get(0).name()).split(context, state, found);
          return;
        }
      }
      actions.forEach(found);
      if (actions.isEmpty() && namesInNext.isPresent()) {
        // A fair action without any instance must still be listed, with the quantifier as its guard.
        part.leaves().stream().map(Leaf::name).distinct()
            .forEach(name -> new Leaf(formula, name).split(context, state, found));
      }
    });
  }

  private Part instance(Subst[] substitutes, Part body) {
    boolean isFixed = Arrays.stream(substitutes).allMatch(substitute -> isConstant(substitute.getExpr())
        || substitute.getOp().getKind() == ASTConstants.VariableDeclKind);
    return new Part(body, isFixed, (context, state, found) -> {
      Context inner = context;
      for (Subst substitute : substitutes) {
        inner = inner.cons(substitute.getOp(), tool.getVal(substitute.getExpr(), context, false));
      }
      body.split(inner, state, found);
    });
  }
}
