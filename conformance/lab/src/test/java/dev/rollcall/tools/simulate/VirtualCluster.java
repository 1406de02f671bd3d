package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** A simulated cluster with helpers and assertions for recovery tests. */
final class VirtualCluster {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  final MembershipConfig config;
  final MemberSettings settings;
  final Fleet fleet;
  final FleetInvariants invariants;
  final Map<String, Integer> steps = new TreeMap<>();

  private VirtualCluster(MembershipConfig config, MemberSettings settings, boolean probing, long seed) {
    this.config = config;
    this.settings = settings;
    this.fleet = new Fleet(new MemoryStore(), config, settings, Fleet.Listener.SILENT, seed);
    this.invariants = new FleetInvariants(fleet);
    if (!probing) {
      fleet.disableProbes();
    }
    fleet.useMetrics(new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        steps.merge(action, 1, Integer::sum);
      }
    });
  }

  static VirtualCluster of(MembershipConfig config, MemberSettings settings, boolean probing, long seed) {
    return new VirtualCluster(config, settings, probing, seed);
  }

  /** Returns a cluster whose members have all joined and then run for a minute. */
  static VirtualCluster of(int nodes, boolean probing, MembershipConfig config, long seed) {
    VirtualCluster cluster = of(config, MemberSettings.of(config), probing, seed);
    for (int i = 0; i < nodes; i++) {
      cluster.fleet.add().start();
    }
    cluster.awaitRecovery();
    cluster.pass(MINUTE);
    return cluster;
  }

  static VirtualCluster of(int nodes, boolean probing) {
    return of(nodes, probing, MembershipConfig.DEFAULT, 1);
  }

  FleetMember node(int number) {
    return fleet.members().get(number - 1);
  }

  FleetMember primary() {
    return fleet.primary().orElseThrow();
  }

  /** Returns a running member that is not the primary. */
  FleetMember other() {
    return fleet.members().stream().filter(m -> m.isRunning() && !m.isPrimary()).findFirst().orElseThrow();
  }

  List<FleetMember> members() {
    return List.copyOf(fleet.members());
  }

  void pass(Duration time) {
    fleet.time().pass(time);
  }

  Duration polls(int count) {
    return settings.pollInterval().multipliedBy(count);
  }

  Duration timeouts(int timeouts, int polls) {
    return config.failureTimeout().multipliedBy(timeouts).plus(polls(polls));
  }

  boolean hasRecovered() {
    return fleet.recoveryBlocker().isEmpty();
  }

  void awaitRecovery() {
    await("the cluster has recovered", this::hasRecovered, timeouts(4, 0));
  }

  /** Advances time until the condition holds, and fails the test on timeout. */
  Duration await(String what, BooleanSupplier holds, Duration within) {
    return fleet.passUntil(holds, within).orElseThrow(() -> new AssertionError(
        "expected within " + within + ": " + what + "; blocked by " + fleet.recoveryBlocker() + "; " + fleet));
  }

  boolean isMember(FleetMember member) {
    return member.isRunning() && member.api().state() == NodeState.ACTIVE && member.process().view().contains(
        member.node());
  }

  void placeActors(FleetMember at, int count) {
    IntStream.range(0, count).mapToObj(i -> ActorId.of(at.node() + "-actor" + i))
        .forEach(actor -> at.api().actors().activate(actor));
  }

  boolean allActorsRun() {
    return fleet.arePlacedActorsRunning();
  }

  /** Crashes the members one at a time, leaving enough time for each to be marked as failed. */
  void crashOneByOne(List<FleetMember> members) {
    for (FleetMember member : members) {
      member.crash();
      pass(MINUTE);
    }
  }

  NodeState state(NodeId node) {
    try (Transaction transaction = fleet.store().begin()) {
      return new Registry(transaction.snapshot(), fleet.keys()).state(node);
    }
  }

  void assertNoViolations() {
    assertThat(invariants.violations()).isEmpty();
  }
}
