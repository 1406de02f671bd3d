package dev.rollcall.runtime.ownership;

/**
 * The member-wide state that all entries of an ownership table share. Immutable. TLA+: the variables {@code phase} and
 * {@code lease}, and the specification's constant.
 *
 * @param lease whether the member's lease is valid
 */
public record MemberStatus(Kind kind, Phase phase, boolean lease) {
  /** The kinds of things that a member can own. */
  public enum Kind {
    /** An actor. When the lease expires, its work stops, but the member keeps the claim. */
    ACTOR,
    /**
     * An election. When the lease expires, the leader's work stops and leadership is lost. TLA+: {@code IsElection}.
     */
    ELECTION
  }

  /** The member's lifecycle phase, as the ownership state machine sees it. */
  public enum Phase {
    /** The member may not hold actors or elections, for example because it has not joined. */
    OUT,
    ACTIVE,
    LEAVING,
    CLOSED
  }

  /** Returns the status of a member that has not joined. */
  public static MemberStatus initial(Kind kind) {
    return new MemberStatus(kind, Phase.OUT, false);
  }
}
