package dev.rollcall.tools.conflicts;

import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.store.KeyRange;
import dev.rollcall.tools.conflicts.ReadExemption.Commit;
import dev.rollcall.tools.conflicts.WriteTracker.Call;
import dev.rollcall.tools.conflicts.WriteTracker.Write;
import java.util.Optional;

/**
 * The cases in which code outside any action may write a key that a specification describes, or a receipt. Each has the
 * reason why the write is harmless, and a condition that checks the premises of that reason on the transaction.
 */
enum WriteExemption {
  /**
   * Cleanup deletes the receipt of a node that has no record when the transaction commits. A process that misses its
   * receipt repeats its action. Without a record, the guards refuse that, or the process joins as a new incarnation.
   */
  RECEIPT_OF_DEPARTED_NODE {
    @Override
    boolean holds(Write write, Commit commit) {
      return cleared(write, Kinds.RECEIPT, commit).map(receipt -> recordOf(receipt, commit))
          .filter(record -> commit.transaction().hasRead(record) && commit.transaction().hasConflict(record)
              && commit.valueOf(record).isEmpty())
          .isPresent();
    }
  },

  /**
   * Cleanup deletes a queue entry or a wake-up of a process that it has found not to be Active. That process was Active
   * when it began to wait, and never is again. A visit would skip its entry too.
   */
  ENDED_WAITER {
    @Override
    boolean holds(Write write, Commit commit) {
      return cleared(write, Kinds.WAITER, commit).or(() -> cleared(write, Kinds.WAKEUP, commit)).filter(entry -> {
        KeyRange record = recordOf(entry, commit);
        return commit.transaction().hasRead(record)
            && commit.valueOf(record).map(value -> NodeRecord.decode(record.begin(), value))
                .filter(found -> found.state() == NodeState.ACTIVE && found.incarnation() == entry.host().incarnation())
                .isEmpty();
      }).isPresent();
    }
  };

  abstract boolean holds(Write write, Commit commit);

  /** Returns the key, if the write clears a single key of this kind. */
  private static Optional<StoredKey> cleared(Write write, KeyKind kind, Commit commit) {
    return StoredKey.of(commit.keys(), write.range().begin())
        .filter(key -> write.call() == Call.CLEAR && key.kind() == kind);
  }

  private static KeyRange recordOf(StoredKey key, Commit commit) {
    return KeyRange.single(commit.keys().node(key.node()));
  }
}
