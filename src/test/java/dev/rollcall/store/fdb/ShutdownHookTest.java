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

/** When the client stops as the process ends, in a time that passes only here, and what its stores do then. */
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
  void when_a_store_is_closed_before_the_process_ends_then_the_client_goes_on() {
    close();
    assertThat(stops).isEmpty();
    hook.run();
    assertThat(stops).containsExactly(0L);
  }

  @Test
  void when_a_member_runs_then_the_client_stops_with_its_store_and_nothing_waits() {
    CompletableFuture<Void> watch = connection.await(new CompletableFuture<>());
    hook.run();
    assertThat(stops).isEmpty();
    assertThat(watch).isNotDone();
    close();
    assertThat(stops).hasSize(1);
    assertThat(watch).isCompletedExceptionally();
  }

  @Test
  void when_a_hook_begins_to_use_a_store_then_the_client_goes_on_until_it_is_closed() {
    events.put(100L, () -> connection.await(CompletableFuture.completedFuture("an answer")));
    hook.run();
    assertThat(stops).isEmpty();
    close();
    assertThat(stops).hasSize(1);
  }

  @Test
  void when_a_store_is_never_closed_but_idle_then_the_client_stops_soon() {
    connection.await(CompletableFuture.completedFuture("an answer"));
    hook.run();
    assertThat(stops).containsExactly(200L);
    assertThatIllegalStateException().isThrownBy(store::begin).withMessageContaining("the JVM is shutting down");
  }

  @Test
  void when_a_store_on_a_borrowed_database_is_idle_then_the_client_runs_until_it_is_closed() {
    Connection borrowed = new FakeDatabase(Connection::borrowed).connection;
    open.set(0, borrowed);
    hook.run();
    assertThat(stops).isEmpty();
    open.clear();
    hook.closed(borrowed);
    assertThat(stops).hasSize(1);
  }

  @Test
  void when_the_client_stops_during_a_commit_then_its_outcome_is_unknown_and_no_wait_begins() {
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
  void when_the_client_stops_then_watches_say_that_the_store_is_unavailable() {
    CompletableFuture<Void> watch = new OpenWatches(Runnable::run).open(connection.await(new CompletableFuture<>()));
    connection.stop();
    assertThat(watch).isCompletedExceptionally();
    assertThatThrownBy(watch::join).hasCauseInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("the JVM is shutting down");
  }
}
