package dev.rollcall.runtime.primary;

import dev.rollcall.protocol.schema.Departures;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Decides when the data of a departed process has been kept for long enough. The first primary that finds the data
 * stores the time, so that its successors continue the period. Not thread-safe.
 *
 * <p>A member compares a stored time with its wall clock once, and then continues on its monotonic clock. So a
 * difference between the clocks of two primaries makes a removal earlier or later, which is safe at any time. A time in
 * the future is replaced, because each new primary would otherwise begin the period again.
 */
final class RetentionPeriods {
  private static final int MAX_WRITES_PER_TRANSACTION = 500;

  private final MemberContext member;
  private final Departures departures;
  private Map<Bytes, Sighting> sightings = Map.of();

  /** Data that is removed after its retention period. */
  record Retained(Duration period, Runnable removal) {}

  /** When this member first found some data, and how much of its period had passed by then. */
  private record Sighting(long nanos, Duration passed) {}

  RetentionPeriods(MemberContext member, Departures departures) {
    this.member = member;
    this.departures = departures;
  }

  /**
   * Returns the work that is due: updates of the stored times, and then removals. If any of it fails, the next review
   * returns it again.
   *
   * @param found all retained data of this layer, by its key in {@link Departures}
   */
  List<Runnable> review(ReadView reads, Map<Bytes, Retained> found) {
    Map<Bytes, Long> stored = departures.read(reads, member.damage::found);
    long nowMillis = member.node.wallClock().millis();
    Map<Bytes, Sighting> current = new HashMap<>();
    List<Consumer<Transaction>> writes = new ArrayList<>();
    List<Runnable> removals = new ArrayList<>();
    found.forEach((key, retained) -> {
      Long since = stored.get(key);
      if (since == null || since > nowMillis) {
        since = nowMillis;
        writes.add(transaction -> transaction.set(key, Departures.encode(nowMillis)));
      }
      Sighting sighting =
          sightings.getOrDefault(key,
              new Sighting(member.clock.now(), Duration.ofMillis(nowMillis).minusMillis(since)));
      current.put(key, sighting);
      if (sighting.passed.plus(member.clock.since(sighting.nanos)).compareTo(retained.period) >= 0) {
        removals.add(retained.removal);
      }
    });
    sightings = current;
    stored.keySet().stream().filter(key -> !found.containsKey(key))
        .forEach(key -> writes.add(transaction -> transaction.clear(key)));
    List<Runnable> due = inBatches(writes);
    due.addAll(removals);
    return due;
  }

  private List<Runnable> inBatches(List<Consumer<Transaction>> writes) {
    List<Runnable> batches = new ArrayList<>();
    for (int from = 0; from < writes.size(); from += MAX_WRITES_PER_TRANSACTION) {
      List<Consumer<Transaction>> batch =
          writes.subList(from, Math.min(writes.size(), from + MAX_WRITES_PER_TRANSACTION));
      batches.add(() -> commit(batch));
    }
    return batches;
  }

  private void commit(List<Consumer<Transaction>> writes) {
    try (Transaction transaction = member.node.begin()) {
      writes.forEach(write -> write.accept(transaction));
      transaction.tryCommit();
    }
  }
}
