package dev.rollcall.protocol.journal;

import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Appends an event for each protocol transaction; {@link #OFF} records nothing. Immutable and thread-safe.
 *
 * <p>No background task removes old events. Each transaction that adds an event removes expired ones, up to
 * {@value #MAX_REMOVED}. Concurrent transactions remove the same events, so this limit must be higher than the number
 * of concurrent transactions. Adding and removing events causes no read conflicts, and the protocol reads none of the
 * written keys. So the journal never changes whether a transaction commits.
 *
 * <p>TLA+: none; an event describes a step and is not part of it.
 */
public final class Journal {
  /** A disabled journal, which never accesses the store. */
  public static final Journal OFF = new Journal(Duration.ZERO);

  public static final Duration MAX_RETENTION = Duration.ofDays(10_000);

  /** The number of oldest events that each append checks for expiry. */
  private static final int EXPIRY_SAMPLE = 2;

  private static final int MAX_REMOVED = 256;

  private final long retentionMillis;

  private Journal(Duration retention) {
    this.retentionMillis = retention.toMillis();
  }

  /**
   * Returns an enabled journal.
   *
   * @param retention the minimum time to keep an event, subject to wall clock skew; from 1 ms to 10,000 days
   * @throws IllegalArgumentException if the retention is out of range
   */
  public static Journal keeping(Duration retention) {
    if (retention.compareTo(Duration.ofMillis(1)) < 0 || retention.compareTo(MAX_RETENTION) > 0) {
      throw new IllegalArgumentException(
          "retention is " + retention + ", but must be at least PT0.001S and at most " + MAX_RETENTION);
    }
    return new Journal(retention);
  }

  /**
   * Returns an enabled journal if the store already has journal events, otherwise {@link #OFF}. The returned journal
   * has the maximum retention, which leaves the deletion of old events to the cluster's members.
   */
  public static Journal keptIn(Store store, Keys keys) {
    try (Transaction transaction = store.begin()) {
      boolean kept = !transaction.snapshot().getRange(keys.journalRange(), 1, false).isEmpty();
      return kept ? keeping(MAX_RETENTION) : OFF;
    }
  }

  /** Lists for prefetching the range that {@link #append} reads. It reads further only if many events have expired. */
  public void declareReads(Keys keys, ReadSet reads) {
    if (this != OFF) {
      reads.range(keys.journalRange(), EXPIRY_SAMPLE);
    }
  }

  /**
   * Adds an event to the transaction, and removes old events. Call this once, last before the commit, because a
   * transaction cannot read the range of its own event.
   *
   * @param event creates the event; not called if the journal is off
   */
  public void append(Transaction transaction, Keys keys, Supplier<JournalEvent> event) {
    if (this == OFF) {
      return;
    }
    JournalEvent appended = event.get();
    trim(transaction, keys.journalRange(), appended.millis());
    transaction.setVersionstampedKey(keys.journal(), Bytes.EMPTY, appended.encode());
  }

  /** Removes expired events from the start of the journal only, so that the journal never has a gap. */
  private void trim(Transaction transaction, KeyRange journal, long nowMillis) {
    List<Bytes> expired = expired(transaction.snapshot().getRange(journal, EXPIRY_SAMPLE, false), nowMillis);
    if (expired.size() == EXPIRY_SAMPLE) {
      expired = expired(transaction.snapshot().getRange(journal, MAX_REMOVED, false), nowMillis);
    }
    if (!expired.isEmpty()) {
      Bytes last = expired.get(expired.size() - 1);
      transaction.clearRange(new KeyRange(journal.begin(), last.successor()));
    }
  }

  private List<Bytes> expired(List<KeyValue> oldest, long nowMillis) {
    return oldest.stream().takeWhile(entry -> isExpired(JournalEvent.millisOf(entry.value()), nowMillis))
        .map(KeyValue::key).toList();
  }

  /**
   * Returns whether an event has expired. An event whose timestamp is missing, or further in the future than the
   * retention, counts as expired; otherwise it would block the removal of all later events.
   */
  private boolean isExpired(OptionalLong millis, long nowMillis) {
    return millis.isEmpty() || millis.getAsLong() < nowMillis - retentionMillis
        || millis.getAsLong() > nowMillis + retentionMillis;
  }
}
