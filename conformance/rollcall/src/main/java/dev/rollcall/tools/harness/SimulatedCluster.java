package dev.rollcall.tools.harness;

import dev.rollcall.Fence;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.StaleFenceException;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.memory.MemorySnapshot;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The state of a cluster's processes and of their environment: clocks, network links, store connections and crashes. A
 * process's clock advances only to expire its lease or to time out another node's heartbeat. Processes are identified
 * by their index in name order, and a {@link ProcessDriver} runs their actions. Not thread-safe.
 */
public final class SimulatedCluster {
  /**
   * With these settings, a process needs only two heartbeats and two polls per failure timeout. That rate keeps its
   * lease valid and its monitoring of other nodes uninterrupted.
   */
  private static final MembershipConfig CONFIG =
      new MembershipConfig(Duration.ofSeconds(10), Duration.ofSeconds(12), 0.01, Duration.ofSeconds(12), 1, 4);

  private final ModelConstants constants;
  private final MembershipConfig config;
  private final SharedStore shared;
  private final Keys keys = new Keys("replay");
  private final List<String> names;
  private final List<NodeId> nodes;
  private AccessListener accesses = new AccessListener() {};
  /** For each process, the incarnation that an unresolved commit has stored, or 0. It is 0 between steps. */
  private final long[] pendingIncarnations;

  // These collections are copy-on-write, so snapshots can share them.
  private List<ProcessState> processes;
  private Set<Set<NodeId>> partitioned = Set.of();
  private Set<Integer> cut = Set.of();
  private List<Long> clocks;

  /** The latest snapshot, reused until the state changes. */
  private Snapshot snapshot;

  private final RecentCache<MemorySnapshot, Registry> registries =
      new RecentCache<>(stored -> new Registry(stored, keys));
  private final RecentCache<MembershipView, List<Long>> incarnations =
      new RecentCache<>(view -> view.members().stream().map(view::incarnation).toList());

  /**
   * An immutable copy of the cluster's state. Snapshots share unchanged parts, so most comparisons are by identity.
   *
   * @param clocks the clock of each process, in nanoseconds
   * @param partitioned the pairs of nodes that cannot reach each other
   * @param cut the processes that cannot reach the store
   */
  public record Snapshot(
      MemorySnapshot store, MemorySnapshot stale, List<ProcessState> processes, List<Long> clocks,
      Set<Set<NodeId>> partitioned, Set<Integer> cut) {}

  /**
   * @param incarnations the incarnations of the members in the process's view. They are listed separately, because the
   *     view's {@code equals} ignores them
   */
  private record LocalState(ProcessState memory, List<Long> incarnations, long clock, boolean isCut) {}

  /** @param shared an empty store; closed with the cluster */
  public SimulatedCluster(ModelConstants constants, SharedStore shared) {
    this.shared = shared;
    this.constants = constants;
    this.config = constants.settings(CONFIG);
    this.names = constants.nodeOf().keySet().stream().sorted().toList();
    this.nodes = names.stream().map(constants.nodeOf()::get).toList();
    this.pendingIncarnations = new long[names.size()];
    this.processes = names.stream().map(process -> ProcessState.NEW).toList();
    this.clocks = names.stream().map(process -> 0L).toList();
    this.snapshot = new Snapshot(shared.contents(), shared.stale(), processes, clocks, partitioned, cut);
  }

  /**
   * Returns a process's advertised address. In models with cloned processes it is derived from the node id, so that a
   * clone has the same address as its original.
   */
  public String address(int process) {
    return "address-of-" + (constants.clones() ? nodeOf(process).value() : names.get(process));
  }

  public void crash(int process) {
    put(process, ProcessState.NEW);
  }

  /** The guard of TLA+ {@code CloneProcess}. */
  public boolean mayClone(int original, int clone) {
    NodeId node = nodeOf(original);
    return node.equals(nodeOf(clone)) && process(original).isRunning() && !process(clone).isRunning()
        && ownerOf(node, registry().record(node)) == original;
  }

  /** Simulates booting a snapshot of the original's machine: the clone inherits its memory and its clock. */
  public void startClone(int original, int clone) {
    put(clone, process(original));
    advanceClock(clone, Duration.ofNanos(clocks.get(original) - clocks.get(clone)));
  }

  public void setCut(int process, boolean isCut) {
    accesses.onProcess(process);
    cut = with(cut, process, isCut);
  }

  public void setPartitioned(Set<NodeId> link, boolean isPartitioned) {
    accesses.onLink(link);
    partitioned = with(partitioned, link, isPartitioned);
  }

  private static <T> Set<T> with(Set<T> set, T element, boolean contained) {
    Set<T> changed = new HashSet<>(set);
    if (contained) {
      changed.add(element);
    } else {
      changed.remove(element);
    }
    return changed;
  }

  /** Advances the process's clock to the expiry of its lease. */
  public void endLease(int process) {
    advanceClock(process, Duration.ofNanos(process(process).lease().leftNanos(reading(process))));
  }

  void advanceClock(int process, Duration time) {
    accesses.onProcess(process);
    Long[] changed = clocks.toArray(new Long[0]);
    changed[process] += time.toNanos();
    clocks = List.of(changed);
  }

  /** Records the state of a process after a step, and invalidates the cached store contents. */
  void put(int process, ProcessState state) {
    shared.invalidate();
    replace(process, state);
  }

  private void replace(int process, ProcessState state) {
    accesses.onProcess(process);
    if (processes.get(process) != state) {
      ProcessState[] changed = processes.toArray(new ProcessState[0]);
      changed[process] = state;
      processes = List.of(changed);
    }
  }

  /** Evaluates a query as if the process had the given state. */
  public <T> T supposing(int process, ProcessState state, Supplier<T> query) {
    List<ProcessState> actual = processes;
    replace(process, state);
    try {
      return query.get();
    } finally {
      processes = actual;
    }
  }

  /**
   * Returns whether a probe succeeds. The network link must be up, and a running process must own the peer's membership
   * record. A process also answers while the outcome of its join is unknown. If such a process did not answer, the
   * specification would model that as a partition.
   */
  public boolean reaches(NodeId from, NodeId peer) {
    if (!from.equals(peer) && isPartitioned(Set.of(from, peer))) {
      return false;
    }
    NodeRecord record = registry().record(peer);
    for (int i = 0; record != null && i < nodes.size(); i++) {
      if (nodeOf(i).equals(peer)) {
        accesses.onProbe(i);
        if (record.incarnation() == processes.get(i).incarnation() || record.incarnation() == pendingIncarnations[i]) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean isPartitioned(Set<NodeId> link) {
    accesses.onLink(link);
    return !partitioned.isEmpty() && partitioned.contains(link);
  }

  /**
   * Runs other steps while a process waits for the outcome of a commit. {@code incarnation} is the incarnation that the
   * process has if the commit was applied.
   */
  void whileWaiting(int process, long incarnation, Runnable steps) {
    NodeRecord record = registry().record(nodeOf(process));
    pendingIncarnations[process] = record != null && record.incarnation() == incarnation ? incarnation : 0;
    try {
      steps.run();
    } finally {
      pendingIncarnations[process] = 0;
      accesses.onProcess(process); // Resolving the outcome reads the process's memory again.
    }
  }

  public long pendingIncarnation(int process) {
    return pendingIncarnations[process];
  }

  /** The guard of TLA+ {@code FindSilent}. */
  public boolean mayFindSilent(int process, NodeId target) {
    return isLeaseExpired(target) && !cut.contains(process) && isWatched(process, target)
        && registry().state(target).isAlive() && !silentTo(process).contains(target);
  }

  /** Returns whether the process may monitor the target: TLA+ {@code Watched}. */
  private boolean isWatched(int process, NodeId target) {
    boolean isOwn = nodeOf(process).equals(target);
    return process(process).isRunning()
        ? !isOwn && registry().state(nodeOf(process)).isVoter() && isLeaseLive(process) : isOwn;
  }

  private boolean isLeaseExpired(NodeId node) {
    for (int i = 0; i < names.size(); i++) {
      if (nodeOf(i).equals(node) && isLeaseLive(i)) {
        return false;
      }
    }
    return true;
  }

  public boolean isLeaseLive(int process) {
    return process(process).lease().isLive(reading(process));
  }

  /** Returns the nodes whose latest heartbeat has timed out, as seen by the process: TLA+ {@code silent}. */
  public Set<NodeId> silentTo(int process) {
    ProcessState watcher = process(process);
    return watcher.history() == HeartbeatHistory.NONE
        ? Set.of() : stillSilent(watcher.history(), watcher.silent(leaseCheckTime(process)));
  }

  /** Filters the given timed-out nodes, dropping any that have since sent a heartbeat. */
  Set<NodeId> stillSilent(HeartbeatHistory history, Set<NodeId> silent) {
    Set<NodeId> still = new TreeSet<>(silent);
    still.removeIf(node -> registry().heartbeat(node).filter(now -> history.isSilent(node, now)).isEmpty());
    return still;
  }

  /** Returns a snapshot of the cluster. The same instance is returned until the state changes. */
  public Snapshot snapshot() {
    MemorySnapshot stored = shared.contents();
    boolean isSame = snapshot.store == stored && snapshot.processes == processes && snapshot.clocks == clocks
        && snapshot.partitioned == partitioned && snapshot.cut == cut;
    snapshot = isSame ? snapshot : new Snapshot(stored, shared.stale(), processes, clocks, partitioned, cut);
    return snapshot;
  }

  public void restore(Snapshot earlier) {
    if (shared.contents() != earlier.store || shared.stale() != earlier.stale) {
      shared.restore(earlier.store, earlier.stale);
    }
    processes = earlier.processes;
    partitioned = earlier.partitioned;
    cut = earlier.cut;
    clocks = earlier.clocks;
    snapshot = earlier;
  }

  /**
   * Returns whether this state is in a fixed sample, for the steps of this process. Larger models have 1 of 64 states
   * in it. What this method reads is not recorded as an input of a step, because it must not change the outcome.
   */
  boolean isInSample(int process) {
    long hash = 31L * shared.stale().size() + process;
    for (int i = 0; i < processes.size(); i++) {
      hash = 31 * (31 * hash + processes.get(i).heartbeat()) + clocks.get(i) + processes.get(i).view().number();
    }
    return names.size() == 1 || constants.clones() || (hash * 0x9E3779B97F4A7C15L) >>> 58 == 0;
  }

  public void reportAccessesTo(AccessListener listener) {
    accesses = listener;
  }

  AccessListener accesses() {
    return accesses;
  }

  public SharedStore shared() {
    return shared;
  }

  public List<NodeId> nodes() {
    return constants.nodes();
  }

  public ModelConstants constants() {
    return constants;
  }

  MembershipConfig config() {
    return config;
  }

  public Keys keys() {
    return keys;
  }

  /** Returns the names of the processes, sorted. */
  public List<String> processNames() {
    return names;
  }

  public ProcessState process(int index) {
    accesses.onProcess(index);
    return processes.get(index);
  }

  /** Returns a process's memory, clock and connection, as a value. */
  public Object localState(int process) {
    ProcessState memory = process(process);
    return new LocalState(memory, incarnations.of(memory.view()), clocks.get(process), cut.contains(process));
  }

  /** Returns whether the fence check succeeds against the current contents of the store. */
  public boolean passes(Fence fence) {
    try {
      fence.check(stored());
      return true;
    } catch (StaleFenceException e) {
      return false;
    }
  }

  public NodeId nodeOf(int process) {
    return nodes.get(process);
  }

  /** Returns the node that takes a step, or empty for a step on a network link. */
  public Optional<NodeId> nodeOf(ActionInstance step) {
    int process = processOf(step.params());
    return process < 0 ? Optional.empty() : Optional.of(nodeOf(process));
  }

  /** Returns the process that takes a step with these parameters, or -1 for a step on a network link. */
  public int processOf(Map<String, Value> params) {
    Value name = params.getOrDefault("p", params.get("d"));
    return name == null ? -1 : names.indexOf(name.toString());
  }

  public ClockReading reading(int process) {
    accesses.onProcess(process);
    long nanos = clocks.get(process);
    return new ClockReading(nanos, Duration.ofNanos(nanos).toMillis());
  }

  /**
   * Returns the time of the process's lease check, normally the current time. If the model allows a pause after the
   * check, returns the start of the lease.
   */
  public ClockReading leaseCheckTime(int process) {
    Lease lease = process(process).lease();
    return constants.pauses() && lease.granted() ? lease.since() : reading(process);
  }

  /**
   * Returns a snapshot of the store. The same instance is returned until the store changes. A step that calls this
   * counts as reading the whole store, so it should use {@link #reads}.
   */
  public MemorySnapshot stored() {
    accesses.onRange(KeyRange.ALL);
    return shared.contents();
  }

  /** Returns the store for reads outside a transaction. During a step, they count as its inputs. */
  public ReadView reads() {
    return accesses.recorded(shared.contents());
  }

  /** Returns the store as it was before the latest write. */
  public MemorySnapshot stale() {
    return shared.stale();
  }

  public Registry registry() {
    return accesses.isRecording() ? new Registry(reads(), keys) : registries.of(shared.contents());
  }

  public Set<Set<NodeId>> partitioned() {
    return partitioned;
  }

  public Set<Integer> cut() {
    return cut;
  }

  /**
   * Returns the index of the running process that owns a node's membership record, or -1. If that process has clones,
   * the sender of the latest heartbeat is the owner. On a tie, returns the process count as a sentinel for TLA+
   * {@code Either}.
   */
  public int ownerOf(NodeId node, NodeRecord record) {
    int owner = -1;
    long latest = 0;
    for (int i = 0; record != null && i < processes.size(); i++) {
      ProcessState process = process(i);
      if (process.isRunning() && process.incarnation() == record.incarnation() && nodeOf(i).equals(node)
          && process.heartbeat() >= latest) {
        owner = process.heartbeat() == latest ? processes.size() : i;
        latest = process.heartbeat();
      }
    }
    return owner;
  }

  /** Returns whether a clone of the process has sent a later heartbeat. */
  public boolean isOutdated(int process) {
    ProcessState state = process(process);
    return constants.clones() && processes.stream()
        .anyMatch(other -> other.incarnation() == state.incarnation() && other.heartbeat() > state.heartbeat());
  }
}
