package dev.rollcall.runtime.ownership;

/**
 * The stages of a graceful leave, in order. The member's goal holds the stage, which determines the
 * {@link MemberStatus.Phase phases} of its ownership tables and whether it serves locks.
 */
public enum LeaveStage {
  /** The member has not begun to leave. It may not have joined yet. */
  SERVING,
  /** Actors stop and terms end. Locks are still served, because a closing worker may need one. */
  STOPPING_ACTORS,
  /** All actors have stopped, and the remaining locks are released. */
  RELEASING_LOCKS,
  /** The member holds no actors, elections or locks, and the application's drain hook runs. */
  DRAINING,
  /** The member has left, or is in a terminal state. */
  LEFT;

  /** Returns the phase of a table whose member has an incarnation and is not closed. */
  MemberStatus.Phase phase(MemberStatus.Kind kind) {
    return switch (this) {
      case SERVING -> MemberStatus.Phase.ACTIVE;
      case STOPPING_ACTORS ->
          kind == MemberStatus.Kind.ELECTION ? MemberStatus.Phase.ACTIVE : MemberStatus.Phase.LEAVING;
      case RELEASING_LOCKS -> MemberStatus.Phase.LEAVING;
      case DRAINING, LEFT -> MemberStatus.Phase.OUT;
    };
  }
}
