package dev.rollcall.store;

import static dev.rollcall.store.StoreFixture.commit;
import static dev.rollcall.store.StoreFixture.committed;
import static dev.rollcall.store.StoreFixture.conflicts;
import static dev.rollcall.store.StoreFixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the limits on transaction size and age. {@link ReadWriteContract} covers key and value sizes. */
public interface LimitsContract extends StoreFixture {

  Bytes LARGE_VALUE = Bytes.of(new byte[StoreLimits.VALUE_BYTES]);

  /** The number of maximum-size values that fit into one transaction. */
  int LARGE_VALUES = StoreLimits.TRANSACTION_BYTES / StoreLimits.VALUE_BYTES - 1;

  /** A timeout so long that a transaction reaches the age limit first. */
  Duration LONG = Duration.ofMinutes(1);

  /** Returns a distinct key close to the maximum length, leaving room for a store's prefix. */
  private static Bytes longKey(int number) {
    return Bytes.of(new byte[StoreLimits.KEY_BYTES - 1_000]).concat(Bytes.bigEndian(number));
  }

  /** Waits until a transaction that began before this call is too old for the store. */
  default void expireOpenTransactions(Store store) throws InterruptedException {
    try (Transaction younger = store.begin(LONG)) {
      for (int i = 0;; i++) {
        younger.snapshot().get(Bytes.bigEndian(i));
        Thread.sleep(50);
      }
    } catch (StoreUnavailableException e) {
      // The transaction that this method began has expired, so all earlier transactions have too.
    }
  }

  @Test
  default void a_value_of_the_maximum_size_can_be_stored() {
    try (Store store = newStore()) {
      commit(store, t -> t.set(longKey(0), LARGE_VALUE));
      assertThat(read(store, longKey(0))).isEqualTo(LARGE_VALUE);
    }
  }

  @Test
  default void a_transaction_may_write_almost_ten_megabytes() {
    try (Store store = newStore()) {
      commit(store, t -> repeat(LARGE_VALUES, i -> t.set(Bytes.bigEndian(i), LARGE_VALUE)));
      assertThat(read(store, Bytes.bigEndian(LARGE_VALUES - 1))).isEqualTo(LARGE_VALUE);
    }
  }

  @Test
  default void an_oversized_transaction_is_rejected_and_applies_nothing() {
    assertTooLarge(t -> repeat(LARGE_VALUES + 1, i -> t.set(Bytes.bigEndian(i), LARGE_VALUE)));
    assertTooLarge(t -> repeat(LARGE_VALUES + 1, i -> t.setVersionstampedKey(A, Bytes.EMPTY, LARGE_VALUE)));
    assertTooLarge(t -> repeat(400, i -> t.add(longKey(i), 1)));
    assertTooLarge(t -> repeat(400, i -> t.clear(longKey(i))));
    assertTooLarge(t -> repeat(400, i -> t.clearRange(KeyRange.single(longKey(i)))));
  }

  @Test
  default void conflict_ranges_count_towards_the_transaction_size() {
    assertTooLarge(t -> repeat(600, i -> t.get(longKey(i))));
    assertTooLarge(t -> repeat(600, i -> t.addReadConflict(KeyRange.single(longKey(i)))));
    assertTooLarge(t -> repeat(600, i -> t.addWriteConflict(longKey(i))));
  }

  /** FoundationDB's client adds 44 bytes to each write, and 24 to each conflict range. */
  @Test
  @Tag("slow")
  default void the_overhead_of_small_writes_counts_towards_the_transaction_size() {
    assertTooLarge(t -> repeat(110_000, i -> t.set(Bytes.bigEndian(i), Bytes.EMPTY)));
  }

  private void assertTooLarge(Consumer<Transaction> work) {
    try (Store store = newStore(); Transaction t = store.begin(LONG)) {
      t.set(B, ONE);
      work.accept(t);
      assertThatThrownBy(t::commit).isInstanceOf(IllegalArgumentException.class);
      assertThatThrownBy(t::commit).isInstanceOf(IllegalStateException.class);
      assertThat(read(store, B)).isNull();
    }
  }

  @Test
  default void repeated_access_to_a_key_counts_once_towards_the_transaction_size() {
    try (Store store = newStore()) {
      commit(store, t -> repeat(2 * LARGE_VALUES, i -> {
        t.set(A, LARGE_VALUE);
        t.add(B, 1);
      }));
      commit(store, t -> repeat(2 * LARGE_VALUES, i -> {
        t.set(longKey(i), LARGE_VALUE);
        t.clearRange(new KeyRange(Bytes.EMPTY, Bytes.of((byte) 1)));
      }));
      commit(store, t -> repeat(600, i -> {
        t.get(longKey(0));
        t.add(A, 1);
      }));
    }
  }

  @Test
  default void values_read_do_not_count_towards_the_transaction_size() {
    try (Store store = newStore()) {
      commit(store, t -> repeat(LARGE_VALUES, i -> t.set(Bytes.bigEndian(i), LARGE_VALUE)));
      commit(store, t -> repeat(LARGE_VALUES, i -> t.set(Bytes.bigEndian(LARGE_VALUES + i), LARGE_VALUE)));
      try (Transaction t = store.begin(LONG)) {
        assertThat(t.getRange(KeyRange.ALL)).hasSize(2 * LARGE_VALUES);
        t.set(A, ONE);
        committed(t);
      }
    }
  }

  @Test
  default void a_read_only_transaction_has_no_size_limit() {
    try (Store store = newStore(); Transaction t = store.begin(LONG)) {
      repeat(600, i -> t.get(longKey(i)));
      committed(t);
    }
  }

  private static void repeat(int times, Consumer<Integer> work) {
    for (int i = 0; i < times; i++) {
      work.accept(i);
    }
  }

  @Test
  default void an_expired_transaction_can_neither_read_nor_commit_writes() throws Exception {
    try (Store store = newStore();
        Transaction done = store.begin(LONG);
        Transaction reader = store.begin(LONG);
        Transaction writer = store.begin(LONG);
        Transaction blind = store.begin(LONG)) {
      assertThat(done.get(A)).isNull();
      assertThat(reader.get(A)).isNull();
      assertThat(writer.get(A)).isNull();
      writer.set(B, ONE);
      blind.set(C, ONE);
      expireOpenTransactions(store);
      assertThatThrownBy(() -> reader.get(B)).isInstanceOf(StoreUnavailableException.class);
      assertThatThrownBy(() -> reader.getRange(KeyRange.ALL)).isInstanceOf(StoreUnavailableException.class);
      assertThatThrownBy(() -> reader.snapshot().get(C)).isInstanceOf(StoreUnavailableException.class);
      assertThatThrownBy(() -> reader.watch(Bytes.bigEndian(1))).isInstanceOf(StoreUnavailableException.class);
      committed(done);
      conflicts(writer);
      conflicts(blind);
      assertThat(read(store, B)).isNull();
      commit(store, t -> t.set(B, ONE));
    }
  }
}
