package dev.rollcall.runtime.ownership;

/**
 * The member-wide state that all entries of an ownership table share. Immutable. TLA+: {@code phase}, {@code lease},
 * and the constants.
 *
 * @param lease whether the member's lease is valid
 */
public record MemberStatus(Kind kind, Phase phase, boolean lease) {
  /** The kinds of names, which differ in how they react when the lease expires. */
  public enum Kind {
    /** An actor that keeps its claim and gets no stop callback when the lease expires. */
    ACTOR,
    /** An actor whose worker is closed when the lease expires, and reopened later. TLA+: {@code HasFactory}. */
    FACTORY_ACTOR,
    /** An election, which loses its work and its claim when the lease expires. TLA+: {@code IsElection}. */
    ELECTION
  }

  /** The member's lifecycle phase, as the ownership machine sees it. */
  public enum Phase {
    /** The member has no incarnation that may hold actors or elections. */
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
