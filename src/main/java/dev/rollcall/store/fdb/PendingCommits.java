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
 * The commits that were sent and have an unknown outcome, so that they may still arrive at the cluster. The store makes
 * sure that they no longer can before it begins another transaction. So when the next transaction begins, an unknown
 * commit has been applied or never will be. Thread-safe.
 *
 * <p>Each commit has a mark: a key of its own that it counts as read and that no other transaction uses. To settle the
 * commits, the store commits a transaction that counts all marks as written. Every marked commit that arrives later
 * then fails with a conflict.
 *
 * <p>FoundationDB's client does the same before it reports an unknown commit result, but not when it gives up after a
 * timeout.
 */
final class PendingCommits {
  /**
   * The first byte of a mark, after the store's prefix. No data has such a key: a mark is only ever part of a conflict
   * range.
   */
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

  /** Returns a key that no other transaction has. */
  byte[] newMark() {
    return prefix.in(Bytes.of(ByteBuffer.allocate(MARK_LENGTH).put(RESERVED)
        .putLong(store.getMostSignificantBits()).putLong(store.getLeastSignificantBits())
        .putLong(marks.incrementAndGet()).array()));
  }

  /** Records that the commit with this mark may still be applied. */
  void add(byte[] mark) {
    pending.add(mark);
  }

  /**
   * Waits until none of the commits can be applied any more.
   *
   * @return the time that is left, at least a millisecond
   * @throws dev.rollcall.store.StoreUnavailableException if this did not succeed in time
   */
  Duration settle(Duration timeout) {
    return pending.isEmpty() ? timeout : commitBarrier(timeout);
  }

  /** As {@link #settle}, but commits even if nothing is pending, so that the store sees a recent version. */
  Duration commitBarrier(Duration timeout) {
    long began = System.nanoTime();
    List<byte[]> marksToSettle = List.copyOf(pending);
    // Without reads, no version is too old. So throttled read versions do not delay it.
    try (Transaction barrier = connection.begin(timeout, 1)) {
      // Otherwise the client adds a read conflict, which only matters for commits that must not be applied twice.
      barrier.options().setCausalWriteRisky();
      // A transaction that counts nothing as written is not sent.
      (marksToSettle.isEmpty() ? List.of(newMark()) : marksToSettle).forEach(barrier::addWriteConflictKey);
      connection.await(barrier.commit()).join();
      latest.saw(barrier.getCommittedVersion(), began);
    } catch (CompletionException e) {
      throw FdbErrors.exception(FdbErrors.Meaning.NOTHING, FdbErrors.cause(e), marksToSettle.isEmpty()
          ? "getting a recent version" : "settling " + marksToSettle.size() + " commits of unknown outcome");
    }
    pending.removeAll(marksToSettle);
    Duration left = timeout.minusNanos(System.nanoTime() - began);
    return left.toMillis() < 1 ? Duration.ofMillis(1) : left;
  }
}
