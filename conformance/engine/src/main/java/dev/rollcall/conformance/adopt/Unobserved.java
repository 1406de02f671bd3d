package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lists the spec variables that the class does not expose. Every other variable needs a {@link SpecVariable}. The
 * engine tracks which spec states match its observations, and reports a divergence if no state matches.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Unobserved {
  /** The variables' TLA+ names. */
  String[] value();
}
