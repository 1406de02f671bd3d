package dev.rollcall.tools.simulate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Sets up fleets for tests, and waits for them with assertions. */
public final class Fleets {
  /** The lease of a {@linkplain #distant distant} fleet. */
  public static final Duration LEASE = Duration.ofSeconds(3);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private Fleets() {}

  /** Returns a fleet without nodes, whose safety properties are checked. */
  public static Fleet checked(MembershipConfig config, MemberSettings settings, boolean probing, long seed) {
    Fleet fleet = new Fleet(Fleet.newStore(), config, settings, Fleet.Listener.SILENT, seed);
    new FleetInvariants(fleet);
    if (!probing) {
      fleet.network().disableProbes();
    }
    return fleet;
  }

  public static Fleet checked(MembershipConfig config, boolean probing, long seed) {
    return checked(config, MemberSettings.of(config), probing, seed);
  }

  /** Returns a checked fleet that has {@linkplain #settle settled}. */
  public static Fleet settled(int nodes, boolean probing, MembershipConfig config, long seed) {
    Fleet fleet = checked(config, probing, seed);
    settle(fleet, nodes);
    return fleet;
  }

  public static Fleet settled(int nodes, boolean probing) {
    return settled(nodes, probing, MembershipConfig.DEFAULT, 1);
  }

  /** Returns a fleet without nodes or probes, whose store is a round trip away and expires old transactions. */
  public static Fleet distant(Duration roundTrip, long seed) {
    MembershipConfig config = MembershipConfig.builder().leaseDuration(LEASE).build();
    VirtualTime time = new VirtualTime();
    MemoryStore store = new MemoryStore(MemorySnapshot.EMPTY, time::nowNanos);
    Fleet fleet = new Fleet(time, store, store, config, MemberSettings.of(config), Fleet.Listener.SILENT, seed);
    fleet.network().disableProbes();
    fleet.latency(new Latency(roundTrip, Duration.ZERO));
    return fleet;
  }

  /** Starts new nodes together, and waits until they have joined. */
  public static void start(Fleet fleet, int nodes) {
    for (int i = 0; i < nodes; i++) {
      fleet.add().start();
    }
    awaitRecovery(fleet);
  }

  /** Starts new nodes together, and lets them run for a minute after they have joined. */
  public static void settle(Fleet fleet, int nodes) {
    start(fleet, nodes);
    fleet.time().pass(MINUTE);
  }

  /** Returns a map that counts the attempts of each action, by the processes that start from now on. */
  public static Map<String, Integer> countSteps(Fleet fleet) {
    Map<String, Integer> steps = new TreeMap<>();
    fleet.useMetrics(new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        steps.merge(action, 1, Integer::sum);
      }
    });
    return steps;
  }

  /** Returns a running member that is not the primary. */
  public static FleetMember nonPrimary(Fleet fleet) {
    return fleet.members().stream().filter(each -> each.isRunning() && !each.isPrimary()).findFirst().orElseThrow();
  }

  public static void placeActors(FleetMember at, int count) {
    IntStream.range(0, count).forEach(i -> at.api().actors().activate(ActorId.of(at.node() + "-actor" + i)));
  }

  /** Crashes the members one at a time, leaving enough time for each to be marked as failed. */
  public static void crashOneByOne(Fleet fleet, List<FleetMember> members) {
    for (FleetMember member : members) {
      member.crash();
      fleet.time().pass(MINUTE);
    }
  }

  public static Duration polls(Fleet fleet, int count) {
    return fleet.settings().pollInterval().multipliedBy(count);
  }

  public static Duration timeouts(Fleet fleet, int timeouts, int polls) {
    return fleet.config().failureTimeout().multipliedBy(timeouts).plus(polls(fleet, polls));
  }

  public static double roundTrips(Fleet fleet, Duration duration) {
    return (double) duration.toNanos() / fleet.latency().roundTrip().toNanos();
  }

  /** Advances time until the condition holds, and fails the test on timeout. */
  public static void await(Fleet fleet, String what, BooleanSupplier holds, Duration within) {
    if (fleet.passUntil(holds, within).isEmpty()) {
      throw timeout(fleet, what, within);
    }
  }

  public static void awaitRecovery(Fleet fleet) {
    await(fleet, "the cluster has recovered", fleet::hasRecovered, timeouts(fleet, 4, 0));
  }

  /** Advances time in steps of a tenth of a round trip until the condition holds, and returns the elapsed time. */
  public static Duration timeUntil(Fleet fleet, BooleanSupplier holds) {
    Duration roundTrip = fleet.latency().roundTrip();
    Duration step = roundTrip.isZero() ? Duration.ofMillis(5) : roundTrip.dividedBy(10);
    Duration within = fleet.config().leaseDuration().multipliedBy(20);
    return fleet.passUntil(holds, within, step).orElseThrow(() -> timeout(fleet, "the condition holds", within));
  }

  private static AssertionError timeout(Fleet fleet, String what, Duration within) {
    return new AssertionError(
        "expected within " + within + ": " + what + "; blocked by " + fleet.recoveryBlocker() + "; " + fleet);
  }

  public static void assertNoViolations(Fleet fleet) {
    assertThat(fleet.violations()).isEmpty();
  }
}
