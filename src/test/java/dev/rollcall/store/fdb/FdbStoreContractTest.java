package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreContract;
import dev.rollcall.store.StoreLimits;
import dev.rollcall.store.Transaction;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the store contract tests on a live FoundationDB cluster. */
@FdbCluster.Needed
@Tag("slow")
class FdbStoreContractTest extends StoreContract {
  /** On a busy machine, a large commit can exceed the default timeout. */
  private static FdbOptions freshPlace() {
    return FdbCluster.freshPlace().withTimeout(LONG);
  }

  @Override
  public Store newStore() {
    return FdbStore.open(freshPlace());
  }

  @Override
  public boolean speculates() {
    return true;
  }

  @Override
  public void withTwoClients(BiConsumer<Store, Store> test) {
    FdbOptions place = freshPlace();
    try (Store store = FdbStore.open(place); Store other = FdbStore.open(place)) {
      test.accept(store, other);
    }
  }

  @Test
  void a_speculative_transaction_refreshes_an_expired_read_version() throws InterruptedException {
    try (Store store = newStore()) {
      store.run(transaction -> transaction.set(A, ONE));
      Thread.sleep(StoreLimits.TRANSACTION_AGE.plusSeconds(2).toMillis());

      try (Transaction transaction = store.beginSpeculative(LONG).orElseThrow()) {
        assertThat(transaction.get(A)).isEqualTo(ONE);
        transaction.clear(A);
        assertThat(transaction.tryCommit()).isInstanceOf(CommitOutcome.Committed.class);
      }
    }
  }
}
