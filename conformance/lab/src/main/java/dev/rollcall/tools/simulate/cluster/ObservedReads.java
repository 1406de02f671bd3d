package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.util.List;
import java.util.function.Consumer;

/** A transaction that shows an observer each key or range before it reads or prefetches it. Not thread-safe. */
class ObservedReads extends ForwardingTransaction {
  private final ReadSet observed;

  ObservedReads(Transaction transaction, Consumer<KeyRange> observer) {
    super(transaction);
    this.observed = new ReadSet() {
      @Override
      public void key(Bytes key) {
        observer.accept(KeyRange.single(key));
      }

      @Override
      public void range(KeyRange range, int limit) {
        observer.accept(range);
      }
    };
  }

  @Override
  protected Bytes get(ReadView view, Bytes key) {
    observed.key(key);
    return view.get(key);
  }

  @Override
  protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
    keys.forEach(observed::key);
    return view.getAll(keys);
  }

  @Override
  protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
    observed.range(range, limit);
    return view.getRange(range, limit, reverse);
  }

  @Override
  protected void prefetch(ReadView view, Consumer<ReadSet> reads) {
    reads.accept(observed);
    view.prefetch(reads);
  }
}
