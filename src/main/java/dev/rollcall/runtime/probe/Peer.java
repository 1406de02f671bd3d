package dev.rollcall.runtime.probe;

import dev.rollcall.NodeId;
import java.util.Optional;

/** A node at an address, and the results of its latest probes. Thread-safe; compared by identity. */
final class Peer {
  private final NodeId node;
  private final String address;
  private volatile Optional<Boolean> reached = Optional.empty();
  private volatile Optional<Result> latest = Optional.empty();
  private volatile boolean hasLookupFailed;

  enum Result {
    /** The peer answered and reported no connectivity problem. */
    MUTUAL,
    /** The peer answered, but reported that it cannot reach this process. */
    ONE_WAY,
    UNANSWERED
  }

  Peer(NodeId node, String address) {
    this.node = node;
    this.address = address;
  }

  NodeId node() {
    return node;
  }

  String address() {
    return address;
  }

  /** Returns whether this process and the peer can reach each other; empty until a probe is conclusive. */
  Optional<Boolean> reached() {
    return reached;
  }

  /** Returns whether the latest probe got no answer at all; false before the first result. */
  boolean isUnanswered() {
    return latest.equals(Optional.of(Result.UNANSWERED));
  }

  /** Returns whether the host name did not resolve, and the peer does not answer at an earlier address either. */
  boolean isUnresolved() {
    return hasLookupFailed && isUnanswered();
  }

  void recordLookup(boolean isFound) {
    hasLookupFailed = !isFound;
  }

  /**
   * Records a probe result, and returns whether it is conclusive. {@link Result#ONE_WAY} is conclusive only if it
   * occurs twice in a row. Only one thread may call this method.
   */
  boolean recordResult(Result result) {
    boolean isConclusive = result != Result.ONE_WAY || latest.equals(Optional.of(Result.ONE_WAY));
    if (isConclusive) {
      reached = Optional.of(result == Result.MUTUAL);
    }
    latest = Optional.of(result);
    return isConclusive;
  }
}
