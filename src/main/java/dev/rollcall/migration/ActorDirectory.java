package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.Placement;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.EligibleHosts;
import dev.rollcall.protocol.schema.Keys;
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
    return read(Damage::raise, view -> view.placements.placement(actor).placement());
  }

  /**
   * Returns the placements of the given actors, omitting actors without a host.
   *
   * @param damage called for each damaged placement, which is skipped
   */
  public Map<ActorId, Placement> locate(Collection<ActorId> actors, Consumer<DamagedValueException> damage) {
    return read(damage, view -> locate(view, actors));
  }

  /**
   * Like {@link #locate(Collection, Consumer)}, but omits actors that await activation or were released for migration.
   */
  public Map<ActorId, Placement> activated(Collection<ActorId> actors, Consumer<DamagedValueException> damage) {
    return read(damage, view -> {
      Map<ActorId, Placement> found = locate(view, actors);
      view.registry.prefetch(
          reads -> found.forEach((actor, at) -> reads.key(keys.actors().arrival(at.host(), actor))));
      found.entrySet().removeIf(
          at -> at.getValue().host().isReleased() || view.placements.isArriving(at.getValue().host(), at.getKey()));
      return found;
    });
  }

  private static Map<ActorId, Placement> locate(PlacementView view, Collection<ActorId> actors) {
    Map<ActorId, Placement> found = new TreeMap<>();
    view.placements(actors).forEach((actor, record) -> record.placement().ifPresent(at -> found.put(actor, at)));
    return found;
  }

  /** Returns how many actors are placed at a process. A leaving node has drained when this is 0. */
  public long load(ActorHost host) {
    return read(Damage::raise, view -> view.placements.load(host));
  }

  /**
   * Returns whether a running actor may be moved to this node on request.
   *
   * @param damage called for each key that cannot be read
   */
  public boolean acceptsRunning(NodeId node, Consumer<DamagedValueException> damage) {
    return read(damage, view -> EligibleHosts.of(view.registry, List.of(node)).acceptsRunning(node));
  }

  /**
   * Returns the loads of all nodes that are eligible as rebalancing targets.
   *
   * @param damage called for each damaged key, which is skipped
   */
  public SortedMap<NodeId, NodeLoad> loads(Consumer<DamagedValueException> damage) {
    return read(damage, PlacementView::hostsForRunning);
  }

  /** Reads as a process that monitors no heartbeats, and so suspects only the nodes that have failure votes. */
  private <T> T read(Consumer<DamagedValueException> damage, Function<PlacementView, T> answer) {
    try (Transaction transaction = store.begin(timeout)) {
      return answer.apply(new PlacementView(transaction.snapshot(), keys, ProcessState.NEW, damage));
    }
  }
}
