package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;

/**
 * Evaluates a model's properties of the form {@code [][A]_v} on steps that TLC has not generated. Not thread-safe: each
 * thread gets its own from {@link Tlc#withActionProperties}.
 */
public interface ActionProperties {
  List<String> names();

  /**
   * Returns the names of the properties that a step violates. Both states must have every variable.
   *
   * @throws Evaluator.SpecErrorException if TLC cannot evaluate a property
   */
  List<String> violatedBy(Map<String, Value> before, Map<String, Value> after);
}
