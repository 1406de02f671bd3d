package dev.rollcall;

/**
 * A current problem of a member. Immutable.
 *
 * @param code the kind of problem; stable, for alerts and programs
 * @param text the details, for people; may change between releases
 */
public record Complaint(Code code, String text) {

  /** The kinds of problems, the worst first. docs/guides/health-and-metrics.md says what to do about each. */
  public enum Code {
    /** The member's thread has ended although the member was not closed: the member does nothing any more. */
    THREAD_DEAD,
    /** Another process runs as this node now. This one stays out until it is asked to join again. */
    SUPERSEDED,
    /** An operator asked this node to leave. It leaves, and stays out until it is asked to join again. */
    EVICTED,
    /** The node was failed, and stays out because {@link MemberSettings#rejoin} is off. */
    REJOIN_OFF,
    /** The member has given up its join because it cannot read the cluster's data, or because a step failed. */
    JOIN_FAILED,
    /** The store did not answer the latest step or a later read. */
    STORE_UNREACHABLE,
    /**
     * The latest step ended with an exception, for example because the store is closed. It is not known whether the
     * step took effect.
     */
    STEP_FAILED,
    /** It is not known whether the latest step took effect. */
    STEP_UNSETTLED,
    /** The node has joined, but its lease is over: it may not act. */
    LEASE_OVER,
    /** A join waits for the store, for another process of the same node, or for a quorum. */
    JOIN_WAITING,
    /** The member ran too late: its process or its machine paused. */
    PAUSED,
    /** A heartbeat came too late. */
    HEARTBEAT_LATE,
    /** The store took too long for a heartbeat. */
    STORE_SLOW,
    /** For more than a poll interval there has been no primary, or it is silent and no other was elected. */
    NO_PRIMARY,
    /** This member is primary and reaches only half of the living nodes. */
    NO_QUORUM,
    /** A value in the store cannot be read. Steps that need it wait until it is repaired. */
    DAMAGED_KEY,
    /** A watch of the store failed: the member notices changes late. */
    WATCH_FAILED,
    /** An executor refuses tasks. */
    EXECUTOR_REFUSING,
    /** An executor accepts tasks, but has not started one for more than a poll interval. */
    EXECUTOR_STALLED,
    /** Code of the application, in a listener or in a dependent stage of a future, has run for longer than a lease. */
    LISTENER_BLOCKED,
    /** The placement strategy has not answered for longer than a lease. The actors that have to move wait. */
    PLACEMENT_BLOCKED,
    /** The placement strategy throws. The actors that have to move wait. */
    PLACEMENT_FAILED,
    /** Actors have waited too long to be moved to a node, or to be activated at this node. */
    MIGRATION_STUCK,
    /**
     * {@code ActorListener.activated} threw. The actor does not run there; it is tried again at another node, or later.
     */
    ACTOR_START_FAILED,
    /** Peers cannot be probed, or their hosts cannot be looked up. */
    PROBES_FAILING,
    /** The job of an {@link Election} threw, or its service could not be opened. The member lets others lead. */
    JOB_FAILED,
    /** This node keeps failing to start actors that start elsewhere. It gets only trials until a start succeeds. */
    HOST_FAILING,
    /** This member is primary, actors have to move, and no node takes any. They wait for a host. */
    NO_HOST
  }

  @Override
  public String toString() {
    return code + ": " + text;
  }
}
