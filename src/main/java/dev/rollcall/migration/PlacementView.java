package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Reads;
import dev.rollcall.protocol.schema.EligibleHosts;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the input of a placement without conflicts, and skips damaged keys. Not thread-safe; scoped to one transaction.
 *
 * <p>A host is <em>eligible</em> if it {@linkplain EligibleHosts accepts the actor}, its load is readable, and it is
 * not suspected. It is suspected if it has a valid failure vote, or if this process has seen its heartbeats time out.
 * If all hosts are suspected, an actor stays with its Active host. If it has none, it goes to a suspected one.
 */
public final class PlacementView {
  final Keys keys;
  final Registry registry;
  final Placements placements;
  final Consumer<DamagedValueException> damage;
  private final ProcessState process;

  PlacementView(ReadView reads, Keys keys, ProcessState process, Consumer<DamagedValueException> damage) {
    this.keys = keys;
    this.registry = new Registry(reads, keys, damage);
    this.placements = new Placements(reads, keys, damage);
    this.damage = damage;
    this.process = process;
  }

  /** @param damage called for each damaged key */
  public static <T> T read(NodeContext context, ProcessState process, Consumer<DamagedValueException> damage,
      Function<PlacementView, T> reader) {
    try (Transaction transaction = context.begin()) {
      return reader.apply(new PlacementView(transaction.snapshot(), context.keys(), process, damage));
    }
  }

  /** Returns the actors' placements, except damaged ones. In a small cluster, the same round trip reads the hosts. */
  public Map<ActorId, PlacementRecord> placements(Collection<ActorId> actors) {
    if (Reads.isSmallCluster(process)) {
      registry.prefetch(reads -> {
        declareHosts(reads);
        actors.forEach(actor -> reads.key(keys.actors().placement(actor)));
      });
    }
    placements.read(actors);
    Map<ActorId, PlacementRecord> found = new TreeMap<>();
    actors.forEach(actor -> found.computeIfAbsent(actor,
        _ -> registry.<@Nullable PlacementRecord>readable(() -> placements.placement(actor), null)));
    return found;
  }

  /** Returns why one of the {@link #placements} was left out; empty if it was not. */
  public Optional<DamagedValueException> damageOf(ActorId actor) {
    try {
      placements.placement(actor);
      return Optional.empty();
    } catch (DamagedValueException e) {
      return Optional.of(e);
    }
  }

  /** Returns a batch of the process's actors, starting after the given one, or at the first if that is null. */
  public List<ActorId> placedAt(ActorHost host, @Nullable ActorId after) {
    return placements.placedAt(host, after, MigrationQueue.BATCH);
  }

  /** Returns a batch of actors that do not run, with their eligible hosts. The process they come from is not one. */
  public PlacementBatch stopped(List<MigrationCandidate> candidates) {
    if (candidates.isEmpty()) {
      return PlacementBatch.EMPTY;
    }
    registry.prefetch(this::declareHosts);
    EligibleHosts eligible = EligibleHosts.of(registry);
    Set<ActorHost> sources = Set.copyOf(candidates.stream().map(MigrationCandidate::from).toList());
    SortedMap<NodeId, NodeLoad> all =
        loads(eligible, eligible.all().stream().filter(node -> !sources.contains(host(node))).toList(), allCounters());
    SortedMap<NodeId, NodeLoad> unsuspected = withoutSuspects(all);
    boolean mayStay = sources.stream().anyMatch(source -> registry.readable(() -> registry.isActive(source), false));
    return new PlacementBatch(candidates, unsuspected.isEmpty() && !mayStay ? all : unsuspected);
  }

  /** Returns the eligible hosts for running actors that would move only to balance load. */
  public SortedMap<NodeId, NodeLoad> hostsForRunning() {
    registry.prefetch(this::declareHosts);
    EligibleHosts eligible = EligibleHosts.of(registry);
    return withoutSuspects(
        loads(eligible, registry.active().stream().filter(eligible::acceptsForBalance).toList(), allCounters()));
  }

  /**
   * Like {@link #hostsForRunning()}, but only among the given nodes. In a large cluster, it reads no others.
   *
   * @param onHeldBack called if a node is temporarily ineligible because its actors are starting or failing to start
   */
  public SortedMap<NodeId, NodeLoad> hostsForRunning(Collection<NodeId> sample, Runnable onHeldBack) {
    if (Reads.isSmallCluster(process)) {
      // A few range reads replace three requests per node.
      registry.prefetch(this::declareHosts);
    }
    EligibleHosts eligible = EligibleHosts.of(registry, sample);
    if (sample.stream().anyMatch(eligible::isHeldBack)) {
      onHeldBack.run();
    }
    List<NodeId> nodes = sample.stream().filter(eligible::acceptsForBalance).toList();
    registry.prefetch(reads -> {
      nodes.forEach(node -> reads.key(keys.actors().host(host(node))));
      Reads.failureVotes(reads, keys, process);
    });
    return withoutSuspects(
        loads(eligible, nodes, host -> registry.readable(() -> placements.load(host), Placements.UNKNOWN)));
  }

  /** Lists the keys to prefetch: the load counter, node record, availability and failure votes of every host. */
  void declareHosts(ReadSet reads) {
    reads.range(keys.actors().hosts());
    EligibleHosts.declareReads(keys, reads);
    Reads.failureVotes(reads, keys, process);
  }

  private ToLongFunction<ActorHost> allCounters() {
    Map<ActorHost, Long> counters = placements.loads();
    return host -> counters.getOrDefault(host, 0L);
  }

  private SortedMap<NodeId, NodeLoad> loads(
      EligibleHosts eligible, List<NodeId> nodes, ToLongFunction<ActorHost> counters) {
    SortedMap<NodeId, NodeLoad> loads = new TreeMap<>();
    for (NodeId node : nodes) {
      long load = counters.applyAsLong(host(node));
      if (load != Placements.UNKNOWN) {
        loads.put(node,
            new NodeLoad(node, load, registry.existingRecord(node).applicationTags(), eligible.isFailing(node)));
      }
    }
    return loads;
  }

  private SortedMap<NodeId, NodeLoad> withoutSuspects(SortedMap<NodeId, NodeLoad> loads) {
    Set<NodeId> silent = process.history().silent();
    SortedMap<NodeId, NodeLoad> others = new TreeMap<>(loads);
    others.keySet().removeIf(node -> silent.contains(node) || !registry.voters(node).isEmpty());
    return others;
  }

  private ActorHost host(NodeId node) {
    return new ActorHost(node, registry.existingRecord(node).incarnation());
  }
}
