package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;

/**
 * Thrown by an adapter if the way in which a step ran violates a rule. An invariant cannot express such a rule, because
 * exploration evaluates invariants only in new states. The report shows a violated rule, and not a crash.
 */
public final class RuleViolation extends AssertionError {
  private static final long serialVersionUID = 1;

  private final String rule;
  private final String explanation;

  public RuleViolation(String rule, String explanation) {
    super(rule + ": " + explanation);
    this.rule = rule;
    this.explanation = explanation;
  }

  /** Returns a violation of the same rule, with this text appended to its explanation. */
  public RuleViolation appending(String more) {
    return new RuleViolation(rule, explanation + more);
  }

  InvariantViolation violation() {
    return new InvariantViolation(rule, explanation);
  }
}
