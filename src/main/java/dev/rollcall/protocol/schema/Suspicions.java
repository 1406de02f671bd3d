package dev.rollcall.protocol.schema;

import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.ReadView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the suspicions of a {@link Registry} and determines which are valid. Not thread-safe. */
final class Suspicions {
  /** The number of node records to prefetch for {@link Registry#failureVotes}; enough for a low vote threshold. */
  private static final int FIRST_RECORDS = 16;

  private final Registry registry;
  private final ReadView reads;
  private final ReadView snapshot;
  private final Keys keys;
  /** The heartbeats of suspected nodes. Uses snapshot reads, so detecting a stale vote adds no read conflict. */
  private final NodeValueCache<Heartbeat> snapshotHeartbeats;
  private final Consumer<DamagedValueException> damage;
  private @Nullable Map<NodeId, Map<NodeId, Suspicion>> all;
  private @Nullable SortedMap<NodeId, SortedSet<NodeId>> current;

  /** @param damage called for each damaged failure vote, which is ignored */
  Suspicions(Registry registry, ReadView reads, ReadView snapshot, NodeValueCache<Heartbeat> snapshotHeartbeats,
      Consumer<DamagedValueException> damage) {
    this.registry = registry;
    this.reads = reads;
    this.snapshot = snapshot;
    this.keys = registry.keys();
    this.snapshotHeartbeats = snapshotHeartbeats;
    this.damage = damage;
  }

  /** Invalidates the caches after this transaction has changed a record, a heartbeat or a suspicion. */
  void changed() {
    all = null;
    current = null;
  }

  void changed(NodeId node, @Nullable Heartbeat heartbeat) {
    snapshotHeartbeats.changed(node, heartbeat);
  }

  /**
   * Returns whether any failure vote refers to its target's current heartbeat. Reads all failure votes, but no node
   * records.
   */
  boolean mayCount() {
    return !all().isEmpty() && all().entrySet().stream().anyMatch(
        votes -> votes.getValue().values().stream().anyMatch(suspicion -> isCurrent(votes.getKey(), suspicion.seen())));
  }

  /** Returns, for each target, the voters whose suspicion is valid. TLA+: {@code suspicions}. */
  SortedMap<NodeId, SortedSet<NodeId>> current() {
    if (current == null) {
      SortedMap<NodeId, SortedSet<NodeId>> counted = new TreeMap<>();
      all().forEach((target, votes) -> votes.forEach((voter, suspicion) -> {
        if (counts(target, voter, suspicion)) {
          counted.computeIfAbsent(target, t -> new TreeSet<>()).add(voter);
        }
      }));
      current = counted;
    }
    return current;
  }

  boolean counts(NodeId target, NodeId voter, Suspicion suspicion) {
    if (!isCurrent(target, suspicion.seen())) {
      return false;
    }
    NodeRecord record = registry.<@Nullable NodeRecord>readable(() -> registry.record(voter), null);
    return record != null && record.state().isVoter() && record.incarnation() == suspicion.voterIncarnation();
  }

  /**
   * Returns whether {@code seen} is the target's current heartbeat. A stale failure vote may stay in the store until
   * its target fails or leaves. Checking that vote with a normal read would conflict with every heartbeat of the
   * target. A snapshot read suffices to prove it stale, because heartbeat counters only increase.
   */
  private boolean isCurrent(NodeId target, Heartbeat seen) {
    return registry.readable(
        () -> seen.equals(snapshotHeartbeat(target)) && registry.heartbeat(target).filter(seen::equals).isPresent(),
        false);
  }

  /** Prefetches the heartbeats and node records needed to validate the failure votes and compute the threshold. */
  void prefetch() {
    Map<NodeId, Map<NodeId, Suspicion>> found = all();
    snapshot.prefetch(wanted -> found.forEach((target, votes) -> {
      wanted.key(keys.heartbeat(target));
      votes.keySet().forEach(voter -> wanted.key(keys.node(voter)));
      wanted.range(keys.nodes(), FIRST_RECORDS);
    }));
  }

  /** Reads the heartbeats of all suspected nodes at once, because after an outage there may be thousands. */
  private @Nullable Heartbeat snapshotHeartbeat(NodeId target) {
    if (!snapshotHeartbeats.isKnown(target)) {
      prefetch();
      List<NodeId> targets = new ArrayList<>(all().keySet());
      targets.removeIf(snapshotHeartbeats::isKnown);
      List<Bytes> wanted = targets.stream().map(keys::heartbeat).toList();
      List<@Nullable Bytes> values = snapshot.getAll(wanted);
      for (int i = 0; i < targets.size(); i++) {
        try {
          snapshotHeartbeats.changed(targets.get(i), Registry.decodeHeartbeat(wanted.get(i), values.get(i)));
        } catch (DamagedValueException e) {
          if (targets.get(i).equals(target)) {
            throw e;
          }
          registry.reportSkipped(e);
        }
      }
    }
    return snapshotHeartbeats.get(target);
  }

  /** Returns all stored suspicions by target and voter, including stale ones. */
  Map<NodeId, Map<NodeId, Suspicion>> all() {
    if (all == null) {
      Map<NodeId, Map<NodeId, Suspicion>> read = new TreeMap<>();
      Damage.readEach(reads.getRange(keys.suspicions()), entry -> {
        NodeId target = keys.targetOf(entry.key());
        NodeId voter = keys.nodeIn(keys.suspicions(target), entry.key());
        Suspicion suspicion = Suspicion.decode(entry.key(), entry.value());
        read.computeIfAbsent(target, t -> new TreeMap<>()).put(voter, suspicion);
      }, damage);
      all = read;
    }
    return all;
  }
}
