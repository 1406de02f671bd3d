package dev.rollcall;

/**
 * The reason why an action had no effect. A refusal is a normal outcome, not an error: it names the condition that must
 * change before a retry can succeed.
 */
public enum Refusal {
  /** The action is not allowed in the current state of the node or of its target. */
  NOT_IN_THIS_STATE,
  /** The process's {@code votes} or {@code maxDrift} differ from those of the members. */
  OTHER_SETTINGS,
  /** The record belongs to another incarnation: this process was superseded and has to recover. */
  FENCED,
  /** The node reaches too few of the live nodes. */
  NO_QUORUM,
  /** The node reaches at least half of the live nodes, so it has no reason to resign. */
  HAS_QUORUM,
  /** The lease has expired; a heartbeat must succeed first. */
  NO_LIVE_LEASE,
  /** The lease is still valid. A partitioned primary remains primary until its lease expires. */
  LEASE_STILL_LIVE,
  /** The target's heartbeat has not been observed unchanged for the full timeout. */
  NOT_SILENT,
  /** The target has too few valid suspicions. */
  NOT_ENOUGH_VOTES,
  /** There is already a primary. */
  PRIMARY_EXISTS,
  /** The node is not primary. */
  NOT_PRIMARY,
  /** The actor is placed on another process. Use it there, or wait until it is moved. */
  PLACED_ELSEWHERE,
  /** The actor is not placed on this process, or is in a later epoch. */
  NOT_PLACED_HERE,
  /** The actor does not need to be moved: it has no host, or its host is a member and has not released it. */
  NOT_DUE,
  /** The actor already has a host. */
  NOT_VACANT,
  /** The target node is not Active and cannot receive an actor, or no node currently accepts the actor. */
  TARGET_NOT_ACTIVE,
  /** Another transaction committed first. Nothing was applied; a retry may succeed. */
  CONFLICT,
  /** The store could not be reached. Nothing was applied. */
  STORE_UNAVAILABLE
}
