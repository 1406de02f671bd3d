package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.Placement;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.EligibleHosts;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Looks up actor placements for any process that can reach the store. Each lookup is a conflict-free transaction, and
 * its result may be stale as soon as it is returned. As thread-safe as its store.
 */
public final class ActorDirectory {
  private final Store store;
  private final Keys keys;
  private final Duration timeout;

  /** @param timeout how long one call may take, at least a millisecond */
  public ActorDirectory(Store store, Keys keys, Duration timeout) {
    this.store = store;
    this.keys = keys;
    this.timeout = timeout;
  }

  /** Returns the actor's placement, or empty if it has no host. The host may have failed or left. */
  public Optional<Placement> locate(ActorId actor) {
    return read(placements -> placements.placement(actor).placement());
  }

  /**
   * Returns the placements of the given actors, omitting actors without a host.
   *
   * @param damage called for each damaged placement, which is skipped
   */
  public Map<ActorId, Placement> locate(Collection<ActorId> actors, Consumer<DamagedValueException> damage) {
    return read(placements -> locate(placements, actors, damage));
  }

  /**
   * Like {@link #locate(Collection, Consumer)}, but omits actors that await activation or were released for migration.
   */
  public Map<ActorId, Placement> activated(Collection<ActorId> actors, Consumer<DamagedValueException> damage) {
    try (Transaction transaction = store.begin(timeout)) {
      Placements placements = new Placements(transaction.snapshot(), keys);
      Map<ActorId, Placement> found = locate(placements, actors, damage);
      transaction.prefetch(reads -> found.forEach((actor, at) -> reads.key(keys.actors().arrival(at.host(), actor))));
      found.entrySet().removeIf(
          at -> at.getValue().host().isReleased() || placements.isArriving(at.getValue().host(), at.getKey()));
      return found;
    }
  }

  private static Map<ActorId, Placement> locate(
      Placements placements, Collection<ActorId> actors, Consumer<DamagedValueException> damage) {
    placements.read(actors);
    Map<ActorId, Placement> found = new TreeMap<>();
    for (ActorId actor : actors) {
      try {
        placements.placement(actor).placement().ifPresent(placement -> found.put(actor, placement));
      } catch (DamagedValueException e) {
        damage.accept(e);
      }
    }
    return found;
  }

  /** Returns how many actors are placed at a process. A leaving node has drained when this is 0. */
  public long load(ActorHost host) {
    return read(placements -> placements.load(host));
  }

  /**
   * Returns whether a running actor may be moved to this node on request.
   *
   * @param damage called for each key that cannot be read
   */
  public boolean acceptsRunning(NodeId node, Consumer<DamagedValueException> damage) {
    try (Transaction transaction = store.begin(timeout)) {
      return EligibleHosts.of(new Registry(transaction.snapshot(), keys, damage), List.of(node)).acceptsRunning(node);
    }
  }

  /**
   * Returns the loads of all nodes that are eligible as rebalancing targets.
   *
   * @param damage called for each damaged key, which is skipped
   */
  public SortedMap<NodeId, NodeLoad> loads(Consumer<DamagedValueException> damage) {
    try (Transaction transaction = store.begin(timeout)) {
      Registry registry = new Registry(transaction.snapshot(), keys, damage);
      transaction.prefetch(reads -> DueActors.declareLoads(keys, reads));
      EligibleHosts eligible = EligibleHosts.of(registry);
      return DueActors.loads(registry, new Placements(transaction.snapshot(), keys, damage).loads(), eligible,
          registry.active().stream().filter(eligible::acceptsForBalance).toList());
    }
  }

  /**
   * Returns the loads of the given nodes, omitting nodes that are not eligible as rebalancing targets.
   *
   * @param onHeldBack called if a node is temporarily ineligible because its actors are starting or failing to start
   * @param damage called for each damaged key, which is skipped
   */
  public SortedMap<NodeId, NodeLoad> loads(
      Collection<NodeId> nodes, Runnable onHeldBack, Consumer<DamagedValueException> damage) {
    try (Transaction transaction = store.begin(timeout)) {
      Registry registry = new Registry(transaction.snapshot(), keys, damage);
      EligibleHosts eligible = EligibleHosts.of(registry, nodes);
      if (nodes.stream().anyMatch(eligible::isHeldBack)) {
        onHeldBack.run();
      }
      List<ActorHost> hosts = nodes.stream().filter(eligible::acceptsForBalance)
          .map(node -> new ActorHost(node, registry.existingRecord(node).incarnation())).toList();
      transaction.prefetch(reads -> hosts.forEach(host -> reads.key(keys.actors().host(host))));
      Placements placements = new Placements(transaction.snapshot(), keys, damage);
      SortedMap<NodeId, NodeLoad> loads = new TreeMap<>();
      hosts.forEach(host -> registry.readable(() -> {
        loads.put(host.node(), new NodeLoad(host.node(), placements.load(host),
            registry.existingRecord(host.node()).applicationTags(), eligible.isFailing(host.node())));
        return true;
      }, false));
      return loads;
    }
  }

  private <T> T read(Function<Placements, T> answer) {
    try (Transaction transaction = store.begin(timeout)) {
      return answer.apply(new Placements(transaction.snapshot(), keys));
    }
  }
}
