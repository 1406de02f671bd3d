package dev.rollcall.protocol.schema;

import dev.rollcall.ActorHost;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Availability.State;
import dev.rollcall.store.ReadSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes take actors, from their {@link Hosting} and their {@link Availability}. All that choose a node
 * for an actor ask here. A damaged availability counts as missing. Not thread-safe; lives as long as its transaction.
 */
public final class Takers {
  private final Registry registry;
  private final Map<NodeId, Availability> stated;

  private Takers(Registry registry, Map<NodeId, Availability> stated) {
    this.registry = registry;
    this.stated = stated;
  }

  /** Reads what all nodes say. */
  public static Takers of(Registry registry) {
    registry.prefetch(reads -> declareReads(registry.keys(), reads));
    return new Takers(registry, registry.availabilities());
  }

  /** Declares what {@link #of(Registry)} and {@link #all} read. */
  public static void declareReads(Keys keys, ReadSet reads) {
    reads.range(keys.nodes());
    reads.range(keys.availabilities());
  }

  /** Reads only these nodes, for {@link #takesRunning} and {@link #isFailing}. */
  public static Takers of(Registry registry, Collection<NodeId> nodes) {
    Keys keys = registry.keys();
    registry.prefetch(reads -> nodes.forEach(node -> {
      reads.key(keys.node(node));
      reads.key(keys.availability(node));
    }));
    Map<NodeId, Availability> stated = new HashMap<>();
    nodes.forEach(node -> registry.readable(() -> registry.availability(node), Optional.<Availability>empty())
        .ifPresent(availability -> stated.put(node, availability)));
    return new Takers(registry, stated);
  }

  /**
   * Returns the nodes that take actors that run nowhere, or have to stop anyway. Failing hosts take all of them if
   * there is no other host. Members of last resort take them only if the cluster is not known to have hosts.
   */
  public List<NodeId> all() {
    List<NodeId> hosts = staying(Hosting.ANY);
    if (hosts.isEmpty()) {
      return expectsHosts() ? List.of() : staying(Hosting.LAST_RESORT);
    }
    return hosts.stream().allMatch(node -> state(node).isFailing()) ? hosts
        : hosts.stream().filter(node -> state(node) != State.FAILING).toList();
  }

  /** Returns whether an actor that runs may be stopped to move to this node. */
  public boolean takesRunning(NodeId node) {
    NodeRecord record = registry.<@Nullable NodeRecord>readable(() -> registry.record(node), null);
    return record != null && record.state() == NodeState.ACTIVE && record.hosting() == Hosting.ANY
        && (state(node) == State.OPEN || state(node) == State.TRIAL_OVERDUE || state(node) == State.STARTING);
  }

  /** Returns whether such an actor may also be stopped merely to balance the load. */
  public boolean takesForBalance(NodeId node) {
    return takesRunning(node) && state(node) != State.STARTING;
  }

  /** Returns whether this Active node fails to start actors. It then takes at most one, unless no other node does. */
  public boolean isFailing(NodeId node) {
    return state(node).isFailing();
  }

  private List<NodeId> staying(Hosting hosting) {
    return registry.active().stream()
        .filter(node -> registry.existingRecord(node).hosting() == hosting && state(node) != State.LEAVING).toList();
  }

  private State state(NodeId node) {
    Availability said = stated.get(node);
    if (said == null || said.incarnation() != registry.existingRecord(node).incarnation()) {
      return State.OPEN;
    }
    // The node withdraws its offer only when it sees the actor. Others would follow until then.
    boolean isUsed = said.state().isTrial() && registry.hasArrivals(new ActorHost(node, said.incarnation()));
    return isUsed ? State.FAILING : said.state();
  }

  /** Records of the first release do not count: they look like those of hosts even if there is no listener. */
  private boolean expectsHosts() {
    Map<NodeId, NodeRecord> records = registry.records();
    return records.values().stream().anyMatch(record -> record.hosting() == Hosting.ANY && !record.keepsClaims())
        || stated.entrySet().stream().anyMatch(said -> said.getValue().isHost() && !records.containsKey(said.getKey()));
  }
}
