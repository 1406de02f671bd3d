package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.FakeDatabase.Recorded;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests barrier transactions on a fake database. A barrier prevents an abandoned commit from taking effect later. */
class FdbPendingCommitsTest {
  private static final int TIMED_OUT = FdbErrors.TRANSACTION_TIMED_OUT.code();
  private static final int CONFLICT = FdbErrors.NOT_COMMITTED.code();

  private final FakeDatabase database = new FakeDatabase();
  private final Store store = database.store();

  private CommitOutcome write() {
    try (Transaction transaction = store.begin(Duration.ofSeconds(1))) {
      transaction.set(A, ONE);
      return transaction.tryCommit();
    }
  }

  private Recorded sent(int index) {
    return database.transactions.get(index);
  }

  /**
   * Returns the transaction's unique read conflict key. A barrier aborts the transaction by conflicting on this key.
   */
  private Bytes mark(int index) {
    assertThat(sent(index).readConflicts).hasSize(1);
    return sent(index).readConflicts.get(0);
  }

  @Test
  void successful_commits_each_have_their_own_read_conflict_key_and_need_no_barrier_transaction() {
    write();
    write();
    assertThat(database.transactions).hasSize(2);
    assertThat(mark(0)).isNotEqualTo(mark(1));
    assertThat(sent(0).calls).containsExactly("getReadVersion", "set", "commit", "close");
  }

  /** FoundationDB's client ignores a read conflict on a key that the same transaction has cleared. */
  @Test
  void a_barrier_transaction_can_still_abort_a_timed_out_commit_that_clears_the_whole_store() {
    database.failsCommitsWith(TIMED_OUT);
    try (Transaction transaction = store.begin()) {
      transaction.clearRange(KeyRange.ALL);
      transaction.tryCommit();
    }
    write();
    assertThat(sent(1).writeConflicts).containsExactly(mark(0));
  }

  /** FoundationDB 7.4 returns these codes for a hot shard and a locked range, without applying the transaction. */
  @ParameterizedTest
  @ValueSource(ints = {1235, 1242})
  void a_commit_that_the_server_rejects_is_retried(int code) {
    database.failsCommitsWith(code);
    store.run(transaction -> transaction.set(A, ONE));
    assertThat(database.transactions).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1031, 1004, 1025, 1101, 1039, 1030, 1500})
  void a_barrier_transaction_aborts_an_in_flight_commit_before_the_next_transaction_begins(int code) {
    database.failsCommitsWith(code);
    assertThat(write()).isEqualTo(CommitOutcome.Unknown.INSTANCE);
    assertThat(database.transactions).hasSize(1);
    assertThat(write()).isInstanceOf(CommitOutcome.Committed.class);
    assertThat(database.transactions).hasSize(3);
    Recorded barrier = sent(1);
    assertThat(barrier.writeConflicts).containsExactly(mark(0));
    assertThat(barrier.calls).containsExactly("commit", "close");
    assertThat(barrier.timeoutMillis).isEqualTo(1000);
    assertThat(sent(2).timeoutMillis).isBetween(1L, 1000L);
    write();
    assertThat(database.transactions).as("it is settled once").hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(ints = {1021, 1022})
  void a_commit_with_an_unknown_outcome_needs_no_barrier_transaction_if_it_is_no_longer_in_flight(int code) {
    database.failsCommitsWith(code);
    assertThat(write()).isEqualTo(CommitOutcome.Unknown.INSTANCE);
    write();
    assertThat(database.transactions).hasSize(2);
  }

  @Test
  void a_speculative_transaction_begins_only_once_timed_out_commits_can_no_longer_be_applied() {
    database.failsCommitsWith(TIMED_OUT, TIMED_OUT);
    write();
    assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> store.beginSpeculative(Duration.ofSeconds(1)));
    store.beginSpeculative(Duration.ofSeconds(1)).orElseThrow().close();
    assertThat(database.transactions).hasSize(4);
    assertThat(sent(2).writeConflicts).containsExactly(mark(0));
    assertThat(sent(3).readVersion).isEqualTo(FakeDatabase.COMMIT_VERSION);
  }

  @Test
  void a_commit_that_fails_with_a_conflict_is_not_followed_by_a_barrier_transaction() {
    database.failsCommitsWith(CONFLICT);
    assertThat(write()).isEqualTo(CommitOutcome.Conflict.INSTANCE);
    write();
    assertThat(database.transactions).hasSize(2);
  }

  @Test
  void a_timed_out_commit_blocks_new_transactions_until_its_barrier_transaction_has_committed() {
    database.failsCommitsWith(TIMED_OUT, TIMED_OUT, TIMED_OUT);
    write();
    for (int barriers = 1; barriers <= 2; barriers++) {
      assertThatExceptionOfType(StoreUnavailableException.class).isThrownBy(this::write)
          .withMessageContaining("settling 1 commits of unknown outcome");
      assertThat(database.transactions).hasSize(1 + barriers);
      assertThat(sent(barriers).writeConflicts).containsExactly(mark(0));
      assertThat(sent(barriers).calls).containsExactly("commit", "close");
    }
    assertThat(write()).isInstanceOf(CommitOutcome.Committed.class);
    assertThat(sent(3).writeConflicts).containsExactly(mark(0));
    assertThat(database.transactions).hasSize(5);
  }

  @Test
  void a_barrier_transaction_requests_an_unthrottled_read_version_and_conflicts_with_a_database_lock() {
    int timeout = 500;
    int immediatePriority = 200;
    database.failsCommitsWith(TIMED_OUT);

    write();
    write();

    assertThat(sent(1).readVersion).as("a read version that the store chose").isZero();
    assertThat(sent(1).options).containsExactly(timeout, immediatePriority);
    assertThat(mark(1)).isNotEqualTo(mark(0));
  }

  @ParameterizedTest
  @ValueSource(ints = {1021, 1020, 1007})
  void a_barrier_transaction_with_an_unknown_result_or_a_conflict_is_retried_once(int code) {
    database.failsCommitsWith(TIMED_OUT, code, code, code);
    write();
    assertThatExceptionOfType(StoreUnavailableException.class).isThrownBy(this::write);
    assertThat(write()).isInstanceOf(CommitOutcome.Committed.class);
    assertThat(sent(4).writeConflicts).containsExactly(mark(0));
  }

  @Test
  void a_single_barrier_transaction_aborts_all_timed_out_commits_that_are_still_in_flight() {
    database.failsCommitsWith(TIMED_OUT, TIMED_OUT);
    try (Transaction one = store.begin(); Transaction other = store.begin()) {
      one.set(A, ONE);
      other.set(A, ONE);
      one.tryCommit();
      other.tryCommit();
    }
    write();
    assertThat(sent(2).writeConflicts).containsExactlyInAnyOrder(mark(0), mark(1));
  }

  @Test
  void a_read_only_transaction_that_times_out_is_not_followed_by_a_barrier_transaction() {
    database.failsCommitsWith(TIMED_OUT);
    try (Transaction transaction = store.begin()) {
      assertThatExceptionOfType(StoreUnavailableException.class).isThrownBy(transaction::commit);
    }
    assertThat(sent(0).readConflicts).isEmpty();
    write();
    assertThat(database.transactions).hasSize(2);
  }
}
