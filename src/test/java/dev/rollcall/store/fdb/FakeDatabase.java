package dev.rollcall.store.fdb;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDBException;
import com.apple.foundationdb.KeyValue;
import com.apple.foundationdb.OptionConsumer;
import com.apple.foundationdb.Range;
import com.apple.foundationdb.Transaction;
import com.apple.foundationdb.TransactionOptions;
import com.apple.foundationdb.async.AsyncIterable;
import dev.rollcall.store.Bytes;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** A fake FoundationDB database that records the calls of its transactions and scripts their commit results. */
final class FakeDatabase {
  private static final int TIMEOUT_OPTION = 500;
  /** The key and the value of the one entry that every range read returns. */
  static final Bytes IN_RANGE = Bytes.utf8("in range");
  static final long COMMIT_VERSION = 2;

  private static final int COMMITTED = 0;

  /** The recorded conflict keys, calls and options of one transaction. */
  static final class Recorded {
    final List<Bytes> readConflicts = new ArrayList<>();
    final List<Bytes> writeConflicts = new ArrayList<>();
    final List<String> calls = new ArrayList<>();
    private final List<Range> cleared = new ArrayList<>();
    final List<Integer> options = new ArrayList<>();
    long timeoutMillis;
    /** The read version that was set explicitly, or 0. */
    long readVersion;

    /** Records a read conflict unless the transaction has already cleared the key, as the real client does. */
    private void readConflict(byte[] key) {
      if (cleared.stream().noneMatch(range -> Arrays.compareUnsigned(range.begin, key) <= 0
          && Arrays.compareUnsigned(key, range.end) < 0)) {
        readConflicts.add(Bytes.of(key));
      }
    }
  }

  final List<Recorded> transactions = new ArrayList<>();
  private final Deque<Integer> commits = new ArrayDeque<>();
  private final Deque<CompletableFuture<byte[]>> delayedReads = new ArrayDeque<>();
  final Connection connection;
  /** Whether requests for a read version time out. */
  boolean isFull;
  Supplier<CompletableFuture<byte[]>> clientStatus = CompletableFuture::new;
  private boolean stopsInCommit;

  FakeDatabase() {
    this((database, callbacks) -> Connection.owned(database, "a fake cluster file", callbacks));
  }

  /** @param connect {@link Connection#owned} or {@link Connection#borrowed} */
  FakeDatabase(BiFunction<Database, Executor, Connection> connect) {
    connection = connect.apply(database(), Runnable::run);
  }

  /** Makes the next commits fail with these error codes, in order. Later commits succeed. */
  void failsCommitsWith(int... codes) {
    for (int code : codes) {
      commits.add(code);
    }
  }

  /** Delays one more read of a key, until the test completes the returned future. */
  CompletableFuture<byte[]> delaysRead() {
    delayedReads.add(new CompletableFuture<>());
    return delayedReads.getLast();
  }

  FdbStore store() {
    return new FdbStore(connection, new KeyPrefix(new byte[0]), Duration.ofSeconds(5));
  }

  /** Makes the client stop while the next commit is in flight. */
  void stopsDuringTheNextCommit() {
    stopsInCommit = true;
  }

  /** Returns a database that fails the test if its default executor is used. A real one's executor may be saturated. */
  private Database database() {
    return proxy(Database.class, (method, args) -> {
      if (method.getName().equals("createTransaction") && args != null) {
        return begin();
      } else if (method.getName().equals("getClientStatus") && args != null) {
        return clientStatus.get();
      }
      throw new AssertionError("unexpected call: " + method);
    });
  }

  private Transaction begin() {
    Recorded recorded = new Recorded();
    transactions.add(recorded);
    OptionConsumer options = (code, parameter) -> {
      recorded.options.add(code);
      if (code == TIMEOUT_OPTION) {
        recorded.timeoutMillis = Bytes.of(parameter).littleEndianLong();
      }
    };
    Transaction snapshot = snapshot(recorded);
    return proxy(Transaction.class, (method, args) -> {
      switch (method.getName()) {
        case "options" :
          return new TransactionOptions(options);
        case "snapshot" :
          return snapshot;
        case "getReadVersion" :
          recorded.calls.add("getReadVersion");
          return isFull && recorded.readVersion == 0
              ? CompletableFuture.failedFuture(new FDBException("timed out", FdbErrors.TRANSACTION_TIMED_OUT.code()))
              : CompletableFuture.completedFuture(1L);
        case "setReadVersion" :
          recorded.readVersion = (Long) args[0];
          return null;
        case "clear" :
          recorded.calls.add("clear");
          recorded.cleared.add(args[0] instanceof Range range ? range : Range.startsWith((byte[]) args[0]));
          return null;
        case "addReadConflictKey" :
          recorded.readConflict((byte[]) args[0]);
          return null;
        case "onError" :
          return afterError((RuntimeException) args[0]);
        case "addReadConflictKeyIfNotSnapshot" :
          recorded.readConflict((byte[]) args[0]);
          return true;
        case "isSnapshot", "get", "getRange" :
          return read(recorded, false, method);
        case "addWriteConflictKey" :
          recorded.writeConflicts.add(Bytes.of((byte[]) args[0]));
          return null;
        case "getVersionstamp" :
          return CompletableFuture.completedFuture(ByteBuffer.allocate(10).putLong(COMMIT_VERSION).array());
        case "commit" :
          recorded.calls.add("commit");
          return commit();
        default :
          recorded.calls.add(method.getName());
          return null;
      }
    });
  }

  private Transaction snapshot(Recorded recorded) {
    return proxy(Transaction.class,
        (method, args) -> method.getName().equals("snapshot") ? snapshot(recorded) : read(recorded, true, method));
  }

  /** Records a read, and answers that no key exists, or that a range holds {@link #IN_RANGE}. */
  private Object read(Recorded recorded, boolean isSnapshot, Method method) {
    if (method.getName().equals("isSnapshot")) {
      return isSnapshot;
    } else if (method.getName().equals("getRange")) {
      recorded.calls.add(isSnapshot ? "get range from snapshot" : "get range");
      List<KeyValue> entries = List.of(new KeyValue(IN_RANGE.toByteArray(), IN_RANGE.toByteArray()));
      return proxy(AsyncIterable.class, (asList, _) -> CompletableFuture.completedFuture(entries));
    }
    recorded.calls.add(isSnapshot ? "get from snapshot" : "get");
    return delayedReads.isEmpty() ? CompletableFuture.completedFuture(null) : delayedReads.remove();
  }

  /** Implements {@code onError}: retries after a conflict and propagates any other error. */
  private CompletableFuture<Transaction> afterError(RuntimeException error) {
    return error.getCause() instanceof FDBException known && known.getCode() == FdbErrors.NOT_COMMITTED.code()
        ? CompletableFuture.completedFuture(begin()) : CompletableFuture.failedFuture(error);
  }

  private CompletableFuture<Void> commit() {
    if (stopsInCommit) {
      connection.stop();
      return new CompletableFuture<>();
    }
    int code = commits.isEmpty() ? COMMITTED : commits.remove();
    return code == COMMITTED
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(new FDBException("scripted failure", code));
  }

  @FunctionalInterface
  private interface Answers {
    Object to(Method method, Object[] args);
  }

  private static <T> T proxy(Class<T> type, Answers answers) {
    return type.cast(Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> answers.to(method, args)));
  }
}
