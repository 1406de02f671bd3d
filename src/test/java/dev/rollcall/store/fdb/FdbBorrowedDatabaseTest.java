package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDB;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.StoreLimits;
import dev.rollcall.store.Transaction;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A store keeps its contract however the application has configured the database that it lends. */
@FdbCluster.Needed
class FdbBorrowedDatabaseTest {
  private static final Executor SATURATED = task -> {};

  private Database database;
  private FdbStore store;

  private void open(Executor executor) {
    database = FDB.selectAPIVersion(730).open(FdbCluster.file().toString(), executor);
    store = FdbStore.open(database, FdbOptions.DEFAULT.withPrefix(FdbCluster.freshPrefix()));
  }

  @AfterEach
  void close() {
    store.close();
    database.close();
  }

  @Test
  void when_the_executor_is_saturated_then_a_commit_of_unknown_outcome_is_settled() {
    open(SATURATED);
    store.pending().add(store.pending().newMark());
    StoreFixture.commit(store, t -> t.set(A, ONE));
    assertThat(StoreFixture.read(store, A)).isEqualTo(ONE);
  }

  @Test
  void when_the_executor_is_saturated_then_a_watch_fires() {
    open(SATURATED);
    CompletableFuture<Void> watch;
    try (Transaction transaction = store.begin()) {
      watch = transaction.watch(A);
      transaction.commit();
    }
    StoreFixture.commit(store, t -> t.set(A, ONE));
    assertThat(watch.join()).isNull();
  }

  @Test
  void when_the_executor_is_saturated_then_a_fenced_call_returns() {
    open(SATURATED);
    assertThat(store.<String>callFenced(view -> view.get(A), transaction -> "done")).isEqualTo("done");
  }

  @Test
  void when_the_executor_is_saturated_then_a_directory_is_looked_up() {
    open(SATURATED);
    FdbOptions missing = FdbOptions.DEFAULT.withExistingDirectory("rollcall-test-" + UUID.randomUUID());
    assertThatExceptionOfType(DirectoryMissingException.class).isThrownBy(() -> FdbStore.open(database, missing));
  }

  @Test
  void when_snapshot_ryw_is_disabled_then_every_read_sees_own_writes() {
    open(Runnable::run);
    database.options().setSnapshotRywDisable();
    try (Transaction transaction = store.begin()) {
      transaction.set(A, ONE);
      assertThat(transaction.snapshot().get(A)).isEqualTo(ONE);
      assertThat(transaction.get(A)).isEqualTo(ONE);
    }
  }

  @Test
  void when_snapshot_ryw_is_disabled_twice_then_a_snapshot_read_does_not_hide_a_write() {
    open(Runnable::run);
    database.options().setSnapshotRywDisable();
    database.options().setSnapshotRywDisable();
    try (Transaction transaction = store.begin()) {
      transaction.set(A, ONE);
      transaction.snapshot().get(A);
      assertThat(transaction.get(A)).isEqualTo(ONE);
    }
  }

  @Test
  void when_the_database_limits_the_size_of_transactions_then_the_store_keeps_its_own_limit() {
    open(Runnable::run);
    database.options().setTransactionSizeLimit(1_000);
    Bytes large = Bytes.of(new byte[StoreLimits.VALUE_BYTES]);
    StoreFixture.commit(store, t -> t.set(A, large));
    assertThat(StoreFixture.read(store, A)).isEqualTo(large);
  }
}
