package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.store.ReadSet;
import java.util.Map;

/**
 * A process assigns an unhosted actor to a member, possibly to itself. That member is notified through {@link Arrivals}
 * and performs {@link ActivateActor}. The assignment needs no lease, because it does not let the process run the actor.
 * After an unknown commit outcome, read the placement again.
 *
 * <p>TLA+: {@code PlaceActor}.
 */
public final class PlaceActor extends ActorAction {
  public PlaceActor() {
    super("PlaceActor",
        Guards.HAS_INCARNATION,
        new Guard<>("vacant", Refusal.NOT_VACANT, attempt -> attempt.placement().isVacant()),
        new Guard<>("target", Refusal.TARGET_NOT_ACTIVE, ActorAttempt::areTargetsActive));
  }

  public ActorOutcome perform(NodeContext context, ProcessState process, ActorId actor, NodeId target) {
    return attempt(context, process, Map.of(actor, target), 0);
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
}
