package dev.rollcall.runtime.core;

import static dev.rollcall.runtime.core.MemberState.transition;

/**
 * A member's role in the primary election. The role determines only which steps the member attempts.
 * {@link dev.rollcall.protocol.ProcessState#isPrimary} decides whether the member may act as primary. An illegal
 * transition throws {@link IllegalStateException}. Immutable.
 */
public sealed interface Role {
  record Follower() implements Role {}

  /** The member has found no live primary. It campaigns when its turn comes in the order of succession. */
  record Candidate() implements Role {}

  /** A candidate that probes all Active nodes. A node counts towards the quorum only once it has answered. */
  record Probing() implements Role {}

  record Primary() implements Role {}

  default Role campaigns() {
    return transition(this, new Candidate(), Follower.class);
  }

  default Role probes() {
    return transition(this, new Probing(), Candidate.class);
  }

  /**
   * Becomes primary. This is legal from any state, because two nodes are elected without becoming candidates: a
   * cluster's first node, and the primary's first successor.
   */
  default Role leads() {
    return new Primary();
  }

  /** Becomes a follower from any state: the member has stepped down, has found a primary, or may not campaign. */
  default Role follows() {
    return new Follower();
  }

  /** Returns whether a peer must answer a probe to count towards this member's quorum. */
  default boolean isProbing() {
    return this instanceof Probing;
  }
}
