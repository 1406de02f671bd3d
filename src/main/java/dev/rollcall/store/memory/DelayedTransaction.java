package dev.rollcall.store.memory;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A transaction of a {@link DelayedStore}. Like FoundationDB's client, it caches reads and buffers writes. */
final class DelayedTransaction extends ForwardingTransaction {
  private final DelayedStore.Trips trips;
  private final KeySet cached = new KeySet();
  /** The keys that a versionstamped write of this transaction may have made unreadable. */
  private final KeySet stamped = new KeySet();

  DelayedTransaction(Transaction transaction, DelayedStore.Trips trips) {
    super(transaction);
    this.trips = trips;
  }

  /** Waits for one round trip unless all ranges are cached, and caches them. */
  private void fetch(List<KeyRange> ranges) {
    KeySet missing = new KeySet();
    for (KeyRange range : ranges) {
      missing.addExcept(range.begin(), range.end(), cached);
    }
    if (!missing.isEmpty()) {
      trips.read();
      ranges.forEach(range -> cached.add(range.begin(), range.end()));
    }
  }

  @Override
  protected @Nullable Bytes get(ReadView view, Bytes key) {
    fetch(List.of(KeyRange.single(key)));
    return view.get(key);
  }

  @Override
  protected List<@Nullable Bytes> getAll(ReadView view, List<Bytes> keys) {
    fetch(keys.stream().map(KeyRange::single).toList());
    return view.getAll(keys);
  }

  @Override
  protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
    List<KeyValue> entries = view.getRange(range, limit, reverse);
    fetch(List.of(MemoryTransaction.covered(range, entries, limit, reverse)));
    return entries;
  }

  @Override
  protected void prefetch(ReadView view, Consumer<ReadSet> reads) {
    view.prefetch(reads);
    List<KeyRange> requested = new ArrayList<>();
    reads.accept(new ReadSet() {
      @Override
      public void key(Bytes key) {
        requested.add(KeyRange.single(key));
      }

      @Override
      public void range(KeyRange range, int limit) {
        if (limit == UNLIMITED) {
          requested.add(range);
        } else if (!stamped.intersects(range.begin(), range.end())) {
          List<KeyValue> entries = delegate.snapshot().getRange(range, limit, false);
          requested.add(MemoryTransaction.covered(range, entries, limit, false));
        }
      }
    });
    fetch(requested);
  }

  @Override
  public void set(Bytes key, Bytes value) {
    super.set(key, value);
    cached.add(key);
  }

  @Override
  public void clear(Bytes key) {
    super.clear(key);
    cached.add(key);
  }

  @Override
  public void clearRange(KeyRange range) {
    super.clearRange(range);
    cached.add(range.begin(), range.end());
  }

  @Override
  public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
    super.setVersionstampedKey(prefix, suffix, value);
    stamped.add(prefix, prefix.concat(MemoryTransaction.STAMP_END));
  }

  @Override
  public CompletableFuture<Void> watch(Bytes key) {
    fetch(List.of(KeyRange.single(key)));
    return trips.relay(super.watch(key));
  }

  @Override
  public void obeyThrottling() {
    super.obeyThrottling();
    trips.requestReadVersion();
  }

  @Override
  public CommitOutcome tryCommit() {
    return hasWrites() ? trips.commit(delegate) : super.tryCommit();
  }
}
