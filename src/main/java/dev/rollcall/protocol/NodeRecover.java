package dev.rollcall.protocol;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;

/**
 * A process whose node was marked as failed deletes the record and resets its local state. If the record now belongs to
 * another incarnation, the process only resets its state. In both cases it may rejoin.
 *
 * <p>TLA+: {@code NodeRecover}.
 */
public class NodeRecover extends ProtocolAction {
  public NodeRecover() {
    super("NodeRecover",
        new Guard<>("superseded", Refusal.NOT_IN_THIS_STATE, a -> isFailed(a) || !a.ownsRecord()));
  }

  /**
   * Returns whether to delete the node's record. Only a Failed record is deleted; any other belongs to another process.
   */
  protected boolean closesRecord(Attempt attempt) {
    return isFailed(attempt);
  }

  @Override
  protected ProcessState effect(Attempt attempt) {
    if (closesRecord(attempt)) {
      attempt.registry().putRecord(attempt.self(), null);
    }
    return attempt.process().forgotten();
  }

  private static boolean isFailed(Attempt attempt) {
    return attempt.registry().state(attempt.self()) == NodeState.FAILED;
  }
}
