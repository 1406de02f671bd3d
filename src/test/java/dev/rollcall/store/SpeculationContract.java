package dev.rollcall.store;

import static dev.rollcall.store.StoreFixture.commit;
import static dev.rollcall.store.StoreFixture.committed;
import static dev.rollcall.store.StoreFixture.conflicts;
import static dev.rollcall.store.StoreFixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Tests that two latency optimizations do not change any result: prefetching, and speculative transactions, which reuse
 * a cached read version.
 */
public interface SpeculationContract extends StoreFixture {
  Duration TIMEOUT = Duration.ofMinutes(1);
  KeyRange FROM_B = new KeyRange(B, Bytes.utf8("d"));

  /** Returns whether the store can begin transactions at a cached read version. If not, the tests use ordinary ones. */
  default boolean speculates() {
    return false;
  }

  /** Runs a test with two clients of the same empty store. */
  default void withTwoClients(BiConsumer<Store, Store> test) {
    try (Store store = newStore()) {
      test.accept(store, store);
    }
  }

  private Transaction speculative(Store store) {
    Optional<Transaction> speculative = store.beginSpeculative(TIMEOUT);
    assertThat(speculative.isPresent()).as("the store speculates").isEqualTo(speculates());
    return speculative.orElseGet(store::begin);
  }

  private static void prefetch(ReadView view) {
    view.prefetch(reads -> {
      reads.key(A);
      reads.key(A);
      reads.range(FROM_B);
      reads.range(FROM_B, 1);
    });
  }

  private boolean commitsAfterPrefetch(Consumer<Transaction> reads, Bytes changed) {
    try (Store store = newStore()) {
      commit(store, t -> t.set(B, ONE));
      try (Transaction t = store.begin()) {
        prefetch(t);
        prefetch(t.snapshot());
        reads.accept(t);
        commit(store, other -> other.set(changed, TWO));
        t.set(ONE, ONE);
        return t.tryCommit() instanceof CommitOutcome.Committed;
      }
    }
  }

  @Test
  default void a_prefetch_adds_no_conflict() {
    for (Bytes changed : List.of(A, B, C)) {
      assertThat(commitsAfterPrefetch(t -> {}, changed)).as("%s", changed).isTrue();
      assertThat(commitsAfterPrefetch(t -> t.snapshot().getAll(List.of(A, B, C)), changed)).as("%s", changed).isTrue();
    }
  }

  @Test
  default void reading_a_prefetched_key_still_adds_a_read_conflict() {
    assertThat(commitsAfterPrefetch(t -> t.get(A), A)).isFalse();
    assertThat(commitsAfterPrefetch(t -> t.get(B), B)).isFalse();
    assertThat(commitsAfterPrefetch(t -> t.getAll(List.of(A)), A)).isFalse();
    assertThat(commitsAfterPrefetch(t -> t.getRange(FROM_B), C)).isFalse();
    assertThat(commitsAfterPrefetch(t -> t.getRange(FROM_B, 1, false), C)).isTrue();
    assertThat(commitsAfterPrefetch(t -> t.get(A), B)).isTrue();
  }

  @Test
  default void a_transaction_still_reads_its_own_writes_after_a_prefetch() {
    try (Store store = newStore()) {
      commit(store, t -> List.of(A, B).forEach(key -> t.set(key, Bytes.littleEndian(1))));
      try (Transaction t = store.begin()) {
        prefetch(t);
        assertThat(t.get(A)).isEqualTo(Bytes.littleEndian(1));
        t.add(A, 1);
        t.clear(B);
        t.set(C, ONE);
        for (ReadView view : List.of(t.snapshot(), t, t.snapshot())) {
          assertThat(view.get(A)).isEqualTo(Bytes.littleEndian(2));
          assertThat(view.getRange(FROM_B)).containsExactly(new KeyValue(C, ONE));
          prefetch(view);
        }
      }
    }
  }

  @Test
  default void a_new_store_cannot_begin_a_speculative_transaction_because_it_has_no_cached_read_version() {
    try (Store store = newStore()) {
      assertThat(store.beginSpeculative(TIMEOUT)).isEmpty();
    }
  }

  @Test
  default void a_transaction_at_a_cached_read_version_sees_the_earlier_commits_of_the_same_client() {
    try (Store store = newStore()) {
      commit(store, t -> t.set(A, Bytes.littleEndian(0)));
      for (long count = 0; count < 3; count++) {
        try (Transaction t = speculative(store)) {
          assertThat(t.get(A)).isEqualTo(Bytes.littleEndian(count));
          t.set(A, Bytes.littleEndian(count + 1));
          committed(t);
        }
      }
    }
  }

  @Test
  default void a_transaction_at_a_cached_read_version_sees_data_that_the_same_client_has_already_read() {
    withTwoClients((store, other) -> {
      commit(store, t -> t.set(A, ONE));
      commit(other, t -> t.set(A, TWO));
      assertThat(read(store, A)).isEqualTo(TWO);
      try (Transaction t = speculative(store)) {
        assertThat(t.get(A)).isEqualTo(TWO);
      }
    });
  }

  @Test
  default void a_transaction_at_a_cached_read_version_commits_only_if_the_values_it_read_are_still_current() {
    withTwoClients((store, other) -> {
      commit(store, t -> t.set(A, ONE));
      commit(other, t -> t.set(A, TWO));
      try (Transaction ofChanged = speculative(store); Transaction ofUnchanged = speculative(store)) {
        prefetch(ofChanged);
        assertThat(ofChanged.get(A)).isEqualTo(speculates() ? ONE : TWO);
        ofChanged.set(C, ONE);
        if (speculates()) {
          conflicts(ofChanged);
        }
        assertThat(ofUnchanged.get(B)).isNull();
        ofUnchanged.set(B, ONE);
        committed(ofUnchanged);
      }
      assertThat(List.of(read(other, A), read(other, B))).containsExactly(TWO, ONE);
      assertThat(read(other, C)).isNull();
    });
  }
}
