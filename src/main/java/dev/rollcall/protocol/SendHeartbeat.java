package dev.rollcall.protocol;

import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Receipt;

/**
 * A node shows that it is alive, and so renews its lease. If the store still names the node as primary, but the node
 * stepped down while it was cut off, it resigns here. If it lost the primary role meanwhile, it learns that here. A
 * refusal tells the node that it was failed or superseded.
 *
 * <p>TLA+: {@code SendHeartbeat}.
 */
public class SendHeartbeat extends ProtocolAction {
  public SendHeartbeat() {
    super("SendHeartbeat",
        Guards.OWNS_RECORD, Guards.state("alive", NodeState.JOINING, NodeState.ACTIVE, NodeState.LEAVING));
  }

  /** Returns whether the store names the node as primary, in the term that the process believes to be in. */
  protected boolean isInOffice(Attempt attempt) {
    return attempt.registry().mayHold(attempt.self(), attempt.process().primaryTerm());
  }

  /** The heartbeat is its own receipt, so that the step writes nothing more. */
  @Override
  protected Receipt leaveReceipt(Attempt attempt) {
    return Receipt.of(attempt.registry().heartbeat(attempt.self()).orElseThrow());
  }

  @Override
  protected ProcessState effect(Attempt attempt) {
    ProcessState renewed = attempt.renewHeartbeat();
    if (!renewed.believesPrimary()) {
      attempt.registry().vacateOwn(attempt.self());
      return renewed;
    }
    return isInOffice(attempt) ? renewed : renewed.outOfOffice();
  }
}
