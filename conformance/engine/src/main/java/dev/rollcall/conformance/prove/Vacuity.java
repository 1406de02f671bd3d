package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Status;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a proof is about something: there are constants that satisfy the assumptions, with elements in each set
 * that has some in the configuration, and an initial state for them. Otherwise any property would follow. Not
 * thread-safe.
 */
final class Vacuity {
  /** The work that Z3 may do for one check, in its own unit: about a second, however busy the machine is. */
  private static final int MOST_WORK = 3_000_000;

  private final Encoding encoding;
  private final Map<Symbol, BoolExpr> hasElements = new LinkedHashMap<>();

  private Vacuity(Spec spec, Encoding encoding) {
    this.encoding = encoding;
    spec.constants().forEach((constant, value) -> {
      if (value instanceof Value.Set set && !set.elements().isEmpty()
          && encoding.translator.constant(constant) instanceof Container any) {
        hasElements.put(constant, hasElements(constant, any));
      }
    });
  }

  private BoolExpr hasElements(Symbol constant, Container set) {
    try {
      return set.some().apply(constant.name()).condition();
    } catch (Untranslatable e) {
      // Z3 has no such elements, so no formula about them can force the set to be empty, unless its type does.
      return set.element() == Type.Basic.ANY ? encoding.logic.no : encoding.logic.yes;
    }
  }

  /** @throws Untranslatable unless Z3 finds such constants and such a state */
  static void refuse(Spec spec, Map<String, String> sorts, Encoding encoding) {
    Vacuity general = new Vacuity(spec, encoding);
    Status status = general.canBegin();
    if (status == Status.UNSATISFIABLE) {
      throw new Untranslatable(general.cause());
    }
    // Quantifiers over sets of any size may keep Z3 from finding an example. A small one will do.
    SmallCase small = new SmallCase(spec, sorts, encoding.logic.words());
    for (int size = 1; status != Status.SATISFIABLE; size++) {
      if (size > SmallCase.MOST) {
        throw new Untranslatable(
            "Z3 cannot decide within its limit whether any state satisfies what is ASSUMEd and the "
                + "initial condition, so a proof might be vacuous: simplify them, or give a constant its number, as in "
                + "ASSUME N = 3");
      }
      try (Encoding few = new Encoding(spec, sorts, small.universe(size))) {
        status = new Vacuity(spec, few).canBegin();
      }
    }
  }

  private Status canBegin() {
    List<BoolExpr> conditions = new ArrayList<>(hasElements.values());
    conditions.add(encoding.logic.or(
        encoding.initial.stream().map(step -> encoding.logic.and(step.conditions().stream()))));
    return check(conditions);
  }

  private String cause() {
    if (check(List.of()) == Status.UNSATISFIABLE) {
      return "no constants of the kinds that the configuration gives them satisfy what is ASSUMEd";
    }
    for (Map.Entry<Symbol, BoolExpr> set : hasElements.entrySet()) {
      if (check(List.of(set.getValue())) == Status.UNSATISFIABLE) {
        return "what is ASSUMEd forces " + set.getKey()
            + " to be empty, as no element of the kind that the configuration "
            + "gives it satisfies that: correct the ASSUME, or the value of " + set.getKey();
      }
    }
    return "no state satisfies what is ASSUMEd and the initial condition"
        + (hasElements.isEmpty() ? "" : " with elements in each of " + hasElements.keySet());
  }

  private Status check(List<BoolExpr> conditions) {
    return Solvers.checkOnce(encoding.solver(MOST_WORK), encoding.known(true, conditions));
  }
}
