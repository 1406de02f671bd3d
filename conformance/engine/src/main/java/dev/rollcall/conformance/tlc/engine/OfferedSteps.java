package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Condition;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Guard;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Membership;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Offer;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Part;
import dev.rollcall.conformance.tlc.engine.GuardReader.Scoped;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.st.Location;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;

/**
 * Enumerates the candidate ("offered") steps of a state, enabled or not, and evaluates their guards. A candidate is a
 * named action with parameter values drawn from its enclosing quantifiers. All other conditions count as guards.
 * Thread-safe.
 */
final class OfferedSteps {
  /** The depth limit for expanding nested connectives. It stops infinite recursion. */
  static final int MAX_DEPTH = 12;
  private static final int MAX_TEXT = 80;
  /** The start of the text of TRUE. PlusCal translates skip to it, and it is not a guard. */
  static final String SKIP = "TRUE (";

  private final FastTool tool;
  private final SourceText source;
  private final GuardReader reader;
  private final Function<Action, ActionLabel> labels;
  private final Predicate<Action> isNamed;
  private final Action[] actions;
  private final List<Part> parts;
  private final boolean isFixed;
  private final Map<Location, String> texts = new HashMap<>();
  private Optional<InState> fixed = Optional.empty();

  /** The candidate steps of one state, by action label. A label has one entry for each disjunct of its action. */
  record InState(List<ActionLabel> labels, Map<ActionLabel, List<Offer>> offers) {}

  /**
   * @param hasRow tests whether an action is in the coverage table. The table omits an action if the constants disable
   *     it in every state
   */
  OfferedSteps(FastTool tool, Function<Action, ActionLabel> labels, Predicate<String> hasRow) {
    this.tool = tool;
    this.source = new SourceText(tool.getResolver());
    this.reader = new GuardReader(tool, source);
    this.labels = labels;
    ActionSplitter splitter = new ActionSplitter(tool, Optional.of(reader));
    this.isNamed = action -> splitter.isNamed(action.getOpDef())
        || (action.getOpDef() != null && hasRow.test(action.getOpDef().getName().toString()));
    this.actions = tool.getActions();
    this.parts = Arrays.stream(actions).map(splitter::of).toList();
    this.isFixed = parts.stream().allMatch(splitter.areConstantsFixed() ? Part::isFixed : Part::isLeaf);
  }

  /** Returns the steps of a state, enabled or not. If they depend only on constants, they are computed only once. */
  synchronized InState in(TLCState state) {
    if (fixed.isPresent()) {
      return fixed.get();
    }
    Map<ActionLabel, List<Offer>> offers = new LinkedHashMap<>();
    for (int i = 0; i < actions.length; i++) {
      parts.get(i).split(actions[i].con, state, offer -> {
        if (isNamed.test(offer.action()) && hasArguments(offer.action())) {
          offers.computeIfAbsent(labels.apply(offer.action()), label -> new ArrayList<>()).add(offer);
        }
      });
    }
    InState found = new InState(List.copyOf(offers.keySet()), offers);
    fixed = isFixed ? Optional.of(found) : Optional.empty();
    return found;
  }

  /** Returns false if an argument is undefined, as in {@code Handle(Head(inbox))} with an empty inbox. */
  private static boolean hasArguments(Action action) {
    return Stream.ofNullable(action.getOpDef().getParams()).flatMap(Arrays::stream)
        .noneMatch(param -> action.con.lookup(param) instanceof LazyValue);
  }

  GuardReader reader() {
    return reader;
  }

  /**
   * Returns whether an existential quantifier in the formula binds the name. Definitions are expanded, and only
   * quantifiers that refer to the next state count.
   */
  boolean binds(SemanticNode node, Context names, String name, Set<SemanticNode> seen) {
    return seen.add(node) && (chosenBy(node).anyMatch(name::equals)
        || parts(node, names).anyMatch(part -> binds(part, names, name, seen)));
  }

  /** Returns the names that a quantifier in the formula chooses although they are already {@code bound}. */
  Stream<String> rebound(SemanticNode node, Set<String> bound, Set<List<?>> seen) {
    if (!seen.add(List.of(node, bound))) {
      return Stream.empty();
    }
    Set<String> inner = Stream.concat(bound.stream(), chosenBy(node)).collect(Collectors.toSet());
    return Stream.concat(chosenBy(node).filter(bound::contains),
        parts(node, Context.Empty).flatMap(part -> rebound(part, inner, seen)));
  }

  private static Stream<String> chosenBy(SemanticNode node) {
    return node instanceof OpApplNode use && BuiltInOPs.getOpCode(use.getOperator().getName()) == ToolGlobals.OPCODE_be
        && !ActionSplitter.isStateLevel(use)
            ? Arrays.stream(use.getBdedQuantSymbolLists()).flatMap(Arrays::stream)
                .map(name -> name.getName().toString())
            : Stream.empty();
  }

  /** Returns the body of the definition that a formula uses, and its subformulas. */
  private Stream<SemanticNode> parts(SemanticNode node, Context names) {
    SymbolNode used = node instanceof OpApplNode use ? use.getOperator()
        : node instanceof OpArgNode argument ? argument.getOp() : null;
    SemanticNode body =
        used != null && tool.lookup(used, names, false) instanceof OpDefNode called ? called.getBody() : null;
    return Stream.concat(Stream.of(body), Stream.ofNullable(node.getChildren()).flatMap(Arrays::stream))
        .filter(Objects::nonNull);
  }

  /** Implements {@link dev.rollcall.conformance.tlc.StateHandle#guards}. */
  synchronized Map<String, Boolean> guards(List<Offer> offers, TLCState state, Predicate<String> isWanted) {
    // Fast path: usually all requested guards hold, and the other guards then need no evaluation.
    GuardEvaluation wanted = new GuardEvaluation(state, isWanted);
    if (!wanted.findsFalse(offers)) {
      return wanted.guards;
    }
    GuardEvaluation all = new GuardEvaluation(state, guard -> true);
    GuardResult.any(offers.stream().map(all::of).toList()).sole.forEach(guard -> all.guards.put(guard, true));
    return all.guards;
  }

  /** Implements {@link dev.rollcall.conformance.tlc.StateHandle#branchConditions}. */
  synchronized Map<String, Boolean> branchConditions(List<Offer> offers, TLCState state) {
    return new BranchConditions(reader, this::cachedText, state).of(offers);
  }

  /**
   * The result of evaluating a formula's guards in a state.
   *
   * @param holds whether some disjunct has no false guard
   * @param sole the false guards of the disjuncts that have exactly one false guard
   */
  private record GuardResult(boolean holds, List<String> sole) {
    static final GuardResult HOLDS = new GuardResult(true, List.of());

    static GuardResult all(List<GuardResult> conjuncts) {
      List<GuardResult> failing = conjuncts.stream().filter(conjunct -> !conjunct.holds).toList();
      return failing.isEmpty() ? HOLDS : failing.size() == 1 ? failing.get(0) : new GuardResult(false, List.of());
    }

    static GuardResult any(List<GuardResult> ways) {
      return ways.stream().anyMatch(GuardResult::holds) ? HOLDS
          : new GuardResult(false, ways.stream().flatMap(way -> way.sole.stream()).toList());
    }
  }

  /** Collects the guards of a step while it evaluates them. */
  private final class GuardEvaluation {
    private final TLCState state;
    private final Map<String, Boolean> guards = new LinkedHashMap<>();
    private final Predicate<String> isEvaluated;
    private boolean hasFalse;

    GuardEvaluation(TLCState state, Predicate<String> isEvaluated) {
      this.state = state;
      this.isEvaluated = isEvaluated;
    }

    boolean findsFalse(List<Offer> offers) {
      offers.forEach(this::of);
      return hasFalse;
    }

    GuardResult of(Offer offer) {
      return GuardResult.all(Stream.concat(offer.guards().stream().map(this::of),
          Stream.of(of(new Scoped(offer.action().pred, offer.action().con), MAX_DEPTH))).toList());
    }

    private GuardResult of(Guard guard) {
      if (guard instanceof Membership member) {
        return guard("", member.range(), () -> reader.contains(member.range(), member.element(), state));
      }
      Condition condition = (Condition) guard;
      return condition.expected() ? of(condition.formula(), MAX_DEPTH) : guard(condition.formula(), false);
    }

    private GuardResult of(Scoped at, int depth) {
      Scoped inner = reader.unwrapped(at, state);
      if (depth == 0 || !(inner.formula() instanceof OpApplNode use)) {
        return GuardResult.HOLDS;
      } else if (!GuardReader.isConjunction(use) && ActionSplitter.isStateLevel(use)) {
        return guard(at, true);
      }
      Function<SemanticNode, GuardResult> part = formula -> of(new Scoped(formula, inner.names()), depth - 1);
      SemanticNode[] args = use.getArgs();
      return switch (BuiltInOPs.getOpCode(use.getOperator().getName())) {
        case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> GuardResult.all(Arrays.stream(args).map(part).toList());
        case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> GuardResult.any(Arrays.stream(args).map(part).toList());
        case ToolGlobals.OPCODE_ite -> {
          List<GuardResult> branches = List.of(part.apply(args[1]), part.apply(args[2]));
          yield evaluated(() -> branches.get(reader.isTrue(args[0], inner.names(), state) ? 0 : 1));
        }
        case ToolGlobals.OPCODE_be -> {
          // Visit the quantifier's body once, so that its guards are collected even if it ranges over an empty set.
          of(new Scoped(args[0], inner.names()), depth - 1);
          yield evaluated(() -> GuardResult
              .any(reader.choices(use, inner.names(), state).stream().map(way -> of(way, depth - 1)).toList()));
        }
        default -> GuardResult.HOLDS;
      };
    }

    private GuardResult guard(Scoped at, boolean expected) {
      return guard(expected ? "" : "not ", at, () -> reader.isTrue(at.formula(), at.names(), state) == expected);
    }

    private GuardResult guard(String prefix, Scoped at, BooleanSupplier holds) {
      String text = prefix + cachedText(at.formula());
      if (text.startsWith(SKIP)) {
        return GuardResult.HOLDS;
      }
      guards.put(text, false);
      GuardResult result = evaluated(
          () -> !isEvaluated.test(text) || holds.getAsBoolean()
              ? GuardResult.HOLDS : new GuardResult(false, List.of(text)));
      hasFalse |= !result.holds;
      return result;
    }

    /**
     * Assumes that a guard holds if its evaluation fails. Such a guard relies on an earlier guard or the next state.
     */
    private GuardResult evaluated(Supplier<GuardResult> evaluation) {
      try {
        return evaluation.get();
      } catch (RuntimeException | StackOverflowError e) {
        return GuardResult.HOLDS;
      }
    }
  }

  private String cachedText(SemanticNode guard) {
    return texts.computeIfAbsent(guard.getLocation(), _ -> text(guard));
  }

  private String text(SemanticNode guard) {
    String formula = source.of(guard);
    return (formula.length() > MAX_TEXT ? formula.substring(0, MAX_TEXT) + " ..." : formula) + " ("
        + guard.getLocation().source() + ".tla, line " + guard.getLocation().beginLine() + ")";
  }
}
