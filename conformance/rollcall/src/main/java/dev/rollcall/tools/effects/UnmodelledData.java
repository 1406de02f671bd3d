package dev.rollcall.tools.effects;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates sample store entries, one for each kind of data that the model never writes. Exploration starts with these
 * entries in the store, so that a mutant has something to delete. {@code StoreRules} or {@code LayerRule} must then
 * detect the deletion.
 */
public final class UnmodelledData {
  private static final ActorHost OUTSIDER = new ActorHost(NodeId.of("outsider"), 2);
  /** Cached by cluster and layer, because a suite of traces starts thousands of equal systems. */
  private static final Map<List<?>, MemorySnapshot> CACHE = new ConcurrentHashMap<>();

  private UnmodelledData() {}

  /** @param modelled the highest layer that the model writes to */
  public static MemorySnapshot of(Keys cluster, Layer modelled) {
    return CACHE.computeIfAbsent(List.of(cluster.journal(), modelled), _ -> create(cluster, modelled));
  }

  private static MemorySnapshot create(Keys cluster, Layer modelled) {
    MemoryStore store = MemoryStore.withoutLimits();
    store.run(transaction -> {
      WritableRegistry registry = Registry.writable(transaction, cluster);
      registry.countFailure(OUTSIDER.node(), 0, 0);
      Kinds.EVICTION.put(registry, OUTSIDER.incarnation(), OUTSIDER.node());
      transaction.set(cluster.journal(), Bytes.EMPTY);
      if (modelled != Layer.ACTORS) {
        place(transaction, cluster);
      }
      if (modelled != Layer.ELECTIONS) {
        place(transaction, cluster.elections());
      }
    });
    return store.snapshot();
  }

  private static void place(Transaction transaction, Keys keys) {
    WritablePlacements placements = Placements.writable(transaction, keys);
    ActorId forgotten = ActorId.of("forgotten");
    placements.place(forgotten, OUTSIDER);
    placements.vacate(forgotten, 0);
    placements.forget(List.of(forgotten));
    if (keys.actors().areOfElections()) {
      placements.place(ActorId.of("placed"), OUTSIDER);
    } else {
      placements.move(ActorId.of("placed"), OUTSIDER);
    }
    placements.count();
  }
}
