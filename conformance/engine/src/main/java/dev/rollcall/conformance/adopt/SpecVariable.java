package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method or field that provides the value of a specification variable. A method has no parameters, or one with
 * {@link In}, in which case the variable is a function of it. The method must have no side effects.
 *
 * <p>Strings, integers, booleans, sets, lists (sequences), maps (functions) and records map to the corresponding TLA+
 * values. An enum constant or a model value maps to its name as a string. A {@code Value} is used unchanged.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.FIELD})
public @interface SpecVariable {

  /** The variable's TLA+ name. Defaults to the name of the annotated field or method. */
  String value() default "";

  /**
   * The specification's value for null and an empty Optional, such as the model value {@code None}; empty if there is
   * no such value.
   */
  String none() default "";
}
