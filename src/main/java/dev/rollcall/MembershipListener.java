package dev.rollcall;

/**
 * Is told what happens to a member and its cluster, as far as the member knows.
 *
 * <p>Calls come in the order of the events, one at a time. They delay neither heartbeats nor other steps of the member,
 * and the member holds no lock during a call. An exception is logged and affects only its own call. A slow listener
 * receives events late; by then the member may know more.
 *
 * <p>A call may block, and may call the member. But waiting in a call for the future of {@code join()}, {@code leave()}
 * or {@code resign()} throws {@link IllegalStateException} at once, because these complete only after the call has
 * returned. A call that takes longer than a lease shows in the member's health.
 *
 * <p>Each change of the members is told once, in order, with the view right after it: {@link #viewChanged}, then {@link
 * #changed}, then {@link #joined}, {@link #left} or {@link #failed}. What the application keeps for a process that has
 * ended, such as a connection, is void then, even if the node is in the view again.
 *
 * <p>The store keeps the latest 1,000 changes, and those of members of earlier releases are missing. Where a change is
 * missing, this member compares the views before and after: then several changes are told with the later view, and a
 * node that came back several times is told once. A process of an earlier release may be told as failed although it
 * left, if its node failed within the last day.
 *
 * <p>While this node is not a member, it is told nothing of others. To find out which of them have a new process,
 * compare the views before and after with {@link MembershipView#restartedSince}.
 *
 * <p>An event is news, not a permission: only {@code isPrimary()} and the fence can tell whether the member may act as
 * primary now.
 */
public interface MembershipListener {
  /** Ignores all events. */
  MembershipListener SILENT = new MembershipListener() {};

  /**
   * The node is a member now: this node itself, or a node in a newer view. It has a new process, even if it was in the
   * view before.
   */
  default void joined(NodeId node, MembershipView view) {}

  /**
   * The node's process left, and was not failed before it began to leave. Also called when this node gave up joining.
   */
  default void left(NodeId node, MembershipView view) {}

  /** This member found the node silent, and recorded its suspicion in the store. */
  default void suspected(NodeId node) {}

  /** The node was failed: this node itself, or another one. The node may be in the view again, with a new process. */
  default void failed(NodeId node, MembershipView view) {}

  /**
   * There is a newer view. It is the next one, unless changes are missing in the store. Before this node's first view
   * there is {@link MembershipView#NONE}.
   */
  default void viewChanged(MembershipView before, MembershipView after) {}

  /**
   * A node joined, left or was failed. This is the same news as {@link #joined}, {@link #left} or {@link #failed}, with
   * the incarnation of the process, and the address and tags of a node that joined. That this node has left or was
   * failed is told only by those.
   */
  default void changed(MembershipChange change, MembershipView view) {}

  /** There is a new primary: this node itself, or another. The member may have skipped elections in between. */
  default void primaryElected(PrimaryInfo primary) {}

  /**
   * This node, or another one, is no longer primary; {@code former} says which. Comes before the next {@link
   * #primaryElected}.
   */
  default void primaryLost(PrimaryInfo former) {}

  /**
   * This member's lease has expired: it may not act until the lease is renewed. Every expiry is reported, however
   * short. The event is never dropped, and overtakes queued calls of the {@link ActorListener}.
   */
  default void leaseLost() {}

  /**
   * This member has a lease again. Called once after each {@link #leaseLost} and before the next one, even if the node
   * was failed, or left and joined again, in between.
   */
  default void leaseRegained() {}

  /**
   * This member found a value in the store that it cannot read. It continues without the value where that is safe.
   * Steps that need the value wait until the key is repaired. Called once for each key, and again only if the key is
   * damaged again.
   *
   * @param key the key as {@code scripts/rollcall doctor} names it
   * @param problem what is wrong with the value
   */
  default void damaged(String key, String problem) {}

  /** Another process runs as this node now. This process no longer takes part. */
  default void superseded() {}

  /**
   * An operator asked this node to leave, for example by {@code scripts/rollcall evict}. The node drains, leaves, and
   * stays out.
   */
  default void evicted() {}

  /**
   * This many events were dropped, because more than 1,000 calls waited for a listener that blocks. Earlier events may
   * be out of date: ask the member for its view and its primary. Events of the lease and of actors are never dropped.
   */
  default void missed(int events) {}
}
