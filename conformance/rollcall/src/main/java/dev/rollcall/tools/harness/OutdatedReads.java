package dev.rollcall.tools.harness;

import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Records the keys from which a step read outdated values that may have affected its outcome. Not thread-safe. */
public final class OutdatedReads {
  private final Set<Bytes> committed = new TreeSet<>();
  /**
   * The outdated reads of the latest transaction. Unless the step retries, it has relied on them, even without a
   * commit.
   */
  private final Set<Bytes> latest = new TreeSet<>();
  private boolean hasOccurred;

  void beginStep() {
    hasOccurred = false;
    committed.clear();
    latest.clear();
  }

  void beginTransaction() {
    latest.clear();
  }

  /** Tracks a new transaction that reads {@code stale}, while the store holds {@code current}. */
  Transaction track(Transaction transaction, MemorySnapshot stale, MemorySnapshot current) {
    beginTransaction();
    return new TrackedTransaction(transaction) {
      @Override
      protected void onKey(Access access, Bytes key) {
        if (access != Access.WRITE && !Objects.equals(stale.get(key), current.get(key))) {
          latest.add(key);
          hasOccurred = true;
        }
      }

      @Override
      protected void onRange(Access access, KeyRange range) {
        stale.getRange(range).forEach(entry -> onKey(access, entry.key()));
        current.getRange(range).forEach(entry -> onKey(access, entry.key()));
      }

      @Override
      public CommitOutcome tryCommit() {
        CommitOutcome outcome = super.tryCommit();
        if (outcome instanceof CommitOutcome.Committed) {
          committed.addAll(latest);
        }
        latest.clear();
        return outcome;
      }
    };
  }

  public List<String> keys() {
    return Stream.concat(committed.stream(), latest.stream()).distinct().map(Keys::describe).toList();
  }

  /**
   * Returns whether any transaction of the step read an outdated value, including one that resolved an unknown outcome.
   */
  public boolean hasOccurred() {
    return hasOccurred;
  }
}
