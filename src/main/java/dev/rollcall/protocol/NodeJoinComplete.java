package dev.rollcall.protocol;

import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.store.ReadSet;

/**
 * A Joining node that has a quorum becomes a member. If no other node is alive, it forms a quorum alone.
 *
 * <p>TLA+: {@code NodeJoinComplete}.
 */
public final class NodeJoinComplete extends ProtocolAction {
  public NodeJoinComplete() {
    super("NodeJoinComplete",
        Guards.OWNS_RECORD,
        Guards.state("joining", NodeState.JOINING),
        Guards.QUORUM);
  }

  @Override
  public void declareReads(Attempt attempt, ReadSet reads) {
    super.declareReads(attempt, reads);
    reads.key(attempt.context().keys().viewNumber());
  }

  @Override
  protected ProcessState effect(Attempt attempt) {
    NodeRecord record = attempt.registry().existingRecord(attempt.self());
    attempt.registry().putRecord(attempt.self(), record.to(NodeState.ACTIVE));
    ProcessState renewed = attempt.renewHeartbeat();
    attempt.registry().installView();
    return renewed.withView(attempt.registry().view());
  }
}
