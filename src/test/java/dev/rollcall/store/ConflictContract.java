package dev.rollcall.store;

import static dev.rollcall.store.StoreFixture.commit;
import static dev.rollcall.store.StoreFixture.committed;
import static dev.rollcall.store.StoreFixture.conflicts;
import static dev.rollcall.store.StoreFixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Specifies which concurrent transactions must conflict and which must not. */
public interface ConflictContract extends StoreFixture {

  /** Returns whether the transaction {@code mine} commits after {@code theirs} has committed concurrently. */
  private boolean commitsDespite(Consumer<Transaction> mine, Consumer<Transaction> theirs) {
    try (Store store = newStore()) {
      commit(store, t -> t.set(B, ONE));
      try (Transaction t = store.begin()) {
        mine.accept(t);
        commit(store, theirs);
        return t.tryCommit() instanceof CommitOutcome.Committed;
      }
    }
  }

  @Test
  default void a_lost_update_conflicts_and_changes_nothing() {
    try (Store store = newStore()) {
      commit(store, t -> t.set(A, Bytes.littleEndian(1)));
      try (Transaction first = store.begin(); Transaction second = store.begin()) {
        first.set(A, Bytes.littleEndian(first.get(A).littleEndianLong() + 1));
        second.set(A, Bytes.littleEndian(second.get(A).littleEndianLong() + 10));
        second.set(B, ONE);
        committed(first);
        conflicts(second);
      }
      assertThat(read(store, A).littleEndianLong()).isEqualTo(2);
      assertThat(read(store, B)).isNull();
    }
  }

  @Test
  default void write_skew_causes_a_conflict() {
    try (Store store = newStore()) {
      try (Transaction first = store.begin(); Transaction second = store.begin()) {
        assertThat(first.get(B)).isNull();
        first.set(A, ONE);
        assertThat(second.get(A)).isNull();
        second.set(B, ONE);
        committed(first);
        conflicts(second);
      }
    }
  }

  @Test
  default void a_phantom_in_a_range_read_causes_a_conflict() {
    assertThat(commitsDespite(t -> {
      t.getRange(new KeyRange(A, C));
      t.set(C, ONE);
    }, other -> other.set(A, ONE))).isFalse();
  }

  @Test
  default void a_read_conflicts_with_a_concurrent_range_clear_over_its_key() {
    assertThat(commitsDespite(t -> {
      t.get(B);
      t.set(C, ONE);
    }, other -> other.clearRange(new KeyRange(A, C)))).isFalse();
  }

  @Test
  default void a_range_read_conflicts_with_an_overlapping_range_clear() {
    assertThat(commitsDespite(t -> {
      t.getRange(new KeyRange(A, C));
      t.set(C, ONE);
    }, other -> other.clearRange(new KeyRange(B, KeyRange.ALL.end())))).isFalse();
  }

  @Test
  default void a_read_of_a_missing_key_conflicts_with_its_concurrent_creation() {
    assertThat(commitsDespite(t -> {
      t.get(A);
      t.set(C, ONE);
    }, other -> other.set(A, ONE))).isFalse();
  }

  @Test
  default void a_read_conflicts_with_a_concurrent_write_of_the_same_value() {
    assertThat(commitsDespite(t -> {
      t.get(B);
      t.set(C, ONE);
    }, other -> other.set(B, ONE))).isFalse();
  }

  @Test
  default void a_range_read_does_not_conflict_with_a_write_to_its_end_key() {
    assertThat(commitsDespite(t -> {
      t.getRange(new KeyRange(A, C));
      t.set(A, ONE);
    }, other -> other.set(C, ONE))).isTrue();
  }

  @Test
  default void a_limited_range_read_conflicts_only_up_to_the_last_key_returned() {
    Consumer<Transaction> firstOfAll = t -> {
      t.getRange(KeyRange.ALL, 1, false);
      t.add(C, 1);
    };
    assertThat(commitsDespite(firstOfAll, other -> other.set(Bytes.utf8("bb"), ONE))).isTrue();
    assertThat(commitsDespite(firstOfAll, other -> other.set(B, TWO))).isFalse();
    assertThat(commitsDespite(firstOfAll, other -> other.set(A, ONE))).isFalse();
  }

  @Test
  default void a_limited_reverse_range_read_conflicts_only_down_to_the_last_key_returned() {
    Consumer<Transaction> lastOfAll = t -> {
      t.getRange(KeyRange.ALL, 1, true);
      t.set(C, ONE);
    };
    assertThat(commitsDespite(lastOfAll, other -> other.set(A, ONE))).isTrue();
    assertThat(commitsDespite(lastOfAll, other -> other.set(B, TWO))).isFalse();
    assertThat(commitsDespite(lastOfAll, other -> other.set(Bytes.utf8("bb"), ONE))).isFalse();
  }

  @Test
  default void blind_writes_do_not_conflict_and_the_last_to_commit_wins() {
    try (Store store = newStore()) {
      try (Transaction first = store.begin(); Transaction second = store.begin()) {
        first.set(A, ONE);
        second.set(A, TWO);
        committed(second);
        committed(first);
      }
      assertThat(read(store, A)).isEqualTo(ONE);
    }
  }

  @Test
  default void snapshot_reads_do_not_conflict() {
    assertThat(commitsDespite(t -> {
      t.snapshot().get(B);
      t.snapshot().getRange(KeyRange.ALL);
      t.set(C, ONE);
    }, other -> other.set(B, TWO))).isTrue();
  }

  @Test
  default void concurrent_adds_do_not_conflict_and_are_all_applied() {
    try (Store store = newStore()) {
      try (Transaction first = store.begin(); Transaction second = store.begin()) {
        first.add(A, 1);
        second.add(A, 10);
        committed(first);
        committed(second);
      }
      assertThat(read(store, A)).isEqualTo(Bytes.littleEndian(11));
    }
  }

  @Test
  default void reading_a_key_after_an_atomic_add_adds_a_read_conflict() {
    assertThat(commitsDespite(t -> {
      t.add(B, 1);
      t.get(B);
    }, other -> other.add(B, 1))).isFalse();
  }

  @Test
  default void an_atomic_add_conflicts_with_a_concurrent_read_of_its_key() {
    assertThat(commitsDespite(t -> {
      t.get(B);
      t.set(C, ONE);
    }, other -> other.add(B, 0))).isFalse();
  }

  @Test
  default void reading_keys_that_the_transaction_set_or_cleared_adds_no_conflict() {
    assertThat(commitsDespite(t -> {
      t.set(B, TWO);
      t.add(B, 1);
      t.get(B);
      t.clearRange(new KeyRange(C, KeyRange.ALL.end()));
      t.getRange(new KeyRange(B, B.successor()));
      t.getRange(new KeyRange(C, KeyRange.ALL.end()));
    }, other -> {
      other.set(B, ONE);
      other.set(C, ONE);
    })).isTrue();
  }

  @Test
  default void a_range_read_still_conflicts_if_the_transaction_has_written_only_part_of_the_range() {
    assertThat(commitsDespite(t -> {
      t.set(B, TWO);
      t.getRange(KeyRange.ALL);
    }, other -> other.set(B.successor(), ONE))).isFalse();
  }

  @Test
  default void read_only_transactions_always_commit() {
    assertThat(commitsDespite(t -> {
      t.get(B);
      t.getRange(KeyRange.ALL);
    }, other -> other.set(B, TWO))).isTrue();
  }

  @Test
  default void explicit_conflict_ranges_act_like_reads_and_writes() {
    KeyRange aToC = new KeyRange(A, C);
    Consumer<Transaction> pretendToRead = t -> {
      t.addReadConflict(A);
      t.addReadConflict(new KeyRange(B, C));
      t.set(C, ONE);
    };
    assertThat(commitsDespite(pretendToRead, other -> other.addWriteConflict(A))).isFalse();
    assertThat(commitsDespite(pretendToRead, other -> other.addWriteConflict(aToC))).isFalse();
    assertThat(commitsDespite(pretendToRead, other -> other.addWriteConflict(C))).isTrue();
    assertThat(commitsDespite(t -> {
      t.get(B);
      t.addWriteConflict(C);
    }, other -> other.set(B, TWO))).isFalse();
  }

  @Test
  default void a_transaction_that_conflicted_does_not_make_others_conflict() {
    try (Store store = newStore()) {
      try (Transaction late = store.begin(); Transaction third = store.begin()) {
        late.get(A);
        late.set(B, ONE);
        third.get(B);
        third.set(C, ONE);
        commit(store, t -> t.set(A, ONE));
        conflicts(late);
        committed(third);
      }
    }
  }
}
