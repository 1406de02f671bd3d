package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Reads;
import dev.rollcall.store.ReadSet;
import java.util.Map;

/**
 * The primary atomically moves actors from departed hosts to members. Each target node is notified through
 * {@link Arrivals} and performs {@link ActivateActor}. After an unknown commit outcome, the primary rereads the
 * placements and plans again. This is safe because the action itself does not let the primary run any actor.
 *
 * <p>TLA+: {@code MigrateActors}.
 */
public final class MigrateActors extends ActorAction {
  /** The maximum number of actors per transaction, limited by the size of a journal event. */
  public static final int MAX_ACTORS = 250;

  public MigrateActors() {
    super("MigrateActors",
        new Guard<>("holder", Refusal.NOT_PRIMARY, MigrateActors::isHolderInOwnTerm),
        Guards.LEASE,
        Guards.QUORUM,
        new Guard<>("due", Refusal.NOT_DUE, MigrateActors::allAreDue),
        new Guard<>("target", Refusal.TARGET_NOT_ACTIVE, ActorAttempt::areTargetsActive));
  }

  /**
   * @param moves the target node of each actor, for 1 to {@value #MAX_ACTORS} actors
   * @throws IllegalArgumentException if the number of actors is out of range
   */
  public ActorOutcome perform(NodeContext context, ProcessState process, Map<ActorId, NodeId> moves) {
    return attempt(context, process, moves, 0);
  }

  @Override
  public void declareReads(ActorAttempt attempt, ReadSet reads) {
    super.declareReads(attempt, reads);
    reads.key(attempt.context().keys().primary());
    Reads.electorate(reads, attempt.context().keys(), attempt.process());
    attempt.declareTargets(reads);
  }

  @Override
  void effect(ActorAttempt attempt) {
    attempt.move();
  }

  /** No separate check for a superseded process is needed: the primary record never names such a process. */
  private static boolean isHolderInOwnTerm(ActorAttempt attempt) {
    ProcessState process = attempt.process();
    return process.believesPrimary()
        && attempt.registry().primary().isHeldBy(attempt.self(), process.incarnation(), process.primaryTerm());
  }

  private static boolean allAreDue(ActorAttempt attempt) {
    attempt.placements().read(attempt.actors());
    return attempt.actors().stream().allMatch(actor -> attempt.placements().placement(actor).host()
        .filter(host -> !attempt.registry().isActive(host)).isPresent());
  }
}
