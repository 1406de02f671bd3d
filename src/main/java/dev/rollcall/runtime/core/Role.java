package dev.rollcall.runtime.core;

import static dev.rollcall.runtime.core.MemberState.transition;

/**
 * What a member does about the primary role. It decides only which steps the member tries. Whether the member may act
 * as primary is decided by {@link dev.rollcall.protocol.ProcessState#isPrimary}, which the role follows. Each
 * transition names its source states and throws {@link IllegalStateException} in any other. Immutable.
 */
public sealed interface Role {
  record Follower() implements Role {}

  /** It has found no living primary, and tries to be elected whenever it is its turn. */
  record Candidate() implements Role {}

  /** A candidate that probes all Active nodes, and counts only those that have answered. */
  record Probing() implements Role {}

  record Primary() implements Role {}

  /**
   * The application has asked it to resign, and it is primary or does not know the outcome of its latest step.
   *
   * @param next its role afterwards: a candidate is still one
   */
  record Resigning(Role next) implements Role {}

  default Role campaigns() {
    return transition(this, new Candidate(), Follower.class);
  }

  default Role probes() {
    return transition(this, new Probing(), Candidate.class);
  }

  /** Legal in every state: the first node of a cluster and a primary's first successor do not campaign. */
  default Role leads() {
    return this instanceof Resigning ? new Resigning(new Follower()) : new Primary();
  }

  /** Legal in every state: it has lost the role, has found a primary, or may not campaign. */
  default Role follows() {
    return this instanceof Resigning ? new Resigning(new Follower()) : new Follower();
  }

  /** Legal in every state. */
  default Role askedToResign() {
    return this instanceof Resigning ? this : new Resigning(this instanceof Primary ? new Follower() : this);
  }

  /** It is known not to be primary. */
  default Role resigned() {
    return transition(this, this instanceof Resigning resigning ? resigning.next() : new Follower(), Resigning.class);
  }

  /** Returns whether it counts only the peers that have answered a probe. */
  default boolean isProbing() {
    return (this instanceof Resigning resigning ? resigning.next() : this) instanceof Probing;
  }
}
