package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.B;
import static dev.rollcall.store.StoreFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Transaction;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a transaction asks the client for, and what it conflicts with. */
class KnownValuesTest {
  private final FakeDatabase database = new FakeDatabase();
  private final Transaction transaction = database.store().begin();

  private List<String> reads() {
    return database.transactions.get(0).calls.stream().filter(call -> call.startsWith("get ") || call.equals("get"))
        .toList();
  }

  @Test
  void when_a_key_is_read_again_then_the_client_is_not_asked() {
    transaction.getAll(List.of(A, B));
    transaction.get(A);
    transaction.snapshot().get(B);
    assertThat(reads()).containsExactly("get", "get");
  }

  @Test
  void when_a_key_was_read_from_the_snapshot_then_a_later_read_still_conflicts_with_changes() {
    transaction.snapshot().getAll(List.of(A, B));
    assertThat(database.transactions.get(0).readConflicts).isEmpty();
    transaction.get(A);
    transaction.get(A);
    assertThat(database.transactions.get(0).readConflicts).containsExactly(A);
    assertThat(reads()).containsExactly("get from snapshot", "get from snapshot");
  }

  @Test
  void when_a_snapshot_read_follows_a_write_then_it_does_not_answer_a_later_read() {
    transaction.set(A, ONE);
    transaction.snapshot().get(A);
    transaction.get(A);
    assertThat(reads()).containsExactly("get from snapshot", "get");
  }

  @Test
  void when_the_database_is_borrowed_then_snapshot_reads_are_told_to_see_own_writes() {
    int snapshotRywEnable = 600;
    FakeDatabase borrowed = new FakeDatabase(Connection::borrowed);
    borrowed.store().begin().close();
    assertThat(borrowed.transactions.get(0).options).contains(snapshotRywEnable);
  }

  @Test
  void when_a_key_was_written_then_the_client_is_asked_again() {
    transaction.get(A);
    transaction.set(A, ONE);
    transaction.get(A);
    transaction.add(A, 1);
    transaction.get(A);
    transaction.clear(A);
    transaction.get(A);
    transaction.clearRange(KeyRange.prefix(A));
    transaction.get(A);
    assertThat(reads()).hasSize(5);
  }
}
