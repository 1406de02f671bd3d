package dev.rollcall.runtime.placement;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.HandOverActors;
import dev.rollcall.migration.MigrationQueue;
import dev.rollcall.migration.PlacementBatch;
import dev.rollcall.migration.PlacementPlan;
import dev.rollcall.runtime.actors.ActorPolicy;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.StoreUnavailableException;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hands the actors of a leaving member over to other members, so that they need not wait for the primary. Each moves as
 * soon as it has stopped. Actors that cannot be handed over promptly are left to the primary. Created each time the
 * member leaves. Not thread-safe.
 *
 * <p>TLA+: {@code HandOverActors}.
 */
public final class Handover {
  private final MemberContext member;
  private final ActorPolicy actors;
  private final Placer placer;
  /** The deadline for giving up a handover that makes no progress. Unset while waiting for actors to stop. */
  private final Deadline limit;
  /**
   * The cursor of the final store scan. That scan finds incoming actors that have not started yet. It runs only once,
   * because two leaving members could otherwise keep handing actors to each other.
   */
  private @Nullable ActorId after;
  /** The current batch of stopped actors, kept until it has been handed over. */
  private List<ActorId> stopped = List.of();
  private boolean done;
  private boolean foundNoRoom;

  public Handover(MemberContext member, ActorPolicy actors, PlacementContext context) {
    this.member = member;
    this.actors = actors;
    this.placer = new Placer(member, context, member::process);
    this.limit = member.clock.deadline();
    this.done = !actors.table().hasClaims();
  }

  /**
   * Advances the handover as far as possible, and returns whether the member may leave.
   *
   * @param haveAllStopped whether all actors had stopped before this call
   */
  public boolean isDone(boolean haveAllStopped) {
    while (!done && placer.isReady() && !limit.isDue()) {
      try {
        if (!placer.deliver() && !beginBatch(haveAllStopped)) {
          limit.off();
          return false;
        }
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

  /** Returns whether all actors that had stopped at the latest {@link #isDone} are handed over or given up. */
  public boolean isIdle() {
    return done || !limit.isSet();
  }

  /** Returns whether the handover has ended because every other host is at its actor limit. */
  public boolean foundNoRoom() {
    return foundNoRoom;
  }

  /** Returns whether the strategy has declined an actor, so that the primary may be unable to move it either. */
  public boolean hasDeclined() {
    return placer.hasDeclined();
  }

  /** Returns the nanoseconds until the next check. A result from the strategy triggers an earlier check. */
  public long left() {
    return done || !member.isActive() || !limit.isSet() ? Deadline.NEVER : Math.min(limit.left(), placer.left());
  }

  /** Returns false if the next batch has to wait for more actors to stop. */
  private boolean beginBatch(boolean haveAllStopped) {
    if (stopped.isEmpty()) {
      stopped = actors.takeStopped(MigrationQueue.BATCH);
    }
    if (stopped.isEmpty() && !haveAllStopped) {
      return false;
    }
    if (!limit.isSet()) {
      limit.in(member.settings.pollInterval());
    }
    ActorHost host = new ActorHost(member.self, member.process().incarnation());
    PlacementBatch batch = placer.read(view -> view.stopped((stopped.isEmpty() ? view.placedAt(host, after) : stopped)
        .stream().map(actor -> new MigrationCandidate(actor, host)).toList()));
    if (batch.loads().isEmpty()) {
      // The last host does not ask the strategy, which might start another while the whole cluster shuts down.
      done = true;
    } else {
      placer.begin(batch, this::handOver);
    }
    return true;
  }

  private void handOver(PlacementPlan plan) {
    if (plan.findsNoRoom()) {
      foundNoRoom = true;
      done = true;
      return;
    }
    ActorOutcome outcome = placer.commit(plan, HandOverActors.class);
    if (outcome instanceof ActorOutcome.Performed moved) {
      after = stopped.isEmpty() ? Collections.max(plan.batch().actors()) : after;
      stopped = List.of();
      if (!moved.placements().isEmpty()) {
        member.log.info("hands over {} actors={}", member.logId(), moved.placements().size());
        limit.in(member.settings.pollInterval());
      }
    } else if (outcome.equals(new ActorOutcome.Refused(Refusal.STORE_UNAVAILABLE))) {
      done = true;
    } else {
      // NOT_PLACED_HERE means that an earlier commit with an unknown outcome succeeded in moving some of these
      // actors. Drop the batch; the final store scan finds the remaining actors.
      stopped = outcome.equals(new ActorOutcome.Refused(Refusal.NOT_PLACED_HERE)) ? List.of() : stopped;
    }
  }
}
