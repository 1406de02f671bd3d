package dev.rollcall.runtime.placement;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.DelayedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Counts the requests that a FoundationDB client would send: read versions, reads that the transaction has not made
 * before, commits with writes, and watches. Not thread-safe.
 */
final class RequestCountingStore extends ForwardingStore {
  /** Takes no time here, but a store with no latency at all does not speculate. */
  private static final DelayedStore.Latency LATENCY = new DelayedStore.Latency(Duration.ofNanos(2), Duration.ZERO);

  private long requests;
  private int largestRead;

  /** A {@link DelayedStore} adds speculative transactions, which need no read version. */
  RequestCountingStore(Store store) {
    super(new DelayedStore(store, () -> LATENCY, new DelayedStore.Timer() {
      @Override
      public long nanos() {
        return 0;
      }

      @Override
      public void sleep(long nanos) {}

      @Override
      public void after(long nanos, Runnable action) {
        action.run();
      }
    }));
  }

  long requests() {
    return requests;
  }

  /** Returns the most entries that one range read has returned. */
  int largestRead() {
    return largestRead;
  }

  void reset() {
    requests = 0;
    largestRead = 0;
  }

  @Override
  public Transaction begin() {
    requests++;
    return super.begin();
  }

  @Override
  public Transaction begin(Duration timeout) {
    requests++;
    return super.begin(timeout);
  }

  @Override
  protected Transaction wrap(Transaction transaction) {
    return new Counted(transaction);
  }

  private final class Counted extends ForwardingTransaction {
    private final List<KeyRange> cached = new ArrayList<>();

    Counted(Transaction transaction) {
      super(transaction);
    }

    @Override
    protected void before(Operation operation) {
      if (operation == Operation.WATCH || (operation == Operation.COMMIT && hasWrites())) {
        requests++;
      }
    }

    private void read(KeyRange range) {
      if (cached.stream()
          .noneMatch(known -> known.contains(range.begin()) && range.end().compareTo(known.end()) <= 0)) {
        requests++;
        cached.add(range);
      }
    }

    @Override
    protected Bytes get(ReadView view, Bytes key) {
      read(KeyRange.single(key));
      return view.get(key);
    }

    @Override
    protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
      keys.forEach(key -> read(KeyRange.single(key)));
      return view.getAll(keys);
    }

    @Override
    protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
      List<KeyValue> entries = view.getRange(range, limit, reverse);
      largestRead = Math.max(largestRead, entries.size());
      if (limit == UNLIMITED || entries.size() < limit) {
        read(range);
      } else {
        Bytes last = entries.get(limit - 1).key();
        read(reverse ? new KeyRange(last, range.end()) : new KeyRange(range.begin(), last.successor()));
      }
      return entries;
    }

    /** Reads the ranges first, because {@code FdbStore} does not request a key that one of them covers. */
    @Override
    protected void prefetch(ReadView view, Consumer<ReadSet> reads) {
      Set<Bytes> keys = new LinkedHashSet<>();
      Map<KeyRange, Integer> ranges = new LinkedHashMap<>();
      reads.accept(new ReadSet() {
        @Override
        public void key(Bytes key) {
          keys.add(key);
        }

        @Override
        public void range(KeyRange range, int limit) {
          ranges.put(range, limit);
        }
      });
      ranges.forEach((range, limit) -> getRange(delegate.snapshot(), range, limit, false));
      keys.forEach(key -> read(KeyRange.single(key)));
    }
  }
}
