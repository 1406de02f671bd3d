package dev.rollcall.protocol;

import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.ChangeLog;
import dev.rollcall.store.ReadSet;

/**
 * A member adopts the current view. It reads only the changes since its own view, unless the change log has a gap.
 *
 * <p>TLA+: {@code SyncViews}.
 */
public final class SyncViews extends ProtocolAction {
  public SyncViews() {
    super("SyncViews",
        Guards.OWNS_RECORD, Guards.state("state", NodeState.ACTIVE, NodeState.LEAVING));
  }

  @Override
  public void declareReads(Attempt attempt, ReadSet reads) {
    super.declareReads(attempt, reads);
    ChangeLog.declareReads(attempt.context().keys(), attempt.process().view().number(), reads);
  }

  @Override
  protected boolean writes() {
    return false;
  }

  @Override
  protected ProcessState effect(Attempt attempt) {
    return attempt.process().withView(attempt.registry().viewSince(attempt.process().view()));
  }
}
