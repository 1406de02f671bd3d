package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The domain of a parameter, like {@code c \in Clients} in the specification. Without this annotation, enum and boolean
 * parameters range over all values of their type.
 *
 * <ul>
 *   <li>An action is tried with every combination of values, and must be refused where the specification disables it.
 *   <li>A variable is a function over the domain.
 *   <li>An invariant must hold for all values.
 * </ul>
 *
 * <p>An action is also tried with any other value that {@code Next} offers, if the parameter's type can hold it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface In {

  /**
   * The name of a {@link SpecDomain}, or a set in the specification: a CONSTANT, a definition, or an expression such as
   * {@code 0..N-1} or {@code SUBSET Resources}. TLC evaluates it for the current model.
   */
  String value();
}
