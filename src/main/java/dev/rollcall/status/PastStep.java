package dev.rollcall.status;

import dev.rollcall.NodeId;
import dev.rollcall.store.Versionstamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A step that a member took, from the {@linkplain ClusterJournal journal}. Immutable.
 *
 * @param versionstamp its position; later steps have greater ones
 * @param at the member's wall-clock time; for display only
 * @param action the name of the action, as in the specification
 * @param node the node that took it
 * @param incarnation the incarnation of its process after the step; 0 if it has left
 * @param target the other node that the step concerns, if any
 * @param changes human-readable descriptions of what it changed, such as {@code n2 is Active}
 */
public record PastStep(
    Versionstamp versionstamp, Instant at, String action, NodeId node, long incarnation, Optional<NodeId> target,
    List<String> changes) {
  public PastStep {
    changes = List.copyOf(changes);
  }
}
