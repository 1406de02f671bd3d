package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.store.ReadSet;
import java.util.Map;

/**
 * A process atomically moves some of its own actors to other members, so that a leaving node need not wait for the
 * primary. The process must stop the actors before the transaction begins.
 *
 * <p>TLA+: {@code HandOverActors}.
 */
public final class HandOverActors extends ActorAction {
  public HandOverActors() {
    super("HandOverActors",
        new Guard<>("placed", Refusal.NOT_PLACED_HERE, HandOverActors::allArePlacedHere),
        new Guard<>("target", Refusal.TARGET_NOT_ACTIVE, HandOverActors::allTargetsAreOtherMembers));
  }

  /**
   * Attempts the handover once. Epochs are not checked, so the process must not reactivate the actors during the call.
   *
   * @param moves the target node of each actor, for 1 to {@value MigrateActors#MAX_ACTORS} actors
   * @throws IllegalArgumentException if the number of actors is out of range
   */
  public ActorOutcome perform(NodeContext context, ProcessState process, Map<ActorId, NodeId> moves) {
    return attempt(context, process, moves, 0);
  }

  @Override
  public void declareReads(ActorAttempt attempt, ReadSet reads) {
    super.declareReads(attempt, reads);
    attempt.declareTargets(reads);
  }

  @Override
  void effect(ActorAttempt attempt) {
    attempt.move();
  }

  /**
   * Returns whether this process is Active and hosts all the actors. A placement includes the host's incarnation, so
   * this covers both {@code PlacedAt} and {@code Owns} of the specification.
   */
  private static boolean allArePlacedHere(ActorAttempt attempt) {
    attempt.placements().read(attempt.actors());
    return attempt.registry().isActive(attempt.host())
        && attempt.actors().stream().allMatch(actor -> attempt.placements().placement(actor).isAt(attempt.host()));
  }

  private static boolean allTargetsAreOtherMembers(ActorAttempt attempt) {
    return attempt.areTargetsActive() && !attempt.targets().containsValue(attempt.self());
  }
}
