package dev.rollcall.tools.journal;

import dev.rollcall.ActorHost;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.EntryKind;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.PrimaryRecord.Holder;
import dev.rollcall.protocol.schema.Suspicion;
import dev.rollcall.tools.membership.Projection;
import dev.rollcall.tools.membership.StoredState;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reconstructs the stored variables of {@code ClusterMembership} from a journal's events. Not thread-safe. */
public final class StoreVariables implements StoredState {
  /** TLA+ {@code None}: the absence of a node or process. */
  static final Value NONE = Value.of("None");

  private static final Set<NodeState> ALIVE = Set.of(NodeState.JOINING, NodeState.ACTIVE, NodeState.LEAVING);
  private static final Set<NodeState> VOTERS = Set.of(NodeState.JOINING, NodeState.ACTIVE);

  private final Set<NodeId> nodes = new TreeSet<>();
  private final Map<NodeId, NodeRecord> records = new HashMap<>();
  private final Map<NodeId, Heartbeat> heartbeats = new HashMap<>();
  private final Map<NodeId, Map<NodeId, Suspicion>> suspicions = new HashMap<>();
  private final Map<EntryKey, Change.OfEntry<?>> entries = new HashMap<>();
  private final Map<Long, NodeId> joined = new HashMap<>();
  private long latestIncarnation;
  private final long latestAtStart;
  private long viewNumber;
  private PrimaryRecord primary = PrimaryRecord.NONE;
  private final ActorVariables actors = new ActorVariables();
  private final ActorVariables elections = new ActorVariables();

  /** The TLA+ variables; null if they must be recomputed. Most events are heartbeats, which change none. */
  private Map<String, Value> variables;

  private record EntryKey(EntryKind<?> kind, List<NodeId> nodes) {}

  /** @param start the store's contents before the first event */
  public StoreVariables(Collection<NodeId> nodes, JournalSnapshot start) {
    add(nodes);
    start.changes().forEach(this::apply);
    latestIncarnation = Math.max(latestIncarnation, start.latestIncarnation());
    latestAtStart = latestIncarnation;
  }

  /** Adds nodes that no earlier event has mentioned. */
  void add(Collection<NodeId> more) {
    nodes.addAll(more);
    variables = null;
  }

  public void apply(JournalEvent event) {
    event.changes().forEach(this::apply);
  }

  private void apply(Change change) {
    switch (change) {
      case Change.OfRecord of -> {
        of.record().ifPresentOrElse(record -> {
          records.put(of.node(), record);
          latestIncarnation = Math.max(latestIncarnation, record.incarnation());
          joined.put(record.incarnation(), of.node());
        }, () -> records.remove(of.node()));
        variables = null;
      }
      case Change.OfHeartbeat of -> apply(of);
      case Change.OfSuspicion of -> {
        suspicions.computeIfAbsent(of.target(), target -> new HashMap<>()).put(of.voter(), of.suspicion());
        variables = null;
      }
      case Change.OfView of -> {
        viewNumber = of.number();
        variables = null;
      }
      case Change.OfEntry<?> of -> {
        entries.put(new EntryKey(of.kind(), of.nodes()), of);
        variables = null;
      }
      case Change.OfPrimary of -> {
        primary = of.primary();
        variables = null;
      }
      case Change.OfElection of -> elections.apply(of.change());
      case Change.OfPlacement _ -> actors.apply(change);
      case Change.OfForgotten _ -> actors.apply(change);
    }
  }

  private void apply(Change.OfHeartbeat of) {
    of.heartbeat().ifPresentOrElse(heartbeat -> heartbeats.put(of.node(), heartbeat),
        () -> heartbeats.remove(of.node()));
    if (suspicions.containsKey(of.node())) {
      if (of.heartbeat().isEmpty()) {
        suspicions.remove(of.node());
      }
      variables = null;
    }
  }

  /** Returns the nodes that a change mentions. */
  static List<NodeId> nodes(Change any) {
    Change change = ActorVariables.ofActor(any);
    return switch (change) {
      case Change.OfRecord of -> List.of(of.node());
      case Change.OfHeartbeat of -> List.of(of.node());
      case Change.OfSuspicion of -> List.of(of.target(), of.voter());
      case Change.OfEntry<?> of -> of.nodes();
      case Change.OfPlacement of -> of.placement().host().stream().map(ActorHost::node).toList();
      case Change.OfPrimary of -> of.primary().holder().stream().map(Holder::node).toList();
      default -> List.of();
    };
  }

  /** Returns the current variables, by name. */
  public Map<String, Value> variables() {
    if (variables == null) {
      variables = Projection.variablesOf(this);
    }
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

  @Override
  @SuppressWarnings("unchecked") // A change is kept under its own kind.
  public <V> Optional<V> get(EntryKind<V> kind, NodeId... key) {
    Change.OfEntry<V> latest = (Change.OfEntry<V>) entries.get(new EntryKey(kind, List.of(key)));
    return latest == null ? Optional.empty() : latest.value();
  }

  @Override
  public long viewNumber() {
    return viewNumber;
  }

  @Override
  public PrimaryRecord primary() {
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

  @Override
  public NodeState state(NodeId node) {
    return records.containsKey(node) ? records.get(node).state() : NodeState.LEFT;
  }

  @Override
  public Set<NodeId> voters(NodeId target) {
    return suspicions.getOrDefault(target, Map.of()).entrySet().stream()
        .filter(vote -> vote.getValue().seen().equals(heartbeats.get(target)))
        .filter(vote -> VOTERS.contains(state(vote.getKey()))
            && incarnation(vote.getKey()) == vote.getValue().voterIncarnation())
        .map(Map.Entry::getKey).collect(Collectors.toSet());
  }

  @Override
  public Value byNode(Function<NodeId, Value> value) {
    return Value.recOf(nodes.stream().collect(Collectors.toMap(NodeId::value, value)));
  }

  @Override
  public Value nodesWhere(Predicate<NodeId> condition) {
    return Value.setOf(nodes.stream().filter(condition).map(node -> Value.of(node.value())).toList());
  }
}
