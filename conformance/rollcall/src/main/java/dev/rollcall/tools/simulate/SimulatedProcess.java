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
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.runtime.MemberEnvironment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * One process of a node: production's driver, and when it runs next. The process does one thing at a time, and what
 * comes meanwhile waits. So no two threads of one member ever overlap here, while in production its workers do. Not
 * thread-safe.
 */
final class SimulatedProcess {
  private final Fleet fleet;
  private final FleetMember member;
  private final FaultyStore store;
  private final MemberBuild.Driver driver;
  private final Queue<Runnable> requests = new ArrayDeque<>();
  private boolean busy;
  private boolean ended;
  private boolean woken;
  private long appointment;
  /** On the monotonic clock of its machine. */
  private long nextRunNanos;

  SimulatedProcess(
      Fleet fleet, FleetMember member, MembershipConfig config, MemberSettings settings, SplittableRandom random) {
    this.fleet = fleet;
    this.member = member;
    this.store = new FaultyStore(fleet, member, random);
    NodeContext context = new NodeContext(member.node(), member.node() + ":7000", fleet.keys(), store,
        member.clock()::nanos, member.clock()::wall, peer -> true, config,
        () -> new UUID(random.nextLong(), random.nextLong()), fleet.journal());
    this.driver = fleet.build(member.node()).start(context, settings, environment(random));
  }

  private MemberEnvironment environment(SplittableRandom random) {
    // Naming all members of each view takes large fleets longer than all else that they do.
    boolean heard = fleet.listener() != Fleet.Listener.SILENT;
    EventRecorder recorder = new EventRecorder(member, (of, event, about) -> {
      if (!ended) {
        fleet.listener().heard(of, event, about);
      }
    });
    return new MemberEnvironment(heard ? recorder : MembershipListener.SILENT, heard ? recorder : ActorListener.SILENT,
        metrics(), Runnable::run, Runnable::run, Runnable::run, tries -> false,
        fleet.probes(member), new LeastLoaded(), true, () -> CompletableFuture.completedFuture(null),
        random::nextDouble, this::wake);
  }

  /** Returns the metrics that the fleet was given; without them, the fleet still hears of steps. */
  private MemberMetrics metrics() {
    return fleet.metrics() != MemberMetrics.NONE ? fleet.metrics() : new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        if (result.equals("performed")) {
          fleet.hasPerformed(member, action);
        }
      }
    };
  }

  MemberBuild.Driver driver() {
    return driver;
  }

  FaultyStore store() {
    return store;
  }

  /** Has the driver run at this instant of virtual time, though not within the call. */
  void wake() {
    if (member.isSuspended()) {
      woken = true;
    } else {
      runAt(fleet.time().nowNanos());
    }
  }

  /** Continues after a pause or a suspension. */
  void goOn() {
    store.goOn();
    runAt(woken ? fleet.time().nowNanos() : member.clock().whenShows(nextRunNanos));
    woken = false;
    enter(() -> {});
  }

  private void runAt(long nanos) {
    long mine = ++appointment;
    nextRunNanos = member.clock().nanos() + nanos - fleet.time().nowNanos();
    fleet.time().at(nanos, () -> {
      if (mine == appointment && !ended && !member.isStopped()) {
        enter(() -> run(mine));
      }
    });
  }

  private void run(long mine) {
    if (mine != appointment) {
      return;
    }
    long wait = driver.run();
    fleet.hasRun();
    // A process that was woken meanwhile has a later appointment already.
    if (mine == appointment && wait != Long.MAX_VALUE) {
      runAt(member.clock().whenShows(member.clock().nanos() + wait));
    }
  }

  /** Does something now, or as soon as the process is neither busy nor stopped. */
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
        driver.close();
      }
    }
  }

  /** Kills the process. If it is in a call to the store, that call fails. Its listener hears nothing any more. */
  void end() {
    store.end();
    ended = true;
    appointment++;
    if (!busy) {
      driver.close();
    }
  }

  /** Puts the events of one member into words. */
  private record EventRecorder(FleetMember member, Fleet.Listener listener)
      implements MembershipListener, ActorListener {
    private void tell(String event, Object about) {
      listener.heard(member, event, about.toString());
    }

    @Override
    public void joined(NodeId node, MembershipView view) {
      tell("joined", node);
    }

    @Override
    public void left(NodeId node, MembershipView view) {
      tell("left", node);
    }

    @Override
    public void suspected(NodeId node) {
      tell("suspected", node);
    }

    @Override
    public void failed(NodeId node, MembershipView view) {
      tell("failed", node);
    }

    @Override
    public void viewChanged(MembershipView before, MembershipView after) {
      tell("viewChanged", after.number() + " " + after.members());
    }

    @Override
    public void primaryElected(PrimaryInfo primary) {
      tell("primaryElected", primary.node() + " term " + primary.term());
    }

    @Override
    public void primaryLost(PrimaryInfo former) {
      tell("primaryLost", former.node() + " term " + former.term());
    }

    @Override
    public void leaseLost() {
      tell("leaseLost", "");
    }

    @Override
    public void leaseRegained() {
      tell("leaseRegained", "");
    }

    @Override
    public void damaged(String key, String problem) {
      tell("damaged", key);
    }

    @Override
    public void superseded() {
      tell("superseded", "");
    }

    @Override
    public void activated(ActorId actor, long epoch) {
      tell("activated", actor + " epoch " + epoch);
    }

    @Override
    public void deactivated(ActorId actor, long epoch) {
      tell("deactivated", actor + " epoch " + epoch);
    }
  }
}
