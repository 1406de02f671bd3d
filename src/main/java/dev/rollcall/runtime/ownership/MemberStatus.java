package dev.rollcall.runtime.ownership;

/**
 * What all names of one kind have in common at a member. Immutable. TLA+: {@code phase}, {@code lease}, and the
 * constants.
 *
 * @param lease whether the member's lease is valid
 */
public record MemberStatus(Kind kind, Phase phase, boolean lease) {
  /** What a name loses when the lease expires. */
  public enum Kind {
    /** Nothing. */
    ACTOR,
    /** Its work, which starts again when the lease is regained. TLA+: {@code HasFactory}. */
    FACTORY_ACTOR,
    /** Its work and its claim. TLA+: {@code IsElection}. */
    ELECTION
  }

  /** Where the member is in its lifecycle. */
  public enum Phase {
    /** It has no incarnation that may hold names. */
    OUT,
    ACTIVE,
    LEAVING,
    CLOSED
  }

  /** Returns the situation of a member that has not joined. */
  public static MemberStatus initial(Kind kind) {
    return new MemberStatus(kind, Phase.OUT, false);
  }
}
