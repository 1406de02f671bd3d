package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.apple.foundationdb.FDBException;
import com.apple.foundationdb.Transaction;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.ReadView;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests {@link FdbStore#callFenced} against a fake database. */
class FdbFencedCallTest {
  private static final Bytes KEY = Bytes.utf8("key");

  private final FakeDatabase database = new FakeDatabase();
  private final FdbStore store = database.store();

  @Test
  void a_fenced_call_propagates_the_exception_of_a_failed_fence_check_without_wrapping_it() {
    IllegalStateException stale = new IllegalStateException("the term is over");
    assertThatThrownBy(() -> store.callFenced(view -> {
      throw stale;
    }, transaction -> "unreached")).isSameAs(stale);
    assertThat(database.transactions.get(0).calls).containsExactly("close");
  }

  /** FoundationDB adds a read conflict for every read that is not on a snapshot. */
  @Test
  void on_every_route_the_fence_reads_with_a_conflict_in_the_transaction_that_writes() {
    Consumer<ReadView> fence = view -> view.get(KEY);
    store.callFenced(fence, FdbFencedCallTest::write);
    database.connection.call(Duration.ofSeconds(5), transaction -> {
      fence.accept(store.within(transaction));
      return write(transaction);
    });
    store.run(transaction -> {
      fence.accept(transaction);
      transaction.set(KEY, KEY);
    });

    assertThat(database.transactions).hasSize(3)
        .allSatisfy(transaction -> assertThat(transaction.calls).containsSubsequence("get", "set", "commit"));
  }

  private static Transaction write(Transaction transaction) {
    transaction.set(KEY.toByteArray(), KEY.toByteArray());
    return transaction;
  }

  @Test
  void after_a_conflict_a_fenced_call_repeats_both_the_fence_check_and_the_transaction_body() {
    database.failsCommitsWith(FdbErrors.NOT_COMMITTED.code());
    int[] checks = {0};
    int result = store.callFenced(view -> checks[0]++, transaction -> checks[0] * 10);
    assertThat(result).isEqualTo(20);
    assertThat(database.transactions).hasSize(2);
  }

  @Test
  void a_fenced_call_propagates_foundationdb_errors_untranslated() {
    database.failsCommitsWith(FdbErrors.TRANSACTION_TIMED_OUT.code());
    assertThatThrownBy(() -> store.callFenced(view -> {}, transaction -> 1)).isInstanceOf(FDBException.class);
  }
}
