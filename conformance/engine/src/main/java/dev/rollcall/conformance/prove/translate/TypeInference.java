package dev.rollcall.conformance.prove.translate;

import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Type;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.translate.StepTranslator.Step;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Infers a variable's type if no invariant declares it. The type is the least fixed point that includes the initial
 * values and the values after every step. By induction, it holds in all reachable states. The same computation infers
 * whether a variable's sets are finite. Not thread-safe.
 */
final class TypeInference {
  /**
   * Type inference may take one round per variable, plus this many. Each round propagates a type to another variable or
   * widens a type.
   */
  private static final int SPARE_ROUNDS = 10;

  private final Logic logic;
  private final Set<Symbol> variables;
  private final Map<Symbol, Type> declared;
  private final Map<Symbol, Type> types = new LinkedHashMap<>();
  /** The domains of the functions in the initial states. Any other domain might depend on a variable. */
  private final List<SetTerm> initialDomains = new ArrayList<>();

  TypeInference(Logic logic, Set<Symbol> variables, Map<Symbol, Type> declared) {
    this.logic = logic;
    this.variables = variables;
    this.declared = declared;
  }

  /**
   * Returns an arbitrary state, constrained only by the types of the variables.
   *
   * @param steps returns the steps from a state, skipping those that are untranslatable with the current types
   */
  Map<Symbol, Term> anyState(List<Step> initial, Function<Map<Symbol, Term>, List<Step>> steps) {
    // Without an initial state any type will do: the proof is rejected as vacuous.
    Type least = initial.isEmpty() ? Type.Basic.BOOLEAN : Type.Basic.ANY;
    variables.forEach(variable -> types.put(variable, declared.getOrDefault(variable, least).withFiniteSets(true)));
    widen(initial, true);
    if (variables.stream().anyMatch(variable -> !declared.containsKey(variable)
        && types.get(variable).contains(Type.Basic.LITERAL::equals))) {
      // Start from the actual initial values, not just their types. For example, "IF x = None THEN 0 ELSE x + 1" is
      // well-typed if x is None, but not if x is an arbitrary string or model value.
      logic.scoped(() -> widen(steps.apply(initial.get(0).values()), false));
    }
    for (int round = 0; variables.stream().anyMatch(this::mayGrow); round++) {
      List<Symbol> grown = logic.scoped(() -> widen(steps.apply(state()), false));
      if (grown.isEmpty()) {
        break;
      } else if (round > variables.size() + SPARE_ROUNDS) {
        throw new Untranslatable("nests the value of " + grown.get(0)
            + " more deeply with each step, so it has no type: use a sequence or a set instead");
      }
    }
    return state();
  }

  private boolean mayGrow(Symbol variable) {
    return !declared.containsKey(variable) || !types.get(variable).withFiniteSets(false).equals(types.get(variable));
  }

  private Map<Symbol, Term> state() {
    Map<Symbol, Term> state = new HashMap<>();
    types.forEach((variable, type) -> state.put(variable, logic.named(variable, type)));
    return state;
  }

  /** Widens each variable's type to include its values after the steps. Returns the variables whose types changed. */
  private List<Symbol> widen(List<Step> steps, boolean areInitial) {
    Map<Symbol, Type> former = Map.copyOf(types);
    for (Symbol variable : variables.stream().filter(this::mayGrow).toList()) {
      for (Step step : steps) {
        Term value = step.values().get(variable);
        types.compute(variable, (_, type) -> declared.containsKey(variable)
            ? hasFiniteSets(value) ? type : type.withFiniteSets(false) : widened(variable, type, value, areInitial));
      }
    }
    return variables.stream().filter(variable -> !types.get(variable).equals(former.get(variable))).toList();
  }

  private boolean hasFiniteSets(Term value) {
    try {
      return !logic.typeOf(value).contains(part -> part instanceof Type.SetOf set && !set.areFinite());
    } catch (Untranslatable e) {
      return false;
    }
  }

  private Type widened(Symbol variable, Type type, Term value, boolean isInitial) {
    try {
      // Join two computations of the type, which use different dummy arguments. If a nested function's domain depends
      // on the outer argument, the two results differ and the join erases that domain.
      return type.or(logic.typeOf(value).or(logic.typeOf(value)).keepingDomains(
          domain -> isInitial ? initialDomains.add(domain) : initialDomains.stream().anyMatch(domain::isSame)));
    } catch (Untranslatable e) {
      throw new Untranslatable("cannot infer the type of " + variable + ", whose value " + e.getMessage()
          + ": give it values of one type, plus strings or model values");
    }
  }
}
