package dev.rollcall.runtime.actors;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.HandOverActors;
import dev.rollcall.migration.HandoverBatch;
import dev.rollcall.migration.MigrationQueue;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.StoreUnavailableException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands the actors of a leaving member over to other members, so that they need not wait for the primary. Each moves as
 * soon as it has stopped. Actors that cannot be handed over promptly are left to the primary. Created each time the
 * member leaves. Not thread-safe.
 *
 * <p>TLA+: {@code HandOverActors}.
 */
public final class Handover {
  /** The handover gives up after this many failed batches. For example, a batch fails if its target node leaves. */
  private static final int MAX_FAILURES = 3;

  private final MemberContext member;
  private final Supplier<Set<NodeId>> maybeDead;
  private final ActorPolicy actors;
  private final PlacementCall placement;
  /** The deadline for giving up a handover that makes no progress. Unset while waiting for actors to stop. */
  private final Deadline limit;
  /** The batch for which the strategy is choosing nodes; null if there is none. */
  private @Nullable HandoverBatch batch;
  /**
   * The cursor of the final store scan. That scan finds incoming actors that have not started yet. It runs only once,
   * because two leaving members could otherwise keep handing actors to each other.
   */
  private @Nullable ActorId after;
  /** The current batch of stopped actors, kept until it has been handed over. */
  private List<ActorId> stopped = List.of();
  private int failures;
  private boolean done;
  private boolean foundNoRoom;

  public Handover(MemberContext member, ActorPolicy actors, Supplier<Set<NodeId>> maybeDead) {
    this.member = member;
    this.maybeDead = maybeDead;
    this.actors = actors;
    this.placement = new PlacementCall(member, actors.context());
    this.limit = member.clock.deadline();
    this.done = !actors.hasClaims();
  }

  /**
   * Advances the handover as far as possible, and returns whether the member may leave.
   *
   * @param haveAllStopped whether all actors had stopped before this call
   */
  public boolean isDone(boolean haveAllStopped) {
    while (!done && !placement.isUnderWay() && !limit.isDue()) {
      if (batch == null && stopped.isEmpty()) {
        stopped = actors.takeStopped(MigrationQueue.BATCH);
        if (stopped.isEmpty() && !haveAllStopped) {
          limit.off();
          return false;
        }
      }
      if (!limit.isSet()) {
        limit.in(member.settings.pollInterval());
      }
      try {
        step();
      } catch (StoreUnavailableException e) {
        done = true;
      } catch (DamagedValueException e) {
        member.damage.found(e);
        done = true;
      }
    }
    done |= limit.isDue();
    return done;
  }

  /** Returns whether the handover has ended because every other host is at its actor limit. */
  public boolean foundNoRoom() {
    return foundNoRoom;
  }

  /** Returns the nanoseconds until the next check. A result from the strategy triggers an earlier check. */
  public long left() {
    return done || !member.isActive() ? Deadline.NEVER : limit.left();
  }

  private void step() {
    HandoverBatch chosen = batch;
    if (chosen == null) {
      ActorHost host = new ActorHost(member.self, member.process().incarnation());
      Set<NodeId> silent = maybeDead.get();
      batch = stopped.isEmpty() ? HandoverBatch.read(member.node, host, after, silent, member.damage::found)
          : HandoverBatch.of(member.node, host, stopped, silent, member.damage::found);
      done = batch.candidates().isEmpty() || batch.loads().isEmpty();
      if (!done) {
        placement.begin(batch.candidates(), batch.loads());
      }
    } else {
      batch = null;
      Map<ActorId, NodeId> moves = chosen.moves(placement.answer().orElse(Map.of()));
      if (moves.isEmpty()) {
        foundNoRoom = chosen.loads().values().stream().allMatch(placement.limits()::isReached);
        done = true;
        return;
      }
      ActorOutcome outcome = handOver(moves);
      if (outcome instanceof ActorOutcome.Performed) {
        after = stopped.isEmpty() ? chosen.last() : after;
        stopped = List.of();
      } else {
        // NOT_PLACED_HERE means that an earlier commit with an unknown outcome succeeded in moving some of these
        // actors. Drop the batch; the final store scan finds the remaining actors.
        stopped = outcome.equals(new ActorOutcome.Refused(Refusal.NOT_PLACED_HERE)) ? List.of() : stopped;
        done = ++failures == MAX_FAILURES;
      }
    }
  }

  private ActorOutcome handOver(Map<ActorId, NodeId> moves) {
    ActorOutcome outcome = placement.limits().on(actors.context().actions.action(HandOverActors.class))
        .perform(member.node, member.process(), moves);
    boolean performed = outcome instanceof ActorOutcome.Performed;
    if (performed) {
      limit.in(member.settings.pollInterval());
      member.log.info("hands over {} actors={}", member.logId(), moves.size());
    }
    return outcome;
  }
}
