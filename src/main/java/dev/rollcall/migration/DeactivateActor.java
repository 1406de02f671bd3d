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
 * A process removes itself as the host of an actor. It must stop the actor first, because another process may run the
 * actor as soon as the transaction commits. Idempotent: a retry for the same epoch succeeds, even if the placement has
 * since been deleted.
 *
 * <p>TLA+: {@code DeactivateActor}.
 */
public final class DeactivateActor extends ActorAction {
  private final long stepMillis;

  public DeactivateActor() {
    this(Duration.ZERO);
  }

  /**
   * @param step deactivation times are rounded up to a multiple of this duration. The time is part of an index key, so
   *     rounding lets a busy lock or election reuse one key
   */
  public DeactivateActor(Duration step) {
    super("DeactivateActor",
        Guards.HAS_INCARNATION,
        Guards.state("alive", NodeState.JOINING, NodeState.ACTIVE, NodeState.LEAVING),
        new Guard<>("placed", Refusal.NOT_PLACED_HERE, DeactivateActor::isOrWasPlacedHere));
    this.stepMillis = Math.max(1, step.toMillis());
  }

  /**
   * Attempts the deactivation once. It needs no lease, but is refused once the process has begun to leave.
   *
   * @param epoch the epoch in which the process ran the actor; 0 if it never did, in which case the action is refused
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

  /**
   * A Leaving node may not deactivate its actors: they would have no host, and so would never be migrated. TLA+:
   * {@code Holds}.
   */
  private static boolean isOrWasPlacedHere(ActorAttempt attempt) {
    PlacementRecord placement = attempt.placement();
    boolean isHeld = placement.isAt(attempt.host()) && attempt.registry().state(attempt.self()) != NodeState.LEAVING;
    boolean isInEpoch = placement.epoch() == attempt.epoch() && (placement.isVacant() || isHeld);
    return attempt.epoch() > 0 && (isInEpoch || placement.equals(PlacementRecord.NONE));
  }
}
