package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that checks a property of the specification on the Java objects, not on the spec variables. The method
 * is called after each step, for all values of its parameters, and must have no side effects. It returns a boolean, or
 * describes the violation in a String or Optional. A null or empty description means that the property holds.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SpecInvariant {

  /** The property's TLA+ name. Defaults to the method's name with a capital first letter. */
  String value() default "";
}
