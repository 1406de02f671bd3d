package dev.rollcall.status;

import dev.rollcall.NodeId;

/**
 * A vote to mark a node Failed. Immutable.
 *
 * @param target the node that is suspected
 * @param voter the node that suspects it
 * @param voterIncarnation the incarnation of the process that voted
 * @param seen the heartbeat of the target that the voter saw unchanged
 * @param counts whether the vote counts now: the target's heartbeat is still the one in {@code seen}, and the voter is
 *     still Active or Joining in the incarnation that voted
 */
public record SuspicionStatus(NodeId target, NodeId voter, long voterIncarnation, HeartbeatStatus seen,
    boolean counts) {}
