package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.PlacementRecord;
import java.util.Map;

/**
 * A process releases an actor for migration because it cannot run the actor. It must stop the actor first. The
 * placement gets a reserved incarnation number, so the actor is migrated as if its host had departed. Idempotent: a
 * retry for the same epoch succeeds.
 *
 * <p>TLA+: {@code ReleaseActor}.
 */
public final class ReleaseActor extends ActorAction {
  public ReleaseActor() {
    super("ReleaseActor",
        new Guard<>("active", Refusal.NOT_IN_THIS_STATE, a -> a.registry().isActive(a.host())),
        new Guard<>("placed", Refusal.NOT_PLACED_HERE, ReleaseActor::isOrWasPlacedHere));
  }

  /**
   * Makes one attempt to release the actor for migration.
   *
   * @param epoch the epoch in which the process ran the actor; 0 if it never did, in which case the action is refused
   */
  public ActorOutcome perform(NodeContext context, ProcessState process, ActorId actor, long epoch) {
    return attempt(context, process, Map.of(actor, context.self()), epoch);
  }

  @Override
  void effect(ActorAttempt attempt) {
    if (!attempt.placement().isAt(attempt.host().released())) {
      attempt.placements().release(attempt.actor());
    }
  }

  private static boolean isOrWasPlacedHere(ActorAttempt attempt) {
    PlacementRecord placement = attempt.placement();
    return placement.epoch() == attempt.epoch()
        && (placement.isAt(attempt.host()) || placement.isAt(attempt.host().released()));
  }
}
