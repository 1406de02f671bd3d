package dev.rollcall.store;

import java.time.Duration;

/**
 * The limits on size, transaction age and key space that apply to all stores. They are FoundationDB's limits, so that
 * code is portable between stores.
 */
public final class StoreLimits {

  /** The maximum size of a key in bytes. On FoundationDB the store's prefix counts too, so leave room for it. */
  public static final int KEY_BYTES = 10_000;

  /** The maximum size of a value in bytes. */
  public static final int VALUE_BYTES = 100_000;

  /**
   * The maximum size in bytes of a transaction that writes: all written keys and values, both ends of all conflict
   * ranges, and FoundationDB's overhead for each. On FoundationDB the store's prefix counts in each key.
   */
  public static final int TRANSACTION_BYTES = 10_000_000;

  /** The maximum age at which a transaction can still read or commit writes. */
  public static final Duration TRANSACTION_AGE = Duration.ofSeconds(5);
  /** The maximum age of the version at which a {@linkplain Store#beginSpeculative speculative} transaction begins. */
  public static final Duration SPECULATION_AGE = Duration.ofSeconds(4);

  private StoreLimits() {}

  /**
   * Checks that {@code key} may be read or written.
   *
   * @throws IllegalArgumentException if it is too long or in the system key space
   */
  public static void checkKey(Bytes key) {
    int length = key.length();
    if (length > KEY_BYTES) {
      throw new IllegalArgumentException("key of " + length + " bytes, more than " + KEY_BYTES + ": "
          + key.slice(0, 50) + "...");
    }
    checkKeySpace(key);
  }

  /**
   * Checks that {@code key} is outside the system key space, without checking its length.
   *
   * @throws IllegalArgumentException if it is in the system key space
   */
  public static void checkKeySpace(Bytes key) {
    if (key.length() > 0 && key.get(0) == (byte) 0xff) {
      throw new IllegalArgumentException("key '" + key + "' begins with 0xFF, which is reserved for system keys");
    }
  }

  /**
   * Checks that {@code range} may be read or written.
   *
   * @throws IllegalArgumentException if it reaches into the system key space
   */
  public static void checkRange(KeyRange range) {
    if (range.end().compareTo(KeyRange.ALL.end()) > 0) {
      throw new IllegalArgumentException("range ends at '" + range.end() + "', past the last key, 0xFF");
    }
  }

  /**
   * Checks that {@code value} may be written to {@code key}.
   *
   * @throws IllegalArgumentException if it is too long
   */
  public static void checkValue(Bytes key, Bytes value) {
    if (value.length() > VALUE_BYTES) {
      throw new IllegalArgumentException("value of " + value.length() + " bytes for key '" + key + "', more than "
          + VALUE_BYTES);
    }
  }
}
