package dev.rollcall.protocol.schema;

import dev.rollcall.store.Transaction;

/** Leaves a gap in the change log, which stored data may have. */
public final class ChangeLogGap {
  private ChangeLogGap() {}

  /** Creates a new view without a change log entry. */
  public static void installView(Transaction transaction, Keys keys) {
    long number = new Registry(transaction, keys).viewNumber();
    transaction.set(keys.viewNumber(), StoredNumber.encode(number + 1));
  }
}
