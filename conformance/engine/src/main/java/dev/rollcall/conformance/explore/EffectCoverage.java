package dev.rollcall.conformance.explore;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * How well an exploration tested the {@linkplain StoreEffects store writes} of each action. Immutable.
 *
 * @param situations whether each coverage goal was reached, such as taking an action while another node is alive
 * @param mutants maps each tested mutant (a dropped or added write) to the step that killed it, or to an empty string
 *     if it survived
 */
public record EffectCoverage(Map<String, Boolean> situations, Map<String, String> mutants) {
  public static final EffectCoverage NONE = new EffectCoverage(Map.of(), Map.of());

  public EffectCoverage {
    situations = Collections.unmodifiableMap(new TreeMap<>(situations));
    mutants = Collections.unmodifiableMap(new TreeMap<>(mutants));
  }

  /** Returns the name of a coverage goal: the action runs while another node is alive. */
  public static String withAnotherNode(String action) {
    return action + " while another node is alive";
  }

  /** Returns the name of a coverage goal: the action preserves a non-initial value of the variable. */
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
