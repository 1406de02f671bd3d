package dev.rollcall;

import java.util.Set;

/**
 * An actor that needs a host, as passed to a {@link PlacementStrategy}. Immutable.
 *
 * @param from the process on which the actor is still placed. It is a {@linkplain ActorHost#isReleased placeholder} if
 *     that node has released the actor, for example after a failed start, or has called {@link Actors#place} for an
 *     actor without a host
 * @param failedAt the nodes on which the actor is known to have failed to start recently; a strategy should prefer
 *     other nodes
 */
public record MigrationCandidate(ActorId actor, ActorHost from, Set<NodeId> failedAt) {
  public MigrationCandidate {
    failedAt = Set.copyOf(failedAt);
  }

  /** Creates a candidate with no failed starts. */
  public MigrationCandidate(ActorId actor, ActorHost from) {
    this(actor, from, Set.of());
  }
}
