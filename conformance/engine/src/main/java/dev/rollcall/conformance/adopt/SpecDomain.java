package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field or parameterless method that provides a set or list of parameter values. {@link In} refers to the set
 * by name. Use this annotation for sets that the specification does not define. The values are read once, when a system
 * starts.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.FIELD})
public @interface SpecDomain {

  /** The name of the set of values. Defaults to the field's or method's name with a capital first letter. */
  String value() default "";
}
