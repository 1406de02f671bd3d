package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field or parameterless method that provides the {@link StoreFailures} of the store that the object under test
 * uses. Every step is then also run with injected failures: at each call to the store, and with a commit whose outcome
 * is unknown.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.FIELD})
public @interface SpecStore {}
