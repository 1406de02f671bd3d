package dev.rollcall.tools.simulate;

import dev.rollcall.ActorId;
import dev.rollcall.Fence;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.PrimaryFence;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.store.memory.DelayedStore.Latency;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** One node of a {@link Fleet}, its machine, and the process that is it at the time, if any. Not thread-safe. */
public final class FleetMember {
  private final Fleet fleet;
  private final NodeId node;
  private final SplittableRandom random;
  private final MachineClock clock;
  private final FaultyStore.Faults storeFaults = new FaultyStore.Faults();
  private MembershipConfig config;
  private MemberSettings settings;
  Latency latency = Latency.NONE;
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
    this.clock = new MachineClock(fleet.time());
  }

  public NodeId node() {
    return node;
  }

  /** Starts a process of this node, which joins. */
  public CompletableFuture<MembershipView> start() {
    if (process != null) {
      throw new IllegalStateException(node + " runs already");
    }
    process = new SimulatedProcess(fleet, this, config, settings, random);
    fleet.elections().started(this);
    CompletableFuture<MembershipView> joined = process.join();
    process.wake();
    return joined;
  }

  /** Has the processes that start from now on use other settings. */
  void configure(MembershipConfig config, MemberSettings settings) {
    this.config = config;
    this.settings = settings;
  }

  MembershipConfig config() {
    return config;
  }

  MemberSettings settings() {
    return settings;
  }

  /** Asks a process that left, or was failed and stayed out, to join again. */
  public CompletableFuture<MembershipView> rejoin() {
    askedToLeave = false;
    CompletableFuture<MembershipView> joined = process.join();
    process.wake();
    return joined;
  }

  public CompletableFuture<Void> leave() {
    askedToLeave = true;
    left = process.leave();
    process.wake();
    return left;
  }

  /**
   * Has the process do something for its application: now, or as soon as it does not run anything else and is not
   * paused.
   */
  void request(Runnable request) {
    process.enter(request);
  }

  /** As {@link #leave}, once the process can hear it. */
  void requestLeave() {
    askedToLeave = true;
    left = new CompletableFuture<>();
    request(this::leave);
  }

  /** As {@link #rejoin}, once the process can hear it. */
  void requestJoin() {
    askedToLeave = false;
    request(this::rejoin);
  }

  /** Returns whether the process was asked to leave, and not to join again since. */
  public boolean isAskedToLeave() {
    return askedToLeave;
  }

  /** Returns whether the process will go on as a member: it is not asked to leave, and is done with leaving earlier. */
  boolean stays() {
    return process != null && !askedToLeave && (left == null || left.isDone());
  }

  /** Returns whether the process was asked to leave, and has left. */
  public boolean hasLeft() {
    return askedToLeave && left.isDone();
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

  /** Stops the process from running, though not its clock. */
  public void pause() {
    paused = true;
  }

  public void resume() {
    paused = false;
    // The process may be killed while it goes on.
    SimulatedProcess resumed = process;
    resumed.goOn();
    resumed.wake();
  }

  /** Suspends the machine: neither the process nor its monotonic clock runs. The wall clock goes on. */
  public void suspend() {
    suspended = true;
    clock.suspend();
  }

  /** Lets a suspended machine go on: the process runs when it wanted to, on its own clock. */
  public void wakeUp() {
    suspended = false;
    clock.resume();
    process.goOn();
  }

  /** Has the clocks run at another speed from now on; see {@link MachineClock#drift}. */
  void drift(double drift) {
    clock.drift(drift);
    if (process != null) {
      process.wake();
    }
  }

  /** Sets the latency of the node's link to the store. It is no fault, so it lasts until it is set again. */
  public void latency(Latency latency) {
    this.latency = latency;
    fleet.time().allowSleep();
  }

  /** Takes the store away from the node, also from processes that start later. */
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

  /** Returns whether the process can do nothing, because it is paused or its machine is suspended. */
  boolean isStopped() {
    return paused || suspended;
  }

  public boolean isCut() {
    return cut;
  }

  /** Returns the faults between this node and the store, besides a cut. */
  FaultyStore.Faults storeFaults() {
    return storeFaults;
  }

  MachineClock clock() {
    return clock;
  }

  /** Returns what the clocks of this node's machine show. */
  public ClockReading reading() {
    return clock.reading();
  }

  /** Returns the driver of the process; null if none runs. */
  public MemberBuild.Driver driver() {
    return process == null ? null : process.driver();
  }

  /** Returns the process; null if none runs. */
  SimulatedProcess simulated() {
    return process;
  }

  /** Returns the store as the process reaches it; null if none runs. */
  FaultyStore store() {
    return process == null ? null : process.store();
  }

  /** Returns what the process claims; {@link ProcessState#NEW} if none runs. */
  public ProcessState process() {
    return process == null ? ProcessState.NEW : process.driver().process();
  }

  /** Returns whether the process is an Active member under a live lease. */
  boolean isActive() {
    return driver().state() == NodeState.ACTIVE && process().lease().isLive(reading());
  }

  /** Returns the actors that the process runs under a live lease; none without a process. */
  public List<ActorId> actors() {
    return process == null ? List.of()
        : driver().actors().running().keySet().stream().filter(driver().actors()::runs).toList();
  }

  /** Returns the fence for the writes of the process if it is primary now. */
  public Optional<Fence> fence() {
    return isPrimary()
        ? Optional.of(new PrimaryFence(fleet.keys(), node, process().incarnation(), process().primaryTerm()))
        : Optional.empty();
  }

  public boolean isPrimary() {
    return process().isPrimary(reading());
  }

  @Override
  public String toString() {
    return node + (process == null ? " not running"
        : " " + driver().health() + " " + process().view() + (isPrimary() ? " primary" : ""));
  }
}
