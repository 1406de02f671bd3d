package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.store.ReadSet;
import java.util.List;
import java.util.Map;

/** Base class of the actions that change the placements of actors or elections. */
public abstract class ActorAction extends GuardedAction<ActorAttempt> {
  @SafeVarargs
  @SuppressWarnings("varargs") // List.of only reads the array.
  ActorAction(String name, Guard<? super ActorAttempt>... guards) {
    super(name, List.of(guards));
  }

  /** Attempts the action in its own transaction. {@link ActorAttempt} describes the parameters. */
  final ActorOutcome attempt(
      NodeContext context, ProcessState process, Map<ActorId, NodeId> targets, long epoch) {
    StepGroup alone = new StepGroup(context, process, List.of(new StepGroup.Step(this, targets, epoch)));
    return alone.outcomes(alone.commit()).get(0);
  }

  /**
   * Lists the keys to prefetch: the node's own record, the actors' placements, and the epoch floor (the highest epoch
   * of any deleted placement).
   */
  @Override
  public void declareReads(ActorAttempt attempt, ReadSet reads) {
    super.declareReads(attempt, reads);
    ActorKeys keys = attempt.context().keys().actors();
    attempt.actors().forEach(actor -> reads.key(keys.placement(actor)));
    reads.key(keys.epochFloor());
  }

  @Override
  protected final void write(ActorAttempt attempt) {
    effect(attempt);
    attempt.placements().count();
  }

  abstract void effect(ActorAttempt attempt);
}
