package dev.rollcall.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Tests how {@link Store#run} retries or reports conflicts, outages and unknown commit outcomes. */
class RunTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes VALUE = Bytes.utf8("value");

  private final MemoryStore store = new MemoryStore();
  private final Queue<Fault> faults = new ArrayDeque<>();
  private final Store faulty =
      new ScriptedStore(store, transaction -> faults.isEmpty() ? Fault.NONE : faults.remove());
  private int runs;

  private void write(Transaction transaction) {
    runs++;
    transaction.set(KEY, VALUE);
  }

  private Bytes stored() {
    return store.call(transaction -> transaction.get(KEY));
  }

  @Test
  void a_transaction_is_retried_after_a_conflict_or_an_outage() {
    faults.addAll(List.of(Fault.CONFLICT, Fault.UNAVAILABLE, Fault.CONFLICT));
    faulty.run(this::write);
    assertThat(runs).as("the outage occurred before the callback ran").isEqualTo(3);
    assertThat(stored()).isEqualTo(VALUE);
  }

  @Test
  void an_unknown_commit_outcome_throws_and_is_not_retried() {
    faults.add(Fault.UNKNOWN_COMMITTED);
    assertThatThrownBy(() -> faulty.run(this::write)).isInstanceOf(OutcomeUnknownException.class);
    assertThat(runs).isEqualTo(1);
  }

  @Test
  void persistent_conflicts_are_retried_until_the_deadline() {
    Store hopeless = new ScriptedStore(store, transaction -> Fault.CONFLICT);
    Retries retries = new Retries(Duration.ofMillis(20), () -> Duration.ofMillis(5L * runs).toNanos());
    assertThatThrownBy(() -> retries.call(hopeless, transaction -> {
      write(transaction);
      return null;
    })).isInstanceOf(ConflictException.class).hasMessageStartingWith("each try within 20 ms conflicted");
    assertThat(runs).isGreaterThan(1);
    assertThat(stored()).isNull();
  }

  @Test
  void a_conflict_on_an_interrupted_thread_is_not_blamed_on_contention() {
    faults.add(Fault.CONFLICT);
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> faulty.run(this::write)).isInstanceOf(ConflictException.class)
          .hasMessageContaining("not retried because the thread is interrupted").hasMessageNotContaining("each try");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(runs).isOne();
  }

  @Test
  void an_exception_from_the_callback_aborts_the_transaction_without_a_retry() {
    assertThatThrownBy(() -> faulty.run(transaction -> {
      write(transaction);
      throw new IllegalStateException("a test's failure");
    })).hasMessage("a test's failure");
    assertThat(runs).isEqualTo(1);
    assertThat(stored()).isNull();
  }

  @Test
  void commit_throws_on_a_conflict() {
    faults.add(Fault.CONFLICT);
    try (Transaction transaction = faulty.begin()) {
      write(transaction);
      assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
    }
  }
}
