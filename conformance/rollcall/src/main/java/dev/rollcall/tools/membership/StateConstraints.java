package dev.rollcall.tools.membership;

import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The CONSTRAINTs of the membership models, which bound an exploration that runs without TLC. */
final class StateConstraints {
  private final SimulatedCluster cluster;

  StateConstraints(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  Map<String, BooleanSupplier> byName() {
    return Map.of(
        "Bounds", this::isBounded,
        "OneFaultAtATime", () -> faultsNow() <= 1,
        "TwoFaultsAtATime", () -> faultsNow() <= 2,
        "ThreeFaultsAtATime", () -> faultsNow() <= 3,
        "NoneLeaves", () -> areAll(state -> state != NodeState.LEAVING),
        "FaultsLast", this::areFaultsLast,
        "PrimaryStays", this::doesPrimaryStay);
  }

  private boolean isBounded() {
    return cluster.registry().viewNumber() <= cluster.constants().maxViewNumber()
        && cluster.registry().primary().term() <= cluster.constants().maxTerm();
  }

  private int faultsNow() {
    int faults = cluster.cut().size() + cluster.partitioned().size();
    for (NodeId node : cluster.nodes()) {
      NodeRecord record = cluster.registry().record(node);
      faults += cluster.registry().state(node).isAlive() && cluster.ownerOf(node, record) < 0 ? 1 : 0;
    }
    return faults;
  }

  private boolean areAll(Predicate<NodeState> condition) {
    return cluster.nodes().stream().map(cluster.registry()::state).allMatch(condition);
  }

  private boolean doesPrimaryStay() {
    PrimaryRecord primary = cluster.registry().primary();
    return (primary.term() == 0 || primary.holder().isPresent())
        && IntStream.range(0, cluster.processNames().size()).allMatch(i -> primary.isHeldBy(cluster.nodeOf(i))
            ? cluster.isLeaseLive(i) : !cluster.process(i).isRunning() || cluster.silentTo(i).isEmpty());
  }

  private boolean areFaultsLast() {
    boolean faultless = faultsNow() == 0;
    return (faultless || areAll(state -> state == NodeState.ACTIVE))
        && IntStream.range(0, cluster.processNames().size()).allMatch(i -> faultless
            ? cluster.isLeaseLive(i) == cluster.process(i).isRunning() && cluster.silentTo(i).isEmpty()
            : !cluster.process(i).isRunning()
                || cluster.process(i).view().number() == cluster.registry().viewNumber());
  }
}
