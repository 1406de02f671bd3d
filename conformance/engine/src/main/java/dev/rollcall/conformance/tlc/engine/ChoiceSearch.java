package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.engine.GuardReader.Scoped;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;

/**
 * Finds the values of an action's existential quantifiers that lead from one state to a given successor. Reuse it for
 * the state's other successors: it indexes large sets, so that the work does not grow with the square of their size.
 * Thread-safe.
 */
final class ChoiceSearch {
  private static final int MAX_UNINDEXED = 16;

  private final FastTool tool;
  private final ActionTable actions;
  private final TLCState from;
  private final Map<List<?>, List<Action>> usesByStep = new HashMap<>();
  /** TLC compares contexts by identity, so a quantifier is recognized only if those around it are reused. */
  private final Map<Scoped, Scoped> unwrapped = new HashMap<>();
  /** Empty for a quantifier whose set depends on the next state. */
  private final Map<Scoped, Optional<Bindings>> quantifiers = new HashMap<>();

  ChoiceSearch(FastTool tool, ActionTable actions, TLCState from) {
    this.tool = tool;
    this.actions = actions;
    this.from = from;
  }

  /** Returns the parts of the next-state relation that have the step's name and parameters. */
  synchronized List<Action> uses(ActionLabel step) {
    if (usesByStep.isEmpty()) {
      actions.in(from).forEach(use -> usesByStep
          .computeIfAbsent(List.of(use.label().action(), use.label().params()), _ -> new ArrayList<>())
          .add(use.action()));
    }
    return usesByStep.getOrDefault(List.of(step.action(), step.params()), List.of());
  }

  synchronized List<Map<String, Value>> find(List<Action> uses, Map<String, Value> params, TLCState to) {
    return uses.stream().flatMap(use -> choices(new Scoped(use.pred, use.con), params, to, 0)).distinct().toList();
  }

  /**
   * Extends the bindings in {@code known} with each combination of values that satisfies a formula's existential
   * quantifiers. If two variables share a name, the first binding is kept. Both states of the transition are given, so
   * a quantifier's set may use primed variables.
   *
   * @param to the next state, or {@link TLCState#Empty} to list all combinations regardless of guards and assignments
   */
  private Stream<Map<String, Value>> choices(Scoped at, Map<String, Value> known, TLCState to, int depth) {
    boolean isOffer = to == TLCState.Empty;
    List<Map<String, Value>> ways = List.of();
    try {
      Scoped inner = unwrapped.computeIfAbsent(at, _ -> actions.offered().reader().unwrapped(at, from));
      Predicate<SemanticNode> holds =
          formula -> ((BoolValue) tool.eval(formula, inner.names(), from, to, EvalControl.Clear)).val;
      BiFunction<SemanticNode, Map<String, Value>, Stream<Map<String, Value>>> part =
          (formula, before) -> choices(new Scoped(formula, inner.names()), before, to, depth + 1);
      OpApplNode use = (OpApplNode) inner.formula();
      // Do not descend into a guard, because its quantifiers do not affect the next state. Also limit the depth when
      // guards are ignored, because a recursive definition then has no base case.
      boolean isLeaf = (isOffer && depth > 2 * OfferedSteps.MAX_DEPTH)
          || (!GuardReader.isConjunction(use) && ActionSplitter.isStateLevel(use));
      SemanticNode[] args = isLeaf ? new SemanticNode[0] : use.getArgs();
      ways = (switch (isLeaf ? 0 : BuiltInOPs.getOpCode(use.getOperator().getName())) {
        case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> Arrays.stream(args).reduce(Stream.of(known),
            (before, arg) -> before.flatMap(way -> part.apply(arg, way)).distinct(), Stream::concat);
        case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> Arrays.stream(args).flatMap(a -> part.apply(a, known));
        case ToolGlobals.OPCODE_ite -> part.apply(args[holds.test(args[0]) ? 1 : 2], known);
        case ToolGlobals.OPCODE_case -> Arrays.stream(args).map(arm -> ((OpApplNode) arm).getArgs())
            .filter(arm -> arm[0] == null || holds.test(arm[0])).limit(1).flatMap(arm -> part.apply(arm[1], known));
        case ToolGlobals.OPCODE_be -> candidates(inner, to).stream().flatMap(names -> {
          Map<String, Value> more = new LinkedHashMap<>(known);
          Arrays.stream(use.getBdedQuantSymbolLists()).flatMap(Arrays::stream).forEach(name -> more
              .putIfAbsent(name.getName().toString(), ValueConverter.convert((IValue) names.lookup(name))));
          return choices(new Scoped(args[0], names), more, to, depth + 1);
        });
        default -> Stream.of(known).filter(_ -> isOffer || holds.test(inner.formula()));
      }).toList();
    } catch (RuntimeException e) {
      // Treat an evaluation error as "no bindings". Such errors are expected if the formula follows a false guard,
      // needs the next state, or describes a different successor.
    }
    return isOffer && ways.isEmpty() ? Stream.of(known) : ways.stream();
  }

  /** Returns, in TLC's order, at least those bindings of a quantifier that lead to the next state. */
  private List<Context> candidates(Scoped quantifier, TLCState to) {
    Optional<Bindings> bindings = quantifiers.computeIfAbsent(quantifier, _ -> {
      try {
        return Optional.of(new Bindings(quantifier));
      } catch (RuntimeException e) {
        return Optional.empty();
      }
    });
    return bindings.map(known -> known.leadingTo(to)).orElseGet(() -> enumerate(quantifier, to));
  }

  private List<Context> enumerate(Scoped quantifier, TLCState to) {
    IContextEnumerator all =
        tool.contexts((OpApplNode) quantifier.formula(), quantifier.names(), from, to, EvalControl.Clear);
    return Stream.iterate(all.nextElement(), Objects::nonNull, last -> all.nextElement()).toList();
  }

  /** The bindings of one quantifier. From the second lookup on, many bindings are indexed by what they assign. */
  private final class Bindings {
    private final SemanticNode body;
    private final List<Context> all;
    /** The positions in {@link #all}, by the names of the assigned variables, and then by their values. */
    private final Map<Set<String>, Map<Map<String, Value>, List<Integer>>> index = new HashMap<>();
    private int lookups;

    Bindings(Scoped quantifier) {
      this.body = ((OpApplNode) quantifier.formula()).getArgs()[0];
      this.all = enumerate(quantifier, TLCState.Empty);
    }

    List<Context> leadingTo(TLCState to) {
      if (all.size() <= MAX_UNINDEXED || to == TLCState.Empty || ++lookups == 1) {
        return all;
      } else if (lookups == 2) {
        buildIndex();
      }
      Map<String, Value> target = ValueConverter.state(to);
      List<Integer> positions = new ArrayList<>();
      index.forEach((names, byValues) -> {
        Map<String, Value> assigned = new HashMap<>(target);
        assigned.keySet().retainAll(names);
        positions.addAll(byValues.getOrDefault(assigned, List.of()));
      });
      return positions.stream().distinct().sorted().map(all::get).toList();
    }

    private void buildIndex() {
      for (int i = 0; i < all.size(); i++) {
        for (Map<String, Value> assigned : assignments(all.get(i))) {
          index.computeIfAbsent(assigned.keySet(), names -> new HashMap<>())
              .computeIfAbsent(assigned, values -> new ArrayList<>()).add(i);
        }
      }
    }

    /** Evaluates the body as an action of its own, which may leave variables unassigned. */
    private List<Map<String, Value>> assignments(Context binding) {
      try {
        StateVec results = tool.getNextStates(new Action(body, binding), from);
        return IntStream.range(0, results.size()).mapToObj(results::elementAt).map(ValueConverter::state).toList();
      } catch (RuntimeException | StackOverflowError e) {
        // The body reads a variable that is assigned outside it. An empty assignment matches every next state.
        return List.of(Map.of());
      }
    }
  }
}
