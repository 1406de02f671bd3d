/**
 * Failure detection without synchronized clocks. Start with {@link dev.rollcall.detector.HeartbeatHistory}, which finds
 * silent nodes; {@link dev.rollcall.detector.Ring} selects the nodes that a member watches.
 */
@NullMarked
package dev.rollcall.detector;

import org.jspecify.annotations.NullMarked;
