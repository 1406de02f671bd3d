package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that puts a new object into an initial state of the specification. Its parameters are named after
 * CONSTANTS and variables, and receive their values in the model and in that state. The returned object becomes the
 * object under test; a {@code void} method initializes the new object itself.
 *
 * <p>Use it to start in each of several initial states, or if the class needs a constant. Without it, each new object
 * must already be in one of the initial states.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SpecInit {}
