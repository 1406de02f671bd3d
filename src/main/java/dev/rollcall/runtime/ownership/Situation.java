package dev.rollcall.runtime.ownership;

/**
 * What all names of one kind have in common at a member. Immutable. TLA+: {@code IsElection}, {@code phase}, {@code
 * lease}.
 *
 * @param lease whether the member's lease is valid
 */
public record Situation(boolean isElection, Phase phase, boolean lease) {
  /** Where the member is in its lifecycle. */
  public enum Phase {
    /** It has no incarnation that may hold names. */
    OUT,
    ACTIVE,
    LEAVING,
    CLOSED
  }

  /** Returns the situation of a member that has not joined. */
  public static Situation initial(boolean isElection) {
    return new Situation(isElection, Phase.OUT, false);
  }
}
