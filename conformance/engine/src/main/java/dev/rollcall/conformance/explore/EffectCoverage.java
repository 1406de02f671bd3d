package dev.rollcall.conformance.explore;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What exploration showed of the {@linkplain StoreEffects effects} of actions. Immutable.
 *
 * @param situations each situation that an action must be taken in, and whether it was
 * @param mutants each effect mutant that was tried, with the step that killed it; empty if it survived
 */
public record EffectCoverage(Map<String, Boolean> situations, Map<String, String> mutants) {
  public static final EffectCoverage NONE = new EffectCoverage(Map.of(), Map.of());

  public EffectCoverage {
    situations = Collections.unmodifiableMap(new TreeMap<>(situations));
    mutants = Collections.unmodifiableMap(new TreeMap<>(mutants));
  }

  /** Returns the name of the situation in which an action is taken while another node is alive. */
  public static String withAnotherNode(String action) {
    return action + " while another node is alive";
  }

  /** Returns the name of the situation in which an action leaves a variable at a value that is not the initial one. */
  public static String preserving(String action, String variable) {
    return action + " preserving a non-initial " + variable;
  }

  /** Returns what this and another exploration show together. The first kill of a mutant is the one that is kept. */
  public EffectCoverage plus(EffectCoverage other) {
    Map<String, Boolean> met = new TreeMap<>(situations);
    other.situations.forEach((situation, isMet) -> met.merge(situation, isMet, Boolean::logicalOr));
    Map<String, String> tried = new TreeMap<>(mutants);
    other.mutants.forEach((name, kill) -> tried.merge(name, kill, (first, next) -> first.isEmpty() ? next : first));
    return new EffectCoverage(met, tried);
  }
}
