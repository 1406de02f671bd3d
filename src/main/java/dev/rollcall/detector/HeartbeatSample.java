package dev.rollcall.detector;

import dev.rollcall.protocol.schema.Heartbeat;
import java.time.Duration;

/**
 * A node's heartbeat, as read by one poll. Immutable.
 *
 * @param timeout how long the heartbeat must stay unchanged before the node counts as unresponsive. It is the same for
 *     all heartbeats of an incarnation, because their leases have the same length
 */
public record HeartbeatSample(Heartbeat heartbeat, Duration timeout) {}
