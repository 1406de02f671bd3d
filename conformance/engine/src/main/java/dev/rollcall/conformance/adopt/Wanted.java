package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter of a {@link SpecAction} as a hint rather than a parameter of the action. The engine picks a
 * successor state, and passes the named variable's value in that state. A nondeterministic class can follow the hint
 * instead of choosing randomly, so that every outcome is tested. The value is null, or zero, if the specification does
 * not allow the step.
 *
 * <p>A random choice that is neither steered nor seeded needs {@link SpecState}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface Wanted {

  /** The variable's TLA+ name. */
  String value();
}
