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
 * @param at the time on the clock of the member; for people, never for decisions
 * @param action the name of the action, as in docs/concepts/protocol.md
 * @param node the node that took it
 * @param incarnation the incarnation of its process after the step; 0 if it has left
 * @param target the node that the step is about; empty if it is about none
 * @param changes what it changed, in words for people, such as {@code n2 is Active}
 */
public record PastStep(
    Versionstamp versionstamp, Instant at, String action, NodeId node, long incarnation, Optional<NodeId> target,
    List<String> changes) {
  public PastStep {
    changes = List.copyOf(changes);
  }
}
