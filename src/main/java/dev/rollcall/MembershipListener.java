package dev.rollcall;

/**
 * Receives callbacks about a member and its cluster, as seen by that member.
 *
 * <p>Callbacks are invoked one at a time, in event order. They do not delay heartbeats or other protocol steps, and the
 * member holds no lock while it invokes them. An exception is logged, and has no other effect. A slow
 * listener receives events late, so the member's state may be newer than the event.
 *
 * <p>A callback may block and may call the member. However, waiting in a callback for the future of {@code join()},
 * {@code leave()} or {@code resign()} immediately throws {@link IllegalStateException}, because those futures complete
 * only after the callback has returned. A callback that runs for longer than a lease duration is reported in the
 * member's health.
 *
 * <p>Each membership change is delivered once, in order, with the resulting view: first {@link #viewChanged}, then
 * {@link #changed}, then {@link #joined}, {@link #left} or {@link #failed}. When a process has left or failed, discard
 * any state kept for it, such as a connection, even if its node is back in the view. A listener that falls far behind
 * {@linkplain #missed misses events}.
 *
 * <p>The store retains the latest 1,000 changes. If changes are missing, the member derives them by comparing views.
 * Several changes are then delivered with the later view, and a node that restarted several times is reported once.
 *
 * <p>While this node is not a member, it receives no events about other nodes. To find the nodes that restarted in the
 * meantime, compare the views before and after with {@link MembershipView#restartedSince}.
 *
 * <p>A callback that stops work can run before its event is logged or counted. Other callbacks, and futures, first wait
 * for up to 50 ms for the log, and up to a second for counters. {@link #leaseLost} waits up to 50 ms too, so
 * {@code System.exit} in it normally keeps the line {@code lease lost}.
 *
 * <p>A callback is a notification and may be stale by the time it runs. Use {@link ClusterMember#isPrimary} to check
 * whether the member may act as primary now, and {@link ClusterMember#fence} to protect its writes.
 */
public interface MembershipListener {
  /** A listener that ignores all events. */
  MembershipListener SILENT = new MembershipListener() {};

  /**
   * Invoked when a node, possibly this one, has become a member. The node has a new process, even if it was also in the
   * previous view.
   */
  default void joined(NodeId node, MembershipView view) {}

  /**
   * Invoked when a node's process has left without having been marked as failed before it began to leave. Also invoked
   * when this node abandons its join.
   */
  default void left(NodeId node, MembershipView view) {}

  /**
   * Invoked when this member has found that a node's heartbeats have stopped, and has recorded a suspicion in the
   * store.
   */
  default void suspected(NodeId node) {}

  /**
   * Invoked when a node, possibly this one, has been marked as failed. The node may already be back in the view with a
   * new process.
   */
  default void failed(NodeId node, MembershipView view) {}

  /**
   * Invoked when there is a newer view. It is the next view in sequence, unless changes are missing from the store. For
   * this node's first view, {@code before} is {@link MembershipView#NONE}, and {@link #joined} is not invoked for the
   * members that joined earlier.
   */
  default void viewChanged(MembershipView before, MembershipView after) {}

  /**
   * Invoked when a node has joined, left or been marked as failed. This reports the same event as {@link #joined},
   * {@link #left} or {@link #failed}, and adds the incarnation of the process and, for a join, the node's address and
   * tags. It is not invoked when this node itself leaves or is marked as failed.
   */
  default void changed(MembershipChange change, MembershipView view) {}

  /**
   * Invoked when there is a new primary, possibly this node. Intermediate terms may be skipped. Start the primary's
   * work here, and stop it in {@link #primaryLost}. Neither event is dropped if it is about this member's own term.
   */
  default void primaryElected(PrimaryInfo primary) {}

  /**
   * Invoked when {@code former}, possibly this node, is no longer primary. Precedes the next {@link #primaryElected}.
   * This member's own term ends with its lease: this callback then follows {@link #leaseLost} at once.
   *
   * <p>At a graceful handover, the next primary does not wait for this callback to return. If the work must have
   * stopped by then, use an {@link Election} instead.
   */
  default void primaryLost(PrimaryInfo former) {}

  /**
   * Invoked when this member's lease has expired. The member holds no role until the lease is renewed. Every expiry is
   * reported, however brief. This event is never dropped. If only the wall clock shows the expiry, as after a
   * suspension, the report can be up to a lease late.
   *
   * <p>If a log appender or a meter blocks the member's thread, the member can neither renew its lease nor leave. It
   * still invokes this callback, interrupts jobs and stops actors.
   */
  default void leaseLost() {}

  /**
   * Invoked when this member has a valid lease again: at most once after each {@link #leaseLost}, and always before the
   * next one, even if the node failed or left and rejoined in between.
   */
  default void leaseRegained() {}

  /**
   * Invoked when this member finds a value in the store that it cannot decode. The member continues without the value
   * where that is safe; steps that need it wait until the key is repaired. Invoked once per key, and again only if the
   * key is damaged again after a repair.
   *
   * @param key the key, in the notation of {@code scripts/rollcall doctor}
   * @param problem what is wrong with the value
   */
  default void damaged(String key, String problem) {}

  /** Invoked when another process has taken over this node id. This process no longer takes part in the cluster. */
  default void superseded() {}

  /**
   * Invoked when an operator has evicted this node, for example with {@code scripts/rollcall evict}. The node drains,
   * leaves, and does not rejoin automatically.
   */
  default void evicted() {}

  /**
   * Invoked after events were dropped because 1,000 callbacks were queued behind a blocked listener. State derived from
   * earlier events may be stale, so query the member for its view and primary. Events about this member's lease
   * and its own term as primary are never dropped.
   *
   * @param events the number of dropped events
   */
  default void missed(int events) {}
}
