package dev.rollcall.tools.membership;

import dev.rollcall.Fence;
import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.StaleFenceException;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.protocol.PrimaryFence;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.SharedSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The invariants of MembershipProperties, asked of the production objects through what they show to their
 * users, independently of any projection; and two that the specification does not speak of.
 */
final class ProductionInvariants {
  /** The names of the properties that are evaluated here. */
  static final List<String> NAMES = List.of(
      "NoSplitBrain", "MembershipConsistency", "JoinAtomicity", "LeaveDetection", "PrimaryClaimIsCurrent",
      "PrimaryIsActive", "FailedMeansLeaseOver", "VotersMayVote", "LiveLeaseNotSuspected", "OneSetting");

  /** The log of changes leads from the view of each process to the current one. */
  static final String CHANGES = "ChangesLeadToView";

  /** The fence of a primary carries its term, and passes exactly while the store names it in that term. */
  static final String FENCE = "FenceFollowsPrimary";

  /** False until both clones have tried a heartbeat. ClonedMachines says what holds instead. */
  private static final Set<String> NOT_WITH_CLONES =
      Set.of("NoSplitBrain", "PrimaryClaimIsCurrent", "FailedMeansLeaseOver");

  private final SimulatedCluster cluster;
  private final Registry registry;
  private final List<InvariantViolation> violations = new ArrayList<>();

  private ProductionInvariants(SimulatedCluster cluster, Registry registry) {
    this.cluster = cluster;
    this.registry = registry;
  }

  static List<InvariantViolation> violatedBy(SimulatedCluster cluster) {
    return violatedBy(cluster, cluster.registry());
  }

  /**
   * @param registry what the store holds. A parameter because the production registry counts the suspicions of
   *     nodes that may vote only: VotersMayVote watches over just that, so only another registry can break it
   */
  static List<InvariantViolation> violatedBy(SimulatedCluster cluster, Registry registry) {
    ProductionInvariants invariants = new ProductionInvariants(cluster, registry);
    invariants.noSplitBrain();
    invariants.membershipConsistency();
    invariants.primaryIsActive();
    invariants.votersMayVote();
    invariants.oneSetting();
    invariants.changesLeadToView();
    for (int i = 0; i < cluster.processNames().size(); i++) {
      invariants.ofProcess(i);
    }
    return invariants.violations;
  }

  private void noSplitBrain() {
    int primaries = 0;
    for (int i = 0; i < cluster.processNames().size(); i++) {
      primaries += cluster.process(i).isPrimary(cluster.reading(i)) ? 1 : 0;
    }
    check("NoSplitBrain", primaries <= 1, () -> primaries() + " all claim to be primary under a live lease");
  }

  private List<String> primaries() {
    List<String> names = cluster.processNames();
    return IntStream.range(0, names.size())
        .filter(i -> cluster.process(i).isPrimary(cluster.reading(i)))
        .mapToObj(names::get)
        .toList();
  }

  private void membershipConsistency() {
    List<String> names = cluster.processNames();
    for (int i = 0; i < names.size(); i++) {
      int second = i;
      int first = firstWithNumberOf(second);
      MembershipView view = cluster.process(second).view();
      MembershipView other = cluster.process(first).view();
      check("MembershipConsistency", view.equals(other),
          () -> "view " + view.number() + " is " + other.members() + " at " + names.get(first) + " but "
              + view.members() + " at " + names.get(second));
    }
  }

  private int firstWithNumberOf(int process) {
    int first = 0;
    while (cluster.process(first).view().number() != cluster.process(process).view().number()) {
      first++;
    }
    return first;
  }

  private void primaryIsActive() {
    PrimaryRecord primary = registry.primary();
    primary.holder().ifPresent(holder -> check("PrimaryIsActive",
        registry.state(holder.node()) == NodeState.ACTIVE,
        () -> "primary " + holder.node() + " is " + registry.state(holder.node()).specName()));
  }

  private void votersMayVote() {
    for (NodeId target : cluster.constants().nodes()) {
      for (NodeId voter : registry.voters(target)) {
        check("VotersMayVote", registry.state(voter).isVoter(),
            () -> voter + ", which suspects " + target + ", is " + registry.state(voter).specName());
      }
    }
  }

  private void oneSetting() {
    List<SharedSettings> stated = registry.records().values().stream().filter(record -> record.state().isAlive())
        .flatMap(record -> record.settings().stream()).distinct().toList();
    check("OneSetting", stated.size() <= 1, () -> "living nodes have " + stated);
  }

  private void changesLeadToView() {
    for (int i = 0; i < cluster.processNames().size(); i++) {
      MembershipView known = cluster.process(i).view();
      if (known.number() > 0 && known.number() < registry.viewNumber()) {
        List<MembershipChange> changes = registry.changesSince(known.number());
        check(CHANGES, known.number() + changes.size() == registry.viewNumber()
            && isSame(known.after(changes), registry.view()),
            () -> "after " + known + " came " + changes + ", the store has " + registry.view());
      }
    }
  }

  private static boolean isSame(MembershipView view, MembershipView other) {
    return view.equals(other) && view.restartedSince(other).isEmpty();
  }

  private void ofProcess(int index) {
    String name = cluster.processNames().get(index);
    ProcessState process = cluster.process(index);
    NodeId node = cluster.nodeOf(index);
    NodeRecord record = registry.record(node);
    boolean owns = record != null && process.isRunning() && record.incarnation() == process.incarnation();
    boolean live = cluster.isLeaseLive(index);
    NodeState state = registry.state(node);

    check("JoinAtomicity", isAtomic(node, process, owns, state),
        () -> name + " sees " + process.view() + " as a process of a node that is " + state.specName());
    check("LeaveDetection", process.view().number() == 0 || process.view().number() != registry.viewNumber()
        || process.view().equals(registry.view()),
        () -> name + " sees " + process.view() + ", the store has " + registry.view());
    check("PrimaryClaimIsCurrent", !process.isPrimary(cluster.reading(index))
        || owns && registry.primary().isHeldBy(node) && registry.primary().term() == process.primaryTerm(),
        () -> name + " claims term " + process.primaryTerm() + ", the store has " + registry.primary());
    check("FailedMeansLeaseOver", !live || owns && state.isAlive(),
        () -> name + " has a live lease, but its record is " + (owns ? state.specName() : "not its own"));
    check("LiveLeaseNotSuspected", !live || registry.voters(node).isEmpty() && silentTo(node).isEmpty(),
        () -> name + " has a live lease, but " + registry.voters(node) + " suspect it and it is silent to "
            + silentTo(node));
    if (process.believesPrimary()) {
      fenceFollowsPrimary(index);
    }
  }

  private void fenceFollowsPrimary(int index) {
    ProcessState process = cluster.process(index);
    NodeId node = cluster.nodeOf(index);
    PrimaryRecord primary = registry.primary();
    boolean isCurrent = primary.term() == process.primaryTerm() && primary.holder()
        .filter(holder -> holder.node().equals(node) && holder.incarnation() == process.incarnation()).isPresent();
    Fence fence = new PrimaryFence(cluster.keys(), node, process.incarnation(), process.primaryTerm());
    check(FENCE, passes(fence) == isCurrent && fence.token() == process.primaryTerm(),
        () -> "the fence of " + cluster.processNames().get(index) + " in term " + process.primaryTerm()
            + " has the token " + fence.token() + " and " + (passes(fence) ? "passes" : "fails") + ", the store has "
            + primary);
  }

  private boolean passes(Fence fence) {
    try {
      fence.check(cluster.stored());
      return true;
    } catch (StaleFenceException e) {
      return false;
    }
  }

  private List<String> silentTo(NodeId node) {
    Heartbeat current = registry.heartbeat(node).orElse(null);
    return IntStream.range(0, cluster.processNames().size())
        .filter(i -> current != null && cluster.process(i).silent(cluster.trusting(i)).contains(node)
            && cluster.process(i).history().isSilent(node, current))
        .mapToObj(cluster.processNames()::get)
        .toList();
  }

  private static boolean isAtomic(NodeId node, ProcessState process, boolean owns, NodeState state) {
    boolean sees = process.view().number() > 0;
    return (!sees || process.view().contains(node))
        && (!owns || !state.isMember() || sees)
        && (!owns || state != NodeState.JOINING || !sees)
        && (process.isRunning() || !sees && !process.believesPrimary() && !process.lease().granted());
  }

  private void check(String invariant, boolean holds, Supplier<String> explanation) {
    if (!holds && !(cluster.constants().clones() && NOT_WITH_CLONES.contains(invariant))) {
      violations.add(new InvariantViolation(invariant, explanation.get()));
    }
  }
}
