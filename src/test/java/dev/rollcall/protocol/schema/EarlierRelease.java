package dev.rollcall.protocol.schema;

import dev.rollcall.store.Transaction;

/** Writes to a store like a release that predates the change log. */
public final class EarlierRelease {
  private EarlierRelease() {}

  /** Creates a new view without a change log entry. */
  public static void installView(Transaction transaction, Keys keys) {
    long number = new Registry(transaction, keys).viewNumber();
    transaction.set(keys.viewNumber(), StoredNumber.encode(number + 1));
  }
}
