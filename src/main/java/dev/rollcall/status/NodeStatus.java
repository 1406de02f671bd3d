package dev.rollcall.status;

import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import java.time.Duration;
import java.util.Optional;

/**
 * The data of a node that is not Left. Immutable.
 *
 * @param incarnation the incarnation of the process that owns the record
 * @param address the address at which peers reach the node
 * @param leaseDuration the lease duration of the process; empty if the record has version 1, which does not state it
 * @param tags the tags that the application set
 * @param heartbeat the latest heartbeat; empty for a Failed node
 */
public record NodeStatus(
    NodeId node, NodeState state, long incarnation, String address, Optional<Duration> leaseDuration, Tags tags,
    Optional<HeartbeatStatus> heartbeat) {}
