package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that takes one step of the specification. Its parameters are those of the action, in the same order.
 * Unless it is compared with the specification ({@link #returns}), its return value reports the outcome:
 *
 * <table>
 *   <caption>Results</caption>
 *   <tr><td>{@code void}</td><td>performed</td></tr>
 *   <tr><td>{@code boolean}</td><td>performed, or refused because of {@link #refusal}</td></tr>
 *   <tr><td>{@code String}</td><td>the reason for the refusal; null or empty if performed</td></tr>
 *   <tr><td>{@code Optional}</td><td>the reason for the refusal, of any type; empty if performed</td></tr>
 *   <tr><td>{@code StepResult}</td><td>used unchanged</td></tr>
 * </table>
 *
 * An exception counts as a crash, unless {@link #refusedBy} lists it. A refused step must change nothing.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SpecAction {

  /** The action's TLA+ name; empty for the method's name with a capital first letter. */
  String value() default "";

  /** The reason for a result of {@code false}. Refusals are counted by reason. */
  String refusal() default "";

  /** Exceptions that count as a refusal; their message is the reason. */
  Class<? extends Exception>[] refusedBy() default {};

  /**
   * Parameters of the action that the class chooses itself, and that the method therefore omits. For example, {@code
   * Evict(k)} of a cache becomes {@code evict()}, which may remove any {@code k} that the specification allows.
   */
  String[] chooses() default {};

  /**
   * Compares the method's return value with the specification. Names a parameter of the action, usually one that the
   * class {@link #chooses}, or else a variable, whose value after the step counts. The method then refuses only by an
   * exception in {@link #refusedBy}.
   */
  String returns() default "";

  /** With {@link #returns}, the specification's value for null and an empty Optional, such as {@code None}. */
  String none() default "";

  /** Marks a step of the environment, such as a crash. It cannot be refused, so it is not tried where disabled. */
  boolean environment() default false;
}
