/**
 * Failure detection without synchronized clocks. Start with {@link dev.rollcall.detector.HeartbeatHistory}, which finds
 * nodes whose heartbeats have stopped; {@link dev.rollcall.detector.Ring} selects the nodes that a member monitors.
 */
@NullMarked
package dev.rollcall.detector;

import org.jspecify.annotations.NullMarked;
