package dev.rollcall.runtime.ownership;

/**
 * The member-wide state that all entries of an ownership table share. Immutable. TLA+: the variables {@code phase} and
 * {@code lease}, and the specification's constants.
 *
 * @param lease whether the member's lease is valid
 */
public record MemberStatus(Kind kind, Phase phase, boolean lease) {
  /** The kinds of things that a member can own. They differ in what happens when the lease expires. */
  public enum Kind {
    /** A plain actor. When the lease expires, the member keeps the actor and does not invoke its stop callback. */
    ACTOR,
    /**
     * An actor whose instance comes from the application's factory. The instance is closed when the lease expires, and
     * a new one is created later. TLA+: {@code HasFactory}.
     */
    FACTORY_ACTOR,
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
