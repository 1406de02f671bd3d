package dev.rollcall.comparison.candidate;

import com.apple.foundationdb.Transaction;
import com.apple.foundationdb.tuple.Tuple;

/** The counter that the leader increments in the benchmarks of the products that run on FoundationDB. */
final class FdbCounter {
  private FdbCounter() {}

  static long increment(Transaction transaction, boolean fenced) {
    byte[] key = Tuple.from("counter", Recipe.counter(fenced)).pack();
    byte[] stored = transaction.get(key).join();
    long value = stored == null ? 1 : Tuple.fromBytes(stored).getLong(0) + 1;
    transaction.set(key, Tuple.from(value).pack());
    return value;
  }
}
