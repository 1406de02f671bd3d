package dev.rollcall.tools.harness;

import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Records the keys from which a step read outdated values that may have affected its outcome. A transaction that does
 * not commit counts too, because the step may trust its refusal, or keep a value for the retry. Such a read is
 * forgotten only once a later transaction repeats it. Not thread-safe.
 */
public final class OutdatedReads {
  private final Set<Bytes> committed = new TreeSet<>();
  /** The outdated keys that each read of an uncommitted transaction has covered. */
  private final Map<KeyRange, List<Bytes>> unrepeated = new HashMap<>();
  private boolean hasOccurred;

  void beginStep() {
    hasOccurred = false;
    committed.clear();
    unrepeated.clear();
  }

  /** Tracks a new transaction that reads the current contents of the store. */
  Transaction trackFresh(Transaction transaction) {
    return unrepeated.isEmpty() ? transaction : new Reads(transaction, List.of());
  }

  /** Tracks a new transaction whose snapshot lacks the latest write to these keys. */
  Transaction trackStale(Transaction transaction, List<Bytes> changed) {
    return new Reads(transaction, changed);
  }

  private final class Reads extends TrackedTransaction {
    private final List<Bytes> changed;
    private final List<Bytes> own = new ArrayList<>();

    Reads(Transaction transaction, List<Bytes> changed) {
      super(transaction);
      this.changed = changed;
    }

    @Override
    protected void onKey(Access access, Bytes key) {
      if (access != Access.WRITE) {
        onRead(KeyRange.single(key), changed.contains(key) ? List.of(key) : List.of());
      }
    }

    @Override
    protected void onRange(Access access, KeyRange range) {
      if (access != Access.WRITE) {
        onRead(range, changed.stream().filter(range::contains).toList());
      }
    }

    private void onRead(KeyRange range, List<Bytes> outdated) {
      if (!outdated.isEmpty()) {
        unrepeated.put(range, outdated);
        own.addAll(outdated);
        hasOccurred = true;
      } else if (!unrepeated.isEmpty()) {
        unrepeated.remove(range);
      }
    }

    @Override
    public CommitOutcome tryCommit() {
      CommitOutcome outcome = super.tryCommit();
      if (outcome instanceof CommitOutcome.Committed) {
        committed.addAll(own);
      }
      return outcome;
    }
  }

  public List<String> keys() {
    return Stream.concat(committed.stream(), unrepeated.values().stream().flatMap(List::stream)).distinct().sorted()
        .map(Keys::describe).toList();
  }

  /**
   * Returns whether any transaction of the step read an outdated value, including one that resolved an unknown outcome.
   */
  public boolean hasOccurred() {
    return hasOccurred;
  }
}
