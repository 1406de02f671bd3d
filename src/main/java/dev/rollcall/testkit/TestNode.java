package dev.rollcall.testkit;

import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.runtime.RunningMember;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.DelayedStore.Latency;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link TestCluster}, with the faults that a test can inject into it. One fault is in force at a time; a
 * new one replaces it. No fault but a crash affects {@linkplain ClusterMember.Builder#probes probes}.
 *
 * <p>Methods that inject or heal a fault throw {@link IllegalStateException} if the node has crashed. Thread-safe.
 */
public final class TestNode {
  private final TestCluster cluster;
  private final NodeId id;
  private final TestCluster.Application application;
  private final Object lock = new Object();
  private final AtomicReference<Run> run;

  /** One process of the node. */
  private record Run(RunningMember member, StoreLink link, PausableClock clock, AtomicReference<State> state) {}

  /** Whether a process runs, or else what has ended it: a crash, or the closing of the cluster. */
  private enum State {
    RUNNING, CRASHED, CLOSED
  }

  /** Starts the first process, which begins to join. */
  TestNode(TestCluster cluster, NodeId id, TestCluster.Application application, Latency latency) {
    this.cluster = cluster;
    this.id = id;
    this.application = application;
    this.run = new AtomicReference<>(launch(latency));
  }

  private Run launch(Latency latency) {
    StoreLink link = new StoreLink(cluster.store());
    link.setLatency(latency);
    PausableClock clock = new PausableClock();
    AtomicReference<State> state = new AtomicReference<>(State.RUNNING);
    Consumer<Throwable> onFailure = failure -> {
      State now = state.get();
      // A callback may still be evaluating its assertion when the test ends.
      if (now == State.RUNNING || (now == State.CLOSED && failure instanceof AssertionError)) {
        cluster.record(failure);
      }
    };
    ClusterMember.Builder builder = new MemberBuilder(cluster.name(), id, link).onFailure(onFailure)
        .config(cluster.config()).clock(() -> clock.read().nanos()).wallClock(() -> clock.read().instant())
        .warmUp(false);
    ClusterMember started;
    try {
      started = application.start(builder, link);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IllegalStateException("the application of " + id + " did not start: " + e, e);
    }
    if (started instanceof RunningMember member && member.node().equals(id)
        && member.cluster().equals(cluster.name())) {
      member.join();
      return new Run(member, link, clock, state);
    }
    throw new IllegalArgumentException(
        "the application of " + id + " must return the result of start() on the builder that it is given");
  }

  private Run run() {
    return Objects.requireNonNull(run.get());
  }

  public NodeId id() {
    return id;
  }

  /** Returns the member of the node's latest process. To stop the node gracefully, close this member. */
  public ClusterMember member() {
    return run().member();
  }

  /** Returns the store as the node's latest process sees it, with the same faults as for its member. */
  public Store store() {
    return run().link();
  }

  /** Sets the latency of the node's link, also after a restart; see {@link StoreLink#setLatency}. */
  public void setLatency(Latency latency) {
    link().setLatency(latency);
  }

  /** Cuts the node off from the store; see {@link StoreLink#cutOff}. */
  public void cutOff() {
    inject(StoreLink::cutOff);
  }

  /** Makes the node's calls of the store wait; see {@link StoreLink#hang}. */
  public void hang() {
    inject(StoreLink::hang);
  }

  /**
   * Makes each of the node's transactions take this much longer; see {@link StoreLink#slow}. With more than a third of
   * a lease, the member's own transactions time out.
   */
  public void slow(Duration perTransaction) {
    StoreLink.requirePositive("the delay", perTransaction);
    inject(link -> link.slow(perTransaction));
  }

  /**
   * Stops the process, as a long garbage collection does. The member's clocks stop, so it continues to believe in
   * its lease and reports no loss. Each thread stops at its next call of {@link #store}, and completes that call after
   * {@link #heal}, when the clocks jump to the present. Code that does not call the store keeps running, and so does a
   * clock that the application gave to the builder.
   */
  public void pause() {
    synchronized (lock) {
      Run now = running();
      now.link().pause();
      now.clock().stop();
    }
  }

  /**
   * {@linkplain #pause Pauses} the node until its lease has expired, and then heals it. If there are other live nodes,
   * the pause lasts until they have failed this one and taken over the primary role and its elections. The node then
   * joins again; {@link TestCluster#awaitSettled} waits for that.
   *
   * @throws AssertionError if that does not happen in time; the node then stays paused
   */
  public void expireLease() {
    pause();
    long pausedNanos = System.nanoTime();
    MembershipConfig config = member().config();
    long leaseNanos = config.silenceAfter(config.leaseDuration()).toNanos();
    cluster.await("the lease of " + id + " has expired", () -> System.nanoTime() - pausedNanos > leaseNanos);
    cluster.awaitTakeover(this);
    heal();
  }

  /** Ends the fault in force, if there is one. */
  public void heal() {
    inject(StoreLink::heal);
  }

  private void inject(Consumer<StoreLink> fault) {
    synchronized (lock) {
      Run now = running();
      now.clock().resume();
      fault.accept(now.link());
    }
  }

  private Run running() {
    cluster.requireOpen();
    Run now = run();
    if (now.state().get() != State.RUNNING) {
      throw new IllegalStateException(id + " has crashed; restart() starts it again");
    }
    return now;
  }

  /**
   * Kills the process. Nothing more of it reaches the store, so it neither leaves, resigns nor hands anything over.
   * Unlike in a real crash, its stop callbacks are invoked and its jobs are interrupted, so that their threads end.
   * What it throws from now on is neither logged nor {@linkplain TestCluster#failures recorded}.
   */
  public void crash() {
    Run now;
    synchronized (lock) {
      now = running();
      now.state().set(State.CRASHED);
    }
    halt(now);
  }

  private static void halt(Run run) {
    run.member().stopLogging();
    run.link().close();
    run.clock().resume();
    run.member().halt();
  }

  /**
   * Starts a new process of this node with the same application, after a {@linkplain #crash crash} of the earlier one
   * if that still runs. {@link #member} and {@link #store} then return those of the new process. Does not wait for its
   * join, which may need other nodes to restart as well; {@link TestCluster#awaitSettled} does.
   */
  public void restart() {
    cluster.requireOpen();
    stop(run(), State.CRASHED);
    Run replaced = run.getAndSet(launch(link().latency));
    // Another thread may have restarted the node meanwhile.
    stop(Objects.requireNonNull(replaced), State.CRASHED);
  }

  void stop() {
    stop(run(), State.CLOSED);
  }

  private static void stop(Run run, State end) {
    if (run.state().compareAndSet(State.RUNNING, end)) {
      halt(run);
    }
  }

  RunningMember runningMember() {
    return run().member();
  }

  StoreLink link() {
    return run().link();
  }

  boolean hasCrashed() {
    return run().state().get() != State.RUNNING;
  }

  @Override
  public String toString() {
    return id.toString();
  }

  /**
   * The monotonic and wall clocks of one process, which a test can stop. They take no lock, because a member reads them
   * under its own, and a virtual thread that waited there might not get a carrier again.
   */
  private static final class PausableClock {
    /** Null while the clocks run. The first reader after the stop sets its time, so that time never runs backwards. */
    private volatile @Nullable AtomicReference<@Nullable Reading> stoppedAt;

    private record Reading(long nanos, Instant instant) {
      static Reading now() {
        return new Reading(System.nanoTime(), Instant.now());
      }
    }

    void stop() {
      if (stoppedAt == null) {
        stoppedAt = new AtomicReference<>();
        read();
      }
    }

    void resume() {
      stoppedAt = null;
    }

    Reading read() {
      Reading running = Reading.now();
      AtomicReference<@Nullable Reading> stopped = stoppedAt;
      return stopped == null ? running
          : Objects.requireNonNull(stopped.updateAndGet(at -> at == null ? Reading.now() : at));
    }
  }
}
