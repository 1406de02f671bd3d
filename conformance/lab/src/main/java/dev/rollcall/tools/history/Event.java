package dev.rollcall.tools.history;

import dev.rollcall.ActorWorker.CloseReason;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.PlacementRecord;
import java.util.Locale;

/**
 * One entry of a history. Events are ordered but have no timestamps. Any placement in an event was read from the store
 * before the event was recorded.
 */
public sealed interface Event {
  Source source();

  /**
   * The process at which an event occurred.
   *
   * @param number distinguishes the processes of one node
   * @param isExact whether the member's decision to invoke a callback is atomic with the invocation, as in virtual time
   */
  record Source(NodeId node, int number, boolean isExact) {
    /**
     * Returns whether the placement names this node as its host. Comparing nodes suffices, because the node and the
     * epoch together identify the process.
     */
    boolean hosts(PlacementRecord placement) {
      return placement.host().filter(host -> host.node().equals(node) && !host.isReleased()).isPresent();
    }

    boolean hosts(PlacementRecord placement, long epoch) {
      return placement.epoch() == epoch && hosts(placement);
    }

    @Override
    public String toString() {
      return node.value();
    }
  }

  /** A method of {@link dev.rollcall.Actors} or {@link dev.rollcall.Election}. */
  enum Method {
    ACTIVATE, DEACTIVATE, PLACE, MOVE, LOCATE, CAMPAIGN, RESIGN, LEADER,
    /** A call of {@code whileLeading} or {@code openWhileLeading}. Unlike the other methods, these return no future. */
    SERVE
  }

  /**
   * The application is about to call an API method.
   *
   * @param number the call's id; for {@link Method#SERVE}, also the id of the registered job or service
   * @param runs the epoch of the member's fence for this actor or election, or 0 if there is no fence
   */
  record Called(Source source, int number, Method method, Name name, PlacementRecord stored, long runs)
      implements Event {
    @Override
    public String toString() {
      return source + " calls " + words(method) + "(" + name + ") #" + number;
    }
  }

  /** How a future completed. */
  enum Outcome {
    GRANTED, REFUSED, UNKNOWN, CANCELLED,
    /** The future failed with an exception that the method does not document. */
    UNDOCUMENTED
  }

  /**
   * The future of an API call has completed.
   *
   * @param host the node in the result, or the caller's node if the result has none
   * @param epoch the epoch in the result, or 0 if it has none
   * @param detail a description of the exception, if any
   */
  record Answered(
      Source source, int number, Outcome outcome, NodeId host, long epoch, PlacementRecord stored, String detail)
      implements Event {
    @Override
    public String toString() {
      return source + " #" + number + " is " + words(outcome) + (epoch == 0 ? "" : ": " + host + " in epoch " + epoch)
          + (detail.isEmpty() ? "" : ": " + detail);
    }
  }

  /**
   * A sample of what the store says about a node, taken by one of its processes.
   *
   * @param incarnation that of the node's record, or 0 if there is none
   * @param term the term in which the node is primary, or 0 if it is not
   * @param ownIncarnation the latest incarnation of the process, or 0; on real threads also 0 once that has ended
   * @param hasLease whether the process has a valid lease, and so cannot have stepped down without a commit
   */
  record NodeSample(
      long viewNumber, NodeState state, long incarnation, long term, long ownIncarnation, boolean hasLease) {
    /** Returns whether the node's record belongs to the process. */
    boolean isOwn() {
      return incarnation > 0 && incarnation == ownIncarnation;
    }

    @Override
    public String toString() {
      return state.specName() + (incarnation == 0 ? "" : " as incarnation " + incarnation)
          + (term == 0 ? "" : " and primary in term " + term) + ", with view " + viewNumber;
    }
  }

  /**
   * The future of {@code join} has succeeded. The samples were taken before the call and after the completion.
   *
   * @param isLeaveCancelled whether a leave was cancelled between the two samples
   */
  record JoinSucceeded(Source source, MembershipView view, boolean isLeaveCancelled, NodeSample before,
      NodeSample after) implements Event {
    @Override
    public String toString() {
      return source + "'s join() returns view " + view.number() + " of " + view.members() + describe(before, after);
    }
  }

  /**
   * The future of {@code leave} has succeeded.
   *
   * @param mayRejoin whether {@code join} was called after this {@code leave}
   */
  record LeaveSucceeded(Source source, boolean mayRejoin, NodeSample before, NodeSample after) implements Event {
    @Override
    public String toString() {
      return source + "'s leave() succeeds" + describe(before, after);
    }
  }

  /** The future of the primary's {@code resign} has succeeded. */
  record ResignSucceeded(Source source, NodeSample before, NodeSample after) implements Event {
    @Override
    public String toString() {
      return source + "'s resign() succeeds" + describe(before, after);
    }
  }

  /** A worker's progress through its start and stop callbacks. */
  enum Stage {
    STARTS, STARTED,
    /** The start callback has thrown, so no stop callback follows. */
    FAILED,
    STOPS, STOPPED
  }

  /**
   * A start or stop callback has begun or ended.
   *
   * @param worker 0 for an actor; for an election, the id of the listener, service or job that receives the callback
   */
  record Callback(Source source, Name name, int worker, Stage stage, long epoch, PlacementRecord stored)
      implements Event {
    @Override
    public String toString() {
      return source + " " + words(stage) + " " + name + (worker == 0 ? "" : " #" + worker) + " in epoch " + epoch;
    }
  }

  /**
   * A sample of the stored placement and of the member's local ownership.
   *
   * @param runs the epoch of the member's fence for this actor or election; 0 if there is no fence, or if the fence
   *     changed during the store read
   */
  record Seen(Source source, Name name, PlacementRecord stored, long runs) implements Event {
    @Override
    public String toString() {
      return source + (runs == 0 ? " does not run " + name : " runs " + name + " in epoch " + runs) + "; stored: "
          + describe(stored);
    }
  }

  /** A sample of the stored placement under this process's work. The member was not asked. */
  record Stored(Source source, Name name, PlacementRecord stored) implements Event {}

  /** A query that gives no epoch, such as {@code isLeader} or {@code isHeld}, has reported ownership. */
  record Claimed(Source source, Name name, PlacementRecord stored) implements Event {
    @Override
    public String toString() {
      return source + " reports that it owns " + name + "; stored: " + describe(stored);
    }
  }

  /**
   * The fences of a name were tried when its work started.
   *
   * @param isStale whether the new work's fence was refused
   * @param formerWrites whether a write under the previous work's fence has still committed
   */
  record FencesTried(Source source, Name name, long epoch, boolean isStale, boolean formerWrites) implements Event {
    @Override
    public String toString() {
      return source + " has a " + (isStale ? "stale" : "valid") + " fence for " + name + " in epoch " + epoch
          + (formerWrites ? ", and the previous work still commits a fenced write" : "");
    }
  }

  /** The application has added a listener with this id to an election. */
  record Subscribed(Source source, Name name, int worker) implements Event {
    @Override
    public String toString() {
      return source + " listens to " + name + " #" + worker;
    }
  }

  /** A callback of the membership listener has begun. */
  record Notified(Source source, Notification notification) implements Event {
    @Override
    public String toString() {
      return source + " receives " + notification;
    }
  }

  /**
   * The member may now release this placement before the application has stopped. This is allowed once the drain may
   * have timed out, or if a callback is waiting for the release.
   */
  record Drained(Source source, Name name, long epoch) implements Event {
    @Override
    public String toString() {
      return source + " need no longer wait for the work on " + name + " in epoch " + epoch;
    }
  }

  /** A start callback has exceeded its time limit, and the member no longer claims the actor. */
  record StartGivenUp(Source source, Name name, long epoch) implements Event {}

  /** An open worker is about to report a failure through {@link dev.rollcall.ActorWorker#completion}. */
  record WorkerFailed(Source source, Name name) implements Event {}

  /** The member has called a worker's {@code close} with this reason. */
  record Closing(Source source, Name name, CloseReason reason, PlacementRecord stored) implements Event {}

  /** A thread calls {@code close} in the work for this name, so the other callers cannot wait for that work. */
  record ClosesFromWork(Source source, Name name) implements Event {}

  /** A change that concerns the whole member rather than one actor or election. */
  enum Fact {
    /** The source is a {@link dev.rollcall.ClusterObserver}, not a member. */
    OBSERVES,
    /** The member is configured to host no actors. */
    HOSTS_NO_ACTORS,
    /** The member has no membership listener. */
    HAS_NO_LISTENER,
    LEASE_VALID,
    /** The lease has expired according to the member's clock. */
    LEASE_EXPIRED,
    /** The process was killed. On real threads: the lease ended early, or may have expired between two samples. */
    LEASE_BROKEN,
    /** The member has given up a valid lease by leaving the cluster. Unlike an expiry, this excuses no work. */
    LEASE_RETURNED,
    /** An expired lease is valid again, because the wall clock was set back. The member may have missed the expiry. */
    LEASE_REVIVED,
    /** The {@code leaseLost} callback was invoked. */
    LEASE_LOST,
    /** The {@code leaseRegained} callback was invoked. */
    LEASE_REGAINED,
    ASKED_TO_LEAVE,
    /** After a request, the store has the Leaving node as Active again. Its leave's future has not failed yet. */
    ACTIVE_AGAIN,
    /** A request has cancelled the latest leave, whose future has failed. The member is not closed or evicted. */
    LEAVE_CANCELLED,
    /** An operator has asked the member to leave. */
    EVICTED,
    /**
     * A graceful leave may have exceeded the drain timeout. The member then gives up its remaining actors and elections
     * locally, although it could not release them in the store.
     */
    LEAVE_OVERDUE,
    /** A scenario has granted one of the documented overlaps, which other sources derive from their timeouts. */
    OVERLAP_GRANTED,
    ASKED_TO_JOIN,
    /** A join has completed, no leave was requested in the meantime, and its incarnation is not evicted. */
    JOINED,
    ASKED_TO_CLOSE,
    /** Time has passed since a call of {@code close} that a scenario expects to take effect at once. */
    CLOSE_IN_EFFECT,
    /** A call of {@code close} that leaves has returned, and no time limit or expiry has ended its wait. */
    CLOSE_RETURNED_IN_TIME,
    /** The member's {@code close} method has returned, and no leave goes on in the background. */
    CLOSED
  }

  /** An event that records a {@link Fact} about a member. */
  record Happened(Source source, Fact fact) implements Event {
    @Override
    public String toString() {
      return source + " " + words(fact);
    }
  }

  static String describe(PlacementRecord stored) {
    return stored.host().map(host -> (host.isReleased() ? "due to move from " : "at ") + host.node())
        .orElse("vacant") + " in epoch " + stored.epoch();
  }

  private static String describe(NodeSample before, NodeSample after) {
    return "; stored at the call: " + before + "; stored now: " + after;
  }

  private static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
