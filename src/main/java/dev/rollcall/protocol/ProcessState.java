package dev.rollcall.protocol;

import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.protocol.schema.Heartbeat;
import java.util.Optional;
import java.util.Set;

/**
 * The local state of one process. Everything except the heartbeat history belongs to one incarnation. Immutable.
 *
 * @param incarnation assigned at join; 0 for a process that has not joined
 * @param view the view that it last adopted. TLA+: {@code membershipView}, {@code viewNum}
 * @param believesPrimary whether it was elected and has not stepped down; it may act as primary only under a valid
 *     lease
 * @param primaryTerm the term of that election; 0 if it is not primary
 * @param heartbeat the counter of its latest heartbeat, or {@code Long.MAX_VALUE} if any counter counts as its own
 * @param history the heartbeats that its failure detector has seen
 * @param lapses how often the lease expired before it was renewed. After a lapse, the process must treat every role
 *     that others could have taken over as lost, until the store confirms it
 */
public record ProcessState(
    long incarnation, MembershipView view, boolean believesPrimary, long primaryTerm, Lease lease, long heartbeat,
    HeartbeatHistory history, long lapses) {

  private static final long ANY_HEARTBEAT = Long.MAX_VALUE;

  /** A process that has just started. */
  public static final ProcessState NEW = joined(0, Lease.NONE);

  /** Returns the state of a process that has just joined, with its first heartbeat, and is not yet a member. */
  static ProcessState joined(long incarnation, Lease lease) {
    return new ProcessState(incarnation, MembershipView.NONE, false, 0, lease, 1, HeartbeatHistory.NONE, 0);
  }

  /** Returns whether the process has joined, and has not given up its incarnation since. TLA+: {@code running}. */
  public boolean isRunning() {
    return incarnation != 0;
  }

  /**
   * Returns whether this process may have sent the stored heartbeat. If not, the machine was cloned while the process
   * was running, and the other copy sent it. TLA+: {@code Owns}.
   */
  public boolean mayHaveSent(Optional<Heartbeat> stored) {
    return stored.filter(sent -> sent.incarnation() == incarnation && sent.counter() > heartbeat).isEmpty();
  }

  /** Returns whether the process may act as primary at this instant. TLA+: {@code Claims}. */
  public boolean isPrimary(ClockReading now) {
    return believesPrimary && lease.isLive(now);
  }

  /**
   * Returns the nodes whose heartbeats this process considers timed out. Returns none if its own lease has expired,
   * because whatever blocked its heartbeats may have blocked theirs too. A process that has not joined has no lease,
   * and is exempt from that rule. TLA+: {@code silent}.
   */
  public Set<NodeId> silent(ClockReading now) {
    return isRunning() && !lease.isLive(now) ? Set.of() : history.silent();
  }

  /** Returns the state after the process has given up its incarnation. TLA+: {@code Forget}. */
  ProcessState forgotten() {
    return isRunning() ? NEW : this;
  }

  ProcessState withView(MembershipView view) {
    return new ProcessState(incarnation, view, believesPrimary, primaryTerm, lease, heartbeat, history, lapses);
  }

  /**
   * Returns the state that replaces {@code before} once the store has confirmed a step. Normally that is this state. If
   * the previous lease expired before it was renewed, the heartbeats observed from other nodes are discarded, because
   * the process may have been disconnected or suspended instead of monitoring them. TLA+: {@code LeaseEnds}.
   *
   * @param now the clocks, read after the store's answer
   */
  ProcessState following(ProcessState before, ClockReading now) {
    // Compare the leases by reference: with a low-resolution clock, a renewed lease may equal the previous one.
    boolean renewed = lease.granted() && lease != before.lease;
    return renewed && !before.lease.isLive(now) ? new ProcessState(
        incarnation, view, believesPrimary, primaryTerm, lease, heartbeat, HeartbeatHistory.NONE, lapses + 1) : this;
  }

  /** Returns the process after a heartbeat. TLA+: {@code Renew}. */
  ProcessState renewed(Heartbeat sent, Lease lease) {
    return new ProcessState(incarnation, view, believesPrimary, primaryTerm, lease, sent.counter(), history, lapses);
  }

  /**
   * Returns a copy that assumes this process wrote the node's stored heartbeat, whatever its counter. The assumption
   * ends with the next heartbeat.
   */
  public ProcessState withAnyHeartbeat() {
    return isRunning()
        ? new ProcessState(incarnation, view, believesPrimary, primaryTerm, lease, ANY_HEARTBEAT, history, lapses)
        : this;
  }

  ProcessState withLease(Lease lease) {
    return new ProcessState(incarnation, view, believesPrimary, primaryTerm, lease, heartbeat, history, lapses);
  }

  /** Returns a copy that is primary in the given term. TLA+: {@code TakeOffice}. */
  ProcessState asPrimary(long term) {
    return new ProcessState(incarnation, view, true, term, lease, heartbeat, history, lapses);
  }

  /** Returns a copy without the primary role. TLA+: {@code ForgetClaims}. */
  ProcessState withoutPrimaryRole() {
    return new ProcessState(incarnation, view, false, 0, lease, heartbeat, history, lapses);
  }

  public ProcessState withHistory(HeartbeatHistory history) {
    return new ProcessState(incarnation, view, believesPrimary, primaryTerm, lease, heartbeat, history, lapses);
  }
}
