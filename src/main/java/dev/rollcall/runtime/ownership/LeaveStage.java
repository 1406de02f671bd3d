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
  /** All actors have stopped, and the member is releasing its remaining locks. */
  RELEASING_LOCKS,
  /** The member holds no actors, elections or locks, and the application's drain hook runs. */
  DRAINING,
  /** The member has left, or is in a terminal state. */
  LEFT;

  /** Maps this leave stage to an ownership table's phase. Assumes that the member has an incarnation and is open. */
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
