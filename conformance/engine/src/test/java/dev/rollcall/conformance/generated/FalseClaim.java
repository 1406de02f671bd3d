package dev.rollcall.conformance.generated;

import static java.util.stream.Collectors.joining;

import dev.rollcall.conformance.generated.Model.VariableType;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * False properties that test the prover's soundness. For each, the reference interpreter finds a violation under valid
 * constants. The violations are rare, so the prover would miss them if its translation to Z3 omitted states, steps or
 * constant values.
 *
 * @param formulas the properties by name
 * @param checks the configuration lines that list the properties and their supporting invariants
 */
record FalseClaim(Map<String, String> formulas, String checks) {
  private static final int MAX_STATES = 150;
  private static final int ATTEMPTS = 1000;

  enum Fault {
    /** False claims that an action is never taken. They are action properties, so proving them needs no induction. */
    NEVER_TAKEN,
    /** False type invariants: each claims that an optional variable is never None. */
    ALWAYS_A_NODE, ALWAYS_A_SET,
    /** An invariant that holds with the configured constants, but not with one more node. */
    MORE_NODES,
    /** An invariant that holds with the configured constants, but not if the constant Max is increased. */
    LARGER_MAX
  }

  static Optional<FalseClaim> of(Fault fault, Model model) {
    return switch (fault) {
      case NEVER_TAKEN -> Optional.of(neverTaken(model));
      case ALWAYS_A_NODE -> withoutNone(VariableType.NODE_OR_NONE, " \\in Nodes", model);
      case ALWAYS_A_SET -> withoutNone(VariableType.SET_OR_NONE, " \\subseteq Nodes", model);
      case MORE_NODES -> onlyIn(RandomModel.resized(model, 3, 2), model);
      case LARGER_MAX -> onlyIn(RandomModel.resized(model, 2, 3), model);
    };
  }

  /**
   * Claims that two of the actions are never taken. This is false, because {@link RandomModel#of} ensures that every
   * action is taken. More than two claims would slow the test.
   */
  private static FalseClaim neverTaken(Model model) {
    Map<String, String> formulas = new TreeMap<>();
    Stream.of(model.actions().get(0), model.action("Receive").orElseThrow())
        .forEach(action -> formulas.put("Never" + action.name(), "[][~(" + action.disjunct() + ")]_vars"));
    return new FalseClaim(formulas, "INVARIANT TypeOK\nPROPERTIES " + String.join(" ", formulas.keySet()) + "\n");
  }

  private static Optional<FalseClaim> withoutNone(VariableType type, String narrower, Model model) {
    return model.variables().stream()
        .filter(variable -> variable.type() == type
            && scopes(model).stream().anyMatch(Expr.name(variable.name()).op("=", Expr.NONE)::holds))
        .findFirst()
        .map(wrong -> model.variables().stream()
            .map(each -> each.equals(wrong) ? each.name() + narrower : each.typeInvariant()).collect(joining(" /\\ ")))
        .map(formula -> new FalseClaim(Map.of("Claim", formula), "INVARIANT Claim\n"));
  }

  private static Optional<FalseClaim> onlyIn(Model larger, Model model) {
    if (!larger.assumptions().stream().allMatch(assumption -> assumption.holds(larger.constants()))) {
      return Optional.empty();
    }
    List<Map<String, Value>> configured = scopes(model);
    List<Map<String, Value>> others = scopes(larger);
    Grammar grammar = new Grammar(new SplittableRandom(model.seed()), model, List.of());
    return Stream.generate(grammar::invariant).limit(ATTEMPTS)
        .filter(formula -> configured.stream().allMatch(formula::holds) && !others.stream().allMatch(formula::holds))
        .findFirst().map(formula -> new FalseClaim(Map.of("Claim", formula.text()), "INVARIANTS TypeOK Claim\n"));
  }

  private static List<Map<String, Value>> scopes(Model model) {
    return model.states(MAX_STATES).stream().map(state -> model.scope(state, Map.of())).toList();
  }

  String definitions() {
    return formulas.entrySet().stream().map(each -> each.getKey() + " == " + each.getValue() + "\n").collect(joining());
  }
}
