package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.store.ReadSet;
import java.util.Map;

/**
 * A process activates an actor. The actor must have no host, or already be placed on this process. Idempotent.
 *
 * <p>TLA+: {@code ActivateActor}.
 */
public final class ActivateActor extends ActorAction {
  public ActivateActor() {
    super("ActivateActor",
        Guards.HAS_INCARNATION,
        Guards.state("active", NodeState.ACTIVE),
        Guards.LEASE,
        new Guard<>("placed", Refusal.PLACED_ELSEWHERE,
            a -> a.placement().isVacant() || a.placement().isAt(a.host())));
  }

  /** Attempts the activation once. The process may run the actor only after {@link ActorOutcome.Performed}. */
  public ActorOutcome perform(NodeContext context, ProcessState process, ActorId actor) {
    return attempt(context, process, Map.of(actor, context.self()), 0);
  }

  @Override
  public void declareReads(ActorAttempt attempt, ReadSet reads) {
    super.declareReads(attempt, reads);
    ActorKeys keys = attempt.context().keys().actors();
    if (!keys.areOfElections()) {
      reads.key(keys.arrival(attempt.host(), attempt.actor()));
    }
  }

  @Override
  void effect(ActorAttempt attempt) {
    if (!attempt.placement().isAt(attempt.host())) {
      attempt.placements().place(attempt.actor(), attempt.host());
    } else if (!attempt.context().keys().actors().areOfElections()
        && attempt.placements().isArriving(attempt.host(), attempt.actor())) {
      attempt.placements().arrive(attempt.actor(), attempt.host());
    }
  }
}
