package dev.rollcall.protocol.journal;

import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Appends an event for each protocol transaction; {@link #OFF} records nothing. Immutable and thread-safe.
 *
 * <p>There is no background cleanup: each append removes up to {@value #MAX_REMOVED} expired events. Concurrent appends
 * all remove the same events, so cleanup keeps up only if this limit exceeds the number of concurrent appends.
 *
 * <p>The journal never affects whether a transaction commits: it adds no read conflicts, and the protocol never reads
 * its keys.
 *
 * <p>TLA+: none; an event describes a step and is not part of it.
 */
public final class Journal {
  /** A disabled journal, which never accesses the store. */
  public static final Journal OFF = new Journal(Duration.ZERO);

  public static final Duration MAX_RETENTION = Duration.ofDays(10_000);

  /** Each append checks this many of the oldest events for expiry. */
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
          "retention is " + Durations.text(retention) + ", but must be at least 1 ms and at most "
              + Durations.text(MAX_RETENTION));
    }
    return new Journal(retention);
  }

  /**
   * Returns an enabled journal if the store already has journal events, otherwise {@link #OFF}. The journal uses the
   * maximum retention, so that the cluster's members decide when old events are deleted.
   */
  public static Journal keptIn(Store store, Keys keys) {
    try (Transaction transaction = store.begin()) {
      boolean kept = !transaction.snapshot().getRange(keys.journalRange(), 1, false).isEmpty();
      return kept ? keeping(MAX_RETENTION) : OFF;
    }
  }

  /** Lists the range to prefetch for {@link #append}. The range suffices unless many events have expired. */
  public void declareReads(Keys keys, ReadSet reads) {
    if (this != OFF) {
      reads.range(keys.journalRange(), EXPIRY_SAMPLE);
    }
  }

  /**
   * Adds an event to the transaction, and removes expired events. Call this once, right before the commit: the
   * versionstamped write makes the event's key range unreadable in this transaction.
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
      Bytes last = expired.getLast();
      transaction.clearRange(new KeyRange(journal.begin(), last.successor()));
    }
  }

  private List<Bytes> expired(List<KeyValue> oldest, long nowMillis) {
    return oldest.stream().takeWhile(entry -> isExpired(JournalEvent.millisOf(entry.value()), nowMillis))
        .map(KeyValue::key).toList();
  }

  /**
   * Returns whether an event has expired. Also returns true if its timestamp is missing, or lies more than one
   * retention period in the future. Such an event would otherwise block the removal of all later events.
   */
  private boolean isExpired(OptionalLong millis, long nowMillis) {
    return millis.isEmpty() || millis.getAsLong() < nowMillis - retentionMillis
        || millis.getAsLong() > nowMillis + retentionMillis;
  }
}
