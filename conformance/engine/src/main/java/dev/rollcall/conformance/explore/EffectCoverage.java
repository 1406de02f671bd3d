package dev.rollcall.conformance.explore;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * How well an exploration tested the {@linkplain StoreEffects store writes} of each action. Immutable.
 *
 * @param situations the coverage goals, such as taking an action while another node is alive, and whether each was
 *     reached
 * @param mutants each tested mutant, which drops or adds a write, with the step that killed it; an empty string if it
 *     survived
 */
public record EffectCoverage(Map<String, Boolean> situations, Map<String, String> mutants) {
  public static final EffectCoverage NONE = new EffectCoverage(Map.of(), Map.of());

  public EffectCoverage {
    situations = Collections.unmodifiableMap(new TreeMap<>(situations));
    mutants = Collections.unmodifiableMap(new TreeMap<>(mutants));
  }

  /** Returns the name of the coverage goal that an action is taken while another node is alive. */
  public static String withAnotherNode(String action) {
    return action + " while another node is alive";
  }

  /** Returns the name of the coverage goal that an action leaves a variable unchanged at a non-initial value. */
  public static String preserving(String action, String variable) {
    return action + " preserving a non-initial " + variable;
  }

  /** Merges the coverage of two explorations, keeping the first kill of each mutant. */
  public EffectCoverage plus(EffectCoverage other) {
    Map<String, Boolean> met = new TreeMap<>(situations);
    other.situations.forEach((situation, isMet) -> met.merge(situation, isMet, Boolean::logicalOr));
    Map<String, String> tried = new TreeMap<>(mutants);
    other.mutants.forEach((name, kill) -> tried.merge(name, kill, (first, next) -> first.isEmpty() ? next : first));
    return new EffectCoverage(met, tried);
  }
}
