package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.SafetyProperties;
import dev.rollcall.conformance.tlc.StateHandle;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tla2sany.semantic.LevelConstants;
import tlc2.tool.Action;
import tlc2.tool.impl.FastTool;

/**
 * Sorts the conjuncts of a configuration's properties by their form, and evaluates them with TLC. TLC's own lists do
 * not tell which property a formula belongs to, and count {@code \A n \in S : []P(n)} as liveness. Not thread-safe.
 */
final class SafetyEvaluator implements SafetyProperties {
  private final FastTool tool;
  private final List<PropertyPart> initial = new ArrayList<>();
  private final List<PropertyPart> invariants = new ArrayList<>();
  private final List<PropertyPart> steps = new ArrayList<>();
  private final Set<String> unchecked = new LinkedHashSet<>();

  private record PropertyPart(String property, Action formula) {}

  SafetyEvaluator(LoadedSpec loaded) {
    this.tool = loaded.tool();
    String[] names = tool.getInvNames();
    for (int i = 0; i < names.length; i++) {
      if (loaded.invariants().contains(names[i])) {
        invariants.add(new PropertyPart(names[i], tool.getInvariants()[i]));
      }
    }
    for (String name : loaded.properties()) {
      new QuantifiedSteps(tool).conjunctsOf(name).forEach(conjunct -> add(name, conjunct));
    }
  }

  private void add(String property, Action conjunct) {
    Action always = new Action(QuantifiedSteps.always(conjunct), conjunct.con);
    if (isStatePredicate(conjunct)) {
      initial.add(new PropertyPart(property, conjunct));
    } else if (isStatePredicate(always)) {
      invariants.add(new PropertyPart(property, always));
    } else if (QuantifiedSteps.isStep(conjunct.pred)) {
      steps.add(new PropertyPart(property, always));
    } else if (new TemporalForms(tool).hasSafetyPart(conjunct)) {
      throw UncheckedParts.at(conjunct.pred, "this part of " + property + " forbids states or steps, but in a form "
          + "that cannot be checked on a log. Write it as a conjunct []P or [][A]_v, or validate with a configuration "
          + "without " + property);
    } else {
      unchecked.add(property);
    }
  }

  private boolean isStatePredicate(Action formula) {
    return new TemporalForms(tool).level(formula) <= LevelConstants.VariableLevel;
  }

  @Override
  public Optional<String> violatedInitially(StateHandle state) {
    return violatedIn(state).or(() -> firstFalse(initial, formula -> holdsIn(formula, state)));
  }

  @Override
  public Optional<String> violatedIn(StateHandle state) {
    return firstFalse(invariants, formula -> holdsIn(formula, state));
  }

  @Override
  public Optional<String> violatedBy(StateHandle from, StateHandle to) {
    return violatedIn(to).or(() -> firstFalse(steps,
        formula -> tool.isValid(formula, SpecEvaluator.stateOf(from), SpecEvaluator.stateOf(to))));
  }

  @Override
  public List<String> unchecked() {
    return List.copyOf(unchecked);
  }

  private boolean holdsIn(Action formula, StateHandle state) {
    return tool.isValid(formula, SpecEvaluator.stateOf(state));
  }

  private static Optional<String> firstFalse(List<PropertyPart> conjuncts, Predicate<Action> holds) {
    for (PropertyPart conjunct : conjuncts) {
      try {
        if (!holds.test(conjunct.formula)) {
          return Optional.of(conjunct.property);
        }
      } catch (RuntimeException | StackOverflowError e) {
        throw UncheckedParts.at(conjunct.formula.pred,
            "cannot evaluate " + conjunct.property + ": " + SpecErrors.message(e));
      }
    }
    return Optional.empty();
  }
}
