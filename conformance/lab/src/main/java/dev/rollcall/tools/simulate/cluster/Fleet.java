package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.text.Durations;
import dev.rollcall.tools.conflicts.MemberTransactions;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A simulated cluster in virtual time: its members, their store and the network between them. Not thread-safe. */
public final class Fleet {
  /** The name of the cluster in the store. */
  public static final String CLUSTER = "fleet";

  public static final String ACTOR_STOPPED = "not every placed actor runs";
  private static final Duration STEP = Duration.ofMillis(10);

  private final VirtualTime time;
  private final Keys keys = new Keys(CLUSTER);
  private final MemoryStore store;
  private final Store wrappedStore;
  private final History history;
  private final List<Violation> violations = new ArrayList<>();
  private final MembershipConfig config;
  private final MemberSettings settings;
  private final Listener listener;
  private final SplittableRandom random;
  private final List<FleetMember> members = new ArrayList<>();
  private final List<FleetMember> membersView = Collections.unmodifiableList(members);
  private final Map<NodeId, FleetMember> byNode = new HashMap<>();
  private final FleetNetwork network = new FleetNetwork(this);
  private final FleetElections elections = new FleetElections(this);
  private final WorkBudget budget = new WorkBudget(this);
  private final List<Runnable> afterEachRun = new ArrayList<>();
  private final Map<InjectedFault, Long> injectedFaults = new EnumMap<>(InjectedFault.class);
  private final Map<String, Long> performed = new HashMap<>();
  private final Set<BuilderOption> defaults = EnumSet.noneOf(BuilderOption.class);
  private BiConsumer<FleetMember, String> afterEachStep = (member, action) -> {};
  private BiConsumer<FleetMember, FaultyStore.Change> afterEachCommit = (member, change) -> {};
  private MemberMetrics metrics = MemberMetrics.NONE;
  private Optional<Duration> journalRetention = Optional.empty();
  private BiFunction<NodeId, Duration, MemberBuild> builds = (node, time) -> MemberActions.STANDARD;
  private Optional<FleetApplications> applications = Optional.empty();
  private Optional<MemberTransactions> transactionRules = Optional.empty();
  private Optional<RetryCheck> retries = Optional.empty();
  private Latency latency = Latency.NONE;
  private boolean hostsActorsEverywhere;
  private boolean observesSteps;
  private boolean tracksWatches;

  /** Returns an empty embedded store. Its clock is frozen, so transactions never expire. */
  public static MemoryStore newStore() {
    return new MemoryStore(MemorySnapshot.EMPTY, () -> 0);
  }

  /** Creates a simulated cluster without a store wrapper. */
  public Fleet(MemoryStore store, MembershipConfig config, MemberSettings settings, Listener listener, long seed) {
    this(store, UnaryOperator.identity(), config, settings, listener, seed);
  }

  /**
   * Creates a fleet whose members access the store through a wrapper.
   *
   * @param wrapper decorates the shared store, for example to inject faults
   * @param listener receives the events of all members
   * @param seed determines all random choices
   */
  public Fleet(
      MemoryStore store, UnaryOperator<Store> wrapper, MembershipConfig config, MemberSettings settings,
      Listener listener, long seed) {
    this(new VirtualTime(), store, wrapper.apply(store), config, settings, listener, seed);
  }

  /** Creates a simulated cluster that shares its virtual clock with the caller. */
  public Fleet(
      VirtualTime time, MemoryStore store, Store wrappedStore, MembershipConfig config, MemberSettings settings,
      Listener listener, long seed) {
    this.time = time;
    this.store = store;
    this.wrappedStore = wrappedStore;
    this.config = config;
    this.settings = settings;
    this.listener = listener;
    this.random = new SplittableRandom(seed);
    this.history = new History(store, keys, event -> {});
    history.onViolation((guarantee, why) -> violations.add(new Violation(time.now(), guarantee, why)));
  }

  /** Receives the events of all members, in the order of virtual time. */
  @FunctionalInterface
  public interface Listener {
    /** A listener that ignores all events. */
    Listener SILENT = (member, event, about) -> {};

    /**
     * @param event the name of the {@link dev.rollcall.MembershipListener} method
     * @param about a description of the node, view or actor concerned; may be empty
     */
    void onEvent(FleetMember member, String event, String about);
  }

  /** Adds a node without starting its process. Nodes are named {@code n1}, {@code n2} and so on. */
  public FleetMember add() {
    return add(config, settings);
  }

  /** Adds a node like {@link #add()}, but with its own settings. */
  public FleetMember add(MembershipConfig config, MemberSettings settings) {
    return add(NodeId.of("n" + (members.size() + 1)), config, settings);
  }

  public FleetMember add(NodeId node, MembershipConfig config, MemberSettings settings) {
    FleetMember member = new FleetMember(this, node, config, settings, random.split());
    members.add(member);
    byNode.put(member.node(), member);
    return member;
  }

  /**
   * Adds a second machine with the same node id, settings and latency. {@link #member} then returns the new machine,
   * and {@link #members} contains both.
   */
  public FleetMember replace(FleetMember earlier) {
    FleetMember member = add(earlier.node(), earlier.config(), earlier.settings());
    member.latency(earlier.latency());
    return member;
  }

  /** Returns the latest member with this node id, or null if there is none. */
  public FleetMember member(NodeId node) {
    return byNode.get(node);
  }

  /** Returns an unmodifiable view of all members, in the order in which they were added. */
  public List<FleetMember> members() {
    return membersView;
  }

  /** Returns the member that was added as the given one, counting from 1. */
  public FleetMember node(int number) {
    return members.get(number - 1);
  }

  /** Returns the configuration of nodes that have none of their own. */
  public MembershipConfig config() {
    return config;
  }

  /** Returns the settings of nodes that have none of their own. */
  public MemberSettings settings() {
    return settings;
  }

  /** Sets the latency between the store and all nodes, including those that are added later. */
  public void latency(Latency ofAll) {
    latency = ofAll;
    members.forEach(member -> member.latency(ofAll));
    time.allowSleep();
  }

  public Latency latency() {
    return latency;
  }

  public FleetNetwork network() {
    return network;
  }

  public FleetElections elections() {
    return elections;
  }

  /**
   * Gives each new process a simulated application, which runs on simulated threads. Only the current build
   * supports this.
   */
  public void runApplications(long seed) {
    applications = Optional.of(new FleetApplications(this, seed));
  }

  /** Makes all processes started from now on host actors, whichever application they draw. */
  public void hostActorsEverywhere() {
    hostsActorsEverywhere = true;
  }

  boolean hostsActorsEverywhere() {
    return hostsActorsEverywhere;
  }

  /** Lets processes started from now on leave the option at its default. */
  public void keepDefault(BuilderOption option) {
    defaults.add(option);
  }

  boolean keepsDefault(BuilderOption option) {
    boolean needsMetrics = observesSteps || metrics != MemberMetrics.NONE;
    return defaults.contains(option) && !(option == BuilderOption.METRICS && needsMetrics);
  }

  public Optional<FleetApplications> applications() {
    return applications;
  }

  /** Returns the judge of this cluster, to which every check reports. */
  public History history() {
    return history;
  }

  public void violated(Guarantee guarantee, String why) {
    history.require(false, guarantee, () -> why);
  }

  /** Returns the first violation of each guarantee, oldest first. */
  public List<Violation> violations() {
    return List.copyOf(violations);
  }

  /** Discards the violations so far, so that the next one of each guarantee is reported. */
  public void forgetViolations() {
    history.forgetViolations();
    violations.clear();
  }

  public VirtualTime time() {
    return time;
  }

  /** Returns the member that currently acts as primary with a valid lease. */
  public Optional<FleetMember> primary() {
    return members.stream().filter(FleetMember::isPrimary).findFirst();
  }

  /** Advances virtual time by a random part of the given time, so that what follows is out of step with the timers. */
  public void passUpTo(Duration max) {
    time.pass(Duration.ofNanos(random.nextLong(max.toNanos())));
  }

  /**
   * Advances virtual time until the condition holds.
   *
   * @return the elapsed time, or empty on timeout
   */
  public Optional<Duration> passUntil(BooleanSupplier holds, Duration atMost) {
    return passUntil(holds, atMost, STEP);
  }

  /** @param step how often the condition is tested */
  Optional<Duration> passUntil(BooleanSupplier holds, Duration atMost, Duration step) {
    long begun = time.nowNanos();
    while (!holds.getAsBoolean()) {
      if (time.nowNanos() - begun >= atMost.toNanos()) {
        return Optional.empty();
      }
      time.pass(step);
    }
    return Optional.of(Duration.ofNanos(time.nowNanos() - begun));
  }

  public Keys keys() {
    return keys;
  }

  public MemoryStore store() {
    return store;
  }

  /** Returns the membership records that the store has now. */
  public Registry registry() {
    return new Registry(store.snapshot(), keys);
  }

  /** Returns the store that members use, including any wrapper. */
  Store wrappedStore() {
    return wrappedStore;
  }

  /** Checks each transaction of the processes started from now on; see {@link MemberTransactions}. */
  public void checkTransactions() {
    transactionRules = Optional.of(new MemberTransactions(keys, why -> violated(Guarantee.ONLY_ACTIONS_WRITE, why),
        why -> violated(Guarantee.READS_HAVE_CONFLICTS, why),
        why -> violated(Guarantee.ACTIONS_READ_NO_ADVICE, why)));
  }

  /** Checks the load of the processes started from now on; see {@link RetryCheck}. */
  public void checkRetries() {
    retries = Optional.of(new RetryCheck(this));
  }

  /** Announces a call of an application, or a fault. What the members try next is not a retry. */
  public void expectNewWork() {
    retries.ifPresent(RetryCheck::expectNewWork);
  }

  /** Returns the store for a new member, whose retries are counted. */
  Store metered(FleetMember member, Store to) {
    return retries.map(check -> check.metered(member, to)).orElse(to);
  }

  /** Returns the store for an operator's command on this node. It has no faults and no latency. */
  public Store storeOfOperator(NodeId node) {
    return connect(build(node), store, node);
  }

  /** Connects a build to a store. Its transactions are checked against the rules, if those are on. */
  Store connect(MemberBuild build, Store to, NodeId node) {
    return build.connect(transactionRules.map(rules -> rules.checked(to, node)).orElse(to));
  }

  Listener listener() {
    return listener;
  }

  /**
   * Returns why the cluster has not recovered yet, or empty if it has. A recovered cluster has exactly one primary. All
   * requested leaves have completed, and all other processes are Active with a valid lease. The stored view and each
   * member's view list exactly these Active members. Every election with a candidate has a leader. Every placed actor
   * runs, unless no member hosts actors.
   */
  public Optional<String> recoveryBlocker() {
    List<NodeId> primaries = members.stream().filter(FleetMember::isPrimary).map(FleetMember::node).toList();
    if (primaries.size() != 1) {
      return Optional.of(primaries.isEmpty() ? "no primary" : "primaries " + primaries);
    }
    List<FleetMember> staying = members.stream().filter(member -> member.isRunning() && !member.hasLeft()).toList();
    for (FleetMember member : staying) {
      if (member.isAskedToLeave() || !member.isActive()) {
        return Optional.of(member.node() + " is " + member.api().state()
            + (member.isAskedToLeave() ? ", asked to leave" : ""));
      }
    }
    SortedSet<NodeId> nodes = staying.stream().map(FleetMember::node).collect(Collectors.toCollection(TreeSet::new));
    SortedSet<NodeId> stored = registry().view().members();
    if (!stored.equals(nodes)) {
      return Optional.of("the store's view is " + stored + ", but the members are " + nodes);
    }
    return staying.stream().filter(member -> !member.process().view().members().equals(stored)).findFirst()
        .map(member -> member.node() + " has " + member.process().view() + ", but the members are " + nodes)
        .or(() -> arePlacedActorsRunning() || staying.stream().noneMatch(member -> member.simulated().hostsActors())
            ? Optional.empty() : Optional.of(ACTOR_STOPPED))
        .or(elections::recoveryBlocker);
  }

  public boolean hasRecovered() {
    return recoveryBlocker().isEmpty();
  }

  /** Returns whether every placed actor runs at a member with a valid lease. */
  public boolean arePlacedActorsRunning() {
    long placed = new Placements(store.snapshot(), keys).loads().values().stream().mapToLong(Long::longValue).sum();
    return placed == members.stream().mapToLong(member -> member.actors().size()).sum();
  }

  /** Returns the number of crashed nodes that still have a heartbeat in the store. */
  public int countDead() {
    return (int) registry().successors(NodeId.of("n"), Integer.MAX_VALUE).keySet()
        .stream().filter(node -> !byNode.get(node).isRunning()).count();
  }

  /** Registers an action to be called after each run of any member's event loop. */
  public void afterEachRun(Runnable action) {
    afterEachRun.add(action);
  }

  /** Registers a callback that runs after each protocol step. It receives the member and the step's name. */
  public void afterEachStep(BiConsumer<FleetMember, String> action) {
    observesSteps = true;
    afterEachStep = afterEachStep.andThen(action);
  }

  void onStep(FleetMember member, String action) {
    performed.merge(action, 1L, Long::sum);
    afterEachStep.accept(member, action);
  }

  /** Returns how often members have performed the action. Those that keep the default metrics report no step. */
  public long countPerformed(String action) {
    return performed.getOrDefault(action, 0L);
  }

  /** Registers a callback for each commit that wrote data and was confirmed. Requires {@link #trackWatches}. */
  public void afterEachCommit(BiConsumer<FleetMember, FaultyStore.Change> action) {
    afterEachCommit = afterEachCommit.andThen(action);
  }

  void onCommit(FleetMember member, FaultyStore.Change change) {
    afterEachCommit.accept(member, change);
  }

  public WorkBudget budget() {
    return budget;
  }

  public void onRun() {
    budget.spend();
    for (int i = 0; i < afterEachRun.size(); i++) {
      afterEachRun.get(i).run();
    }
  }

  /** Kills all processes without further checks, so that no thread stays asleep in virtual time. */
  public void shutDown() {
    afterEachRun.clear();
    afterEachStep = (member, action) -> {};
    members.forEach(FleetMember::crash);
    time.pass(Duration.ofMinutes(1));
  }

  /** Sets the metrics of processes started from now on. */
  public void useMetrics(MemberMetrics by) {
    metrics = by;
  }

  /** Makes processes started from now on record their steps in the journal. */
  public void keepJournal() {
    journalRetention = Optional.of(Duration.ofDays(1));
  }

  /** Replaces the standard protocol actions for processes started from now on. */
  public void useActions(MemberActions others) {
    useBuilds((node, time) -> others);
  }

  /** Sets the function that chooses which Rollcall version a new process runs, given its node and start time. */
  public void useBuilds(BiFunction<NodeId, Duration, MemberBuild> nodesBuilds) {
    builds = nodesBuilds;
  }

  public MemberBuild build(NodeId node) {
    return builds.apply(node, time.now());
  }

  Optional<Duration> journalRetention() {
    return journalRetention;
  }

  void countFault(InjectedFault fault) {
    injectedFaults.merge(fault, 1L, Long::sum);
  }

  /** Tracks all new watches, so that a fault that begins later can affect them. This slows the simulation. */
  public void trackWatches() {
    tracksWatches = true;
  }

  boolean tracksWatches() {
    return tracksWatches;
  }

  /** Returns how often each fault was injected. */
  public Map<InjectedFault, Long> injectedFaults() {
    return Collections.unmodifiableMap(injectedFaults);
  }

  MemberMetrics metrics() {
    return metrics;
  }

  @Override
  public String toString() {
    return "at " + Durations.text(time.now()) + ": " + members;
  }
}
