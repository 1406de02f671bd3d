package dev.rollcall.store.fdb;

import com.apple.foundationdb.Transaction;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.fdb.FdbErrors.Meaning;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks commits with an unknown outcome that may still be in flight, and fences them off before the store begins
 * another transaction. By then, each such commit has either been applied or never will be. Thread-safe.
 *
 * <p>Each commit has a <em>mark</em>: a unique key in its read conflicts. To settle pending commits, the store commits
 * a barrier transaction with write conflicts on their marks, so any of them that arrives later fails with a conflict.
 *
 * <p>FoundationDB's client does the same before it reports an unknown commit result, but not after a timeout.
 */
final class PendingCommits {
  /** Each commit's unique conflict key starts with the store's prefix and this byte. Such keys hold no data. */
  private static final byte RESERVED = (byte) 0xfe;

  private static final int MARK_LENGTH = 1 + 2 * Long.BYTES + Long.BYTES;

  private final Connection connection;
  private final KeyPrefix prefix;
  private final LatestVersion latest;
  private final UUID store = UUID.randomUUID();
  private final AtomicLong marks = new AtomicLong();
  private final Queue<byte[]> pending = new ConcurrentLinkedQueue<>();

  PendingCommits(Connection connection, KeyPrefix prefix, LatestVersion latest) {
    this.connection = connection;
    this.prefix = prefix;
    this.latest = latest;
  }

  /** Returns a conflict key that is unique to one transaction. */
  byte[] newMark() {
    return prefix.in(Bytes.of(ByteBuffer.allocate(MARK_LENGTH).put(RESERVED)
        .putLong(store.getMostSignificantBits()).putLong(store.getLeastSignificantBits())
        .putLong(marks.incrementAndGet()).array()));
  }

  /** Records that the commit with this conflict key may still be in flight. */
  void add(byte[] mark) {
    pending.add(mark);
  }

  /**
   * Ensures that no commit with an unknown outcome can still be applied.
   *
   * @return the remaining timeout, at least a millisecond
   * @throws dev.rollcall.store.StoreUnavailableException if the barrier transaction that aborts such commits was not
   *     committed in time
   */
  Duration settle(Duration timeout) {
    List<byte[]> marksToSettle = List.copyOf(pending);
    return marksToSettle.isEmpty() ? timeout : commitBarrier(marksToSettle, timeout, true);
  }

  private Duration commitBarrier(List<byte[]> marksToSettle, Duration timeout, boolean mayRetry) {
    long began = System.nanoTime();
    try (Transaction barrier = connection.beginUnthrottled(timeout)) {
      // Locking the database conflicts with this read. A server that has to report conflicting keys fails an assertion
      // if it rejects a commit without any.
      barrier.addReadConflictKey(newMark());
      marksToSettle.forEach(barrier::addWriteConflictKey);
      // With automatic idempotency, a commit that the client has resolved has a versionstamp but no committed version.
      CompletableFuture<byte[]> versionstamp = barrier.getVersionstamp();
      connection.await(barrier.commit()).join();
      latest.saw(ByteBuffer.wrap(connection.await(versionstamp).join()).getLong(), began);
    } catch (CompletionException e) {
      // A healthy cluster can give these results on a new connection, or after a recovery.
      Meaning meaning = FdbErrors.duringCommit(FdbErrors.cause(e).getCode());
      if (mayRetry && (meaning == Meaning.UNKNOWN || meaning == Meaning.CONFLICT)) {
        return commitBarrier(marksToSettle, remaining(timeout, began), false);
      }
      throw FdbErrors.exception(
          Meaning.UNAPPLIED, FdbErrors.cause(e), "settling " + marksToSettle.size() + " commits of unknown outcome");
    }
    pending.removeAll(marksToSettle);
    return remaining(timeout, began);
  }

  private static Duration remaining(Duration timeout, long began) {
    Duration left = timeout.minusNanos(System.nanoTime() - began);
    return left.toMillis() < 1 ? Duration.ofMillis(1) : left;
  }
}
