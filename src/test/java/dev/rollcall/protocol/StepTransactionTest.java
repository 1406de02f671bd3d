package dev.rollcall.protocol;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.B;
import static dev.rollcall.store.StoreFixture.ONE;
import static dev.rollcall.store.StoreFixture.TWO;
import static dev.rollcall.store.StoreFixture.commit;
import static dev.rollcall.store.StoreFixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rollcall.DamagedValueException;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.UnsupportedFormatException;
import dev.rollcall.protocol.StepTransaction.Work;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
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
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests transactions that first run speculatively on a cached read version. At that version, key A holds ONE. */
class StepTransactionTest {
  private static final Duration TRIP = Duration.ofMillis(10);
  private static final Duration TIMEOUT = MembershipConfig.DEFAULT.stepTimeout();

  private final ManualTimer timer = new ManualTimer();
  /** A sudden advance of the store's versions, as happens in a FoundationDB recovery. */
  private long jumpNanos;
  private final MemoryStore shared = new MemoryStore(MemorySnapshot.EMPTY, () -> timer.nanos() + jumpNanos);
  private Latency latency = new Latency(TRIP, Duration.ZERO);
  private final NodeContext context = new NodeContext(NodeId.of("n"), "address", new Keys("test"),
      new DelayedStore(shared, () -> latency, timer), timer::nanos, () -> Instant.EPOCH, peer -> true,
      MembershipConfig.DEFAULT, () -> new UUID(0, 0), Journal.OFF);
  /** The value of key A that each attempt read. */
  private final List<Bytes> seen = new ArrayList<>();

  @BeforeEach
  void cacheReadVersion() {
    commit(context.store(), t -> t.set(A, ONE));
  }

  private void changeElsewhere() {
    commit(shared, t -> t.set(A, TWO));
  }

  private CommitOutcome speculate(BiFunction<Transaction, Bytes, Work> step) {
    return StepTransaction.speculate(context, timer.nanos(), transaction -> {
      Bytes value = transaction.get(A);
      seen.add(value);
      return step.apply(transaction, value);
    });
  }

  private static Work copy(Transaction transaction, Bytes value) {
    transaction.set(B, value);
    return Work.WRITES;
  }

  private void copies(BiFunction<Transaction, Bytes, Work> step, Bytes... reads) {
    assertThat(speculate(step)).isInstanceOf(CommitOutcome.Committed.class);
    assertThat(seen).containsExactly(reads);
    assertThat(read(shared, B)).isEqualTo(reads[reads.length - 1]);
  }

  @Test
  void a_transaction_that_succeeds_on_a_cached_read_version_takes_two_round_trips() {
    assertThat(timer.time(() -> copies(StepTransactionTest::copy, ONE))).isEqualTo(TRIP.multipliedBy(2));
  }

  @Test
  void a_step_uses_a_fresh_read_version_if_the_cached_one_is_too_old() {
    changeElsewhere();
    timer.sleep(StoreLimits.SPECULATION_AGE.toNanos());
    copies(StepTransactionTest::copy, TWO);
  }

  @Test
  void a_step_that_conflicts_on_a_cached_read_version_is_retried_on_a_fresh_one() {
    changeElsewhere();
    copies(StepTransactionTest::copy, ONE, TWO);
  }

  @Test
  void a_step_is_not_retried_again_if_it_also_conflicts_on_a_fresh_read_version() {
    assertThat(speculate((transaction, value) -> {
      changeElsewhere();
      return copy(transaction, value);
    })).isEqualTo(CommitOutcome.Conflict.INSTANCE);
    assertThat(seen).hasSize(2);
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "READS"})
  void a_step_is_retried_on_a_fresh_read_version_if_it_is_refused_or_writes_nothing_on_the_cached_one(Work stale) {
    changeElsewhere();
    copies((transaction, value) -> value.equals(ONE) ? stale : copy(transaction, value), ONE, TWO);
  }

  @Test
  void a_refused_step_commits_nothing() {
    assertThat(speculate((transaction, value) -> {
      transaction.set(B, value);
      return Work.NONE;
    })).isEqualTo(CommitOutcome.Committed.READ_ONLY);
    assertThat(read(shared, B)).isNull();
  }

  static Stream<RuntimeException> damage() {
    return Stream.of(new DamagedValueException(A, "a", "it is damaged"), new UnsupportedFormatException("a", 2, 1));
  }

  @ParameterizedTest
  @MethodSource("damage")
  void damaged_data_is_reported_only_if_a_fresh_read_confirms_it(RuntimeException damage) {
    BiFunction<Transaction, Bytes, Work> step = (transaction, value) -> {
      if (value.equals(ONE)) {
        throw damage;
      }
      return copy(transaction, value);
    };
    assertThatExceptionOfType(damage.getClass()).isThrownBy(() -> speculate(step));
    changeElsewhere();
    copies(step, ONE, ONE, ONE, TWO);
  }

  @Test
  void an_expired_read_version_is_replaced_by_a_fresh_one() {
    jumpNanos = StoreLimits.TRANSACTION_AGE.toNanos();
    changeElsewhere();
    copies(StepTransactionTest::copy, TWO);
  }

  @Test
  void a_transaction_that_times_out_on_a_cached_read_version_is_not_retried() {
    latency = new Latency(TIMEOUT.multipliedBy(2), Duration.ZERO);
    assertThat(timer.time(() -> assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> speculate(StepTransactionTest::copy)))).isEqualTo(TIMEOUT);
  }

  @Test
  void a_transaction_on_a_cached_read_version_is_not_retried_if_its_commit_outcome_is_unknown() {
    assertThat(speculate((transaction, value) -> {
      latency = new Latency(TIMEOUT, Duration.ZERO);
      return copy(transaction, value);
    })).isEqualTo(CommitOutcome.Unknown.INSTANCE);
    assertThat(seen).containsExactly(ONE);
    assertThat(read(shared, B)).isEqualTo(ONE);
  }
}
