package dev.rollcall.protocol;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A store wrapper that records conflicting reads, snapshot reads and writes. Not thread-safe. */
public final class RecordingStore implements Store {
  public final Set<KeyRange> conflictingReads = new LinkedHashSet<>();
  public final Set<KeyRange> snapshotReads = new LinkedHashSet<>();
  public final Set<KeyRange> writes = new LinkedHashSet<>();

  /** The keys that were read and had a value. */
  final Set<Bytes> found = new LinkedHashSet<>();

  /** The total size of the keys and values read. */
  public long bytesRead;

  /** The commit size as FoundationDB counts it: keys, values and the bounds of conflict ranges. */
  public long bytesCommitted;

  /** The total size of prefetched keys and values. Those that are then read also count in {@link #bytesRead}. */
  public long bytesPrefetched;

  public int largestValue;

  private final Store store;

  public RecordingStore(Store store) {
    this.store = store;
  }

  @Override
  public Transaction begin() {
    Transaction transaction = store.begin();
    return proxy(Transaction.class, (self, method, args) -> {
      if (method.getName().equals("snapshot")) {
        ReadView snapshot = transaction.snapshot();
        return proxy(ReadView.class, (view, read, arguments) -> recorded(snapshotReads, snapshot, read, arguments));
      }
      return recorded(conflictingReads, transaction, method, args);
    });
  }

  private Object recorded(Set<KeyRange> reads, Object target, Method method, Object[] args) throws Throwable {
    Object result;
    try {
      result = method.invoke(target, args);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
    switch (method.getName()) {
      case "get" -> got(reads, (Bytes) args[0], (Bytes) result);
      case "watch", "addReadConflict" -> read(reads, KeyRange.single((Bytes) args[0]), null);
      case "getAll" -> allRead(reads, (List<?>) args[0], (List<?>) result);
      case "getRange" -> ranged(reads, (KeyRange) args[0], (List<?>) result);
      case "set" -> written(KeyRange.single((Bytes) args[0]), (Bytes) args[1]);
      case "add" -> written(KeyRange.single((Bytes) args[0]), Bytes.littleEndian((long) args[1]));
      case "clear" -> written(KeyRange.single((Bytes) args[0]), Bytes.EMPTY);
      case "clearRange" -> written((KeyRange) args[0], Bytes.EMPTY);
      case "prefetch" -> prefetched(args[0]);
      case "tryCommit", "close" -> {}
      default -> throw new AssertionError("the protocol calls " + method + ", which this store does not record");
    }
    return result;
  }

  /** Counts all prefetched bytes, because a remote store sends them even if they are never used. */
  @SuppressWarnings("unchecked")
  private void prefetched(Object declared) {
    try (Transaction transaction = store.begin()) {
      ((Consumer<ReadSet>) declared).accept(new ReadSet() {
        @Override
        public void key(Bytes key) {
          range(KeyRange.single(key), 1);
        }

        @Override
        public void range(KeyRange range, int limit) {
          transaction.getRange(range, limit, false)
              .forEach(entry -> bytesPrefetched += entry.key().length() + entry.value().length());
        }
      });
    }
  }

  private void got(Set<KeyRange> reads, Bytes key, Bytes value) {
    read(reads, KeyRange.single(key), value);
    if (value != null) {
      found.add(key);
    }
  }

  private void allRead(Set<KeyRange> reads, List<?> keys, List<?> values) {
    for (int i = 0; i < keys.size(); i++) {
      read(reads, KeyRange.single((Bytes) keys.get(i)), (Bytes) values.get(i));
    }
  }

  private void read(Set<KeyRange> reads, KeyRange range, Bytes value) {
    reads.add(range);
    bytesRead += range.begin().length() + (value == null ? 0 : value.length());
    bytesCommitted += reads == conflictingReads ? ends(range) : 0;
  }

  private void ranged(Set<KeyRange> reads, KeyRange range, List<?> entries) {
    read(reads, range, null);
    entries.stream().map(KeyValue.class::cast).forEach(entry -> {
      found.add(entry.key());
      bytesRead += entry.key().length() + entry.value().length();
    });
  }

  private void written(KeyRange range, Bytes value) {
    writes.add(range);
    largestValue = Math.max(largestValue, value.length());
    bytesCommitted += ends(range) + range.begin().length() + value.length();
  }

  private static int ends(KeyRange range) {
    return range.begin().length() + range.end().length();
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  @Override
  public void close() {}
}
