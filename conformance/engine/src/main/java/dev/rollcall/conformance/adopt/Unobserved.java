package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lists the spec variables that the class does not expose. Every other variable needs a {@link SpecVariable}. The
 * engine tracks which spec states match its observations, and reports a divergence if no state matches.
 *
 * <p>A wrong value is therefore detected only once it affects a variable, a returned value or a refusal. States outside
 * a CONSTRAINT remain possible, so bound these variables with guards. Too many possible states are an error.
 *
 * <p>The engine rejects unobserved variables together with a VIEW, injected store failures,
 * {@code withEverySuccessor()}, or an environment action that only some of the possible states allow.
 *
 * <p>A trace shows only one of the possible values, so a plain replay is rejected too. The replays of
 * {@code ConformanceTests} assume the trace's values: the steps must determine them, or {@link Wanted} must steer them.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Unobserved {
  /** The variables' TLA+ names. */
  String[] value();
}
