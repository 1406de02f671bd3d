package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the timing of the client's shutdown at JVM exit, and how stores behave afterwards. Uses virtual time. */
class ShutdownHookTest {
  private final FakeDatabase database = new FakeDatabase();
  private final Connection connection = database.connection;
  private final Store store = database.store();
  private final List<Connection> open = new ArrayList<>(List.of(connection));
  private final Map<Long, Runnable> events = new HashMap<>();
  private long millis;
  private final List<Long> stops = new ArrayList<>();
  private final ShutdownHook hook = new ShutdownHook(open, () -> stops.add(millis), time -> {
    millis += time.toMillis();
    events.getOrDefault(millis, () -> {}).run();
  });

  private void close() {
    open.clear();
    hook.closed(connection);
  }

  @Test
  void closing_the_last_store_does_not_stop_the_foundationdb_client_before_the_jvm_shuts_down() {
    close();
    assertThat(stops).isEmpty();
    hook.run();
    assertThat(stops).containsExactly(0L);
  }

  @Test
  void the_shutdown_hook_leaves_the_foundationdb_client_running_until_a_busy_store_is_closed() {
    CompletableFuture<Void> watch = connection.await(new CompletableFuture<>());
    hook.run();
    assertThat(stops).isEmpty();
    assertThat(watch).isNotDone();
    close();
    assertThat(stops).hasSize(1);
    assertThat(watch).isCompletedExceptionally();
  }

  @Test
  void using_a_store_during_shutdown_keeps_the_foundationdb_client_running_until_the_store_is_closed() {
    events.put(100L, () -> connection.await(CompletableFuture.completedFuture("an answer")));
    hook.run();
    assertThat(stops).isEmpty();
    close();
    assertThat(stops).hasSize(1);
  }

  @Test
  void the_shutdown_hook_stops_the_foundationdb_client_after_200_ms_if_all_open_stores_are_idle() {
    connection.await(CompletableFuture.completedFuture("an answer"));
    hook.run();
    assertThat(stops).containsExactly(200L);
    assertThatIllegalStateException().isThrownBy(store::begin).withMessageContaining("the JVM is shutting down");
  }

  @Test
  void client_shutdown_waits_even_for_an_idle_store_to_close_if_the_application_owns_the_database() {
    Connection borrowed = new FakeDatabase(Connection::borrowed).connection;
    open.set(0, borrowed);
    hook.run();
    assertThat(stops).isEmpty();
    open.clear();
    hook.closed(borrowed);
    assertThat(stops).hasSize(1);
  }

  @Test
  void after_the_client_stops_a_pending_commit_has_an_unknown_outcome_and_further_calls_fail() {
    database.stopsDuringTheNextCommit();
    try (Transaction transaction = store.begin(); Transaction other = store.begin()) {
      transaction.set(A, ONE);
      assertThat(transaction.tryCommit()).isEqualTo(CommitOutcome.Unknown.INSTANCE);
      assertThatIllegalStateException().isThrownBy(() -> other.get(A))
          .withMessageContaining("the JVM is shutting down");
    }
    assertThatIllegalStateException().isThrownBy(() -> store.run(transaction -> transaction.set(A, ONE)))
        .withMessageContaining("the JVM is shutting down");
  }

  @Test
  void stopping_the_client_fails_pending_watches_with_a_store_unavailable_exception() {
    CompletableFuture<Void> watch = new OpenWatches(Runnable::run).open(connection.await(new CompletableFuture<>()));
    connection.stop();
    assertThat(watch).isCompletedExceptionally();
    assertThatThrownBy(watch::join).hasCauseInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("the JVM is shutting down");
  }
}
