package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import java.util.List;
import java.util.Map;

/** An action on actors. */
public abstract class ActorAction extends GuardedAction<ActorAttempt> {
  @SafeVarargs
  @SuppressWarnings("varargs") // The list only reads them.
  ActorAction(String name, Guard<? super ActorAttempt>... guards) {
    super(name, List.of(guards));
  }

  /** Tries the action in one transaction, with the parameters of {@link ActorAttempt}. */
  final ActorOutcome attempt(
      NodeContext context, ProcessState process, Map<ActorId, NodeId> targets, long epoch) {
    ActorAttempt attempt = new ActorAttempt(context, process, targets, epoch);
    Result result = attempt(attempt, any -> false);
    context.actorSteps().tried(this, result.refusal(), result.isKnown(), targets.size(), attempt.now().nanos());
    if (result.refusal() != null) {
      return new ActorOutcome.Refused(result.refusal());
    }
    return result.isKnown()
        ? new ActorOutcome.Performed(attempt.placed()) : new ActorOutcome.OutcomeUnknown(attempt.placed());
  }

  @Override
  protected final void write(ActorAttempt attempt) {
    effect(attempt);
    attempt.placements().count();
  }

  abstract void effect(ActorAttempt attempt);
}
