package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the calls that {@link Transaction#obeyThrottling} makes to FoundationDB's client. */
class FdbThrottlingTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final Bytes KEY = Bytes.utf8("key");

  private final FakeDatabase database = new FakeDatabase();
  private final Store store = database.store();

  @BeforeEach
  void seeAVersion() {
    store.run(transaction -> transaction.set(KEY, KEY));
    database.transactions.clear();
  }

  private void write(Transaction transaction, boolean obeys) {
    try (transaction) {
      if (obeys) {
        transaction.obeyThrottling();
      }
      transaction.set(KEY, KEY);
      transaction.commit();
    }
  }

  @Test
  void a_speculative_transaction_requests_an_ordinary_read_version_before_its_commit() {
    write(store.beginSpeculative(TIMEOUT).orElseThrow(), true);

    assertThat(database.transactions).hasSize(2);
    assertThat(database.transactions.get(0).calls).contains("commit");
    assertThat(database.transactions.get(1).calls).containsExactly("getReadVersion", "close");
    assertThat(database.transactions.get(1).options).as("no priority, only the timeout").hasSize(1);
  }

  @Test
  void an_ordinary_transaction_needs_no_second_read_version() {
    write(store.begin(TIMEOUT), true);
    assertThat(database.transactions).hasSize(1);
  }

  @Test
  void without_a_read_version_only_a_transaction_that_ignores_throttling_is_sent() {
    database.isFull = true;
    assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> write(store.beginSpeculative(TIMEOUT).orElseThrow(), true));
    assertThat(database.transactions.get(0).calls).doesNotContain("commit").endsWith("close");

    write(store.beginSpeculative(TIMEOUT).orElseThrow(), false);
    assertThat(database.transactions.get(2).calls).contains("commit");
  }
}
