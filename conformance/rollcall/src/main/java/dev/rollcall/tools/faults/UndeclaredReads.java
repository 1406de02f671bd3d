package dev.rollcall.tools.faults;

import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.harness.TrackedTransaction;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Lists what a step reads although it is neither in the first prefetch nor written by the step. Not thread-safe. */
final class UndeclaredReads {
  private final Set<String> undeclared = new LinkedHashSet<>();

  Transaction tracked(Transaction transaction) {
    return new Reads(transaction);
  }

  List<String> keys() {
    return List.copyOf(undeclared);
  }

  private final class Reads extends TrackedTransaction {
    private final List<KeyRange> known = new ArrayList<>();
    private boolean hasPrefetched;

    Reads(Transaction transaction) {
      super(transaction);
    }

    @Override
    protected void prefetch(ReadView view, Consumer<ReadSet> reads) {
      super.prefetch(view, reads);
      if (hasPrefetched) {
        return;
      }
      hasPrefetched = true;
      reads.accept(new ReadSet() {
        @Override
        public void key(Bytes key) {
          known.add(KeyRange.single(key));
        }

        @Override
        public void range(KeyRange range, int limit) {
          known.add(range);
        }
      });
    }

    @Override
    protected void onKey(Access access, Bytes key) {
      onAccess(access, KeyRange.single(key), Keys.describe(key));
    }

    @Override
    protected void onRange(Access access, KeyRange range) {
      onAccess(access, range, Keys.describe(range.begin()) + "/*");
    }

    private void onAccess(Access access, KeyRange range, String name) {
      boolean isKnown =
          known.stream().anyMatch(each -> each.contains(range.begin()) && range.end().compareTo(each.end()) <= 0);
      if (access != Access.WRITE && !isKnown) {
        undeclared.add(name);
      }
      known.add(range);
    }

    /** A conflict range needs no round trip. */
    @Override
    public void addReadConflict(Bytes key) {
      delegate.addReadConflict(key);
    }

    @Override
    public void addReadConflict(KeyRange range) {
      delegate.addReadConflict(range);
    }
  }
}
