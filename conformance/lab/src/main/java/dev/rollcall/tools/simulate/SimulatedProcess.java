package dev.rollcall.tools.simulate;

import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.Tags;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.history.Host;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Runs the production driver (the member's event loop) of one process in virtual time. The driver handles one request
 * at a time and queues the rest. If the process has no simulated application, its executors run tasks inline.
 * Otherwise, tasks and the timer are scheduled separately and interleave like threads. Not thread-safe.
 */
final class SimulatedProcess {
  /** The maximum number of attempts for an application's request. */
  private static final int MAX_ATTEMPTS = 4;
  /** Half of the simulated applications use this timeout for starting actors. The others have none. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(15);

  private final Fleet fleet;
  private final FleetMember member;
  private final FaultyStore store;
  private final MemberBuild.Driver driver;
  private final Queue<Runnable> requests = new ArrayDeque<>();
  /** The simulated application on this process, or null if the simulation has no applications. */
  private final Application application;
  /** The tasks that became due while the process was paused or suspended. */
  private final List<Runnable> stalled = new ArrayList<>();
  private final boolean hostsActors;
  private long timerGeneration;
  private boolean busy;
  private boolean ended;
  private boolean woken;
  private long runGeneration;
  /** The time of the driver's next run, on the machine's monotonic clock. */
  private long nextRunNanos;

  SimulatedProcess(
      Fleet fleet, FleetMember member, MembershipConfig config, MemberSettings settings, SplittableRandom random) {
    this.fleet = fleet;
    this.member = member;
    this.store = new FaultyStore(fleet, member, random);
    int variant = fleet.applications().isEmpty() ? 1 : random.nextInt(10);
    this.hostsActors = variant > 0;
    NodeContext context = new NodeContext(member.node(), member.node() + ":7000", Tags.NONE,
        hostsActors ? Hosting.ANY : Hosting.NONE, fleet.keys(), store,
        member.clock()::nanos, member.clock(), peer -> true, config,
        () -> new UUID(random.nextLong(), random.nextLong()), fleet.journal());
    boolean isSerial = fleet.applications().isEmpty() || random.nextBoolean();
    this.application = fleet.applications().map(all -> all.start(member, this, isSerial)).orElse(null);
    MemberEnvironment environment = environment(random, isSerial);
    if (application != null && !isSerial && variant % 4 != 1) {
      environment = environment.withFactory((actor, fence) -> applications().openWorker(this, actor, fence),
          this::inBackground, this::inBackground);
    }
    if (application != null) {
      Optional<Duration> timeout = variant < 5 ? Optional.of(START_TIMEOUT) : Optional.empty();
      environment = environment.withActors(List.of(), timeout);
      timeout.ifPresent(application::limitStarts);
    }
    this.driver = fleet.build(member.node()).start(context, settings, environment);
    if (application != null) {
      application.attach(new Host(driver.actors(), driver::election, member.clock()::nanos,
          () -> driver.process().lease().leftNanos(member.reading()), settings.drainTimeout()));
      if (!hostsActors) {
        application.hostsNoActors();
      }
    }
  }

  private MemberEnvironment environment(SplittableRandom random, boolean isSerial) {
    // Skip events if there is no listener. In large clusters, most of the run time would go into formatting views.
    boolean hasListener = fleet.listener() != Fleet.Listener.SILENT;
    EventRecorder recorder = new EventRecorder(member, (of, event, about) -> {
      if (!ended) {
        fleet.listener().onEvent(of, event, about);
      }
    }, fleet.applications().map(all -> all.leaseListener(this, application)).orElse(MembershipListener.SILENT),
        application == null ? ActorListener.SILENT : application);
    Executor threads = this::inBackground;
    if (application != null) {
      return new MemberEnvironment(recorder, recorder, metrics(), threads,
          isSerial ? Optional.empty() : Optional.of(threads), threads, threads, threads, threads, threads,
          tries -> tries < MAX_ATTEMPTS, fleet.probes(member), new LeastLoaded(), true,
          () -> applications().drain(this), random::nextDouble, this::wake, () -> runTimersIn(0));
    }
    // If store calls have latency, run requests in the background. Running them inline would block the member's event
    // loop, which does not happen in production.
    Executor workers = task -> (member.latency.equals(Latency.NONE) ? (Executor) Runnable::run : threads).execute(task);
    return new MemberEnvironment(hasListener ? recorder : MembershipListener.SILENT, hasListener
        ? recorder : ActorListener.SILENT,
        metrics(), Runnable::run, workers, Runnable::run, tries -> false,
        fleet.probes(member), new LeastLoaded(), true, () -> CompletableFuture.completedFuture(null),
        random::nextDouble, this::wake);
  }

  /** Returns the cluster's configured metrics. The default metrics notify the cluster of each performed step. */
  private MemberMetrics metrics() {
    return fleet.metrics() != MemberMetrics.NONE ? fleet.metrics() : new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        sampleClocks();
        if (result.equals("performed")) {
          fleet.onStep(member, action);
        }
      }

      /** Only one thread of a simulation runs at a time. */
      @Override
      public boolean isThreadSafe() {
        return true;
      }
    };
  }

  MemberBuild.Driver driver() {
    return driver;
  }

  /** Returns the simulated application on this process, or null if the simulation has no applications. */
  Application application() {
    return application;
  }

  private FleetApplications applications() {
    return fleet.applications().orElseThrow();
  }

  FleetMember member() {
    return member;
  }

  boolean hostsActors() {
    return hostsActors;
  }

  boolean isEnded() {
    return ended;
  }

  CompletableFuture<MembershipView> join() {
    return application == null ? driver.join() : application.join(driver::join);
  }

  CompletableFuture<Void> leave() {
    return application == null ? driver.leave() : application.leave(driver::leave);
  }

  private void sampleClocks() {
    if (application != null) {
      application.sampleClocks();
    }
  }

  /** Runs a task on a simulated thread, at the current instant or as soon as the process resumes. */
  void inBackground(Runnable task) {
    fleet.time().at(fleet.time().nowNanos(), () -> runUnlessStopped(task));
  }

  private void runUnlessStopped(Runnable task) {
    if (member.isStopped() && !ended) {
      stalled.add(task);
    } else {
      task.run();
      fleet.onRun();
    }
  }

  private void runStalled() {
    stalled.forEach(this::inBackground);
    stalled.clear();
  }

  private void runTimersIn(long nanos) {
    long generation = ++timerGeneration;
    fleet.time().at(member.clock().virtualTimeOf(member.clock().nanos() + nanos), () -> {
      if (generation == timerGeneration && !ended) {
        runUnlessStopped(() -> {
          long wait = driver.runTimers();
          if (generation == timerGeneration && wait != Long.MAX_VALUE) {
            runTimersIn(wait);
          }
        });
      }
    });
  }

  FaultyStore store() {
    return store;
  }

  /** Schedules the driver to run at the current virtual time, after this call has returned. */
  void wake() {
    if (member.isSuspended()) {
      woken = true;
    } else {
      runAt(fleet.time().nowNanos());
    }
  }

  /** Resumes the process after a pause or a suspension. */
  void resume() {
    store.resume();
    runStalled();
    runAt(woken ? fleet.time().nowNanos() : member.clock().virtualTimeOf(nextRunNanos));
    woken = false;
    enter(() -> {});
  }

  private void runAt(long nanos) {
    long generation = ++runGeneration;
    nextRunNanos = member.clock().nanos() + nanos - fleet.time().nowNanos();
    fleet.time().at(nanos, () -> {
      if (generation == runGeneration && !ended && !member.isStopped()) {
        enter(() -> run(generation));
      }
    });
  }

  private void run(long generation) {
    if (generation != runGeneration) {
      return;
    }
    sampleClocks();
    long wait = driver.run();
    sampleClocks();
    fleet.onRun();
    // Schedule the next run of the event loop, unless a wake-up during this run has already done so.
    if (generation == runGeneration && wait != Long.MAX_VALUE) {
      runAt(member.clock().virtualTimeOf(member.clock().nanos() + wait));
    }
  }

  /** Runs the request as soon as the process is neither busy nor paused, which may be immediately. */
  void enter(Runnable request) {
    requests.add(request);
    if (busy) {
      return;
    }
    busy = true;
    try {
      while (!ended && !member.isStopped() && !requests.isEmpty()) {
        requests.remove().run();
      }
    } finally {
      busy = false;
      if (ended) {
        close();
      }
    }
  }

  /** Kills the process. A store call in progress fails, and no further events reach the fleet's listener. */
  void end() {
    store.end();
    ended = true;
    runGeneration++;
    runStalled();
    if (!busy) {
      close();
    }
  }

  /** Closes the member. To the application, a simulated crash looks like {@code close} during a store outage. */
  private void close() {
    driver.close();
    fleet.applications().ifPresent(all -> all.closed(this));
  }

  /** Formats a member's events for the fleet's listener, and forwards lease and actor events to the application. */
  private record EventRecorder(FleetMember member, Fleet.Listener listener, MembershipListener lease,
      ActorListener actors)
      implements MembershipListener, ActorListener {
    private void publish(String event, Object about) {
      listener.onEvent(member, event, about.toString());
    }

    @Override
    public void joined(NodeId node, MembershipView view) {
      publish("joined", node);
    }

    @Override
    public void left(NodeId node, MembershipView view) {
      publish("left", node);
    }

    @Override
    public void suspected(NodeId node) {
      publish("suspected", node);
    }

    @Override
    public void failed(NodeId node, MembershipView view) {
      publish("failed", node);
    }

    @Override
    public void viewChanged(MembershipView before, MembershipView after) {
      publish("viewChanged", after.number() + " " + after.members());
    }

    @Override
    public void primaryElected(PrimaryInfo primary) {
      publish("primaryElected", primary.node() + " term " + primary.term());
    }

    @Override
    public void primaryLost(PrimaryInfo former) {
      publish("primaryLost", former.node() + " term " + former.term());
    }

    @Override
    public void leaseLost() {
      publish("leaseLost", "");
      lease.leaseLost();
    }

    @Override
    public void leaseRegained() {
      publish("leaseRegained", "");
      lease.leaseRegained();
    }

    @Override
    public void damaged(String key, String problem) {
      publish("damaged", key);
    }

    @Override
    public void superseded() {
      publish("superseded", "");
    }

    @Override
    public void activated(ActorId actor, long epoch) {
      publish("activated", actor + " epoch " + epoch);
      actors.activated(actor, epoch);
    }

    @Override
    public void deactivated(ActorId actor, long epoch) {
      publish("deactivated", actor + " epoch " + epoch);
      actors.deactivated(actor, epoch);
    }
  }
}
