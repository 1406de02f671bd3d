package dev.rollcall.tools.simulate;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The members of one cluster in virtual time, and what stands between them. Not thread-safe. */
public final class Fleet {
  /** The name of the cluster in the store. */
  public static final String CLUSTER = "fleet";

  static final String ACTOR_STOPPED = "not every placed actor runs";
  private static final Duration STEP = Duration.ofMillis(10);

  private final VirtualTime time;
  private final Keys keys = new Keys(CLUSTER);
  private final MemoryStore store;
  private final Store way;
  private final MembershipConfig config;
  private final MemberSettings settings;
  private final Listener listener;
  private final SplittableRandom random;
  private final List<FleetMember> members = new ArrayList<>();
  private final List<FleetMember> membersForAll = Collections.unmodifiableList(members);
  private final Map<NodeId, FleetMember> byNode = new HashMap<>();
  /** Since when each of these is cut. */
  private final Map<Link, Long> cut = new HashMap<>();
  private final Map<FleetMember, SimulatedProbes> probes = new HashMap<>();
  private final FleetElections elections = new FleetElections(this);
  private final List<Runnable> afterEachRun = new ArrayList<>();
  private final Map<ScheduledAction, Long> struck = new EnumMap<>(ScheduledAction.class);
  private BiConsumer<FleetMember, String> afterEachStep = (member, action) -> {};
  private MemberMetrics metrics = MemberMetrics.NONE;
  private Journal journal = Journal.OFF;
  private BiFunction<NodeId, Duration, MemberBuild> builds = (node, time) -> MemberActions.STANDARD;
  private Optional<FleetApplications> applications = Optional.empty();
  private boolean probing = true;
  private boolean keepsWatches;

  /**
   * Returns an empty embedded store for members in virtual time: that passes between transactions, so none grows old.
   */
  public static MemoryStore newStore() {
    return new MemoryStore(MemorySnapshot.EMPTY, () -> 0);
  }

  /** Members that reach their store without trouble. */
  public Fleet(MemoryStore store, MembershipConfig config, MemberSettings settings, Listener listener, long seed) {
    this(store, UnaryOperator.identity(), config, settings, listener, seed);
  }

  /**
   * Members with trouble on the way to their store.
   *
   * @param store what all members share
   * @param trouble what stands between the members and the store
   * @param listener hears all members' events
   * @param seed of all that is random
   */
  public Fleet(
      MemoryStore store, UnaryOperator<Store> trouble, MembershipConfig config, MemberSettings settings,
      Listener listener, long seed) {
    this(new VirtualTime(), store, trouble.apply(store), config, settings, listener, seed);
  }

  /** Members in a time that something else uses too. */
  Fleet(
      VirtualTime time, MemoryStore store, Store way, MembershipConfig config, MemberSettings settings,
      Listener listener, long seed) {
    this.time = time;
    this.store = store;
    this.way = way;
    this.config = config;
    this.settings = settings;
    this.listener = listener;
    this.random = new SplittableRandom(seed);
  }

  /** Hears the events of members, in the order of virtual time. */
  @FunctionalInterface
  public interface Listener {
    /** Hears nothing. */
    Listener SILENT = (member, event, about) -> {};

    /**
     * @param event name of the method of {@link dev.rollcall.MembershipListener}
     * @param about the node or thing that it is about, as people read it; may be empty
     */
    void heard(FleetMember member, String event, String about);
  }

  /** The way of probes from one node to another, and of the answers back. */
  private record Link(NodeId from, NodeId to) {}

  /** Adds a node named {@code n1}, {@code n2} and so on, whose process does not run yet. */
  public FleetMember add() {
    return add(config, settings);
  }

  /** Adds a node like {@link #add()} does, with settings of its own. */
  public FleetMember add(MembershipConfig config, MemberSettings settings) {
    FleetMember member =
        new FleetMember(this, NodeId.of("n" + (members.size() + 1)), config, settings, random.split());
    members.add(member);
    byNode.put(member.node(), member);
    return member;
  }

  /**
   * Adds another process for a node whose process is paused or cut off, on another machine. From now on the node has
   * this one. The earlier one stays among the {@link #members}.
   */
  FleetMember replace(FleetMember earlier) {
    FleetMember member = new FleetMember(this, earlier.node(), config, settings, random.split());
    member.latency(earlier.latency);
    members.add(member);
    byNode.put(member.node(), member);
    return member;
  }

  /** Returns the latest process of a node; null if there is no such node. */
  FleetMember member(NodeId node) {
    return byNode.get(node);
  }

  /** Returns all of them, in the order in which they were added; not to be changed. */
  public List<FleetMember> members() {
    return membersForAll;
  }

  /** Returns the elections that members stand for. */
  public FleetElections elections() {
    return elections;
  }

  /** Gives the processes that start from now on an application, and threads. Their build must be this one. */
  void runApplications(long seed) {
    applications = Optional.of(new FleetApplications(this, seed));
  }

  Optional<FleetApplications> applications() {
    return applications;
  }

  public VirtualTime time() {
    return time;
  }

  /** Returns the member that is primary now, under a live lease. */
  public Optional<FleetMember> primary() {
    return members.stream().filter(FleetMember::isPrimary).findFirst();
  }

  /** Cuts the link between two nodes: neither answers the other's probes. */
  public void partition(FleetMember a, FleetMember b) {
    partitionOneWay(a, b);
    partitionOneWay(b, a);
  }

  /** From now on {@code from} cannot connect to {@code to}; the other way round is left as it is. */
  public void partitionOneWay(FleetMember from, FleetMember to) {
    cut.putIfAbsent(new Link(from.node(), to.node()), time.nowNanos());
  }

  public void heal(FleetMember a, FleetMember b) {
    cut.remove(new Link(a.node(), b.node()));
    cut.remove(new Link(b.node(), a.node()));
  }

  /** Returns whether neither node can connect to the other. */
  public boolean isPartitioned(FleetMember a, FleetMember b) {
    return cut.containsKey(new Link(a.node(), b.node())) && cut.containsKey(new Link(b.node(), a.node()));
  }

  /** Returns whether one of two nodes cannot connect to the other. */
  boolean isAnyWayPartitioned(FleetMember a, FleetMember b) {
    return cut.containsKey(new Link(a.node(), b.node())) || cut.containsKey(new Link(b.node(), a.node()));
  }

  /** Returns whether one of two nodes could not connect to the other for so long. */
  boolean isCutFor(NodeId a, NodeId b, Duration atLeast) {
    long since = Math.min(cut.getOrDefault(new Link(a, b), Long.MAX_VALUE),
        cut.getOrDefault(new Link(b, a), Long.MAX_VALUE));
    return since != Long.MAX_VALUE && time.nowNanos() - since >= atLeast.toNanos();
  }

  /**
   * Lets time pass until something holds.
   *
   * @return how long that took; empty if it did not come to hold in time
   */
  public Optional<Duration> passUntil(BooleanSupplier holds, Duration atMost) {
    long begun = time.nowNanos();
    while (!holds.getAsBoolean()) {
      if (time.nowNanos() - begun >= atMost.toNanos()) {
        return Optional.empty();
      }
      time.pass(STEP);
    }
    return Optional.of(Duration.ofNanos(time.nowNanos() - begun));
  }

  Keys keys() {
    return keys;
  }

  MemoryStore store() {
    return store;
  }

  /** Returns the store as members reach it. */
  Store way() {
    return way;
  }

  Listener listener() {
    return listener;
  }

  /**
   * Returns what the cluster still lacks to be whole, in a few words; empty if it lacks nothing: one primary under a
   * live lease; every process that was asked to leave has left, every other one is Active under a live lease; these are
   * the view that the store and all of them have; every placed actor runs, if any of them hosts actors; and each
   * election that a member stands for has a leader.
   */
  public Optional<String> lacks() {
    List<NodeId> primaries = members.stream().filter(FleetMember::isPrimary).map(FleetMember::node).toList();
    if (primaries.size() != 1) {
      return Optional.of(primaries.isEmpty() ? "no primary" : "primaries " + primaries);
    }
    List<FleetMember> staying = members.stream().filter(member -> member.isRunning() && !member.hasLeft()).toList();
    for (FleetMember member : staying) {
      if (member.isAskedToLeave() || !member.isActive()) {
        return Optional.of(member.node() + " is " + member.driver().state()
            + (member.isAskedToLeave() ? ", asked to leave" : ""));
      }
    }
    SortedSet<NodeId> nodes = staying.stream().map(FleetMember::node).collect(Collectors.toCollection(TreeSet::new));
    SortedSet<NodeId> stored = new Registry(store.snapshot(), keys).view().members();
    if (!stored.equals(nodes)) {
      return Optional.of("the store's view is " + stored + ", but the members are " + nodes);
    }
    return staying.stream().filter(member -> !member.process().view().members().equals(stored)).findFirst()
        .map(member -> member.node() + " has " + member.process().view() + ", but the members are " + nodes)
        .or(() -> arePlacedActorsRunning() || staying.stream().noneMatch(member -> member.simulated().hostsActors())
            ? Optional.empty() : Optional.of(ACTOR_STOPPED))
        .or(elections::lacks);
  }

  /** Returns whether each actor that has a host runs, under a live lease. */
  public boolean arePlacedActorsRunning() {
    long placed = new Placements(store.snapshot(), keys).loads().values().stream().mapToLong(Long::longValue).sum();
    return placed == members.stream().mapToLong(member -> member.actors().size()).sum();
  }

  /** Returns how many nodes the store still has a heartbeat of whose processes do not run. */
  public int countDead() {
    return (int) new Registry(store.snapshot(), keys).successors(NodeId.of("n"), Integer.MAX_VALUE).keySet()
        .stream().filter(node -> !byNode.get(node).isRunning()).count();
  }

  /** Has something done whenever a member has run. */
  public void afterEachRun(Runnable action) {
    afterEachRun.add(action);
  }

  /** Has something done whenever a member has performed a step of the protocol, given by its name. */
  void afterEachStep(BiConsumer<FleetMember, String> action) {
    afterEachStep = afterEachStep.andThen(action);
  }

  void hasPerformed(FleetMember member, String action) {
    afterEachStep.accept(member, action);
  }

  void hasRun() {
    afterEachRun.forEach(Runnable::run);
  }

  /** Has the processes that start from now on measured. */
  public void measure(MemberMetrics by) {
    metrics = by;
  }

  /** Has the processes that start from now on record their steps in the store. */
  public void keep(Journal events) {
    journal = events;
  }

  /** Has the processes that start from now on take these actions, instead of what ships. */
  public void perform(MemberActions others) {
    installed((node, time) -> others);
  }

  /** Has each process that starts from now on run the build that its node has installed at the time. */
  void installed(BiFunction<NodeId, Duration, MemberBuild> nodesBuilds) {
    builds = nodesBuilds;
  }

  MemberBuild build(NodeId node) {
    return builds.apply(node, time.now());
  }

  Journal journal() {
    return journal;
  }

  /** Counts a fault that happened. */
  void struck(ScheduledAction fault) {
    struck.merge(fault, 1L, Long::sum);
  }

  /** Has faults also meet watches that are set from now on, before the fault. This takes some time. */
  void keepWatches() {
    keepsWatches = true;
  }

  boolean keepsWatches() {
    return keepsWatches;
  }

  /** Returns how often each fault happened. */
  Map<ScheduledAction, Long> struck() {
    return Collections.unmodifiableMap(struck);
  }

  /** Has the processes that start from now on send no probes: each node that is not silent counts as reached. */
  public void probeNobody() {
    probing = false;
  }

  PeerProbes probes(FleetMember member) {
    if (!probing) {
      probes.remove(member);
      return PeerProbes.NONE;
    }
    SimulatedProbes own = new SimulatedProbes(this, member.node());
    probes.put(member, own);
    return own;
  }

  MemberMetrics metrics() {
    return metrics;
  }

  /** Returns whether a probe of one node by another gets any answer. */
  boolean answers(NodeId from, NodeId to) {
    FleetMember peer = byNode.get(to);
    return !cut.containsKey(new Link(from, to)) && peer != null && peer.isRunning() && !peer.isSuspended();
  }

  /** Returns whether a process probes a node, and knows that it does not reach it. */
  boolean isUnanswered(FleetMember from, NodeId to) {
    SimulatedProbes own = probes.get(from);
    return own != null && own.answered(to).filter(answered -> !answered).isPresent();
  }

  /** Returns whether a node probes another and gets no answer. */
  boolean lacksAnswers(NodeId from, NodeId to) {
    SimulatedProbes own = probes.get(byNode.get(from));
    return own != null && own.lacksAnswers(to);
  }

  @Override
  public String toString() {
    return "at " + time.now() + ": " + members;
  }
}
