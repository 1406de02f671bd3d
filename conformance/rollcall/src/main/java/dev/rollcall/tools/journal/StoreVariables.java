package dev.rollcall.tools.journal;

import dev.rollcall.ActorHost;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.PrimaryRecord.Holder;
import dev.rollcall.protocol.schema.Suspicion;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reconstructs the stored variables of {@code ClusterMembership} from a journal's events. Not thread-safe. */
public final class StoreVariables {
  /** TLA+ {@code None}: the absence of a node or process. */
  static final Value NONE = Value.of("None");

  private static final Set<NodeState> ALIVE = Set.of(NodeState.JOINING, NodeState.ACTIVE, NodeState.LEAVING);
  private static final Set<NodeState> VOTERS = Set.of(NodeState.JOINING, NodeState.ACTIVE);

  private final Set<NodeId> nodes = new TreeSet<>();
  private final Map<NodeId, NodeRecord> records = new HashMap<>();
  private final Map<NodeId, Heartbeat> heartbeats = new HashMap<>();
  private final Map<NodeId, Map<NodeId, Suspicion>> suspicions = new HashMap<>();
  private final Map<Long, NodeId> joined = new HashMap<>();
  private long latestIncarnation;
  private final long latestAtStart;
  private PrimaryRecord primary = PrimaryRecord.NONE;
  private final ActorVariables actors = new ActorVariables();
  private final ActorVariables elections = new ActorVariables();

  /** The current value of each TLA+ variable. A value is recomputed only when the data that it depends on changes. */
  private final Map<String, Value> variables = new TreeMap<>();

  /** @param start the store's contents before the first event */
  public StoreVariables(Collection<NodeId> nodes, JournalSnapshot start) {
    updatePrimary();
    variables.put("viewNumber", Value.of(0));
    add(nodes);
    start.changes().forEach(this::apply);
    latestIncarnation = Math.max(latestIncarnation, start.latestIncarnation());
    latestAtStart = latestIncarnation;
  }

  /** Adds nodes that no earlier event has mentioned. */
  void add(Collection<NodeId> more) {
    nodes.addAll(more);
    updateRegistry();
    updateSuspicions();
  }

  public void apply(JournalEvent event) {
    event.changes().forEach(this::apply);
  }

  private void apply(Change change) {
    if (change instanceof Change.OfRecord of) {
      of.record().ifPresentOrElse(record -> {
        records.put(of.node(), record);
        latestIncarnation = Math.max(latestIncarnation, record.incarnation());
        joined.put(record.incarnation(), of.node());
      }, () -> records.remove(of.node()));
      updateRegistry();
      updateSuspicions();
    } else if (change instanceof Change.OfHeartbeat of) {
      apply(of);
    } else if (change instanceof Change.OfSuspicion of) {
      suspicions.computeIfAbsent(of.target(), target -> new HashMap<>()).put(of.voter(), of.suspicion());
      updateSuspicions();
    } else if (change instanceof Change.OfView of) {
      variables.put("viewNumber", Value.of(of.number()));
    } else if (change instanceof Change.OfPrimary of) {
      primary = of.primary();
      updatePrimary();
    } else if (change instanceof Change.OfElection of) {
      elections.apply(of.change());
    } else {
      actors.apply(change);
    }
  }

  private void apply(Change.OfHeartbeat of) {
    of.heartbeat().ifPresentOrElse(heartbeat -> heartbeats.put(of.node(), heartbeat),
        () -> heartbeats.remove(of.node()));
    if (suspicions.containsKey(of.node())) {
      if (of.heartbeat().isEmpty()) {
        suspicions.remove(of.node());
      }
      updateSuspicions();
    }
  }

  private void updateRegistry() {
    variables.put("registry", byNode(node -> Value.of(state(node).specName())));
  }

  private void updateSuspicions() {
    variables.put("suspicions", byNode(this::voters));
  }

  private void updatePrimary() {
    variables.put("term", Value.of(primary.term()));
    variables.put("primary", primary.holder().map(holder -> Value.of(holder.node().value())).orElse(NONE));
  }

  /** Returns the nodes that a change mentions. */
  static List<NodeId> nodes(Change any) {
    Change change = ActorVariables.ofActor(any);
    if (change instanceof Change.OfRecord of) {
      return List.of(of.node());
    } else if (change instanceof Change.OfHeartbeat of) {
      return List.of(of.node());
    } else if (change instanceof Change.OfSuspicion of) {
      return List.of(of.target(), of.voter());
    } else if (change instanceof Change.OfPlacement of) {
      return of.placement().host().stream().map(ActorHost::node).toList();
    }
    return change instanceof Change.OfPrimary of ? of.primary().holder().stream().map(Holder::node).toList()
        : List.of();
  }

  /** Returns a live view of the variables, by name. */
  public Map<String, Value> variables() {
    return variables;
  }

  /** Returns the incarnation in the node's record, or 0 if the node has no record. */
  public long incarnation(NodeId node) {
    return records.containsKey(node) ? records.get(node).incarnation() : 0;
  }

  Optional<NodeRecord> record(NodeId node) {
    return Optional.ofNullable(records.get(node));
  }

  Optional<Heartbeat> heartbeat(NodeId node) {
    return Optional.ofNullable(heartbeats.get(node));
  }

  ActorVariables actors() {
    return actors;
  }

  /** Returns the election variables if the event changes an election, and the actor variables otherwise. */
  ActorVariables actorsOrElections(JournalEvent event) {
    return event.changes().stream().anyMatch(Change.OfElection.class::isInstance) ? elections : actors;
  }

  boolean isActive(ActorHost process) {
    return state(process.node()) == NodeState.ACTIVE && incarnation(process.node()) == process.incarnation();
  }

  PrimaryRecord primary() {
    return primary;
  }

  /** Returns the highest incarnation assigned so far, or 0 before the first join. */
  long latestIncarnation() {
    return latestIncarnation;
  }

  /**
   * Returns whether the node may have had this incarnation. An unknown incarnation that predates the initial snapshot
   * may have belonged to any node.
   */
  boolean mayHaveJoined(NodeId node, long incarnation) {
    return joined.containsKey(incarnation) ? node.equals(joined.get(incarnation)) : incarnation <= latestAtStart;
  }

  /** Finds a live node without a heartbeat, or a non-live node with one. */
  Optional<NodeId> withWrongHeartbeat() {
    return nodes.stream().filter(node -> ALIVE.contains(state(node)) != heartbeats.containsKey(node)).findFirst();
  }

  private NodeState state(NodeId node) {
    return records.containsKey(node) ? records.get(node).state() : NodeState.LEFT;
  }

  private Value voters(NodeId target) {
    return Value.setOf(suspicions.getOrDefault(target, Map.of()).entrySet().stream()
        .filter(vote -> vote.getValue().seen().equals(heartbeats.get(target)))
        .filter(vote -> VOTERS.contains(state(vote.getKey()))
            && incarnation(vote.getKey()) == vote.getValue().voterIncarnation())
        .map(vote -> Value.of(vote.getKey().value())).toList());
  }

  /** Returns a TLA+ function whose domain is all nodes. */
  Value byNode(Function<NodeId, Value> value) {
    return Value.recOf(nodes.stream().collect(Collectors.toMap(NodeId::value, value)));
  }
}
