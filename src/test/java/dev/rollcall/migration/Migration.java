package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.LeastLoaded;
import dev.rollcall.Placement;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Drives a migration queue as the primary does: reads a batch, chooses targets and moves the actors. */
public final class Migration {
  private final NodeContext context;
  private final PlacementStrategy strategy;
  private final MigrationQueue queue;

  /** Migrates to the least loaded nodes. */
  public Migration(NodeContext context, int batch) {
    this(context, new LeastLoaded(), batch);
  }

  Migration(NodeContext context, PlacementStrategy strategy, int batch) {
    this.context = context;
    this.strategy = strategy;
    this.queue = new MigrationQueue(context, batch, damage -> {});
  }

  DueActors read(ProcessState process) {
    return queue.read(process, true);
  }

  public Progress step(ProcessState process) {
    DueActors due = read(process);
    PlacementBatch batch = due.batch();
    PlacementPlan plan = batch.candidates().isEmpty() ? PlacementPlan.none(batch)
        : PlacementPlan.choose(strategy, batch, thrown -> {
          throw new AssertionError(thrown);
        }, () -> false, all -> List.of());
    try {
      ActorOutcome outcome = plan.commit(context, process, new MigrateActors());
      queue.committed(due, outcome);
      return new Progress(due, plan, outcome);
    } catch (DamagedValueException e) {
      queue.foundDamage();
      throw e;
    }
  }

  /** The result of one batch. */
  public record Progress(DueActors due, PlacementPlan plan, ActorOutcome outcome) {
    public Map<ActorId, Placement> moved() {
      Map<ActorId, Placement> moved = new TreeMap<>();
      if (outcome instanceof ActorOutcome.Performed performed) {
        performed.placements().keySet().forEach(actor -> moved.put(actor, performed.placement(actor)));
      }
      return moved;
    }

    /** Returns why each of the other actors was not moved. */
    Map<ActorId, String> stayed() {
      Map<ActorId, String> stayed = new TreeMap<>();
      due.batch().actors().forEach(actor -> stayed.put(actor, plan.whyNotMoved(actor, outcome)));
      stayed.keySet().removeAll(moved().keySet());
      due.damaged().forEach((candidate, why) -> stayed.put(candidate.actor(), why));
      return stayed;
    }

    public Optional<Refusal> refusal() {
      return outcome instanceof ActorOutcome.Refused refused ? Optional.of(refused.reason()) : Optional.empty();
    }

    long left() {
      return due.count() - moved().size();
    }

    public boolean isDone() {
      return left() == 0;
    }
  }
}
