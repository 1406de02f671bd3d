package dev.rollcall.protocol;

import dev.rollcall.NodeId;

/**
 * Determines whether this node reaches a peer, that is, whether the peer answered the latest probe and also receives
 * this node's answers. Without probes, a peer is reachable unless its heartbeats have stopped. Steps call this while
 * they evaluate their guards, so implementations must be thread-safe and must not block.
 *
 * <p>TLA+: {@code Reaches}.
 */
@FunctionalInterface
public interface Reachability {
  boolean reaches(NodeId peer);

  /** Returns whether this node sends probes, rather than relying on heartbeats alone. No guard depends on that. */
  default boolean hasProbes() {
    return false;
  }
}
