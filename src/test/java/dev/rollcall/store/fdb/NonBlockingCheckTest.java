package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.B;
import static dev.rollcall.store.StoreFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.apple.foundationdb.FDBException;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests {@link FdbStore#checkAsync} against a fake database, whose reads the test answers. */
class NonBlockingCheckTest {
  private final FakeDatabase database = new FakeDatabase();
  private final CompletableFuture<byte[]> read = database.delaysRead();
  private final StaleFenceException stale = new StaleFenceException("the term has ended");

  private CompletableFuture<Void> check(Consumer<ReadView> fence) {
    return database.store().checkAsync(fence, database.connection.begin(Duration.ofSeconds(5)));
  }

  @Test
  void a_check_returns_before_its_reads_and_issues_each_once_with_a_conflict() {
    CompletableFuture<byte[]> second = database.delaysRead();
    CompletableFuture<Void> checked = check(view -> {
      assertThat(view.getRange(KeyRange.ALL)).extracting(KeyValue::key).containsExactly(FakeDatabase.IN_RANGE);
      assertThat(view.getAll(List.of(A, B))).containsExactly(ONE, null);
    });
    read.complete(ONE.toByteArray());
    assertThat(checked).isNotDone();
    second.complete(null);
    assertThat(checked).isCompleted();
    assertThat(database.transactions.get(0).calls).containsExactly("get range", "get", "get");
  }

  @Test
  void a_fence_that_is_revoked_during_its_read_fails() {
    AtomicBoolean isRevoked = new AtomicBoolean();
    CompletableFuture<Void> checked = check(view -> {
      view.get(A);
      if (isRevoked.get()) {
        throw stale;
      }
    });
    isRevoked.set(true);
    read.complete(null);
    assertThatThrownBy(() -> checked.getNow(null)).cause().isSameAs(stale);
  }

  @Test
  void a_fence_that_fails_at_once_fails_the_future() {
    CompletableFuture<Void> checked = check(view -> {
      throw stale;
    });
    assertThatThrownBy(() -> checked.getNow(null)).cause().isSameAs(stale);
  }

  @Test
  void a_fence_that_swallows_exceptions_does_not_pass_before_its_read() {
    assertThat(check(NonBlockingCheckTest::swallowingFence)).isNotDone();
  }

  @Test
  void an_error_of_foundationdb_reaches_the_retry_loop_even_if_the_fence_swallows_exceptions() {
    FDBException tooOld = new FDBException("too old", FdbErrors.TRANSACTION_TOO_OLD.code());
    read.completeExceptionally(tooOld);
    CompletableFuture<Void> checked = check(NonBlockingCheckTest::swallowingFence);
    assertThatThrownBy(() -> checked.getNow(null)).cause().isSameAs(tooOld);
  }

  @Test
  void a_check_fails_if_the_client_stops_during_its_read() {
    CompletableFuture<Void> checked = check(view -> view.get(A));
    database.connection.stop();
    assertThatThrownBy(() -> checked.getNow(null)).hasMessageContaining("client has stopped");
  }

  private static void swallowingFence(ReadView view) {
    try {
      view.get(A);
    } catch (RuntimeException swallowed) {
      // This is the mistake under test.
    }
  }
}
