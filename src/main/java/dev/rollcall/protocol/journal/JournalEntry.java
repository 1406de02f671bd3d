package dev.rollcall.protocol.journal;

import dev.rollcall.DamagedValueException;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.Versionstamp;

/**
 * A journal event and its position in commit order. Immutable.
 *
 * @param versionstamp the versionstamp of the event's transaction; later ones are greater
 */
public record JournalEntry(Versionstamp versionstamp, JournalEvent event) {
  /** The two bytes after the versionstamp. They are always 0, because a transaction writes only one event. */
  private static final Bytes FIRST_CALL = Bytes.of((byte) 0, (byte) 0);

  /**
   * Decodes a journal entry from its key and value.
   *
   * @throws DamagedValueException if the key is not the key of an event, or the value is not an encoded event
   */
  public static JournalEntry of(Keys keys, KeyValue stored) {
    Bytes key = stored.key();
    int begin = keys.journal().length();
    int end = begin + Versionstamp.LENGTH;
    if (key.length() < end || key.get(begin) < 0 || !key.slice(end, key.length()).equals(FIRST_CALL)) {
      throw Damage.of(key, "the key does not end with a versionstamp and two zero bytes");
    }
    return new JournalEntry(Versionstamp.at(key, begin), JournalEvent.decode(key, stored.value()));
  }
}
