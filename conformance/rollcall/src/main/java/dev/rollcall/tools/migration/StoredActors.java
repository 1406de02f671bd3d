package dev.rollcall.tools.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.store.Bytes;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A snapshot of the actor data in the store. Immutable.
 *
 * @param due the actors that need a new host, according to the actor indexes of inactive hosts; the primary uses the
 *     same source
 * @param arriving the actors that await activation at their hosts
 * @param disagreement how the per-host indexes and counters differ from the placement records; empty if they match
 * @param epochFloor an upper bound on the epochs of all deleted placement records
 */
record StoredActors(
    Map<ActorId, PlacementRecord> placements, Set<ActorId> due, Set<ActorId> arriving, String disagreement,
    long epochFloor) {

  PlacementRecord placement(ActorId actor) {
    return placements.get(actor);
  }

  /** Returns whether a store key holds actor or election data. */
  static boolean isActorKey(Bytes key) {
    // Match against the key's human-readable path, which shows what kind of data the key holds.
    return Keys.describe(key)
        .matches(
            "cluster/[^/]+/(elections/)?((actors|placed|hosts|arrivals|arrived|vacated|vacancies)/.*|epoch_floor|vacancies)");
  }

  /** Reads the current actor data from the given key space. */
  static StoredActors read(SimulatedCluster cluster, Keys keys, ActorConstants constants) {
    Placements reads = new Placements(cluster.stored(), keys);
    Map<ActorId, PlacementRecord> placements = new TreeMap<>();
    Set<ActorId> due = new TreeSet<>();
    Set<ActorId> arriving = new TreeSet<>();
    SortedMap<ActorHost, Set<ActorId>> expected = new TreeMap<>();
    for (ActorId actor : constants.actors()) {
      PlacementRecord placement = reads.placement(actor);
      placements.put(actor, placement);
      placement.host().ifPresent(host -> {
        expected.computeIfAbsent(host, h -> new TreeSet<>()).add(actor);
        if (reads.isArriving(host, actor)) {
          arriving.add(actor);
        }
      });
    }
    SortedMap<ActorHost, Set<ActorId>> indexed = indexed(reads, constants.actors().size());
    indexed.forEach((host, actors) -> {
      if (!cluster.registry().isActive(host)) {
        due.addAll(actors);
      }
    });
    return new StoredActors(placements, due, arriving,
        indexed.equals(expected) ? "" : "the index has " + indexed + ", but the placements are " + expected,
        reads.epochFloor());
  }

  /** Returns the indexed actors of each non-empty host. Throws if a host's actor counter does not match its index. */
  private static SortedMap<ActorHost, Set<ActorId>> indexed(Placements reads, int maxActors) {
    SortedMap<ActorHost, Set<ActorId>> indexed = new TreeMap<>();
    reads.loads().forEach((host, count) -> {
      Set<ActorId> actors = new TreeSet<>(reads.placedAt(host, null, maxActors + 1));
      if (count != actors.size()) {
        throw new IllegalStateException(
            count + " actors are counted at " + host + ", and " + actors + " are placed there");
      }
      if (count > 0) {
        indexed.put(host, actors);
      }
    });
    return indexed;
  }
}
