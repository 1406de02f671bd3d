package dev.rollcall.conformance.tlc;

import java.util.List;
import java.util.Set;

/**
 * A THEOREM, read as {@code Hypotheses /\ Spec => Properties}. A theorem of any other form has no premises, so no model
 * or proof counts as evidence for it. Immutable.
 *
 * @param name the name, if any, and the location
 * @param premises the names of the definitions that are conjuncts on the left, such as {@code Spec}, and in turn of
 *     their conjuncts, such as {@code Init}. A conjunct {@code [][Next]_v} is listed as {@code []Next}
 * @param hypotheses the value of each constant conjunct on the left, in the configuration that was loaded
 * @param conclusions the conjuncts on the right. Each is the name of a property, the name of an invariant formatted by
 *     {@link #always}, or source text
 */
public record Theorem(
    String name, String statement, Set<String> premises, List<Boolean> hypotheses, List<String> conclusions) {

  /** Returns the formula that says that a state predicate holds in every state, or an action in every step. */
  public static String always(String definition) {
    return "[]" + definition;
  }

  /** Returns the suffix of a theorem's name, which gives its file and line. */
  public static String location(String file, int line) {
    return "(" + file + ", line " + line + ")";
  }
}
