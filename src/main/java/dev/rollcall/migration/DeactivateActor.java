package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.PlacementRecord;
import java.time.Duration;
import java.util.Map;

/**
 * A process that has stopped an actor removes its host. The process must stop the actor before the transaction begins,
 * because another process may run the actor as soon as the transaction commits. Repeatable: the action is done if the
 * actor was vacated in the epoch in which this process ran it, even if the actor was forgotten since.
 *
 * <p>TLA+: {@code DeactivateActor}.
 */
public final class DeactivateActor extends ActorAction {
  private final long stepMillis;

  public DeactivateActor() {
    this(Duration.ZERO);
  }

  /** @param step the time of a vacancy is rounded up to a multiple of this, so that those of a busy name share a key */
  public DeactivateActor(Duration step) {
    super("DeactivateActor",
        Guards.HAS_INCARNATION,
        Guards.state("alive", NodeState.JOINING, NodeState.ACTIVE, NodeState.LEAVING),
        new Guard<>("placed", Refusal.NOT_PLACED_HERE, DeactivateActor::isOrWasPlacedHere));
    this.stepMillis = Math.max(1, step.toMillis());
  }

  /**
   * Tries the action once. It is refused after the NodeLeave of the process, but needs no lease.
   *
   * @param epoch the epoch in which the process ran the actor; 0 if it did not run it, which is refused
   */
  public ActorOutcome perform(NodeContext context, ProcessState process, ActorId actor, long epoch) {
    return attempt(context, process, Map.of(actor, context.self()), epoch);
  }

  @Override
  void effect(ActorAttempt attempt) {
    if (!attempt.placement().isVacant()) {
      long now = attempt.context().wallClock().millis();
      attempt.placements().vacate(attempt.actor(), now + Math.floorMod(-now, stepMillis));
    }
  }

  /** TLA+: {@code Holds}. NodeLeave ends every claim: what is still placed here then is due, and must not be lost. */
  private static boolean isOrWasPlacedHere(ActorAttempt attempt) {
    PlacementRecord placement = attempt.placement();
    boolean isHeld = placement.isAt(attempt.host()) && attempt.registry().state(attempt.self()) != NodeState.LEAVING;
    boolean isInEpoch = placement.epoch() == attempt.epoch() && (placement.isVacant() || isHeld);
    return attempt.epoch() > 0 && (isInEpoch || placement.equals(PlacementRecord.NONE));
  }
}
