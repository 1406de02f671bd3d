package dev.rollcall.protocol;

import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import java.util.EnumSet;
import java.util.Set;

/** Guards that several actions share. Stateless and thread-safe. */
public final class Guards {
  /**
   * Requires that this process still owns the node's record. This check fences a superseded process without relying on
   * clocks. TLA+: {@code Owns}.
   */
  public static final Guard<Attempt> OWNS_RECORD = new Guard<>("owns", Refusal.FENCED, Attempt::ownsRecord);

  /**
   * Like {@link #OWNS_RECORD}, but ignores the heartbeat counter. Actor steps need this because they run on other
   * threads, where the local copy of the counter may be stale.
   */
  public static final Guard<Attempt> HAS_INCARNATION = new Guard<>("owns", Refusal.FENCED, Attempt::hasIncarnation);

  /** The process's lease is valid. TLA+: {@code LeaseHolds}. */
  public static final Guard<Attempt> LEASE =
      new Guard<>("lease", Refusal.NO_LIVE_LEASE, a -> a.process().lease().isLive(a.now()));

  /** The node can reach a quorum of nodes. TLA+: {@code HasQuorum}. */
  public static final Guard<Attempt> QUORUM = new Guard<>("quorum", Refusal.NO_QUORUM, Attempt::hasQuorum);

  /** The store names the node as primary. */
  static final Guard<Attempt> HOLDER =
      new Guard<>("holder", Refusal.NOT_PRIMARY, a -> a.registry().primary().isHeldBy(a.self()));

  private Guards() {}

  /** Returns a guard that requires the node's own record to be in one of the given states. */
  public static Guard<Attempt> state(String name, NodeState first, NodeState... more) {
    Set<NodeState> states = Set.copyOf(EnumSet.of(first, more));
    return new Guard<>(name, Refusal.NOT_IN_THIS_STATE, a -> states.contains(a.registry().state(a.self())));
  }

  /** Returns whether the node's current heartbeat has timed out in this process's failure detector. */
  static boolean isSilent(Attempt attempt, NodeId node) {
    return attempt.registry().heartbeat(node)
        .filter(heartbeat -> attempt.process().history().isSilent(node, heartbeat)).isPresent();
  }
}
