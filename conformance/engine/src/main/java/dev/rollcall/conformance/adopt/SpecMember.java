package dev.rollcall.conformance.adopt;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.StringJoiner;

/**
 * A method or field that an annotation maps to a definition of the specification. Immutable.
 *
 * @param name the name in the specification
 * @param where the member's name in error messages
 * @param type the method's return type, or the field's type
 */
record SpecMember<A extends Annotation>(
    String name, A annotation, String where, MemberCall call, Type type, List<AdapterParameter> parameters) {

  /**
   * Evaluates a variable or invariant on the object under test.
   *
   * @param kind "variable" or "property", for error messages
   * @throws IllegalStateException if the member throws; it must be defined in every state
   */
  Object evaluate(String kind, Object target, Domains.Choice choice) {
    try {
      return call.on(target, choice.arguments());
    } catch (RuntimeException | AssertionError e) {
      throw new IllegalStateException(
          describe(kind, choice) + ": it threw an exception, but must succeed in every state", e);
    }
  }

  /** Formats the member and its arguments for an error message. */
  String describe(String kind, Domains.Choice choice) {
    return kind + " " + name + " in " + where + at(choice);
  }

  /** Formats the arguments as a message suffix, such as {@code ", for c = a"}. */
  String at(Domains.Choice choice) {
    StringJoiner at = new StringJoiner(", ", ", for ", "").setEmptyValue("");
    for (int i = 0; i < choice.values().size(); i++) {
      at.add(parameters.get(i).name() + " = " + choice.values().get(i));
    }
    return at.toString();
  }
}
