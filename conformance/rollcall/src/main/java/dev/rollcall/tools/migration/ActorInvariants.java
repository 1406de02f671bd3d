package dev.rollcall.tools.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeState;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.migration.ActorFence;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Checks the invariants of the TLA+ module ActorProperties, and four implementation-only invariants. The checks query
 * the implementation directly, so a bug in the mapping to TLA+ variables cannot hide a violation.
 */
final class ActorInvariants {
  /** The invariants of the specification that this class checks. */
  static final List<String> NAMES = List.of(
      "SingleActivation", "RunsWherePlaced", "FencePassesOne", "ActorsNeedIncarnation", "DueIsNotActive");

  /** The invariant that each host's actor index and counter agree with the placement records. */
  static final String INDEX = "IndexFollowsPlacements";
  /**
   * Invariant: a newly placed actor stays in the store's list of pending activations until its host runs it. The host
   * has no other way to discover the actor.
   */
  static final String ARRIVALS = "ArrivalsFollowPlacements";
  /**
   * Invariant: a host runs its actors whenever its lease is valid, and an election's winner leads until its lease first
   * expires. Without this check, an implementation could satisfy all invariants by running nothing.
   */
  static final String RUNS = "RunsWhileLeaseIsValid";
  /**
   * Invariant: an actor's fencing token equals the epoch of its placement. The fence check succeeds if and only if that
   * placement is current.
   */
  static final String FENCE = "FenceFollowsPlacement";
  /** These require an actor to run. It starts only after the reply to a commit, and stops before the commit. */
  static final Set<String> NEED_THE_REPLY = Set.of(ARRIVALS, RUNS);

  private final SimulatedCluster cluster;
  private final Keys keys;
  private final StoredActors stored;
  private final SimulatedHosts hosts;
  private final List<InvariantViolation> violations = new ArrayList<>();

  private ActorInvariants(SimulatedCluster cluster, Keys keys, StoredActors stored, SimulatedHosts hosts) {
    this.cluster = cluster;
    this.keys = keys;
    this.stored = stored;
    this.hosts = hosts;
  }

  static List<InvariantViolation> violatedBy(
      SimulatedCluster cluster, Keys keys, ActorConstants constants, StoredActors stored, SimulatedHosts hosts) {
    ActorInvariants invariants = new ActorInvariants(cluster, keys, stored, hosts);
    constants.actors().forEach(invariants::checkActor);
    String disagreement = stored.disagreement();
    invariants.check(INDEX, disagreement.isEmpty(), () -> disagreement);
    return invariants.violations;
  }

  private void checkActor(ActorId actor) {
    List<String> names = cluster.processNames();
    PlacementRecord placement = stored.placement(actor);
    List<String> run = processes(i -> hosts.runs(i, actor));
    check("SingleActivation", run.size() <= 1, () -> run + " all run " + actor + " under a live lease");
    for (String process : run) {
      int i = names.indexOf(process);
      check("RunsWherePlaced", isAt(placement, i) && placement.epoch() == hosts.epoch(i, actor),
          () -> process + " runs " + actor + " in epoch " + hosts.epoch(i, actor) + ", the store has "
              + placement);
    }
    if (!keys.actors().areOfElections()) {
      List<String> wrong = processes(i -> isAt(placement, i)
          && stored.arriving().contains(actor) == (hosts.epoch(i, actor) == placement.epoch()));
      check(ARRIVALS, wrong.isEmpty(), () -> actor + " is placed at " + wrong + ", which "
          + (stored.arriving().contains(actor) ? "runs it, but it is still" : "does not run it, but it is not")
          + " listed among the arrivals there");
    }
    List<String> pass = processes(i -> hosts.epoch(i, actor) != 0 && cluster.passes(fence(actor, i)));
    check("FencePassesOne", pass.size() <= 1, () -> pass + " all pass the fence of " + actor);
    for (int i = 0; i < names.size(); i++) {
      if (hosts.epoch(i, actor) > 0) {
        checkHost(actor, i, run.contains(names.get(i)), pass.contains(names.get(i)));
      }
    }
    List<String> notJoined = processes(i -> hosts.epoch(i, actor) > 0 && !cluster.process(i).isRunning());
    check("ActorsNeedIncarnation", notJoined.isEmpty(), () -> notJoined + " run " + actor + " and have not joined");
    placement.host().ifPresent(host -> check("DueIsNotActive", stored.due().contains(actor) != isActive(host),
        () -> actor + " is placed at " + host + ", which is " + (isActive(host) ? "" : "not ") + "Active, and is "
            + (stored.due().contains(actor) ? "" : "not ") + "listed as due"));
    check("DueIsNotActive", placement.host().isPresent() || !stored.due().contains(actor),
        () -> actor + " is placed nowhere and listed as due");
  }

  private void checkHost(ActorId actor, int index, boolean runs, boolean passes) {
    String name = cluster.processNames().get(index);
    boolean isEnded = keys.actors().areOfElections() && hosts.hasLapsed(index, actor);
    check(RUNS, runs == (!isEnded && cluster.process(index).lease().isLive(cluster.reading(index))),
        () -> name + (runs ? " runs " + actor + " after its lease expired"
            : " does not run " + actor + " despite a valid lease"));
    PlacementRecord placement = stored.placement(actor);
    long epoch = hosts.epoch(index, actor);
    long token = fence(actor, index).token();
    check(FENCE, token == epoch && passes == (placement.epoch() == epoch && placement.isAt(hosts.host(index))),
        () -> "the fence of " + actor + " at " + name + " in epoch " + epoch + " has the token " + token + " and "
            + (passes ? "passes" : "fails") + ", the store has " + placement + "; see " + ActorFence.class.getName());
  }

  private List<String> processes(IntPredicate which) {
    return IntStream.range(0, cluster.processNames().size()).filter(which).mapToObj(cluster.processNames()::get)
        .toList();
  }

  private boolean isAt(PlacementRecord placement, int index) {
    ActorHost host = new ActorHost(cluster.nodeOf(index), cluster.process(index).incarnation());
    return placement.isAt(host) && isActive(host);
  }

  private boolean isActive(ActorHost host) {
    NodeRecord record = cluster.registry().record(host.node());
    return record != null && record.state() == NodeState.ACTIVE && record.incarnation() == host.incarnation();
  }

  private ActorFence fence(ActorId actor, int index) {
    return new ActorFence(keys, actor, hosts.host(index), hosts.epoch(index, actor));
  }

  private void check(String invariant, boolean holds, Supplier<String> explanation) {
    if (!holds) {
      violations.add(new InvariantViolation(invariant, explanation.get() + " (checked in ActorInvariants.java)"));
    }
  }
}
