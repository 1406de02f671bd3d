package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.DelayedStore;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.scratch.EmptiedStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreTrafficTest {
  private static final Bytes KEY = Bytes.utf8("key");

  private final StoreTraffic traffic = new StoreTraffic();
  private final MemoryStore embedded = new MemoryStore();
  private final Store store = traffic.on(embedded);
  private long halfTrips;

  private void commit(Bytes value) {
    try (Transaction transaction = store.begin(Duration.ofSeconds(1))) {
      transaction.set(KEY, value);
      assertThat(transaction.tryCommit()).isInstanceOf(CommitOutcome.Committed.class);
    }
  }

  @Test
  void read_counts_include_snapshot_reads_and_absent_keys() {
    commit(Bytes.utf8("value"));
    try (Transaction transaction = store.begin()) {
      transaction.get(KEY);
      transaction.snapshot().getRange(KeyRange.prefix(Bytes.utf8("k")));
      transaction.get(Bytes.utf8("absent"));
      transaction.tryCommit();
    }
    assertThat(traffic.counts()).isEqualTo(new StoreTraffic.Counts(2, 1, 0, 0, 3, 8 + 8 + 6, 1, 8));
  }

  /** Returns a store with traffic counting and simulated latency. Each round trip adds 2 to {@link #halfTrips}. */
  private Store distant() {
    embedded.run(transaction -> transaction.set(KEY, Bytes.utf8("value")));
    Latency latency = new Latency(Duration.ofNanos(2), Duration.ZERO);
    return traffic.on(new EmptiedStore(new DelayedStore(embedded, () -> latency, new DelayedStore.Timer() {
      @Override
      public long nanos() {
        return halfTrips;
      }

      @Override
      public void sleep(long nanos) {
        halfTrips += nanos;
      }

      @Override
      public void after(long nanos, Runnable action) {
        action.run();
      }
    }), "they are gone with it"));
  }

  private static void wantThreeKeys(ReadSet reads) {
    reads.range(KeyRange.prefix(Bytes.utf8("k")));
    reads.key(Bytes.utf8("absent"));
    reads.key(Bytes.utf8("unused"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void prefetched_keys_take_one_round_trip_and_count_once_whether_used_or_not(boolean onSnapshot) {
    try (Transaction transaction = distant().begin()) {
      halfTrips = 0;
      (onSnapshot ? transaction.snapshot() : transaction).prefetch(StoreTrafficTest::wantThreeKeys);
      transaction.get(KEY);
      transaction.snapshot().getRange(KeyRange.prefix(Bytes.utf8("k")));
      transaction.getAll(List.of(Bytes.utf8("absent")));
    }
    assertThat(halfTrips).isEqualTo(2);
    assertThat(traffic.counts()).isEqualTo(new StoreTraffic.Counts(1, 0, 0, 0, 3, 8 + 6 + 6, 0, 0));
  }

  @Test
  void a_prefetch_that_the_store_ignores_is_not_counted_as_a_read() {
    try (Transaction transaction = store.begin()) {
      transaction.prefetch(StoreTrafficTest::wantThreeKeys);
    }
    assertThat(traffic.counts().keysRead()).isZero();
  }

  @Test
  void several_keys_are_read_in_one_round_trip() {
    try (Transaction transaction = distant().begin()) {
      halfTrips = 0;
      assertThat(transaction.getAll(List.of(KEY, Bytes.utf8("absent")))).containsExactly(Bytes.utf8("value"), null);
    }
    assertThat(halfTrips).isEqualTo(2);
    assertThat(traffic.counts()).isEqualTo(new StoreTraffic.Counts(1, 0, 0, 0, 2, 8 + 6, 0, 0));
  }

  @Test
  void a_declined_speculative_transaction_is_not_counted_as_traffic() {
    Store distant = distant();
    assertThat(distant.beginSpeculative(Duration.ofSeconds(1))).isEmpty();
    distant.begin().close();
    try (Transaction transaction = distant.beginSpeculative(Duration.ofSeconds(1)).orElseThrow()) {
      transaction.set(KEY, KEY);
      transaction.commit();
    }
    assertThat(traffic.counts()).isEqualTo(new StoreTraffic.Counts(2, 1, 0, 0, 0, 0, 1, 6));
  }

  @Test
  void uncommitted_writes_are_not_counted() {
    try (Transaction transaction = store.begin()) {
      transaction.set(KEY, KEY);
    }
    assertThat(traffic.counts()).isEqualTo(new StoreTraffic.Counts(1, 0, 0, 0, 0, 0, 0, 0));
  }

  @Test
  void a_conflicting_commit_counts_as_a_conflict_and_not_as_a_write() {
    try (Transaction transaction = store.begin()) {
      transaction.get(KEY);
      transaction.set(KEY, KEY);
      commit(KEY);
      assertThat(transaction.tryCommit()).isEqualTo(CommitOutcome.Conflict.INSTANCE);
    }
    assertThat(traffic.counts()).isEqualTo(new StoreTraffic.Counts(2, 1, 1, 0, 1, 3, 1, 6));
  }

  @Test
  void the_load_benchmark_counts_each_increment_of_its_contended_key_as_one_step_and_one_commit() {
    Load.Meter meter = new Load.Meter();
    Load.incrementShared(store, meter, Duration.ofSeconds(10));
    Load.incrementShared(store, meter, Duration.ofSeconds(10));
    Load.Row row = meter.row("x", 2);
    assertThat(row.steps()).isEqualTo(2);
    assertThat(row.counts().commits()).isEqualTo(2);
    assertThat(row.perSecond(row.steps())).isEqualTo(1.0);
  }
}
