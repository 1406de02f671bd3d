package dev.rollcall.tools.conflicts;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.tools.harness.InterceptedStore;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Lists the read conflicts of a step, and runs the step again without one of them. */
final class ConflictDropper {
  private List<KeyRange> dropped = List.of();
  private Set<KeyRange> committed = Set.of();

  /** Wraps the store that the steps use. */
  Store wrap(Store store) {
    return new InterceptedStore(store, Dropping::new);
  }

  /** Runs a step, and returns its read conflicts; none if it commits no write. */
  Set<KeyRange> conflictsOf(Runnable step) {
    committed = Set.of();
    step.run();
    return committed;
  }

  /** Runs a step with the same reads, but with no read conflict in the range. */
  void without(KeyRange conflict, Runnable step) {
    dropped = List.of(conflict);
    try {
      step.run();
    } finally {
      dropped = List.of();
    }
  }

  private final class Dropping extends ForwardingTransaction {
    private final Set<KeyRange> conflicts = new LinkedHashSet<>();

    Dropping(Transaction delegate) {
      super(delegate);
    }

    @Override
    protected Bytes get(ReadView view, Bytes key) {
      if (view == delegate) {
        addReadConflict(key);
      }
      return delegate.snapshot().get(key);
    }

    @Override
    protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
      return keys.stream().map(key -> get(view, key)).toList();
    }

    @Override
    protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
      if (view == delegate) {
        addReadConflict(range);
      }
      return delegate.snapshot().getRange(range, limit, reverse);
    }

    @Override
    public void addReadConflict(Bytes key) {
      addReadConflict(KeyRange.single(key));
    }

    @Override
    public void addReadConflict(KeyRange range) {
      conflicts.add(range);
      KeyRanges.without(range, dropped).forEach(delegate::addReadConflict);
    }

    @Override
    public CommitOutcome tryCommit() {
      CommitOutcome outcome = super.tryCommit();
      if (hasWrites() && outcome instanceof CommitOutcome.Committed) {
        committed = conflicts;
      }
      return outcome;
    }
  }
}
