package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.PlacementRecord;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Atomically deletes the placements of actors that have no host. It also raises the epoch floor, which is the highest
 * epoch of any deleted placement. New placements start above the floor, so a reactivated actor never reuses an epoch.
 * The action is idempotent and safe at any time; {@link VacantActors} decides when to run it.
 *
 * <p>Commit versions as epochs would need no floor, but a process learns them too late.
 *
 * <p>TLA+: {@code ForgetActors}.
 */
public final class ForgetActors extends ActorAction {
  public ForgetActors() {
    super("ForgetActors",
        new Guard<>("vacant", Refusal.NOT_VACANT, ForgetActors::allAreVacant));
  }

  /**
   * @param actors at least 1 and at most {@value MigrateActors#MAX_ACTORS} actors
   * @throws IllegalArgumentException if the number of actors is out of range
   */
  public ActorOutcome perform(NodeContext context, ProcessState process, Collection<ActorId> actors) {
    Map<ActorId, NodeId> targets = new TreeMap<>();
    actors.forEach(actor -> targets.put(actor, context.self()));
    return attempt(context, process, targets, 0);
  }

  @Override
  void effect(ActorAttempt attempt) {
    List<ActorId> left = attempt.actors().stream()
        .filter(actor -> !attempt.placements().placement(actor).equals(PlacementRecord.NONE)).toList();
    if (!left.isEmpty()) {
      attempt.placements().forget(left);
    }
  }

  private static boolean allAreVacant(ActorAttempt attempt) {
    attempt.placements().read(attempt.actors());
    return attempt.actors().stream().allMatch(actor -> attempt.placements().placement(actor).isVacant());
  }
}
