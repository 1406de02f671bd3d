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
 *
 * <p>A step is named after the innermost definition that contains it, so a step that is written inline in {@code Next}
 * is an error, unless it changes nothing. An action of a named instance is {@code A!Inc}. In PlusCal, the labels are
 * the actions, and {@code pc} is an ordinary variable.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SpecAction {

  /** The action's TLA+ name. Defaults to the method's name with a capital first letter. */
  String value() default "";

  /** The refusal reason to report if the method returns {@code false}. Refusals are counted by reason. */
  String refusal() default "";

  /** The exceptions that the method throws to refuse a step. The exception's message is the refusal reason. */
  Class<? extends Exception>[] refusedBy() default {};

  /**
   * Parameters of the action that the class chooses itself, and that the method therefore omits. For example, {@code
   * Evict(k)} of a cache becomes {@code evict()}, which may remove any {@code k} that the specification allows.
   */
  String[] chooses() default {};

  /**
   * Names an action parameter or a spec variable. The method's return value must equal it. A parameter is usually one
   * that the class {@link #chooses}; a variable is read after the step. With this attribute, the method can refuse a
   * step only by throwing an exception listed in {@link #refusedBy}. The value is not compared in a step with an
   * injected store failure.
   */
  String returns() default "";

  /**
   * The TLA+ value, such as {@code None}, that stands for a return value of null or an empty Optional. Used with
   * {@link #returns}.
   */
  String none() default "";

  /**
   * Marks a step of the environment, such as a crash. The class cannot refuse such a step, so the engine runs the step
   * only if the specification enables it.
   */
  boolean environment() default false;
}
