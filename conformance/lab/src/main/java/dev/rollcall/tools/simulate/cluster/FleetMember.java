package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.store.memory.DelayedStore.Latency;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** One node of a {@link Fleet}, with its machine and its current process, if any. Not thread-safe. */
public final class FleetMember {
  private final Fleet fleet;
  private final NodeId node;
  private final SplittableRandom random;
  private final MachineClock clock;
  private final FaultyStore.Faults storeFaults = new FaultyStore.Faults();
  private MembershipConfig config;
  private MemberSettings settings;
  private Latency latency;
  private SimulatedProcess process;
  private boolean paused;
  private boolean suspended;
  private boolean cut;
  private boolean askedToLeave;
  private CompletableFuture<Void> left;

  FleetMember(Fleet fleet, NodeId node, MembershipConfig config, MemberSettings settings, SplittableRandom random) {
    this.fleet = fleet;
    this.node = node;
    this.config = config;
    this.settings = settings;
    this.random = random;
    this.latency = fleet.latency();
    this.clock = new MachineClock(fleet.time());
  }

  public NodeId node() {
    return node;
  }

  Fleet fleet() {
    return fleet;
  }

  /** Starts a process for this node and asks it to join. */
  public CompletableFuture<MembershipView> start() {
    return launch(builder -> {}).join();
  }

  /** Starts a process with further options for its member, which does not join yet. */
  public SimulatedProcess launch(Consumer<MemberBuilder> options) {
    if (process != null) {
      throw new IllegalStateException(node + " is already running");
    }
    process = new SimulatedProcess(fleet, this, config, settings, random, options);
    fleet.elections().started(this);
    return process;
  }

  /** Changes the settings for processes started from now on. */
  public void configure(MembershipConfig config, MemberSettings settings) {
    this.config = config;
    this.settings = settings;
  }

  public MembershipConfig config() {
    return config;
  }

  public MemberSettings settings() {
    return settings;
  }

  /** Asks a process to join again after it has left or was marked as failed. */
  public CompletableFuture<MembershipView> rejoin() {
    askedToLeave = false;
    return process.join();
  }

  public CompletableFuture<Void> leave() {
    askedToLeave = true;
    left = process.leave();
    return left;
  }

  /** Runs an application's request in the process, as soon as the process is neither busy nor paused. */
  public void request(Runnable request) {
    process.enter(request);
  }

  /** Calls {@link #leave} as soon as the process is neither busy nor paused. */
  public void requestLeave() {
    askedToLeave = true;
    left = new CompletableFuture<>();
    request(this::leave);
  }

  /** Calls {@link #rejoin} as soon as the process is neither busy nor paused. */
  public void requestJoin() {
    askedToLeave = false;
    request(this::rejoin);
  }

  /** Returns whether the latest membership request to the process was to leave, and has not been cancelled. */
  public boolean isAskedToLeave() {
    return askedToLeave && !process.isCancelled(left);
  }

  /** Returns whether the process will remain a member: no leave or close is requested or in progress. */
  public boolean stays() {
    return process != null && !process.isAskedToClose() && !isAskedToLeave() && (left == null || left.isDone());
  }

  /** Returns whether the process was asked to leave, and has left. */
  public boolean hasLeft() {
    return askedToLeave && left.state() == Future.State.SUCCESS;
  }

  /** Closes the member on a thread of the application. The process then exits, and the future completes. */
  public CompletableFuture<Void> close() {
    SimulatedProcess closing = process;
    CompletableFuture<Void> exited = new CompletableFuture<>();
    closing.threads().start("close", () -> {
      closing.close();
      if (process == closing) {
        crash();
      }
      exited.complete(null);
    });
    return exited;
  }

  /** Kills the process, if one runs. */
  public void crash() {
    if (process == null) {
      return;
    }
    process.end();
    process = null;
    askedToLeave = false;
    left = null;
    paused = false;
    if (suspended) {
      suspended = false;
      clock.resume();
    }
  }

  /** Pauses the process. Its clocks keep running. */
  public void pause() {
    if (!paused) {
      process.expiries().beginExcuse();
    }
    paused = true;
  }

  public void resume() {
    if (paused) {
      process.expiries().endExcuse();
    }
    paused = false;
    process.resume();
  }

  /** Suspends the machine, which stops the process and its monotonic clock. The wall clock keeps running. */
  public void suspend() {
    suspended = true;
    clock.suspend();
  }

  /** Resumes a suspended machine. The process's timers continue from where its monotonic clock stopped. */
  public void wakeUp() {
    suspended = false;
    clock.resume();
    process.resume();
  }

  /** Changes the speed of the machine's clocks; see {@link MachineClock#drift}. */
  public void drift(double drift) {
    clock.drift(drift);
    if (process != null) {
      process.wake();
    }
  }

  /** Sets the machine's wall clock forward, or back if the offset is negative. The process is not notified. */
  public void stepClock(Duration offset) {
    if (process != null) {
      // Record an expiry that the step is about to undo.
      process.sampleClocks();
    }
    clock.step(offset);
  }

  /** Sets the latency of the node's link to the store. Unlike a fault, latency is not removed by healing. */
  public void latency(Latency latency) {
    this.latency = latency;
    fleet.time().allowSleep();
  }

  public Latency latency() {
    return latency;
  }

  /** Cuts the node off from the store. The cut also applies to processes that start later. */
  public void cut() {
    cut = true;
  }

  public void heal() {
    cut = false;
  }

  public boolean isRunning() {
    return process != null;
  }

  public boolean isPaused() {
    return paused;
  }

  public boolean isSuspended() {
    return suspended;
  }

  /** Returns whether the process is paused or its machine is suspended. */
  public boolean isStopped() {
    return paused || suspended;
  }

  public boolean isCut() {
    return cut;
  }

  /** Returns the faults on this node's link to the store. A full disconnection is tracked separately. */
  public FaultyStore.Faults storeFaults() {
    return storeFaults;
  }

  public MachineClock clock() {
    return clock;
  }

  /** Returns the current reading of the machine's clocks. */
  public ClockReading reading() {
    return clock.reading();
  }

  /** Returns the member as its application sees it, or null if the node is down. */
  public ClusterMember api() {
    return process == null ? null : process.api();
  }

  /** Returns the running process, or null if the node is down. */
  public SimulatedProcess simulated() {
    return process;
  }

  /** Returns the running process's connection to the store, or null if the node is down. */
  public FaultyStore store() {
    return process == null ? null : process.store();
  }

  /** Returns the process's local protocol state, or {@link ProcessState#NEW} if the node is down. */
  public ProcessState process() {
    return process == null ? ProcessState.NEW : process.state();
  }

  /** Returns whether the process is an Active member with a valid lease. */
  boolean isActive() {
    return api().state() == NodeState.ACTIVE && process().lease().isLive(reading());
  }

  /** Returns whether a process runs, is Active, and has its own node in its view. */
  public boolean isMember() {
    return process != null && api().state() == NodeState.ACTIVE && process().view().contains(node);
  }

  /** Returns the actors that the process runs with a valid lease. The list is empty if the node is down. */
  public List<ActorId> actors() {
    return process == null ? List.of()
        : api().actors().running().keySet().stream().filter(api().actors()::runs).toList();
  }

  /** Returns the process's primary fence, or empty if it is not the primary. */
  public Optional<Fence> fence() {
    return process == null ? Optional.empty() : api().fence();
  }

  public boolean isPrimary() {
    return process != null && api().isPrimary();
  }

  @Override
  public String toString() {
    return node + (process == null ? " not running"
        : " " + api().health() + " " + process().view() + (isPrimary() ? " primary" : ""));
  }
}
