package dev.rollcall.protocol;

import dev.rollcall.NodeState;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.protocol.schema.NodeRecord;

/**
 * A node begins to leave. It gives up any primary role and stops voting, but stays in the view while it drains. A
 * Joining node has nothing to drain, so it enters the Left state at once.
 *
 * <p>TLA+: {@code NodeLeave}.
 */
public final class NodeLeave extends ProtocolAction {
  public NodeLeave() {
    super("NodeLeave",
        Guards.OWNS_RECORD, Guards.state("state", NodeState.JOINING, NodeState.ACTIVE));
  }

  @Override
  protected ProcessState effect(Attempt attempt) {
    NodeRecord record = attempt.registry().existingRecord(attempt.self());
    if (record.state() == NodeState.JOINING) {
      attempt.registry().putRecord(attempt.self(), null);
      attempt.registry().withdraw(attempt.self());
      return ProcessState.NEW;
    }
    attempt.registry().putRecord(attempt.self(), record.to(NodeState.LEAVING));
    attempt.registry().vacate(attempt.self());
    return attempt.process().withoutPrimaryRole().withHistory(HeartbeatHistory.NONE);
  }

  /**
   * Gives up the primary role and the lease before committing. The commit lets another primary be elected at once, and
   * deletes the record of a Joining node.
   */
  @Override
  public ProcessState inFlight(ProcessState before) {
    return before.withoutPrimaryRole().withLease(Lease.NONE);
  }
}
