package dev.rollcall.protocol.schema;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The placements of a cluster's actors, for a transaction that changes them. It updates placement, index and counters
 * together. Other transactions see the changes only after the commit. Not thread-safe.
 */
public final class WritablePlacements extends Placements {
  private final Transaction transaction;
  private final Keys allKeys;
  private final List<Change> changes = new ArrayList<>(1);
  private final SortedMap<ActorHost, Long> loadDeltas = new TreeMap<>();
  private final SortedMap<NodeId, Long> arrivedDeltas = new TreeMap<>();
  /** The load of each host on which a step of this transaction has tried to reserve capacity. */
  private final Map<ActorHost, Load> loads;

  /** A host's actor count as read by the transaction, and the net number of actors that its steps have added. */
  private record Load(long read, long added) {}

  WritablePlacements(Transaction transaction, Keys keys) {
    this(transaction, keys, new HashMap<>());
  }

  private WritablePlacements(Transaction transaction, Keys keys, Map<ActorHost, Load> loads) {
    super(transaction, keys);
    this.transaction = transaction;
    this.allKeys = keys;
    this.loads = loads;
  }

  /**
   * Returns an instance for the next step in the same transaction. It shares this instance's capacity reservations, but
   * records its own changes.
   */
  public WritablePlacements forNextStep() {
    return new WritablePlacements(transaction, allKeys, loads);
  }

  /** Places an actor on the process that is activating it, with an epoch above all of the actor's earlier epochs. */
  public void place(ActorId actor, ActorHost host) {
    put(actor, latest(actor).placedAt(host), false);
  }

  /**
   * Returns the actor's placement. If it has none, returns a placement without a host, whose epoch is the highest of
   * any deleted placement. TLA+: {@code Latest}.
   */
  private PlacementRecord latest(ActorId actor) {
    PlacementRecord latest = placement(actor);
    return latest.equals(PlacementRecord.NONE) ? new PlacementRecord(epochFloor(), Optional.empty()) : latest;
  }

  /** Like {@link #place}, but also adds the actor to the new host's list of incoming actors, to notify that host. */
  public void move(ActorId actor, ActorHost to) {
    placement(actor).host().ifPresent(from -> transaction.clear(keys().arrival(from, actor)));
    put(actor, latest(actor).placedAt(to), true);
    transaction.set(keys().arrival(to, actor), Bytes.EMPTY);
    arrivedDeltas.merge(to.node(), 1L, Long::sum);
  }

  /**
   * Reserves capacity on a host, and returns false if the host is full. After a successful reservation, the transaction
   * commits only if concurrent reservations have left enough capacity.
   *
   * <p>A read conflict on the load counter would let every activation and deactivation abort the transaction. Instead,
   * each transaction declares an upper bound on the host's resulting load, by adding a write conflict on a key that
   * encodes the bound. It also adds a read conflict on the keys of all bounds that would leave no room for its actors
   * within its own bound. So if it commits, the preceding reservation was either included in the load that it read, or
   * left enough room.
   *
   * @param more how many actors this step adds, at least 1
   * @param hasPriority whether to declare the host's actor limit as the bound, instead of the resulting load. Few
   *     concurrent commits can then abort this transaction, and its own commit aborts all reservations in flight
   */
  public boolean reserve(ActorHost host, long more, long limit, boolean hasPriority) {
    Load load =
        loads.computeIfAbsent(host, any -> new Load(new Placements(transaction.snapshot(), allKeys).load(host), 0));
    long added = load.added + more;
    if (load.read + added > limit) {
      return false;
    }
    long bound = hasPriority ? limit : load.read + added;
    long maxOtherBound = bound - Math.max(added, more);
    transaction.addReadConflict(
        new KeyRange(boundKey(host, maxOtherBound + 1), boundKey(host, Long.MAX_VALUE).successor()));
    transaction.addWriteConflict(boundKey(host, bound));
    return true;
  }

  private Bytes boundKey(ActorHost host, long bound) {
    return keys().host(host).concat(Bytes.bigEndian(bound));
  }

  /** Records that the process has activated an actor that was moved to it. */
  public void arrive(ActorId actor, ActorHost host) {
    transaction.clear(keys().arrival(host, actor));
    record(new Change.OfPlacement(actor, placement(actor), false));
  }

  /**
   * Removes the host of an actor.
   *
   * @param millis the wall-clock time in milliseconds since 1970; only affects how long the placement is retained
   */
  public void vacate(ActorId actor, long millis) {
    put(actor, placement(actor).vacated(), false);
    transaction.set(keys().vacated(millis, actor), Bytes.EMPTY);
    if (keys().areOfElections()) {
      transaction.add(keys().vacancies(), 1);
      transaction.add(keys().vacancies(ActorKeys.groupOf(actor)), 1);
    }
  }

  /** Deletes the placements of actors without a host, and updates the stored highest epoch of any deleted placement. */
  public void forget(List<ActorId> actors) {
    long before = epochFloor();
    long floor = actors.stream().mapToLong(actor -> placement(actor).epoch()).reduce(before, Math::max);
    if (floor > before) {
      transaction.set(keys().epochFloor(), StoredNumber.encode(floor));
    }
    for (ActorId actor : actors) {
      transaction.clear(keys().placement(actor));
      changed(actor, PlacementRecord.NONE);
      record(new Change.OfForgotten(actor, floor));
    }
  }

  /** Releases an actor so that it is migrated although its host remains a member. */
  public void release(ActorId actor) {
    put(actor, placement(actor).released(), false);
  }

  private void put(ActorId actor, PlacementRecord next, boolean arriving) {
    placement(actor).host().ifPresent(from -> {
      transaction.clear(keys().placed(from, actor));
      loadDeltas.merge(from, -1L, Long::sum);
    });
    next.host().ifPresent(to -> {
      transaction.set(keys().placed(to, actor), Bytes.EMPTY);
      loadDeltas.merge(to, 1L, Long::sum);
    });
    transaction.set(keys().placement(actor), next.encode());
    changed(actor, next);
    record(new Change.OfPlacement(actor, next, arriving));
  }

  private void record(Change change) {
    changes.add(keys().areOfElections() ? new Change.OfElection(change) : change);
  }

  /**
   * Applies the accumulated changes to the hosts' actor counters, one write each. Call this once, before the commit.
   */
  public void count() {
    loadDeltas.forEach((host, delta) -> {
      transaction.add(keys().host(host), delta);
      loads.computeIfPresent(host, (any, load) -> new Load(load.read, load.added + delta));
    });
    arrivedDeltas.forEach((node, delta) -> transaction.add(keys().arrived(node), delta));
  }

  /** Deletes the load counter of a process that has no actors. */
  public void forget(ActorHost host) {
    transaction.clear(keys().host(host));
  }

  /** Returns the changes in write order. Index entries and counters are omitted, because they can be derived. */
  public List<Change> changes() {
    return Collections.unmodifiableList(changes);
  }
}
