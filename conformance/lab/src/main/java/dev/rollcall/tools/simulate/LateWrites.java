package dev.rollcall.tools.simulate;

import dev.rollcall.ActorId;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.util.HashMap;
import java.util.Map;

/** Gives each worker a write that has passed its fence, and commits it when the actor's next worker opens. */
final class LateWrites {
  private final Store store;
  private final Map<ActorId, Write> latest = new HashMap<>();

  private record Write(Fence fence, Transaction transaction, boolean hasPassed) {}

  LateWrites(Store store) {
    this.store = store;
  }

  /** Returns whether the former worker's write conflicts, and its fence passes no more. */
  boolean opened(ActorId actor, Fence fence) {
    Write former = latest.put(actor, begin(fence));
    return former == null || (!commits(former) && !commits(begin(former.fence)));
  }

  private Write begin(Fence fence) {
    Transaction transaction = store.begin();
    transaction.addWriteConflict(Bytes.utf8("late-write"));
    try {
      fence.check(transaction);
      return new Write(fence, transaction, true);
    } catch (StaleFenceException e) {
      return new Write(fence, transaction, false);
    }
  }

  private static boolean commits(Write write) {
    try (Transaction transaction = write.transaction) {
      return write.hasPassed && transaction.tryCommit() instanceof CommitOutcome.Committed;
    }
  }
}
