package dev.rollcall.runtime.core;

import static dev.rollcall.runtime.core.MemberState.transition;

/**
 * A member's part in the election of the primary, which determines only the steps that it attempts.
 * {@link dev.rollcall.protocol.ProcessState#isPrimary} decides whether it may act as primary. A transition from an
 * illegal state throws {@link IllegalStateException}. Immutable.
 */
public sealed interface Role {
  record Follower() implements Role {}

  /** The member has found no live primary, and tries to get elected at its turn in the order of succession. */
  record Candidate() implements Role {}

  /** A candidate that probes all Active nodes, and counts only those that have answered towards its quorum. */
  record Probing() implements Role {}

  record Primary() implements Role {}

  /**
   * The member was asked to resign while it is primary, or while the outcome of its latest protocol step is unknown.
   *
   * @param next the member's role after the resignation; a candidate remains a candidate
   */
  record Resigning(Role next) implements Role {}

  default Role campaigns() {
    return transition(this, new Candidate(), Follower.class);
  }

  default Role probes() {
    return transition(this, new Probing(), Candidate.class);
  }

  /**
   * Becomes primary. Legal from any state, because a cluster's first node and the node that is first in line to succeed
   * the primary are elected without becoming candidates.
   */
  default Role leads() {
    return this instanceof Resigning ? new Resigning(new Follower()) : new Primary();
  }

  /** Becomes a follower from any state: the member has stepped down, has found a primary, or may not campaign. */
  default Role follows() {
    return this instanceof Resigning ? new Resigning(new Follower()) : new Follower();
  }

  default Role askedToResign() {
    return this instanceof Resigning ? this : new Resigning(this instanceof Primary ? new Follower() : this);
  }

  /** Completes a resignation, once the member is known not to be primary. */
  default Role resigned() {
    return transition(this, this instanceof Resigning resigning ? resigning.next() : new Follower(), Resigning.class);
  }

  /** Returns whether the member counts only the peers that have answered a probe towards its quorum. */
  default boolean isProbing() {
    return (this instanceof Resigning resigning ? resigning.next() : this) instanceof Probing;
  }
}
