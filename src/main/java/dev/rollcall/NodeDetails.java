package dev.rollcall;

import java.time.Duration;
import java.util.Optional;

/**
 * The contents of a node's record. Immutable.
 *
 * @param state the state of the node
 * @param address the address at which peers can reach the node; the protocol does not interpret it
 * @param leaseDuration the lease duration of the process that owns the record; empty if the record has
 *     encoding version 1, which lacks it
 * @param tags the application-defined tags of the node
 */
public record NodeDetails(NodeState state, String address, Optional<Duration> leaseDuration, Tags tags) {}
