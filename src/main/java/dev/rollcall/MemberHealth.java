package dev.rollcall;

import dev.rollcall.Complaint.Code;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The health of a member, for a health endpoint. Immutable.
 *
 * @param state the state of its node, as last known to the member
 * @param leaseLeft how long its lease still holds; zero if it is over
 * @param storeReachable whether the store answered the last request, and has not kept the current one waiting for
 *     longer than a step may take
 * @param settled whether the outcome of every step is known
 * @param complaints the current problems, the worst first
 * @param leaving whether it was asked to leave and has not left yet. Its node stays Active while it stops its actors
 */
public record MemberHealth(
    NodeState state, Duration leaseLeft, boolean storeReachable, boolean settled, List<Complaint> complaints,
    boolean leaving) {

  private static final Set<Code> FOR_GOOD =
      Set.of(Code.THREAD_DEAD, Code.SUPERSEDED, Code.EVICTED, Code.REJOIN_OFF, Code.JOIN_FAILED);

  public MemberHealth {
    complaints = List.copyOf(complaints);
  }

  /** Creates the health of a member that was not asked to leave. */
  public MemberHealth(
      NodeState state, Duration leaseLeft, boolean storeReachable, boolean settled, List<Complaint> complaints) {
    this(state, leaseLeft, storeReachable, settled, complaints, false);
  }

  /**
   * Returns whether the member is Active without a complaint: it has a lease, reaches the store, and knows the outcome
   * of its steps.
   */
  public boolean isHealthy() {
    return state == NodeState.ACTIVE && complaints.isEmpty();
  }

  /**
   * Returns whether the node is a member and may act, for a readiness probe: it is Active under a valid lease, and was
   * not asked to leave. Other problems, such as a missing primary, do not matter here.
   */
  public boolean isReady() {
    return state == NodeState.ACTIVE && !leaseLeft.isZero() && !leaving;
  }

  /**
   * Returns whether the member is out for good although the application did not ask it to leave, for a liveness probe.
   * It becomes ready again only after a restart of the process, or after another call of {@link ClusterMember#join}. A
   * store that is away needs no restart.
   */
  public boolean needsRestart() {
    return !state.isAlive() && complaints.stream().anyMatch(complaint -> FOR_GOOD.contains(complaint.code()));
  }

  /** Returns whether the member has this problem now. */
  public boolean complainsOf(Code code) {
    return complaints.stream().anyMatch(complaint -> complaint.code() == code);
  }

  /**
   * Returns what the join waits for, for people: the store, another process of the same node and the earliest takeover
   * from it, or a quorum and the nodes that do not answer. Empty if no join waits.
   */
  public Optional<String> waitingFor() {
    return complaints.stream().filter(complaint -> complaint.code() == Code.JOIN_WAITING).map(Complaint::text)
        .findFirst();
  }
}
