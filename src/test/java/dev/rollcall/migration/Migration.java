package dev.rollcall.migration;

import dev.rollcall.LeastLoaded;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import java.util.Map;

/** Drives a migration queue as the primary does: reads a batch, chooses targets and moves the actors. */
public final class Migration {
  private Migration() {}

  public static MigrationQueue queue(NodeContext context, int batch) {
    return new MigrationQueue(context, new MigrateActors(), batch, damage -> {});
  }

  /** Migrates one batch to the least loaded nodes. */
  public static MigrationProgress step(MigrationQueue queue, ProcessState process) {
    return step(queue, new LeastLoaded(), process);
  }

  static MigrationProgress step(MigrationQueue queue, PlacementStrategy strategy, ProcessState process) {
    DueActors due = queue.read(true);
    return queue.move(process, due,
        due.candidates().isEmpty() ? Map.of() : strategy.chooseAmong(due.candidates(), due.loads().values()));
  }
}
