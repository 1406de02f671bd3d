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
 * The primary moves actors whose hosts are gone to members: all of them, or none. Each target finds its actors among
 * its {@link Arrivals} and takes {@link ActivateActor}. The acting process claims nothing, so an unknown outcome needs
 * no settlement: it is safe to read the placements again and plan again.
 *
 * <p>TLA+: {@code MigrateActors}.
 */
public final class MigrateActors extends ActorAction {
  /** The most actors that one transaction moves or forgets. One event of the journal has no room for more. */
  public static final int MOST = 250;

  public MigrateActors() {
    super("MigrateActors",
        new Guard<>("holder", Refusal.NOT_PRIMARY, MigrateActors::isHolderInOwnTerm),
        Guards.LEASE,
        Guards.QUORUM,
        new Guard<>("due", Refusal.NOT_DUE, MigrateActors::allAreDue),
        new Guard<>("target", Refusal.TARGET_NOT_ACTIVE, ActorAttempt::areTargetsActive));
  }

  /**
   * @param moves at least 1 and at most {@value #MOST} actors, each with the node that shall host it
   * @throws IllegalArgumentException if there are none or too many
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

  /** The holder also owns its record, because a process that supersedes another removes it as primary. */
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
