package dev.rollcall.store.fdb;

import com.apple.foundationdb.Transaction;
import dev.rollcall.store.Bytes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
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
    return pending.isEmpty() ? timeout : commitBarrier(timeout);
  }

  /** Commits a barrier transaction, even if no commit is pending. This also gives the store a recent version. */
  Duration commitBarrier(Duration timeout) {
    return commitBarrier(timeout, true);
  }

  private Duration commitBarrier(Duration timeout, boolean mayRetry) {
    long began = System.nanoTime();
    List<byte[]> marksToSettle = List.copyOf(pending);
    // Use a constant read version, because a request for a real one may be throttled. This is safe: a transaction
    // without reads is never too old.
    try (Transaction barrier = connection.begin(timeout, 1)) {
      // By default the client makes each transaction self-conflicting. Turn that off, because this commit is
      // idempotent.
      barrier.options().setCausalWriteRisky();
      // The barrier transaction needs at least one write conflict key, or the client would not send its commit.
      (marksToSettle.isEmpty() ? List.of(newMark()) : marksToSettle).forEach(barrier::addWriteConflictKey);
      connection.await(barrier.commit()).join();
      latest.saw(barrier.getCommittedVersion(), began);
    } catch (CompletionException e) {
      // A healthy cluster can give this result if the barrier is the first request of a new connection.
      if (mayRetry && FdbErrors.cause(e).getCode() == FdbErrors.COMMIT_UNKNOWN_RESULT.code()) {
        return commitBarrier(remaining(timeout, began), false);
      }
      throw FdbErrors.exception(FdbErrors.Meaning.UNAPPLIED, FdbErrors.cause(e), marksToSettle.isEmpty()
          ? "getting a recent version" : "settling " + marksToSettle.size() + " commits of unknown outcome");
    }
    pending.removeAll(marksToSettle);
    return remaining(timeout, began);
  }

  private static Duration remaining(Duration timeout, long began) {
    Duration left = timeout.minusNanos(System.nanoTime() - began);
    return left.toMillis() < 1 ? Duration.ofMillis(1) : left;
  }
}
