package dev.rollcall.tools.history;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.PlacementRecord;
import java.util.Locale;

/**
 * One entry of a history. It has no time: the order alone decides. A placement in an event was read from the store
 * before the event was recorded.
 */
public sealed interface Event {
  Source source();

  /**
   * One process.
   *
   * @param number tells the processes of a node apart
   * @param isExact whether nothing can happen between the member's decision and the callback, as in virtual time
   * @param isSerial whether the callbacks of actors come in order with those of the lease
   */
  record Source(NodeId node, int number, boolean isExact, boolean isSerial) {
    /** Returns whether the placement has this node as its host. Together with the epoch, that names the process. */
    boolean hosts(PlacementRecord placement) {
      return placement.host().filter(host -> host.node().equals(node) && !host.isReleased()).isPresent();
    }

    @Override
    public String toString() {
      return node.value();
    }
  }

  /** A method of {@link dev.rollcall.Actors} or {@link dev.rollcall.Election}. */
  enum Method {
    ACTIVATE, DEACTIVATE, PLACE, MOVE, LOCATE, CAMPAIGN, RESIGN, LEADER,
    /** {@code whileLeading} or {@code openWhileLeading}, which have no future. */
    SERVE
  }

  /**
   * The application is about to call a method.
   *
   * @param number of the call, which is also that of the worker of a {@link Method#SERVE}
   * @param runs the epoch that the member's fence showed; 0 if it had none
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
    /** With an exception that the method does not document. */
    UNDOCUMENTED
  }

  /**
   * The future of a call has completed.
   *
   * @param host the node that the result names; the caller's if it names none
   * @param epoch that the result names; 0 if it names none
   * @param detail the exception, for people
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

  /** Where a worker is in its callbacks. */
  enum Stage {
    STARTS, STARTED,
    /** The start callback has thrown, so no stop callback follows. */
    FAILED,
    STOPS, STOPPED
  }

  /**
   * A callback begins or ends.
   *
   * @param worker 0 for the listener of actors; for an election the number of the listener, service or job
   */
  record Callback(Source source, Name name, int worker, Stage stage, long epoch, PlacementRecord stored)
      implements Event {
    @Override
    public String toString() {
      return source + " " + words(stage) + " " + name + (worker == 0 ? "" : " #" + worker) + " in epoch " + epoch;
    }
  }

  /** @param runs the epoch that the member's fence showed both before and after the store was read; otherwise 0 */
  record Seen(Source source, Name name, PlacementRecord stored, long runs) implements Event {
    @Override
    public String toString() {
      return source + (runs == 0 ? " does not run " + name : " runs " + name + " in epoch " + runs) + "; stored: "
          + describe(stored);
    }
  }

  /** The drain of this epoch may have timed out, or its callback has waived it. */
  record Drained(Source source, Name name, long epoch) implements Event {
    @Override
    public String toString() {
      return source + " need no longer wait for the work on " + name + " in epoch " + epoch;
    }
  }

  /** What happens to a member as a whole. */
  enum Fact {
    /** It was built to host no actors. */
    HOSTS_NO_ACTORS,
    /** The callbacks of its actors are those of a factory. */
    HAS_FACTORY,
    LEASE_VALID,
    /** Its time has run out. */
    LEASE_EXPIRED,
    /** It has ended for another reason, or may have expired between two looks. */
    LEASE_BROKEN,
    /** The callback. */
    LEASE_LOST,
    /** The callback. */
    LEASE_REGAINED,
    /** A callback begins to wait for a future. Other callbacks may then run inside it, ahead of their turn. */
    WAITS,
    HAS_WAITED,
    ASKED_TO_LEAVE,
    /** The drain timeout has passed since then. The member drops the claims that it could not release. */
    LEAVE_OVERDUE,
    /** The future of a join has completed, and the member was not asked to leave since the call. */
    JOINED,
    /** {@code close} has returned. */
    CLOSED
  }

  /** Something has happened to a member. */
  record Happened(Source source, Fact fact) implements Event {
    @Override
    public String toString() {
      return source + " " + words(fact);
    }
  }

  /** Returns a placement as people read it. */
  static String describe(PlacementRecord stored) {
    return stored.host().map(host -> (host.isReleased() ? "released by " : "at ") + host.node()).orElse("vacant")
        + " in epoch " + stored.epoch();
  }

  private static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
