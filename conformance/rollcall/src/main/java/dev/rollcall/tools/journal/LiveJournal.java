package dev.rollcall.tools.journal;

import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Store;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.tools.operate.JournalLines;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/** Follows the journal of a running cluster. Not thread-safe. */
public final class LiveJournal implements Iterator<JournalEvent> {
  private final JournalReader reader;
  private final BooleanSupplier awaitMore;
  private final Queue<JournalEntry> read = new ArrayDeque<>();
  private final RecordedVotes votes = new RecordedVotes();
  private Versionstamp after;
  private String latest = "no event yet";

  /**
   * @param after the versionstamp after which to start reading
   * @param awaitMore called to wait when there are no new events; returns false to stop
   */
  public LiveJournal(Store store, Keys keys, Versionstamp after, BooleanSupplier awaitMore) {
    this.reader = new JournalReader(store, keys);
    this.after = after;
    this.awaitMore = awaitMore;
  }

  /** Returns the latest event, as {@code scripts/rollcall journal} prints it. */
  public String latest() {
    return latest;
  }

  /**
   * Waits for an event.
   *
   * @throws dev.rollcall.store.StoreUnavailableException if the store cannot be reached
   */
  @Override
  public boolean hasNext() {
    while (read.isEmpty()) {
      reader.read(after, JournalReader.PAGE, read::add);
      if (read.isEmpty() && !awaitMore.getAsBoolean()) {
        return false;
      }
    }
    return true;
  }

  /** Returns the values of the votes setting in the events that were returned so far. Later events add to it. */
  RecordedVotes votes() {
    return votes;
  }

  /** Waits for the next event, and returns it without consuming it. */
  Optional<JournalEvent> peek() {
    return hasNext() ? Optional.of(read.element().event()) : Optional.empty();
  }

  @Override
  public JournalEvent next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    JournalEntry entry = read.remove();
    after = entry.versionstamp();
    latest = JournalLines.line(entry);
    votes.add(entry.event().changes());
    return entry.event();
  }
}
