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
 * A candidate takes over leadership of an election. The old leader must have departed, or enough failure votes must
 * prove that its lease has expired. This action does not apply to actors. After an unknown commit outcome, try
 * {@link ActivateActor} first to learn whether the takeover succeeded.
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

  /** Attempts the takeover once. The process is leader only after {@link ActorOutcome.Performed}. */
  public ActorOutcome perform(NodeContext context, ProcessState process, ActorId election) {
    return attempt(context, process, Map.of(election, context.self()), 0);
  }

  @Override
  public void declareReads(ActorAttempt attempt, ReadSet reads) {
    super.declareReads(attempt, reads);
    Reads.failureVotes(reads, attempt.context().keys(), attempt.process());
  }

  @Override
  void effect(ActorAttempt attempt) {
    attempt.placements().place(attempt.actor(), attempt.host());
  }

  private static boolean isFree(ActorAttempt attempt) {
    return attempt.placement().host().filter(leader -> isFree(attempt.context(), attempt.registry(), leader))
        .isPresent();
  }

  /** Returns whether this process may take over the given leader's elections. TLA+: {@code IsFree}. */
  public static boolean isFree(NodeContext context, Registry registry, ActorHost leader) {
    return !registry.isActive(leader) || !leader.node().equals(context.self()) && registry.hasSuspicions()
        && registry.failureVotes(context.config().votes()).isDoomed(leader.node());
  }
}
