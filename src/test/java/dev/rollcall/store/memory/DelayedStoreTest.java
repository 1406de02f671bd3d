package dev.rollcall.store.memory;

import static dev.rollcall.store.StoreFixture.commit;
import static dev.rollcall.store.StoreFixture.committed;
import static dev.rollcall.store.StoreFixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.SpeculationContract;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreContract;
import dev.rollcall.store.StoreLimits;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.DelayedStore.Latency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Tests that each call to a {@link DelayedStore} takes as many round trips as with FoundationDB. */
class DelayedStoreTest implements SpeculationContract {
  private static final Duration TRIP = Duration.ofMillis(10);

  private final ManualTimer timer = new ManualTimer();
  private final MemoryStore shared = new MemoryStore(MemorySnapshot.EMPTY, timer::nanos);
  private Latency latency = new Latency(TRIP, Duration.ZERO);
  private final Store store = new DelayedStore(shared, () -> latency, timer);

  @Override
  public Store newStore() {
    return new DelayedStore(new MemoryStore(MemorySnapshot.EMPTY, timer::nanos), () -> latency, timer);
  }

  @Override
  public boolean speculates() {
    return true;
  }

  @Override
  public void withTwoClients(BiConsumer<Store, Store> test) {
    test.accept(store, new DelayedStore(shared, () -> latency, timer));
  }

  private void takes(int trips, Runnable call) {
    assertThat(timer.time(call)).isEqualTo(TRIP.multipliedBy(trips));
  }

  @Test
  void a_normal_transaction_waits_for_a_read_version_but_a_speculative_one_reuses_the_cached_version() {
    takes(1, () -> store.begin().close());
    latency = new Latency(TRIP, TRIP.multipliedBy(4));
    takes(5, () -> store.begin(TIMEOUT).close());
    takes(0, () -> store.beginSpeculative(TIMEOUT).orElseThrow().close());
  }

  @Test
  void a_read_takes_a_round_trip_unless_it_is_cached() {
    try (Transaction t = store.begin()) {
      takes(1, () -> t.get(A));
      takes(0, () -> t.snapshot().get(A));
      takes(1, () -> t.getAll(List.of(A, B, C)));
      takes(1, () -> t.snapshot().getRange(FROM_B));
      takes(0, () -> t.getRange(FROM_B));
      takes(0, () -> t.set(ONE, ONE));
      takes(0, () -> t.get(ONE));
      takes(0, () -> t.add(TWO, 1));
      takes(1, () -> t.get(TWO));
    }
  }

  @Test
  void a_prefetch_takes_one_round_trip_for_all_its_reads() {
    commit(shared, t -> List.of(B, C).forEach(key -> t.set(key, ONE)));
    try (Transaction t = store.begin()) {
      takes(1, () -> t.prefetch(reads -> {
        reads.key(A);
        reads.range(FROM_B, 1);
      }));
      takes(0, () -> t.get(A));
      takes(0, () -> t.getRange(FROM_B, 1, false));
      takes(0, () -> t.prefetch(reads -> reads.key(B)));
      takes(1, () -> t.get(C));
    }
  }

  @Test
  void a_prefetch_reaches_the_store_underneath_which_would_otherwise_read_key_by_key() {
    List<ForwardingTransaction.Operation> seen = new ArrayList<>();
    Store recording = new ForwardingStore(shared) {
      @Override
      protected Transaction wrap(Transaction transaction) {
        return new ForwardingTransaction(transaction) {
          @Override
          protected void before(Operation operation) {
            seen.add(operation);
          }
        };
      }
    };
    try (Transaction t = new DelayedStore(recording, () -> latency, timer).begin()) {
      t.prefetch(reads -> reads.key(A));
    }
    assertThat(seen).containsExactly(ForwardingTransaction.Operation.PREFETCH);
  }

  @Test
  void only_a_commit_that_writes_takes_a_round_trip() {
    try (Transaction reading = store.begin(); Transaction writing = store.begin(); Transaction empty = store.begin()) {
      reading.get(A);
      takes(0, () -> committed(reading));
      writing.clearRange(KeyRange.ALL);
      takes(1, () -> committed(writing));
      empty.addWriteConflict(A);
      takes(1, () -> committed(empty));
    }
  }

  @Test
  void a_watch_on_a_delayed_store_fires_one_and_a_half_round_trips_after_its_key_changes() {
    CompletableFuture<Void> watch = store.call(t -> t.watch(A));
    commit(shared, t -> t.set(A, ONE));
    timer.sleep(TRIP.toNanos() * 3 / 2 - 1);
    assertThat(watch).isNotDone();
    timer.sleep(1);
    assertThat(watch).isCompleted();
  }

  @Test
  void a_delayed_begin_or_read_fails_as_soon_as_the_transaction_timeout_elapses() {
    try (Transaction t = store.begin(TRIP.multipliedBy(2).minusMillis(1))) {
      assertThat(timer.time(() -> isUnavailable(() -> t.get(A)))).isEqualTo(TRIP.minusMillis(1));
    }
    latency = new Latency(TRIP, Duration.ofHours(1));
    takes(3, () -> isUnavailable(() -> store.begin(TRIP.multipliedBy(3))));
  }

  private static void isUnavailable(Runnable call) {
    assertThatExceptionOfType(StoreUnavailableException.class).isThrownBy(call::run);
  }

  @Test
  void a_timed_out_commit_has_an_unknown_outcome_and_is_applied_only_if_it_reached_the_store_in_time() {
    for (int millis : List.of(4, 6)) {
      try (Transaction t = store.begin(TRIP.plusMillis(millis))) {
        t.set(A, ONE);
        assertThat(t.tryCommit()).isEqualTo(CommitOutcome.Unknown.INSTANCE);
      }
      assertThat(read(shared, A)).isEqualTo(millis == 6 ? ONE : null);
    }
  }

  @Test
  void speculative_transactions_reuse_a_read_version_until_it_expires_and_renew_it_in_one_round_trip() {
    read(store, A);
    timer.sleep(StoreLimits.SPECULATION_AGE.minus(TRIP.multipliedBy(3)).toNanos());
    try (Transaction t = store.beginSpeculative(TIMEOUT).orElseThrow()) {
      t.get(A);
    }
    timer.sleep(TRIP.toNanos());
    assertThat(timer.time(() -> store.beginSpeculative(TIMEOUT).orElseThrow().close())).isEqualTo(TRIP);
    assertThat(timer.time(() -> store.beginSpeculative(TIMEOUT).orElseThrow().close())).isZero();
  }

  @Test
  void a_delayed_store_releases_its_cached_read_version_when_it_is_closed_or_its_latency_becomes_zero() {
    Store closed = new DelayedStore(shared, () -> latency, timer);
    read(closed, A);
    read(store, A);
    closed.close();
    latency = Latency.NONE;
    takes(0, () -> commit(store, t -> t.set(A, ONE)));
    assertThat(store.beginSpeculative(TIMEOUT)).isEmpty();
    assertThat(shared.historyLength()).isEqualTo(1);
  }

  @Test
  void a_negative_or_excessive_delay_is_rejected() {
    assertThatIllegalArgumentException().isThrownBy(() -> new Latency(Duration.ofNanos(-1), TRIP));
    assertThatIllegalArgumentException().isThrownBy(() -> new Latency(TRIP, Duration.ofDays(2)));
  }

  @Nested
  class WithoutLatency extends StoreContract {
    /** Returns a client that also closes its underlying store, as the contract tests expect. */
    @Override
    public Store newStore() {
      MemoryStore own = new MemoryStore(MemorySnapshot.EMPTY, timer::nanos);
      Store client = new DelayedStore(own, () -> Latency.NONE, timer);
      return new ForwardingStore(client) {
        @Override
        public void close() {
          client.close();
          own.close();
        }
      };
    }

    @Override
    public void expireOpenTransactions(Store any) {
      timer.sleep(StoreLimits.TRANSACTION_AGE.toNanos() + 1);
    }
  }
}
