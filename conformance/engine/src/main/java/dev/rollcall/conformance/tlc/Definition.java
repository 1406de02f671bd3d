package dev.rollcall.conformance.tlc;

import java.util.List;

/**
 * A TLA+ operator definition, split into conjuncts. Immutable.
 *
 * @param module the module that contains it
 * @param head its name with its parameters, such as {@code Acquire(c)}
 * @param parts its conjuncts in order, or the whole body if that is not a conjunction
 */
public record Definition(String module, String head, List<Part> parts) {
  public Definition {
    parts = List.copyOf(parts);
  }

  /**
   * A conjunct, or a local definition that the conjuncts use.
   *
   * @param text on one line, without comments
   */
  public record Part(Kind kind, String text) {}

  public enum Kind {
    /** A conjunct of an action that refers only to the current state. */
    GUARD,
    /** A conjunct of an action that refers to the next state. */
    EFFECT,
    /** A LET definition, or a conjunct of a non-action definition such as an invariant. */
    FORMULA
  }

  public String name() {
    return head.replaceFirst("\\(.*", "");
  }
}
