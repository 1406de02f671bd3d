package dev.rollcall.runtime.core;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.B;
import static dev.rollcall.store.StoreFixture.ONE;
import static dev.rollcall.store.StoreFixture.TWO;
import static dev.rollcall.store.StoreFixture.commit;
import static dev.rollcall.store.StoreFixture.committed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreLimits;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.DelayedStore;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.store.memory.ManualTimer;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a transaction gets a current version from an empty commit while read versions are throttled. */
class UnthrottledStoreTest {
  private static final Duration TRIP = Duration.ofMillis(10);
  private static final Duration THROTTLE = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ManualTimer timer = new ManualTimer();
  /** A sudden advance of the store's versions, as happens in a FoundationDB recovery. */
  private long jumpNanos;
  private final MemoryStore shared = new MemoryStore(MemorySnapshot.EMPTY, () -> timer.nanos() + jumpNanos);
  private final NodeContext node = new NodeContext(NodeId.of("n"), "address", new Keys("test"),
      new DelayedStore(shared, () -> new Latency(TRIP, THROTTLE), timer), timer::nanos, () -> Instant.EPOCH,
      peer -> true, MembershipConfig.DEFAULT, () -> new UUID(0, 0), Journal.OFF);
  private final UnthrottledStore store = new UnthrottledStore(node);
  private long written;

  @BeforeEach
  void seeAVersion() {
    commit(node.store(), t -> t.set(B, ONE));
  }

  /** Returns how long it takes to begin a transaction, and checks that it sees another client's latest commit. */
  private Duration timeToBegin() {
    Bytes value = Bytes.littleEndian(++written);
    commit(shared, t -> t.set(A, value));
    long began = timer.nanos();
    try (Transaction transaction = store.begin(TIMEOUT)) {
      Duration took = Duration.ofNanos(timer.nanos() - began);
      assertThat(transaction.get(A)).isEqualTo(value);
      return took;
    }
  }

  @Test
  void transactions_bypass_read_version_throttling_for_sixteen_heartbeats_after_a_store_slowdown() {
    assertThat(timeToBegin()).isEqualTo(TRIP.plus(THROTTLE));
    store.heartbeatSucceeded();
    store.wasSlow();
    for (int heartbeat = 0; heartbeat < 16; heartbeat++) {
      assertThat(timeToBegin()).isEqualTo(TRIP);
      store.heartbeatSucceeded();
    }
    assertThat(timeToBegin()).isEqualTo(TRIP.plus(THROTTLE));
  }

  @Test
  void the_empty_commit_used_to_obtain_a_read_version_changes_no_data_and_causes_no_conflicts() {
    store.wasSlow();
    MemorySnapshot before = shared.snapshot();
    try (Transaction step = shared.begin()) {
      step.get(node.keys().receipt(node.self()));
      step.getRange(node.keys().nodes());
      store.begin(TIMEOUT).close();
      assertThat(shared.snapshot()).isNotSameAs(before).isEqualTo(before);
      step.set(B, TWO);
      committed(step);
    }
  }

  @Test
  void beginning_a_transaction_bypasses_read_version_throttling_even_if_the_cached_version_is_old() {
    store.wasSlow();
    timer.sleep(StoreLimits.SPECULATION_AGE.toNanos());
    assertThat(timeToBegin()).isEqualTo(TRIP.multipliedBy(2));
  }

  @Test
  void a_transaction_requests_a_throttled_read_version_if_obtaining_one_by_an_empty_commit_fails() {
    store.wasSlow();
    jumpNanos = StoreLimits.TRANSACTION_AGE.toNanos();
    assertThat(timeToBegin()).isEqualTo(TRIP.multipliedBy(2).plus(THROTTLE));
  }

  @Test
  void the_timeout_begins_after_the_empty_commit_if_it_suffices_for_two_round_trips() {
    store.wasSlow();

    try (Transaction transaction = store.begin(TRIP.multipliedBy(2).plusMillis(1))) {
      transaction.get(A);
      transaction.set(A, TWO);
      committed(transaction);
    }
  }

  @Test
  void the_empty_commit_counts_towards_a_timeout_that_is_too_short_for_two_round_trips() {
    store.wasSlow();
    assertThat(timer.time(() -> assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> store.begin(TRIP)))).isEqualTo(TRIP);
    try (Transaction transaction = store.begin(TRIP.multipliedBy(2))) {
      assertThatExceptionOfType(StoreUnavailableException.class).isThrownBy(() -> transaction.get(A));
    }
  }
}
