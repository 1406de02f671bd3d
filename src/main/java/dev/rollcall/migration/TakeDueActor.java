package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Reads;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.ReadSet;
import java.util.Map;

/**
 * A candidate becomes the leader of an election whose leader is gone, or has lost its lease: enough nodes suspect it.
 * Only for elections. After an unknown outcome, try {@link ActivateActor} first: it finds out whether the process
 * leads.
 *
 * <p>TLA+: {@code TakeDueActor}.
 */
public final class TakeDueActor extends ActorAction {
  public TakeDueActor() {
    super("TakeDueActor",
        Guards.HAS_INCARNATION,
        Guards.state("active", NodeState.ACTIVE),
        Guards.LEASE,
        new Guard<>("free", Refusal.PLACED_ELSEWHERE, TakeDueActor::isFree));
  }

  /** Tries the action once. The process leads only when it is known to be performed. */
  public ActorOutcome perform(NodeContext context, ProcessState process, ActorId election) {
    return attempt(context, process, Map.of(election, context.self()), 0);
  }

  @Override
  public void declareReads(ActorAttempt attempt, ReadSet reads) {
    super.declareReads(attempt, reads);
    Reads.accusers(reads, attempt.context().keys(), attempt.process());
  }

  @Override
  void effect(ActorAttempt attempt) {
    attempt.placements().place(attempt.actor(), attempt.host());
  }

  private static boolean isFree(ActorAttempt attempt) {
    return attempt.placement().host().filter(leader -> isFree(attempt.context(), attempt.registry(), leader))
        .isPresent();
  }

  /** Returns whether this process may take what that one leads. TLA+: {@code IsFree}. */
  public static boolean isFree(NodeContext context, Registry registry, ActorHost leader) {
    return !registry.isActive(leader) || !leader.node().equals(context.self()) && registry.hasSuspicions()
        && registry.accusers(context.config().votes()).isDoomed(leader.node());
  }
}
