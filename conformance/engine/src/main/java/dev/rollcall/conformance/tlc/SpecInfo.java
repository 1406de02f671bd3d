package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Describes a spec and its configuration, as loaded by TLC. Immutable.
 *
 * @param constants the CONSTANTS, sorted by name, and the run's {@linkplain TlcRun#sets sets}, keyed by source text.
 *     Omits anything without a finite value, such as operators and {@code Nat}
 * @param variables sorted by name
 * @param actions the actions of the next-state relation, in spec order
 * @param properties the names of the checked properties, invariants first
 * @param constraints the names under CONSTRAINT
 * @param symmetry the permutations of the configuration's SYMMETRY, excluding the identity
 * @param lacksStates whether a SYMMETRY or a VIEW makes TLC merge distinct states
 */
public record SpecInfo(
    Map<String, Value> constants, List<String> variables, List<ActionInfo> actions, List<String> properties,
    List<String> constraints, List<Map<Value, Value>> symmetry, boolean lacksStates) {
  /** The placeholder for a spec that could not be loaded. */
  public static final SpecInfo NONE =
      new SpecInfo(Map.of(), List.of(), List.of(), List.of(), List.of(), List.of(), false);

  public SpecInfo {
    constants = Collections.unmodifiableMap(new LinkedHashMap<>(constants));
    variables = List.copyOf(variables);
    actions = List.copyOf(actions);
    properties = List.copyOf(properties);
    constraints = List.copyOf(constraints);
    symmetry = List.copyOf(symmetry);
  }

  /**
   * An action of the next-state relation.
   *
   * @param name its TLA+ name, or that of the next-state relation if it has none of its own
   * @param unnamedAt the source location of an unnamed action; empty for a named one
   * @param sets the source text of each parameter's range, for the parameters that range over a constant set
   */
  public record ActionInfo(String name, String unnamedAt, Map<String, String> sets) {
    public ActionInfo {
      sets = Map.copyOf(sets);
    }
  }
}
