package dev.rollcall.conformance.prove.search;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Status;
import dev.rollcall.conformance.prove.smt.Solvers;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Type;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.translate.Encoding;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a proof is not vacuous: there must be constant values that satisfy the assumptions and allow an initial
 * state. Sets that are non-empty in the configuration must stay non-empty. Not thread-safe.
 */
public final class VacuityCheck {
  /** Z3's resource limit (rlimit) for one check: about one CPU second, independent of machine load. */
  private static final int MAX_WORK = 3_000_000;

  private final Encoding encoding;
  private final Map<Symbol, BoolExpr> hasElements = new LinkedHashMap<>();

  private VacuityCheck(Spec spec, Encoding encoding) {
    this.encoding = encoding;
    spec.constants().forEach((constant, value) -> {
      if (value instanceof Value.Set set && !set.elements().isEmpty()
          && encoding.translator.constant(constant) instanceof SetTerm any) {
        hasElements.put(constant, hasElements(constant, any));
      }
    });
  }

  private BoolExpr hasElements(Symbol constant, SetTerm set) {
    try {
      return set.some().apply(constant.name()).condition();
    } catch (Untranslatable e) {
      // Z3 cannot represent these elements, so treat the set as non-empty unless it has the type of the empty set.
      return set.element() == Type.Basic.ANY ? encoding.logic.no : encoding.logic.yes;
    }
  }

  /** @throws Untranslatable unless Z3 finds constants that satisfy the assumptions, and an initial state for them */
  public static void require(Spec spec, Map<String, String> sorts, Encoding encoding) {
    VacuityCheck general = new VacuityCheck(spec, encoding);
    Status status = general.hasInitialState();
    if (status == Status.UNSATISFIABLE) {
      throw new Untranslatable(general.cause());
    }
    // Z3 may fail to find an initial state while the constant sets are unbounded. Retry with small sets, since any
    // instance shows that the proof is not vacuous.
    BoundedSearch small = new BoundedSearch(spec, sorts, encoding.logic.literals());
    for (int size = 1; status != Status.SATISFIABLE; size++) {
      if (size > BoundedSearch.MAX_SIZE) {
        throw new Untranslatable(
            "Z3 cannot decide within its limit whether any state satisfies the ASSUME statements and the "
                + "initial condition, so a proof might be vacuous: simplify them, or give a constant its number, as in "
                + "ASSUME N = 3");
      }
      try (Encoding bounded = new Encoding(spec, sorts, small.universe(size))) {
        status = new VacuityCheck(spec, bounded).hasInitialState();
      }
    }
  }

  private Status hasInitialState() {
    List<BoolExpr> conditions = new ArrayList<>(hasElements.values());
    conditions.add(encoding.logic.or(
        encoding.initial.stream().map(step -> encoding.logic.and(step.conditions().stream()))));
    return check(conditions);
  }

  private String cause() {
    if (check(List.of()) == Status.UNSATISFIABLE) {
      return "no constants of the configured types satisfy the ASSUME statements";
    }
    for (Map.Entry<Symbol, BoolExpr> set : hasElements.entrySet()) {
      if (check(List.of(set.getValue())) == Status.UNSATISFIABLE) {
        return "an ASSUME forces " + set.getKey()
            + " to be empty, because no element of its configured type satisfies it: "
            + "correct the ASSUME, or the value of " + set.getKey();
      }
    }
    return "no state satisfies the ASSUME statements and the initial condition"
        + (hasElements.isEmpty() ? "" : " with elements in each of " + hasElements.keySet());
  }

  private Status check(List<BoolExpr> conditions) {
    return Solvers.checkOnce(Solvers.general(encoding.z3, MAX_WORK), encoding.premises(true, conditions));
  }
}
