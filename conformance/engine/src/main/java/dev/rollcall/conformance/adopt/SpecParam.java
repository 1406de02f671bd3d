package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The name of a parameter in the specification. Required if the Java name differs, or if the class is compiled without
 * {@code -parameters}, which discards the Java names.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface SpecParam {

  /** The parameter's name in the definition of the TLA+ action. */
  String value();
}
