package dev.rollcall.tools.timing;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.Observer;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.harness.ProcessDriver;
import dev.rollcall.tools.harness.RecentCache;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * A simulated cluster in which the implementation's steps take time. Not thread-safe.
 *
 * <p>The implementation runs a step in one call; the specification splits it into sub-steps that can interleave. The
 * call is therefore repeated for each sub-step that needs its result, with the store contents and clock readings that
 * the earlier sub-steps recorded. Only the commit sub-step writes to the real store; the others use a copy.
 */
final class TimedCluster {
  /** A store on which every transaction fails as unavailable. */
  private static final Store UNAVAILABLE = new ScriptedStore(copy(MemorySnapshot.EMPTY), number -> Fault.UNAVAILABLE);

  private final TimingConstants constants;
  private final TimingRules rules;
  private final Keys keys = new Keys("timing");
  private final MemoryStore store = copy(MemorySnapshot.EMPTY);
  private final List<NodeId> nodes;
  private final List<MembershipConfig> configs = new ArrayList<>();
  private final int[] timeouts;

  // These fields are copy-on-write, so snapshots can share them.
  private List<TimedProcess> processes;
  private TimingHistory history;

  private final RecentCache<MemorySnapshot, Registry> registries =
      new RecentCache<>(stored -> new Registry(stored, keys));

  TimedCluster(TimingConstants constants, TimingRules rules) {
    this.constants = constants;
    this.rules = rules;
    this.nodes = constants.processes().stream().map(NodeId::of).toList();
    this.history = TimingHistory.start(constants);
    this.timeouts = new int[nodes.size()];
    TimedProcess started = new TimedProcess(ProcessState.NEW, new ClockReading(0, 0), TimedStep.NOTHING);
    this.processes = Collections.nCopies(nodes.size(), started);
    for (int i = 0; i < nodes.size(); i++) {
      configs.add(constants.config(i));
      timeouts[i] = constants.timeout(i);
    }
    for (int i = 0; i < nodes.size(); i++) {
      join(i);
    }
  }

  /** Joins a process as in the specification's Init: the first bootstraps the cluster, the others are admitted. */
  private void join(int process) {
    put(process, run(new NodeJoin(), process, null, store, now(process)).process());
    if (process > 0) {
      put(process, run(new NodeJoinComplete(), process, null, store, now(process)).process());
    }
  }

  private StepOutcome run(
      ProtocolAction action, int process, NodeId target, Store reached, ClockReading... readings) {
    return action.perform(context(process, reached, readings), state(process), target);
  }

  /** Returns a process context whose clocks return the given readings in turn, and then repeat the last. */
  private NodeContext context(int process, Store reached, ClockReading... readings) {
    ScriptedClocks clocks = new ScriptedClocks(readings);
    InstantSource wallClock = () -> Instant.ofEpochMilli(rules.readsWallClock() ? clocks.shown().wallMillis() : 0);
    return new NodeContext(nodes.get(process), constants.processes().get(process), keys, reached, clocks::nanos,
        wallClock, peer -> true, configs.get(process), () -> new UUID(0, 0), Journal.OFF);
  }

  /** Returns a copy of the store with a frozen clock, because the model gives the store no clock. */
  private static MemoryStore copy(MemorySnapshot contents) {
    return new MemoryStore(contents, () -> 0);
  }

  StepResult beginHeartbeat(int process) {
    return doing(process, new TimedStep(StepKind.HEARTBEAT, -1, now(process), false, null));
  }

  StepResult commitHeartbeat(int process) {
    TimedStep step = step(process);
    MemorySnapshot before = store.snapshot();
    StepOutcome outcome = run(rules.heartbeat(), process, null, store, step.began, now(process));
    if (outcome instanceof StepOutcome.Refused refused) {
      return StepResult.refused(refused.reason().name());
    }
    history = history.renewed(process);
    return doing(process, step.reading(before));
  }

  StepResult receiveReply(int process) {
    TimedStep step = step(process);
    put(process, run(rules.heartbeat(), process, null, copy(step.store), step.began, now(process)).process());
    return doing(process, TimedStep.NOTHING);
  }

  /**
   * Simulates a lost reply to a heartbeat commit. Until the process learns the outcome, it must treat any stored
   * heartbeat of its node as possibly its own.
   */
  StepResult loseReply(int process) {
    put(process, state(process).withAnyHeartbeat());
    return doing(process, TimedStep.NOTHING);
  }

  /**
   * Begins a poll of the target's heartbeat. If the process is not allowed to monitor others, the poll ends before it
   * reads the heartbeat.
   */
  StepResult beginPoll(int process, int target) {
    ProcessState polled = poll(process, target, copy(store.snapshot()), now(process));
    if (polled.history().equals(HeartbeatHistory.NONE)) {
      put(process, polled);
      return StepResult.performed();
    }
    boolean found = polled.history().silent().contains(nodes.get(target));
    return doing(process, new TimedStep(StepKind.POLL, target, now(process), found, null));
  }

  StepResult readHeartbeat(int process) {
    TimedStep step = step(process).reading(store.snapshot());
    if (polled(process, step).history().silent().contains(nodes.get(step.target))) {
      history = history.found(process, step.target);
    }
    return doing(process, step);
  }

  StepResult endPoll(int process) {
    put(process, polled(process, step(process)));
    return doing(process, TimedStep.NOTHING);
  }

  StepResult failPoll(int process) {
    put(process, poll(process, step(process).target, UNAVAILABLE, step(process).began));
    return doing(process, TimedStep.NOTHING);
  }

  private ProcessState polled(int process, TimedStep step) {
    return poll(process, step.target, copy(step.store), step.began, now(process));
  }

  private ProcessState poll(int process, int target, Store reached, ClockReading... readings) {
    Observer observer =
        rules.observer().apply((context, registry) -> ProcessDriver.heartbeats(registry, Set.of(nodes.get(target))));
    return observer.poll(context(process, reached, readings), state(process));
  }

  StepResult checkLease(int process, int target) {
    if (!isDoing(process, StepKind.NOTHING)) {
      return StepResult.refused("BUSY");
    }
    StepOutcome outcome = run(rules.vote(), process, nodes.get(target), copy(store.snapshot()), now(process));
    if (outcome.isRefused(Refusal.NO_LIVE_LEASE)) {
      return StepResult.refused(Refusal.NO_LIVE_LEASE.name());
    }
    return doing(process, new TimedStep(StepKind.VOTE, target, now(process), false, null));
  }

  /** Casts the pending failure vote. The step ends whether or not the vote is refused. */
  StepResult vote(int process) {
    TimedStep step = step(process);
    Store reached = history.isDown() ? UNAVAILABLE : store;
    put(process, run(rules.vote(), process, nodes.get(step.target), reached, step.began).process());
    return doing(process, TimedStep.NOTHING);
  }

  /** Advances the process's wall clock by one tick, and its monotonic clock too unless the machine is suspended. */
  StepResult tick(int process, boolean suspended) {
    ClockReading now = now(process);
    long nanos = constants.duration(constants.granularity()).toNanos();
    ClockReading later =
        new ClockReading(now.nanos() + (suspended ? 0 : nanos), now.wallMillis() + nanos / 1_000_000);
    processes = with(processes, process, new TimedProcess(state(process), later, step(process)));
    history = history.ticked(
        process, suspended, isLeased(process), Arrays.stream(timeouts).max().orElseThrow());
    return StepResult.performed();
  }

  /** Returns whether the process holds a lease, or will once it learns that its heartbeat was committed. */
  private boolean isLeased(int process) {
    boolean willBe = isDoing(process, StepKind.HEARTBEAT) && step(process).store != null
        && leaseOfStep(process).isLive(now(process));
    return isLive(process) || willBe;
  }

  /** Returns the lease that the in-flight heartbeat will grant. */
  Lease leaseOfStep(int process) {
    return Lease.from(step(process).began, configs.get(process).leaseDuration());
  }

  StepResult setStore(String state) {
    history = history.withStore(state);
    return StepResult.performed();
  }

  private StepResult doing(int process, TimedStep step) {
    processes = with(processes, process, new TimedProcess(state(process), now(process), step));
    return StepResult.performed();
  }

  private void put(int process, ProcessState state) {
    processes = with(processes, process, new TimedProcess(state, now(process), step(process)));
  }

  static <T> List<T> with(List<T> all, int index, T one) {
    List<T> changed = new ArrayList<>(all);
    changed.set(index, one);
    return List.copyOf(changed);
  }

  TimingConstants constants() {
    return constants;
  }

  ClockReading now(int process) {
    return processes.get(process).reading;
  }

  ProcessState state(int process) {
    return processes.get(process).state;
  }

  TimedStep step(int process) {
    return processes.get(process).step;
  }

  boolean isDoing(int process, StepKind what) {
    return step(process).doing == what;
  }

  boolean isLive(int process) {
    return state(process).lease().isLive(now(process));
  }

  /** Returns the target's heartbeat timeout, in model time units. */
  int timeout(int target) {
    return timeouts[target];
  }

  NodeId node(int process) {
    return nodes.get(process);
  }

  TimingHistory history() {
    return history;
  }

  Registry registry() {
    return registry(store.snapshot());
  }

  Registry registry(MemorySnapshot contents) {
    return registries.of(contents);
  }

  record Snapshot(MemorySnapshot store, List<TimedProcess> processes, TimingHistory history) {}

  Snapshot snapshot() {
    return new Snapshot(store.snapshot(), processes, history);
  }

  void restore(Snapshot earlier) {
    if (store.snapshot() != earlier.store()) {
      store.restore(earlier.store());
    }
    processes = earlier.processes();
    history = earlier.history();
  }

  void close() {
    store.close();
  }

  /** A process's local state, its current clock reading and its step in progress. Immutable. */
  private record TimedProcess(ProcessState state, ClockReading reading, TimedStep step) {}

  /** The kinds of protocol step that are not atomic in the timing model, so that time can pass while they run. */
  enum StepKind {
    NOTHING, HEARTBEAT, POLL, VOTE
  }

  /**
   * A step in progress, with the data that its sub-steps have recorded so far. Immutable.
   *
   * @param target the index of the process that is polled or voted against, or -1
   * @param began the clock reading at the start of the step
   * @param found for a poll, whether the target's heartbeat had already timed out when the poll began
   * @param store the store's contents just before a heartbeat's commit or at a poll's read; null until then
   */
  record TimedStep(StepKind doing, int target, ClockReading began, boolean found, MemorySnapshot store) {
    static final TimedStep NOTHING = new TimedStep(StepKind.NOTHING, -1, new ClockReading(0, 0), false, null);

    TimedStep reading(MemorySnapshot reached) {
      return new TimedStep(doing, target, began, found, reached);
    }
  }

  /** Clocks that return the given readings in turn, and then repeat the last. */
  private static final class ScriptedClocks {
    private final ClockReading[] moments;
    private int next;

    ScriptedClocks(ClockReading[] moments) {
      this.moments = moments;
    }

    /**
     * Advances both clocks to their next scripted reading, and returns the monotonic time. The implementation always
     * reads the monotonic clock first, so it then gets the matching wall time.
     */
    long nanos() {
      next++;
      return shown().nanos();
    }

    ClockReading shown() {
      return moments[Math.min(Math.max(next, 1), moments.length) - 1];
    }
  }
}
