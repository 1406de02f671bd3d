package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.EligibleHosts;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A batch of actors that await migration, with the node loads needed to choose their new hosts. The batch is read in
 * one conflict-free transaction, which skips damaged entries. Immutable.
 *
 * @param candidates the actors, sorted by host and then by id. An actor comes last if it failed to start
 * @param damaged the actors that cannot be moved until their keys are repaired
 * @param isLast whether this is the last batch
 * @param count the total number of actors that await migration
 * @param loads the known loads of the eligible hosts; empty if no actor awaits migration
 * @param emptied departed processes that have no actors left
 */
public record DueActors(
    List<MigrationCandidate> candidates, List<MigrationCandidate> damaged, boolean isLast, long count,
    SortedMap<NodeId, NodeLoad> loads, List<ActorHost> emptied) {
  /** An actor sorts last if it failed to start, because a backoff may delay its migration. */
  private static final Comparator<ActorHost> HOSTS =
      Comparator.comparing(ActorHost::isReleased).thenComparing(Comparator.naturalOrder());

  static final Comparator<MigrationCandidate> ORDER =
      Comparator.comparing(MigrationCandidate::from, HOSTS).thenComparing(MigrationCandidate::actor);

  /** The result when no actor has a host. Returning it early avoids reading the node records. */
  private static final DueActors NOTHING = new DueActors(List.of(), List.of(), true, 0, new TreeMap<>(), List.of());

  public DueActors {
    candidates = List.copyOf(candidates);
    damaged = List.copyOf(damaged);
    loads = Collections.unmodifiableSortedMap(new TreeMap<>(loads));
    emptied = List.copyOf(emptied);
  }

  /** Lists the keys to prefetch: the load counter, node record and availability of every host. */
  public static void declareLoads(Keys keys, ReadSet reads) {
    reads.range(keys.actors().hosts());
    EligibleHosts.declareReads(keys, reads);
  }

  /** Returns the load of each eligible host, counting only the actors of its current incarnation. */
  static SortedMap<NodeId, NodeLoad> loads(Registry registry, SortedMap<ActorHost, Long> perHost) {
    EligibleHosts eligible = EligibleHosts.of(registry);
    return loads(registry, perHost, eligible, eligible.all());
  }

  static SortedMap<NodeId, NodeLoad> loads(
      Registry registry, SortedMap<ActorHost, Long> perHost, EligibleHosts eligible, List<NodeId> nodes) {
    SortedMap<NodeId, NodeLoad> loads = new TreeMap<>();
    for (NodeId node : nodes) {
      NodeRecord record = registry.existingRecord(node);
      long load = perHost.getOrDefault(new ActorHost(node, record.incarnation()), 0L);
      if (load != Placements.UNKNOWN) {
        loads.put(node, new NodeLoad(node, load, record.applicationTags(), eligible.isFailing(node)));
      }
    }
    return loads;
  }

  /**
   * @param after read only actors after this one; null for all
   * @param batch the maximum number of actors to read
   * @param known the actors whose placements were damaged before
   * @param expectsActors as for {@link MigrationQueue#read(boolean)}
   */
  static DueActors read(@Nullable MigrationCandidate after, int batch, Damaged known, boolean expectsActors) {
    try (Transaction transaction = known.context.begin()) {
      if (expectsActors) {
        transaction.prefetch(reads -> declareLoads(known.context.keys(), reads));
      }
      return read(transaction.snapshot(), after, batch, known);
    }
  }

  private static DueActors read(ReadView reads, @Nullable MigrationCandidate after, int batch, Damaged known) {
    Keys keys = known.context.keys();
    Registry registry = new Registry(reads, keys, known.damage);
    Placements placements = new Placements(reads, keys, known.damage);
    SortedMap<ActorHost, Long> perHost = placements.loads();
    if (perHost.isEmpty()) {
      return NOTHING;
    }
    SortedMap<ActorHost, Long> gone = gone(registry, perHost);
    List<ActorHost> emptied = new ArrayList<>();
    gone.forEach((host, count) -> {
      if (count == 0) {
        emptied.add(host);
      }
    });
    gone.values().removeIf(count -> count == 0);
    reads.prefetch(wanted -> declareCandidates(placements, gone, after, batch + 1, wanted));
    // Read one extra actor to find out whether this is the last batch.
    List<MigrationCandidate> found = candidates(placements, gone, after, batch + 1, emptied);
    List<MigrationCandidate> read = found.subList(0, Math.min(batch, found.size()));
    known.check(read, placements);
    List<MigrationCandidate> damaged = read.stream().filter(c -> known.problem(c).isPresent()).toList();
    List<MigrationCandidate> candidates = read.stream().filter(c -> known.problem(c).isEmpty()).toList();
    gone.keySet().removeAll(emptied);
    long count = gone.values().stream().mapToLong(n -> Math.max(0, n)).sum();
    return new DueActors(
        candidates, damaged, read.size() == found.size(), Math.max(count, read.size()),
        read.isEmpty() ? new TreeMap<>() : loads(registry, perHost), emptied);
  }

  /** Returns the actor counts of the processes that are no longer Active. */
  static SortedMap<ActorHost, Long> gone(Registry registry, SortedMap<ActorHost, Long> perHost) {
    SortedMap<ActorHost, Long> gone = new TreeMap<>(HOSTS);
    if (!perHost.isEmpty()) {
      registry.records();
      gone.putAll(perHost);
      gone.keySet().removeIf(host -> registry.readable(() -> registry.isActive(host), true));
    }
    return gone;
  }

  /** Returns the placement strategy's moves, but only those to nodes in {@code loads}. */
  public static SortedMap<ActorId, NodeId> moves(
      List<MigrationCandidate> candidates, SortedMap<NodeId, NodeLoad> loads, Map<ActorId, NodeId> chosen) {
    SortedMap<ActorId, NodeId> moves = new TreeMap<>();
    for (MigrationCandidate candidate : candidates) {
      NodeId node = chosen.get(candidate.actor());
      if (node != null && loads.containsKey(node)) {
        moves.put(candidate.actor(), node);
      }
    }
    return moves;
  }

  /** Returns how many actors were read, including those that cannot be moved. */
  int read() {
    return candidates.size() + damaged.size();
  }

  /** Returns whether there is nothing to do: no actor to migrate, and no unused load counter to delete. */
  public boolean isNone() {
    return read() == 0 && emptied.isEmpty();
  }

  MigrationCandidate last() {
    return Stream.of(candidates, damaged).filter(some -> !some.isEmpty()).map(some -> some.get(some.size() - 1))
        .max(ORDER).orElseThrow();
  }

  /** Lists the ranges to prefetch for {@link #candidates}. Uses the load counters to predict them. */
  private static void declareCandidates(Placements placements, SortedMap<ActorHost, Long> gone,
      @Nullable MigrationCandidate after, int batch, ReadSet reads) {
    long found = 0;
    for (Map.Entry<ActorHost, Long> host : (after == null ? gone : gone.tailMap(after.from())).entrySet()) {
      ActorId begin = after != null && after.from().equals(host.getKey()) ? after.actor() : null;
      if (found < batch) {
        placements.declarePlacedAt(host.getKey(), begin, batch, reads);
      }
      found += begin == null ? host.getValue() : 0;
    }
  }

  /** @param emptied collects departed processes that have a nonzero load counter but no actors */
  private static List<MigrationCandidate> candidates(
      Placements placements, SortedMap<ActorHost, Long> gone, @Nullable MigrationCandidate after, int batch,
      List<ActorHost> emptied) {
    List<MigrationCandidate> candidates = new ArrayList<>();
    for (ActorHost host : (after == null ? gone : gone.tailMap(after.from())).keySet()) {
      if (candidates.size() == batch) {
        break;
      }
      ActorId begin = after != null && after.from().equals(host) ? after.actor() : null;
      List<ActorId> actors = placements.placedAt(host, begin, batch - candidates.size());
      actors.forEach(actor -> candidates.add(new MigrationCandidate(actor, host)));
      if (begin == null && actors.isEmpty()) {
        emptied.add(host);
      }
    }
    return candidates;
  }

  /**
   * Tracks actors that migration must skip, because each would block its whole batch. The index lists such an actor
   * under a departed process, but its placement is damaged or names another process. Every read of the actor rechecks
   * its placement. Not thread-safe.
   */
  static final class Damaged {
    private final NodeContext context;
    private final Consumer<DamagedValueException> damage;
    private final Map<MigrationCandidate, String> problems = new TreeMap<>(ORDER);

    Damaged(NodeContext context, Consumer<DamagedValueException> damage) {
      this.context = context;
      this.damage = damage;
    }

    /** Returns why this actor cannot be moved; empty if it can. */
    Optional<String> problem(MigrationCandidate candidate) {
      return Optional.ofNullable(problems.get(candidate));
    }

    /** Rechecks the placements of the candidates that were previously found damaged. */
    void check(Collection<MigrationCandidate> candidates, Placements placements) {
      if (!problems.isEmpty()) {
        candidates.stream().filter(problems::containsKey).forEach(candidate -> examine(candidate, placements));
      }
    }

    /** Reads the placements of the given actors, and returns whether any placement is damaged. */
    boolean find(Collection<MigrationCandidate> candidates) {
      try (Transaction transaction = context.begin()) {
        Placements placements = new Placements(transaction.snapshot(), context.keys());
        placements.read(candidates.stream().map(MigrationCandidate::actor).toList());
        candidates.forEach(candidate -> examine(candidate, placements));
      }
      return candidates.stream().anyMatch(problems::containsKey);
    }

    private void examine(MigrationCandidate candidate, Placements placements) {
      Optional<DamagedValueException> found = damageOf(candidate, placements);
      found.ifPresentOrElse(e -> problems.put(candidate, e.getMessage()), () -> problems.remove(candidate));
      found.ifPresent(damage);
    }

    private Optional<DamagedValueException> damageOf(MigrationCandidate candidate, Placements placements) {
      try {
        boolean isThere = placements.placement(candidate.actor()).isAt(candidate.from())
            || !placements.isListed(candidate.from(), candidate.actor());
        return isThere ? Optional.empty() : Optional.of(Damage.of(
            context.keys().actors().placed(candidate.from(), candidate.actor()),
            candidate.actor() + " is not placed there"));
      } catch (DamagedValueException e) {
        return Optional.of(e);
      }
    }
  }
}
