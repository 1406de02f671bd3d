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
 * A process gives actors that are placed at it to other members: all of them, or none. The process must stop them
 * before the transaction begins. So the actors of a node that leaves wait for no primary.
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
   * Tries the action once. It names no epochs, so the process must not activate these actors again until it has
   * returned.
   *
   * @param moves at least 1 and at most {@value MigrateActors#MOST} actors, each with the node that shall host it
   * @throws IllegalArgumentException if there are none or too many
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

  /** TLA+: {@code PlacedAt} and {@code Owns}, as a placement names the incarnation. */
  private static boolean allArePlacedHere(ActorAttempt attempt) {
    attempt.placements().read(attempt.actors());
    return attempt.registry().isActive(attempt.host())
        && attempt.actors().stream().allMatch(actor -> attempt.placements().placement(actor).isAt(attempt.host()));
  }

  private static boolean allTargetsAreOtherMembers(ActorAttempt attempt) {
    return attempt.areTargetsActive() && !attempt.targets().containsValue(attempt.self());
  }
}
