package dev.rollcall.protocol.schema;

import dev.rollcall.DamagedValueException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyValue;
import dev.rollcall.text.ControlCharacters;
import java.util.List;
import java.util.function.Consumer;

/** Helpers for reporting and skipping stored values that cannot be decoded. */
public final class Damage {
  private static final String NEWER_RELEASE = " in this release, so a newer release wrote the event";

  private Damage() {}

  /**
   * Returns the exception for a damaged value.
   *
   * @param problem what is wrong with the value, without its key and without advice
   */
  public static DamagedValueException of(Bytes key, String problem) {
    return new DamagedValueException(key, KeyTuple.describe(key), ControlCharacters.escape(problem));
  }

  /** Returns the exception for a journal event with a change that this release does not know. */
  static DamagedValueException ofNewerRelease(Bytes key, String problem) {
    return of(key, problem + NEWER_RELEASE);
  }

  /** Returns whether the value is a journal event that only a newer release can read. */
  public static boolean isOfNewerRelease(DamagedValueException unreadable) {
    return unreadable.problem().endsWith(NEWER_RELEASE);
  }

  static DamagedValueException outOfRange(Bytes key, String what, long found, long min) {
    return of(key, what + " is " + found + ", but must be at least " + min);
  }

  /** A damage handler that rethrows, for readers that must not skip damaged values. */
  @SuppressWarnings("DoNotCallSuggester") // Used as a method reference, not called by name.
  public static void raise(DamagedValueException damage) {
    throw damage;
  }

  /** Passes each entry to {@code read}. Damaged entries are reported to {@code damage} and skipped. */
  static void readEach(
      List<KeyValue> entries, Consumer<KeyValue> read, Consumer<DamagedValueException> damage) {
    for (KeyValue entry : entries) {
      try {
        read.accept(entry);
      } catch (DamagedValueException e) {
        damage.accept(e);
      }
    }
  }
}
