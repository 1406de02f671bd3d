package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.prove.Steps.Step;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the types of the variables. One that an invariant declares is taken as it is. Any other is the least that
 * includes the variable's initial values and its value after each step from a state of these types, so it holds in all
 * reachable states by induction. Whether the sets in a variable are finite is found in the same way. Not thread-safe.
 */
final class Kinds {
  /** Each round passes a type on to at least one more variable, or adds to one. */
  private static final int SPARE_ROUNDS = 10;

  private final Logic logic;
  private final Set<Symbol> variables;
  private final Map<Symbol, Type> declared;
  private final Map<Symbol, Type> types = new LinkedHashMap<>();
  /** Only the domain of an initial value is certain to depend on no variable. */
  private final List<Container> initialDomains = new ArrayList<>();

  Kinds(Logic logic, Set<Symbol> variables, Map<Symbol, Type> declared) {
    this.logic = logic;
    this.variables = variables;
    this.declared = declared;
  }

  /**
   * Returns a state of which nothing is known but the types.
   *
   * @param steps returns those from a state, without any that these types do not allow yet
   */
  Map<Symbol, Term> anyState(List<Step> initial, Function<Map<Symbol, Term>, List<Step>> steps) {
    // Without an initial state any type will do: the proof is refused as vacuous.
    Type least = initial.isEmpty() ? Type.Basic.BOOLEAN : Type.Basic.ANY;
    variables.forEach(variable -> types.put(variable, declared.getOrDefault(variable, least).withFiniteSets(true)));
    widen(initial, true);
    if (variables.stream().anyMatch(variable -> !declared.containsKey(variable)
        && types.get(variable).contains(Type.Basic.WORD::equals))) {
      // IF x = None THEN 0 ELSE x + 1 has no type while x is any name, but has one where x is None.
      logic.trial(() -> widen(steps.apply(initial.get(0).values()), false));
    }
    for (int round = 0; variables.stream().anyMatch(this::mayGrow); round++) {
      List<Symbol> grown = logic.trial(() -> widen(steps.apply(state()), false));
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

  /** Returns the variables whose types have grown to include their values after the steps. */
  private List<Symbol> widen(List<Step> steps, boolean areInitial) {
    Map<Symbol, Type> former = Map.copyOf(types);
    for (Symbol variable : variables.stream().filter(this::mayGrow).toList()) {
      for (Step step : steps) {
        Term value = step.values().get(variable);
        types.compute(variable, (any, type) -> declared.containsKey(variable)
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
      // A domain that depends on the argument of an outer function differs between two samples, and is dropped.
      return type.or(logic.typeOf(value).or(logic.typeOf(value)).keepingDomains(
          domain -> isInitial ? initialDomains.add(domain) : initialDomains.stream().anyMatch(domain::isSame)));
    } catch (Untranslatable e) {
      throw new Untranslatable("cannot infer the type of " + variable + ", whose value " + e.getMessage()
          + ": give it values of one type, plus strings or model values");
    }
  }
}
