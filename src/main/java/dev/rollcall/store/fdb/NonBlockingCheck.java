package dev.rollcall.store.fdb;

import com.apple.foundationdb.Transaction;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.StoreLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a fence's check without blocking. A read that has no result yet aborts the check, which runs again when the
 * result arrives. So every fence has one implementation, and one that an application wrote needs no second method.
 *
 * <p>Only a run in which every read had its result decides. A worker's fence therefore tests for revocation after its
 * read, as {@code WorkerFence} requires. Not thread-safe: the runs follow one another.
 */
final class NonBlockingCheck implements ReadView {
  private final Connection connection;
  private final Transaction transaction;
  private final KeyPrefix prefix;
  private final Map<Bytes, CompletableFuture<byte[]>> values = new HashMap<>();
  private final Map<Scan, CompletableFuture<List<com.apple.foundationdb.KeyValue>>> scans = new HashMap<>();
  /** The read that aborted the current run. It is kept here, because a fence may wrap or swallow the exception. */
  private @Nullable CompletableFuture<?> awaited;

  private record Scan(KeyRange range, int limit, boolean reverse) {}

  NonBlockingCheck(Connection connection, Transaction transaction, KeyPrefix prefix) {
    this.connection = connection;
    this.transaction = transaction;
    this.prefix = prefix;
  }

  CompletableFuture<Void> run(Consumer<ReadView> fence) {
    CompletableFuture<Void> outcome = attempt(fence);
    CompletableFuture<?> read = awaited;
    awaited = null;
    return read == null ? outcome : connection.await(read).thenCompose(result -> run(fence));
  }

  private CompletableFuture<Void> attempt(Consumer<ReadView> fence) {
    try {
      fence.accept(this);
      return CompletableFuture.completedFuture(null);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public @Nullable Bytes get(Bytes key) {
    StoreLimits.checkKey(key);
    byte[] value = resultOf(values.computeIfAbsent(key, unread -> transaction.get(prefix.in(unread))));
    return value == null ? null : Bytes.of(value);
  }

  @Override
  public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
    return prefix.out(resultOf(scans.computeIfAbsent(new Scan(range, limit, reverse),
        unread -> new FdbReads(connection, transaction, prefix).request(range, limit, reverse))));
  }

  /** A failed read also aborts the run, so that its error reaches the retry loop whatever the fence catches. */
  private <T> T resultOf(CompletableFuture<T> read) {
    if (!read.isDone() || read.isCompletedExceptionally()) {
      awaited = read;
      throw new Aborted();
    }
    return read.join();
  }

  private static final class Aborted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Aborted() {
      super("this read has no result yet; FdbStore.checkAsync repeats the check when it has", null, false, false);
    }
  }
}
