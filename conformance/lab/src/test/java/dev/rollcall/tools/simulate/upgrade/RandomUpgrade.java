package dev.rollcall.tools.simulate.upgrade;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import dev.rollcall.tools.simulate.schedule.ScheduleGenerator;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import dev.rollcall.tools.simulate.schedule.Shrinker;
import dev.rollcall.tools.simulate.schedule.Simulation;
import dev.rollcall.tools.simulate.schedule.SimulationResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * A random fault schedule with rolling upgrades and downgrades between the previous release and the current build. A
 * process always restarts with the build currently installed on its node. Deterministic; not thread-safe.
 */
final class RandomUpgrade {
  /** Recorded in {@link #steps} when leadership passes between processes of different builds. */
  static final String SUCCEEDS_OTHER_BUILD = "succeeds a leader of the other build";

  private static final int NODES = 5;
  private static final int PAUSES = 6;
  private static final Duration SLOW = Duration.ofMillis(100);
  private static final Duration LASTS = Duration.ofMinutes(5);

  private final MemberBuild previous;
  private final SplittableRandom random;
  private final boolean previousFirst;
  /** The start time of each rolling upgrade or downgrade. */
  private final List<Duration> changes = new ArrayList<>();
  /** The delay between the upgrades of two consecutive nodes. */
  private final Duration gap;
  private final Schedule schedule;
  private final Map<Boolean, Set<String>> steps = Map.of(true, new TreeSet<>(), false, new TreeSet<>());
  private MemoryStore store;
  private int skipped;

  RandomUpgrade(long seed, MemberBuild previous) {
    this.previous = previous;
    this.random = new SplittableRandom(seed);
    this.previousFirst = random.nextInt(4) > 0;
    this.gap = Duration.ofSeconds(1 + random.nextInt(60));
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      changes.add(upTo(LASTS));
    }
    Map<ScheduledAction, Double> rates = new HashMap<>(ScheduleGenerator.RATES);
    rates.put(ScheduledAction.CAMPAIGN, 10.0);
    rates.put(ScheduledAction.NODE_CLOSE, 2.0);
    rates.put(ScheduledAction.PRIMARY_RESIGN, 2.0);
    Schedule faults = new ScheduleGenerator(NODES, LASTS, rates).generate(seed);
    List<Entry> entries = new ArrayList<>(faults.entries());
    changes.forEach(change -> restartAll(entries, change));
    pauseSome(entries, faults.config().leaseDuration());
    this.schedule = faults.with(entries);
  }

  private Duration upTo(Duration max) {
    return Duration.ofMillis(random.nextLong(max.toMillis()));
  }

  private void restartAll(List<Entry> entries, Duration change) {
    for (int i = 1; i <= NODES; i++) {
      List<NodeId> node = List.of(NodeId.of("n" + i));
      Duration leaves = at(change, node.get(0));
      Duration ends = leaves.plus(upTo(Duration.ofSeconds(10)));
      entries.add(new Entry(leaves, ScheduledAction.NODE_LEAVE, node, null));
      entries.add(new Entry(ends, ScheduledAction.NODE_CRASH, node, null));
      entries.add(new Entry(ends.plus(upTo(Duration.ofSeconds(5))), ScheduledAction.NODE_START, node, null));
    }
  }

  /** Adds pauses longer than the lease, so that a process may be replaced before it resumes. */
  private void pauseSome(List<Entry> entries, Duration lease) {
    for (int left = PAUSES; left > 0; left--) {
      List<NodeId> node = List.of(NodeId.of("n" + (1 + random.nextInt(NODES))));
      Duration at = upTo(LASTS);
      entries.add(new Entry(at, ScheduledAction.NODE_PAUSE, node, null));
      entries.add(new Entry(at.plus(lease).plus(upTo(Duration.ofSeconds(20))), ScheduledAction.NODE_RESUME, node,
          null));
    }
  }

  private Duration at(Duration change, NodeId node) {
    return change.plus(gap.multipliedBy(Integer.parseInt(node.value().substring(1)) % NODES));
  }

  private boolean isPrevious(NodeId node, Duration time) {
    long changed = changes.stream().filter(change -> at(change, node).compareTo(time) <= 0).count();
    return previousFirst == (changed % 2 == 0);
  }

  SimulationResult run() {
    return run(schedule, false);
  }

  private SimulationResult run(Schedule part, boolean recordsTimeline) {
    Simulation simulation = new Simulation(part, MemberActions.STANDARD, recordsTimeline);
    MemberBuild current = Builds.withListener(this::countingSkips);
    Map<NodeId, Boolean> runsPrevious = new HashMap<>();
    simulation.fleet().useBuilds((node, time) -> {
      runsPrevious.put(node, isPrevious(node, time));
      return runsPrevious.get(node) ? previous : current;
    });
    simulation.fleet().afterEachStep((member, step) -> steps.get(runsPrevious.get(member.node())).add(step));
    simulation.fleet().afterEachStep((member, step) -> {
      if (step.equals("ElectPrimary")) {
        wakeFormerPrimary(simulation.fleet(), member);
      }
    });
    recordSuccessions(simulation.fleet(), runsPrevious);
    SimulationResult result = simulation.run();
    store = new MemoryStore(simulation.contents(), () -> 0);
    return result;
  }

  private MembershipListener countingSkips(MembershipListener listener) {
    return Builds.replacing(MembershipListener.class, listener, "viewChanged", views -> {
      MembershipView before = (MembershipView) views[0];
      MembershipView after = (MembershipView) views[1];
      skipped += before.number() > 0 && after.number() > before.number() + 1 ? 1 : 0;
      listener.viewChanged(before, after);
      return null;
    });
  }

  private void recordSuccessions(Fleet fleet, Map<NodeId, Boolean> runsPrevious) {
    Map<ActorId, Boolean> ledByPrevious = new HashMap<>();
    fleet.afterEachRun(() -> fleet.members().stream().filter(FleetMember::isRunning).forEach(member -> {
      Boolean build = runsPrevious.get(member.node());
      for (ActorId election : fleet.elections().fences(member).keySet()) {
        Boolean before = ledByPrevious.put(election, build);
        if (before != null && !before.equals(build)) {
          steps.get(build).add(SUCCEEDS_OTHER_BUILD);
        }
      }
    }));
  }

  /** Resumes a paused former primary at the worst moment: right after its successor's election commits. */
  private static void wakeFormerPrimary(Fleet fleet, FleetMember elected) {
    for (FleetMember former : fleet.members()) {
      if (former != elected && former.isPaused() && former.process().believesPrimary()) {
        elected.storeFaults().delay(SLOW);
        fleet.time().at(fleet.time().nowNanos(), () -> {
          if (former.isPaused()) {
            former.resume();
          }
        });
      }
    }
  }

  /** Returns the performed steps by build. The key is true for the previous release and false for the current build. */
  Map<Boolean, Set<String>> steps() {
    return steps;
  }

  /** Returns how often a listener of the current build skipped views, because of a gap in the store's change log. */
  int skipped() {
    return skipped;
  }

  /** Returns the store's contents at the end of the latest run. */
  MemoryStore store() {
    return store;
  }

  /** Shrinks the failing schedule, and returns its timeline. */
  String explain(SimulationResult failure) {
    Schedule smallest = Shrinker.shrink(schedule, part -> run(part, false).broken().equals(failure.broken()));
    SimulationResult result = run(smallest, true);
    return "seed " + schedule.seed() + ", "
        + (previousFirst ? "the previous" : "the current") + " build first, changes at "
        + changes + ", from node to node " + gap + "\n" + String.join("\n", result.timeline()) + "\n"
        + result.violations();
  }
}
