package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter of a {@link SpecAction} as a hint rather than a parameter of the action. It receives the value that
 * a variable has in the successor state that the engine wants to reach. Use it for nondeterministic steps, to steer a
 * class that chooses randomly to each outcome. The value is null, or zero, if the specification does not allow the
 * step.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface Wanted {

  /** The variable's TLA+ name. */
  String value();
}
