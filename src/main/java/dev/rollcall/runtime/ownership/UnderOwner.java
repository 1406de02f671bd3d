package dev.rollcall.runtime.ownership;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks state and code that require the lock of the member's {@code Owner}. {@code OwnerLockTest} checks it, because
 * Error Prone cannot follow a lock through aliases or into lambdas.
 *
 * <ul>
 * <li>A field or method may be used only under the lock. Overriding methods inherit the annotation.
 * <li>A function that is passed or assigned to an annotated parameter or field runs under the lock.
 * <li>On a class, it covers the instance methods, the fields that are neither final nor volatile, the fields of
 * {@code java.util} types, and the nested classes.
 * </ul>
 */
@Retention(RetentionPolicy.SOURCE)
@Target({ElementType.TYPE, ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER})
public @interface UnderOwner {
  /** Set to false to exempt a thread-safe field, method or nested class from its enclosing class's annotation. */
  boolean value() default true;
}
