package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the variables of the specification that the class does not expose. The engine tracks the states that are still
 * possible, and reports a divergence when none is left. Every other variable needs a {@link SpecVariable}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Unobserved {
  /** The variables' TLA+ names. */
  String[] value();
}
