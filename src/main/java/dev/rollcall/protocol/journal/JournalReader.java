package dev.rollcall.protocol.journal;

import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.Versionstamp;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads a journal, oldest event first. Each page uses its own transaction, so a long journal does not hit the
 * transaction time limit. Reading neither delays nor conflicts with other transactions. Thread-safe if the store is.
 */
public final class JournalReader {
  /** The default number of events in a page. */
  public static final int PAGE = 1_000;

  private final Store store;
  private final Keys keys;
  private final int page;

  public JournalReader(Store store, Keys keys) {
    this(store, keys, PAGE);
  }

  /** @param page how many events to read in one transaction, at least 1 */
  public JournalReader(Store store, Keys keys, int page) {
    if (page < 1) {
      throw new IllegalArgumentException("page is " + page + ", but must be at least 1");
    }
    this.store = store;
    this.keys = keys;
    this.page = page;
  }

  /**
   * Passes events to the consumer in order, including those appended during the call. Events that expire during the
   * call may be skipped.
   *
   * @param after the exclusive start position, or {@link Versionstamp#NONE} to read from the beginning
   * @param limit the maximum number of events
   * @return the number of events delivered
   * @throws dev.rollcall.DamagedValueException at the first event that cannot be read, after all earlier ones were
   *     delivered. To continue after it, start after the versionstamp in its key
   */
  public long read(Versionstamp after, long limit, Consumer<JournalEntry> to) {
    Bytes next = after.equals(Versionstamp.NONE) ? keys.journal() : keys.journal().concat(after.toBytes()).prefixEnd();
    long read = 0;
    while (read < limit) {
      int wanted = (int) Math.min(page, limit - read);
      List<KeyValue> stored = readPage(new KeyRange(next, keys.journalRange().end()), wanted);
      stored.forEach(entry -> to.accept(JournalEntry.of(keys, entry)));
      read += stored.size();
      if (stored.size() < wanted) {
        break;
      }
      next = stored.get(wanted - 1).key().successor();
    }
    return read;
  }

  private List<KeyValue> readPage(KeyRange range, int wanted) {
    try (Transaction transaction = store.begin()) {
      return transaction.snapshot().getRange(range, wanted, false);
    }
  }
}
