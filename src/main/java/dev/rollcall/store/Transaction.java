package dev.rollcall.store;

import java.util.concurrent.CompletableFuture;

/**
 * An optimistic transaction that reads from one consistent state and buffers its writes until the commit. It has the
 * semantics of a FoundationDB transaction:
 *
 * <ul>
 *   <li>Reads see the transaction's own earlier writes.
 *   <li>A read adds a <em>read conflict</em> on the keys that it covered. If a limit ended the read, it covered the
 *       keys up to the last one returned. Keys that the transaction itself set or cleared before are excluded, because
 *       their values do not depend on other transactions. A read through {@link #snapshot()} adds no read conflict.
 *   <li>A write adds a <em>write conflict</em>. The commit fails if another transaction committed after this one began
 *       and its write conflicts overlap this one's read conflicts. A write-only or read-only transaction therefore
 *       never conflicts with another.
 * </ul>
 *
 * <p>Keys have at most {@value StoreLimits#KEY_BYTES} bytes and do not begin with 0xFF. Values have at most
 * {@value StoreLimits#VALUE_BYTES} bytes. Otherwise methods throw {@link IllegalArgumentException} (FoundationDB 2102,
 * 2004, 2103). So does the commit of a transaction that writes, if its written keys and values and the bounds of its
 * conflict ranges total more than {@value StoreLimits#TRANSACTION_BYTES} bytes (2101); nothing is applied then.
 *
 * <p>Once a transaction is older than {@link StoreLimits#TRANSACTION_AGE}, reads throw
 * {@link StoreUnavailableException}, and a commit that writes returns {@link CommitOutcome.Conflict} (1007).
 *
 * <p>Every method except {@link #close()} may throw {@link StoreUnavailableException}, and throws
 * {@link IllegalStateException} after {@link #tryCommit()} or {@link #close()} (FoundationDB 2017, 1025). Not
 * thread-safe.
 */
public interface Transaction extends ReadView, AutoCloseable {

  /**
   * Returns a view for snapshot reads, which add no read conflicts. The view includes this transaction's own writes.
   */
  ReadView snapshot();

  /** Sets {@code key} to {@code value}. */
  void set(Bytes key, Bytes value);

  /** Removes {@code key}, if it exists. */
  void clear(Bytes key);

  /** Removes every key of {@code range}, including keys that other transactions add before the commit. */
  void clearRange(KeyRange range);

  /**
   * Adds {@code delta} to the 8-byte little-endian number in {@code key} at commit, without a read conflict. The sum
   * wraps around, and a missing key counts as 0. A value of another length is first truncated or zero-padded to 8
   * bytes. FoundationDB's {@code ADD}.
   */
  void add(Bytes key, long delta);

  /**
   * Sets a key that contains the transaction's versionstamp, at commit. The key consists of {@code prefix}, the 10-byte
   * {@link Versionstamp}, 2 bytes that number the transaction's calls of this method from 0, and {@code suffix}. So
   * such keys sort by commit order, then call order. FoundationDB's {@code SET_VERSIONSTAMPED_KEY}.
   *
   * <p>The transaction must not read a range that may contain the new key. Such a read throws
   * {@link IllegalStateException}, and so does a commit after it (FoundationDB 1036). That range starts at the
   * versionstamp of the latest commit visible to this transaction; keys with older versionstamps can be read.
   *
   * <p>A later {@link #clearRange} that includes the start of that range may discard the write, even if the new key
   * would lie beyond the cleared keys. On FoundationDB, the outcome depends on unrelated commits, which move that
   * start. So to remove older keys of the same prefix, clear them before this call.
   *
   * @throws IllegalStateException at the 65537th call in one transaction
   */
  void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value);

  /** Adds a read conflict, as if this transaction had read {@code range}. */
  void addReadConflict(KeyRange range);

  /** Adds a read conflict, as if this transaction had read {@code key}. */
  void addReadConflict(Bytes key);

  /** Adds a write conflict, as if this transaction had written {@code range}. The transaction is then not read-only. */
  void addWriteConflict(KeyRange range);

  /** Adds a write conflict, as if this transaction had written {@code key}. */
  void addWriteConflict(Bytes key);

  /**
   * Returns a future that completes when the value of {@code key} differs from the value that this transaction sees
   * now. The watch starts when the transaction commits, and notices every change since this call. If a value changes
   * and changes back, the watch may miss it. The future may also complete early, so read the key again. Counts as a
   * read of {@code key}.
   *
   * <p>The future completes with {@link java.util.concurrent.CancellationException} if the transaction does not commit.
   * After {@link CommitOutcome.Unknown} it may either fire or be cancelled. Callers must cancel watches that they no
   * longer need. Dependent actions may run on the thread that commits another transaction, so they must be short.
   */
  CompletableFuture<Void> watch(Bytes key);

  /**
   * Makes a {@linkplain Store#beginSpeculative speculative} transaction obey the store's throttling. It requests an
   * ordinary read version in parallel with its reads, and commits writes only once that is granted. If the timeout
   * elapses first, the commit throws {@link StoreUnavailableException}. The default implementation does nothing.
   */
  default void obeyThrottling() {}

  /**
   * Commits the transaction, and throws unless it is known to have been applied. The transaction cannot be used
   * afterwards. {@link Store#run} calls this method and retries after a conflict.
   *
   * @throws ConflictException if another transaction committed first; nothing was applied
   * @throws OutcomeUnknownException if it is not known whether the writes were applied
   * @throws StoreUnavailableException if the store cannot be reached and nothing was applied
   * @throws IllegalArgumentException if the transaction is too large; nothing was applied
   */
  default void commit() {
    CommitOutcome outcome = tryCommit();
    if (outcome instanceof CommitOutcome.Conflict) {
      throw new ConflictException(
          "another transaction wrote a key that this one had read; nothing was applied, run it again");
    } else if (outcome instanceof CommitOutcome.Unknown) {
      throw new OutcomeUnknownException(
          "the store does not know whether the transaction was applied; read its keys before you run it again");
    }
  }

  /**
   * Attempts to commit and returns the outcome as a value, for callers that handle each outcome differently. The
   * transaction cannot be used afterwards.
   *
   * @throws StoreUnavailableException if the store cannot be reached and nothing was applied
   * @throws IllegalArgumentException if the transaction is too large; nothing was applied
   */
  CommitOutcome tryCommit();

  /** Discards the transaction unless it was committed. Closing a closed transaction has no effect. */
  @Override
  void close();
}
