package dev.rollcall.conformance.tlc.engine;

import static dev.rollcall.conformance.tlc.engine.OfferedSteps.MAX_DEPTH;

import dev.rollcall.conformance.tlc.engine.ActionSplitter.Condition;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Guard;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Membership;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Offer;
import dev.rollcall.conformance.tlc.engine.GuardReader.Scoped;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;

/**
 * Finds the conditions that only select a disjunct of a step, as in {@code (P /\ A) \/ (~P /\ B)}, and evaluates them
 * in one state. No step is refused for such a condition, so it is tested where the step takes another disjunct.
 *
 * <p>The disjuncts must cover every case by their form. That they do so in the model is not enough: with one process,
 * {@code owner = p} or {@code owner = None} always holds, and yet an implementation needs both as guards.
 */
final class BranchConditions {
  private final GuardReader reader;
  private final Function<SemanticNode, String> texts;
  private final TLCState state;

  /** @param texts returns the name under which a guard is reported */
  BranchConditions(GuardReader reader, Function<SemanticNode, String> texts, TLCState state) {
    this.reader = reader;
    this.texts = texts;
    this.state = state;
  }

  /**
   * A condition of a branch.
   *
   * @param guards its guards, of which a conjunction has several. A guard maps to true if it is false
   */
  private record Conjunct(Comparison comparison, Map<String, Boolean> guards) {}

  /**
   * A formula that is evaluated in the state.
   *
   * @param falseGuards the number of its false guards. A disjunction counts as one, and an empty range as none
   * @param isGuarded whether it has a guard at any depth
   * @param selectors the conditions that select among its own disjuncts; see {@link #of}
   */
  private record Branch(
      boolean holds, int falseGuards, boolean isGuarded, List<Conjunct> conjuncts, Map<String, Boolean> selectors) {
    static final Branch UNGUARDED = new Branch(true, 0, false, List.of(), Map.of());
    /** A formula that is not expanded, and so may hide a guard. */
    static final Branch OPAQUE = new Branch(true, 0, true, List.of(), Map.of());

    static Branch guard(boolean holds, List<Conjunct> conjuncts) {
      return new Branch(holds, holds ? 0 : 1, true, conjuncts, Map.of());
    }

    /** Returns whether a condition of this branch compares the same operands as the given one. */
    boolean compares(Conjunct other) {
      return conjuncts.stream().anyMatch(own -> own.comparison.hasOperandsOf(other.comparison));
    }
  }

  /** Implements {@link dev.rollcall.conformance.tlc.StateHandle#branchConditions}. */
  Map<String, Boolean> of(List<Offer> offers) {
    try {
      return any(offers.stream().map(offer -> all(Stream.concat(offer.guards().stream().map(this::branch),
          Stream.of(branch(new Scoped(offer.action().pred, offer.action().con), MAX_DEPTH))).toList())).toList())
          .selectors();
    } catch (RuntimeException | StackOverflowError e) {
      // The conditions of a formula that cannot be analysed remain ordinary guards.
      return Map.of();
    }
  }

  private Branch branch(Guard guard) {
    if (guard instanceof Membership member) {
      return Branch.guard(holds(() -> reader.contains(member.range(), member.element(), state)), List.of());
    }
    Condition condition = (Condition) guard;
    return condition.expected() ? branch(condition.formula(), MAX_DEPTH) : guard(condition.formula(), false);
  }

  private Branch branch(Scoped at, int depth) {
    Scoped inner = reader.unwrapped(at, state);
    if (depth == 0 || !(inner.formula() instanceof OpApplNode use)) {
      return Branch.OPAQUE;
    } else if (!GuardReader.isConjunction(use) && ActionSplitter.isStateLevel(use)) {
      return guard(at, true);
    }
    Function<SemanticNode, Branch> part = formula -> branch(new Scoped(formula, inner.names()), depth - 1);
    SemanticNode[] args = use.getArgs();
    return switch (BuiltInOPs.getOpCode(use.getOperator().getName())) {
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> conjunction(inner, Arrays.stream(args).map(part).toList());
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
          any(disjuncts(inner, depth).map(way -> branch(way, depth - 1)).toList());
      case ToolGlobals.OPCODE_ite -> {
        List<Branch> both = List.of(part.apply(args[1]), part.apply(args[2]));
        Branch taken = both.get(holds(() -> reader.isTrue(args[0], inner.names(), state)) ? 0 : 1);
        yield new Branch(taken.holds, taken.falseGuards, both.stream().anyMatch(Branch::isGuarded), List.of(),
            selectors(both, List.of(taken)));
      }
      case ToolGlobals.OPCODE_be -> exists(use, inner, depth);
      case ToolGlobals.OPCODE_case, ToolGlobals.OPCODE_bf -> Branch.OPAQUE;
      default -> Branch.UNGUARDED;
    };
  }

  private Branch guard(Scoped at, boolean expected) {
    String text = (expected ? "" : "not ") + texts.apply(at.formula());
    if (text.startsWith(OfferedSteps.SKIP)) {
      return Branch.UNGUARDED;
    }
    boolean holds = holds(() -> reader.isTrue(at.formula(), at.names(), state) == expected);
    Comparison comparison = Comparison.of(at, reader, state);
    return Branch.guard(holds,
        List.of(new Conjunct(expected ? comparison : comparison.negated(), Map.of(text, !holds))));
  }

  /** The conjunction also counts as one condition, because another branch may negate it as a whole. */
  private Branch conjunction(Scoped at, List<Branch> parts) {
    Branch all = all(parts);
    if (!isCondition(at.formula())) {
      return all;
    }
    Map<String, Boolean> guards = new HashMap<>();
    all.conjuncts.forEach(part -> guards.putAll(part.guards));
    Conjunct whole = new Conjunct(Comparison.of(at, reader, state), guards);
    return new Branch(all.holds, all.falseGuards, all.isGuarded,
        Stream.concat(all.conjuncts.stream(), Stream.of(whole)).toList(), all.selectors);
  }

  /** Looks inside conjunctions, because those that {@link ActionSplitter} builds have no TLA+ level. */
  private static boolean isCondition(SemanticNode formula) {
    return formula instanceof OpApplNode use && GuardReader.isConjunction(use)
        ? Arrays.stream(use.getArgs()).allMatch(BranchConditions::isCondition) : ActionSplitter.isStateLevel(formula);
  }

  /** Flattens nested disjunctions of actions, because the parser reads {@code A \/ B \/ C} as two of them. */
  private Stream<Scoped> disjuncts(Scoped at, int depth) {
    Scoped inner = reader.unwrapped(at, state);
    if (depth > 0 && inner.formula() instanceof OpApplNode use && !isCondition(use)) {
      int code = BuiltInOPs.getOpCode(use.getOperator().getName());
      if (code == ToolGlobals.OPCODE_dl || code == ToolGlobals.OPCODE_lor) {
        return Arrays.stream(use.getArgs()).flatMap(arg -> disjuncts(new Scoped(arg, inner.names()), depth - 1));
      }
    }
    return Stream.of(at);
  }

  private Branch exists(OpApplNode use, Scoped at, int depth) {
    // Visit the body without a value too, so that its conditions are collected even if the set is empty.
    Branch unbound = branch(new Scoped(use.getArgs()[0], at.names()), depth - 1);
    List<Branch> ways = new ArrayList<>();
    boolean holds = holds(() -> {
      reader.choices(use, at.names(), state).forEach(way -> ways.add(branch(way, depth - 1)));
      return ways.stream().anyMatch(Branch::holds);
    });
    int falseGuards = ways.stream().mapToInt(Branch::falseGuards).min().orElse(unbound.falseGuards);
    return new Branch(holds, falseGuards, true, unbound.conjuncts, selectors(List.of(unbound), ways));
  }

  private static Branch all(List<Branch> parts) {
    boolean holds = parts.stream().allMatch(Branch::holds);
    return new Branch(holds, parts.stream().mapToInt(Branch::falseGuards).sum(),
        parts.stream().anyMatch(Branch::isGuarded),
        parts.stream().flatMap(part -> part.conjuncts.stream()).toList(), selectors(parts, holds ? parts : List.of()));
  }

  private static Branch any(List<Branch> ways) {
    Map<String, Boolean> selectors = selectors(ways, ways);
    boolean isGuarded = ways.stream().allMatch(Branch::isGuarded);
    List<Comparison> cases = ways.stream().flatMap(way -> way.conjuncts.stream()).map(Conjunct::comparison).toList();
    for (Branch way : ways) {
      for (Conjunct condition : way.conjuncts) {
        if (!isGuarded || condition.comparison.isCompletedBy(cases)) {
          // If the branch has a second false guard, an implementation without this condition behaves alike.
          boolean selects = way.falseGuards == 1
              && ways.stream().anyMatch(other -> other.holds && (!other.isGuarded || other.compares(condition)));
          condition.guards.forEach((guard, isFalse) -> selectors.merge(guard, isFalse && selects, Boolean::logicalOr));
        }
      }
    }
    boolean holds = ways.stream().anyMatch(Branch::holds);
    return new Branch(holds, holds ? 0 : 1, isGuarded, List.of(), selectors);
  }

  /** Merges the selectors of several formulas. Only those of a formula that is taken can have selected a branch. */
  private static Map<String, Boolean> selectors(List<Branch> all, List<Branch> taken) {
    Map<String, Boolean> merged = new HashMap<>();
    all.forEach(branch -> branch.selectors.keySet().forEach(guard -> merged.put(guard, false)));
    taken.forEach(branch -> branch.selectors.forEach((guard, has) -> merged.merge(guard, has, Boolean::logicalOr)));
    return merged;
  }

  /** Assumes that a condition holds if its evaluation fails. It then relies on an earlier guard or the next state. */
  private static boolean holds(BooleanSupplier evaluation) {
    try {
      return evaluation.getAsBoolean();
    } catch (RuntimeException | StackOverflowError e) {
      return true;
    }
  }
}
