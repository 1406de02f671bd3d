package dev.rollcall.conformance.explore.mutant;

import dev.rollcall.conformance.explore.EffectCoverage;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.StoreEffects;
import dev.rollcall.conformance.explore.compare.CachedEquals;
import dev.rollcall.conformance.explore.compare.Successors;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects one worker's {@link EffectCoverage}, and tests mutants that drop or add a write. Not thread-safe. */
public final class EffectCheck {
  private final ExplorableSystem system;
  private final StoreEffects effects;
  private final Map<String, Value> initial;
  private final StepCheck check;
  private final Map<String, ActionSituations> actions = new HashMap<>();
  private final IdentityHashMap<StoreEffects.Mutant, String> mutants = new IdentityHashMap<>();

  /** The coverage of one action: whether it ran while another node was alive, and which variables it preserved. */
  private static final class ActionSituations {
    boolean hadAnotherNode;
    /** The stored variables that this action has left unchanged at least once. */
    final Set<String> unchanged = new HashSet<>();
    /** The stored variables still to cover. One is covered once this action preserves a non-initial value of it. */
    final List<String> open;

    ActionSituations(Set<String> stored) {
      this.open = new ArrayList<>(stored);
    }
  }

  public EffectCheck(ExplorableSystem system, StoreEffects effects, Map<String, Value> initial) {
    this.system = system;
    this.effects = effects;
    this.initial = initial;
    this.check = new StepCheck(system, new CachedEquals());
    // Register every action now, so that one that is never taken is reported too.
    system.instances().forEach(step -> actions
        .computeIfAbsent(step.action(), action -> new ActionSituations(effects.storedVariables(action))));
  }

  /** Records coverage and tests mutants for the step just taken. Leaves the system in an arbitrary state. */
  public void examine(ActionInstance step, Object from, Map<String, Value> before, Successors successors) {
    if (effects.isOwn(step.action())) {
      for (StoreEffects.Mutant mutant : effects.mutantsOf(step)) {
        if (mutants.getOrDefault(mutant, "").isEmpty()) {
          mutants.put(mutant, mutant.during(() -> diverges(step, from, successors)) ? step.step() : "");
        }
      }
    }
    ActionSituations seen = actions.get(step.action());
    Map<String, Value> after = successors.wanted().to().values();
    seen.open.removeIf(variable -> {
      Value value = before.get(variable);
      boolean isUnchanged = value.equals(after.get(variable));
      if (isUnchanged) {
        seen.unchanged.add(variable);
      }
      return isUnchanged && !value.equals(initial.get(variable));
    });
    if (!seen.hadAnotherNode) {
      system.restore(from);
      seen.hadAnotherNode = effects.isAnotherNodeAlive(step);
    }
  }

  private boolean diverges(ActionInstance step, Object from, Successors successors) {
    system.restore(from);
    Optional<StepCheck.Mismatch> mismatch = check.take(step.action(), step.params(), successors.wanted().to().values());
    return mismatch.isPresent() && successors.choice(system, mismatch).isEmpty();
  }

  public EffectCoverage coverage() {
    Map<String, Boolean> situations = new HashMap<>();
    actions.forEach((action, seen) -> {
      if (effects.isOwn(action)) {
        situations.put(EffectCoverage.withAnotherNode(action), seen.hadAnotherNode);
      }
      seen.unchanged.forEach(
          variable -> situations.put(EffectCoverage.preserving(action, variable), !seen.open.contains(variable)));
    });
    Map<String, String> tried = new HashMap<>();
    mutants.forEach((mutant, kill) -> tried.put(mutant.name(), kill));
    return new EffectCoverage(situations, tried);
  }
}
