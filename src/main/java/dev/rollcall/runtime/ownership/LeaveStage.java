package dev.rollcall.runtime.ownership;

/**
 * How far a member has come in leaving, in order. The member's goal holds the stage; the {@link MemberStatus.Phase phases}
 * of its tables, and whether it serves locks, are derived from it.
 */
public enum LeaveStage {
  /** The member has not begun to leave. It may not have joined yet. */
  SERVING,
  /** Actors stop and terms end. Locks are still served, because a closing worker may need one. */
  STOPPING_ACTORS,
  /** All actors have stopped, and the remaining locks are released. */
  RELEASING_LOCKS,
  /** The member holds no name any more, and the application drains. */
  DRAINING,
  /** The member has left, or is in a terminal state. */
  LEFT;

  /** Returns the phase of a table whose member has an incarnation and is not closed. */
  MemberStatus.Phase phase(MemberStatus.Kind kind) {
    return switch (this) {
      case SERVING -> MemberStatus.Phase.ACTIVE;
      case STOPPING_ACTORS -> kind == MemberStatus.Kind.ELECTION ? MemberStatus.Phase.ACTIVE : MemberStatus.Phase.LEAVING;
      case RELEASING_LOCKS -> MemberStatus.Phase.LEAVING;
      case DRAINING, LEFT -> MemberStatus.Phase.OUT;
    };
  }
}
