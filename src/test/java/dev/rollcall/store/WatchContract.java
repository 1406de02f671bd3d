package dev.rollcall.store;

import static dev.rollcall.store.StoreFixture.commit;
import static dev.rollcall.store.StoreFixture.committed;
import static dev.rollcall.store.StoreFixture.conflicts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests that watches fire on changes, and are cancelled if their transaction does not commit. */
public interface WatchContract extends StoreFixture {

  private static CompletableFuture<Void> watch(Store store, Bytes key) {
    try (Transaction t = store.begin()) {
      CompletableFuture<Void> watch = t.watch(key);
      committed(t);
      return watch;
    }
  }

  @Test
  default void a_watch_fires_when_its_key_is_set_changed_or_cleared() throws Exception {
    try (Store store = newStore()) {
      CompletableFuture<Void> appears = watch(store, A);
      assertThat(appears).isNotDone();
      commit(store, t -> t.set(A, ONE));
      appears.get();
      CompletableFuture<Void> changes = watch(store, A);
      commit(store, t -> t.set(A, TWO));
      changes.get();
      CompletableFuture<Void> vanishes = watch(store, A);
      commit(store, t -> t.clearRange(KeyRange.ALL));
      vanishes.get();
    }
  }

  @Test
  default void a_watch_detects_a_change_made_before_its_transaction_commits() throws Exception {
    try (Store store = newStore(); Transaction t = store.begin()) {
      CompletableFuture<Void> watch = t.watch(A);
      commit(store, other -> other.set(A, ONE));
      assertThat(watch).isNotDone();
      committed(t);
      watch.get();
    }
  }

  @Test
  default void a_watch_ignores_an_earlier_write_of_its_own_transaction() throws Exception {
    try (Store store = newStore(); Transaction t = store.begin()) {
      t.set(A, ONE);
      CompletableFuture<Void> watch = t.watch(A);
      committed(t);
      assertThat(watch).isNotDone();
      commit(store, other -> other.set(A, TWO));
      watch.get();
    }
  }

  @Test
  default void a_watch_counts_as_a_read_of_its_key() {
    try (Store store = newStore(); Transaction t = store.begin()) {
      CompletableFuture<Void> watch = t.watch(A);
      t.set(B, ONE);
      commit(store, other -> other.set(A, ONE));
      conflicts(t);
      assertThat(watch).isCancelled();
    }
  }

  @Test
  default void a_watch_of_a_closed_transaction_is_cancelled() {
    try (Store store = newStore()) {
      CompletableFuture<Void> watch;
      try (Transaction t = store.begin()) {
        watch = t.watch(A);
      }
      assertThat(watch).isCancelled();
    }
  }

  @Test
  default void a_pending_watch_fails_when_the_store_closes() {
    Store store = newStore();
    CompletableFuture<Void> watch = watch(store, A);
    store.close();
    assertThatThrownBy(() -> watch.get()).hasCauseInstanceOf(StoreUnavailableException.class);
  }

  @Test
  default void a_client_that_keeps_renewing_its_watch_sees_the_last_of_many_changes() throws Exception {
    int last = 300;
    try (Store store = newStore()) {
      Thread writer = new Thread(() -> {
        for (int i = 1; i <= last; i++) {
          Bytes value = Bytes.littleEndian(i);
          commit(store, t -> t.set(A, value));
        }
      });
      writer.start();
      long seen = 0;
      while (seen < last) {
        try (Transaction t = store.begin()) {
          Bytes value = t.get(A);
          seen = value == null ? 0 : value.littleEndianLong();
          CompletableFuture<Void> watch = t.watch(A);
          committed(t);
          if (seen < last) {
            watch.get();
          }
        }
      }
      writer.join();
    }
  }
}
