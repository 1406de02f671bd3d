package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that puts a new object into an initial state of the specification. Each parameter is named after a
 * CONSTANT or a variable, and receives the constant's value or the variable's initial value. The returned object
 * becomes the object under test; a {@code void} method initializes the new object in place.
 *
 * <p>Use this annotation to start in each of several initial states, or if the class needs a constant. Without it, each
 * new object must already be in one of the initial states.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SpecInit {}
