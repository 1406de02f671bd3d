package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.DamagedValueException;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Deletes a departed process's load counter once the process has no actors. Otherwise the counters would accumulate.
 * Stateless.
 *
 * <p>TLA+: none; the counters are not modelled.
 */
public final class DepartedHosts {
  private DepartedHosts() {}

  /**
   * Deletes one batch of load counters. A counter is deleted if its process has departed and has no actors.
   *
   * @param damage called for each damaged key, which is skipped
   * @return the departed processes that still have actors
   */
  public static List<ActorHost> forget(NodeContext context, Consumer<DamagedValueException> damage) {
    List<ActorHost> empty = new ArrayList<>();
    List<ActorHost> others = new ArrayList<>();
    try (Transaction transaction = context.begin()) {
      Registry registry = new Registry(transaction.snapshot(), context.keys(), damage);
      Placements placements = new Placements(transaction.snapshot(), context.keys(), damage);
      transaction
          .prefetch(reads -> Stream.of(context.keys().actors().hosts(), context.keys().nodes()).forEach(reads::range));
      List<ActorHost> gone = placements.loads().keySet().stream()
          .filter(host -> !registry.readable(() -> registry.isActive(host), true)).toList();
      transaction.prefetch(reads -> gone.forEach(host -> placements.declarePlacedAt(host, null, 1, reads)));
      gone.forEach(host -> (placements.placedAt(host, null, 1).isEmpty() ? empty : others).add(host));
    }
    forget(context, empty.subList(0, Math.min(MigrationQueue.BATCH, empty.size())));
    return others;
  }

  /**
   * Deletes the load counters of the given processes, whatever their values. The transaction rechecks that each process
   * has departed and has no actors, so it conflicts with a concurrent placement. After a conflict, the counters remain
   * for the next cleanup.
   */
  static void forget(NodeContext context, List<ActorHost> empty) {
    if (empty.isEmpty()) {
      return;
    }
    try (Transaction transaction = context.begin()) {
      Registry registry = new Registry(transaction, context.keys());
      WritablePlacements placements = Placements.writable(transaction, context.keys());
      transaction.prefetch(reads -> empty.forEach(host -> {
        reads.key(context.keys().node(host.node()));
        placements.declarePlacedAt(host, null, 1, reads);
      }));
      empty.stream().filter(host -> !registry.isActive(host) && placements.placedAt(host, null, 1).isEmpty())
          .forEach(placements::forget);
      transaction.tryCommit();
    }
  }
}
