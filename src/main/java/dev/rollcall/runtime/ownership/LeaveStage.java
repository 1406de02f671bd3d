package dev.rollcall.runtime.ownership;

/**
 * The stages of a graceful leave, in order. The current stage is part of the member's goal (its desired state). It
 * determines the {@link MemberStatus.Phase phases} of the member's ownership tables, and whether locks are granted.
 */
public enum LeaveStage {
  /** The member has not begun to leave. It may not have joined yet. */
  SERVING,
  /** Actors stop and leadership terms end. Locks are still granted, because an actor may need one to shut down. */
  STOPPING_ACTORS,
  /** All actors have stopped, and the remaining locks are released. */
  RELEASING_LOCKS,
  /** The member holds no actors, elections or locks, and the application's drain hook runs. */
  DRAINING,
  /** The member has left, or is in a terminal state. */
  LEFT;

  /** Returns the phase of an ownership table in this stage, for a member that has an incarnation and is not closed. */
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
