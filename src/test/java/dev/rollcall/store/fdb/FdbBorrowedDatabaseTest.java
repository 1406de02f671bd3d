package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDB;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreClosedException;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.StoreLimits;
import dev.rollcall.store.Transaction;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a store keeps its contract on an application-supplied database, regardless of the database's options. */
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
  void an_unknown_commit_outcome_is_resolved_even_if_the_executor_of_the_database_is_saturated() {
    open(SATURATED);
    store.pending().add(store.pending().newMark());
    StoreFixture.commit(store, t -> t.set(A, ONE));
    assertThat(StoreFixture.read(store, A)).isEqualTo(ONE);
  }

  @Test
  void a_watch_fires_even_if_the_executor_of_the_database_is_saturated() {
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
  void a_transaction_with_a_fencing_check_completes_even_if_the_executor_of_the_database_is_saturated() {
    open(SATURATED);
    assertThat(store.<String>callFenced(view -> view.get(A), transaction -> "done")).isEqualTo("done");
  }

  @Test
  void a_directory_lookup_completes_even_if_the_executor_of_the_database_is_saturated() {
    open(SATURATED);
    FdbOptions missing = FdbOptions.DEFAULT.withExistingDirectory("rollcall-test-" + UUID.randomUUID());
    assertThatExceptionOfType(DirectoryMissingException.class).isThrownBy(() -> FdbStore.open(database, missing));
  }

  @Test
  void reads_see_earlier_writes_even_if_snapshot_read_your_writes_is_disabled() {
    open(Runnable::run);
    database.options().setSnapshotRywDisable();
    try (Transaction transaction = store.begin()) {
      transaction.set(A, ONE);
      assertThat(transaction.snapshot().get(A)).isEqualTo(ONE);
      assertThat(transaction.get(A)).isEqualTo(ONE);
    }
  }

  @Test
  void a_stale_snapshot_read_is_not_cached_if_the_database_disables_snapshot_read_your_writes_twice() {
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
  void the_store_overrides_the_transaction_size_limit_of_the_database() {
    open(Runnable::run);
    database.options().setTransactionSizeLimit(1_000);
    Bytes large = Bytes.of(new byte[StoreLimits.VALUE_BYTES]);
    StoreFixture.commit(store, t -> t.set(A, large));
    assertThat(StoreFixture.read(store, A)).isEqualTo(large);
  }

  @Test
  void a_member_needs_a_restart_once_the_database_is_closed() {
    open(Runnable::run);
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember.join(n1);
    database.close();
    n1.advance(ManualMember.SETTINGS.heartbeatInterval());
    assertThat(n1.driver().health().needsRestart()).isTrue();
    assertThatExceptionOfType(StoreClosedException.class)
        .isThrownBy(() -> store.callFenced(view -> {}, transaction -> 1)).withMessageContaining("Database is closed");
    n1.driver().close();
  }
}
