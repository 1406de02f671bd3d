package dev.rollcall.store;

import static dev.rollcall.store.StoreFixture.commit;
import static dev.rollcall.store.StoreFixture.committed;
import static dev.rollcall.store.StoreFixture.conflicts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests commit versionstamps and versionstamped keys. */
public interface VersionstampContract extends StoreFixture {

  Bytes LOG = Bytes.utf8("log/");

  @Test
  default void versionstamps_increase_with_each_commit() {
    try (Store store = newStore()) {
      Versionstamp first = commit(store, t -> t.set(A, ONE));
      Versionstamp second = commit(store, t -> t.set(A, ONE));
      assertThat(second).isGreaterThan(first);
      assertThat(second.toBytes()).isGreaterThan(first.toBytes());
    }
  }

  @Test
  default void a_versionstamped_key_contains_the_versionstamp_of_its_commit() {
    try (Store store = newStore()) {
      Versionstamp stamp = commit(store, t -> t.setVersionstampedKey(LOG, B, ONE));
      try (Transaction t = store.begin()) {
        Bytes key = LOG.concat(stamp.toBytes()).concat(Bytes.of((byte) 0, (byte) 0)).concat(B);
        assertThat(t.getRange(KeyRange.prefix(LOG))).containsExactly(new KeyValue(key, ONE));
        assertThat(Versionstamp.at(key, LOG.length())).isEqualTo(stamp);
      }
    }
  }

  @Test
  default void versionstamped_keys_sort_by_commit_order_and_then_by_call_order() {
    try (Store store = newStore()) {
      try (Transaction late = store.begin()) {
        late.setVersionstampedKey(LOG, Bytes.EMPTY, Bytes.utf8("3"));
        commit(store, t -> {
          t.setVersionstampedKey(LOG, C, Bytes.utf8("1"));
          t.setVersionstampedKey(LOG, A, Bytes.utf8("2"));
        });
        committed(late);
      }
      try (Transaction t = store.begin()) {
        assertThat(t.getRange(KeyRange.prefix(LOG))).extracting(entry -> entry.value().toUtf8())
            .isEqualTo(List.of("1", "2", "3"));
      }
    }
  }

  @Test
  default void concurrent_versionstamped_writes_do_not_conflict() {
    try (Store store = newStore(); Transaction first = store.begin(); Transaction second = store.begin()) {
      first.setVersionstampedKey(LOG, Bytes.EMPTY, ONE);
      second.setVersionstampedKey(LOG, Bytes.EMPTY, TWO);
      committed(second);
      committed(first);
    }
  }

  @Test
  default void a_versionstamped_key_conflicts_with_a_read_of_its_range() {
    try (Store store = newStore(); Transaction t = store.begin()) {
      t.getRange(KeyRange.prefix(LOG));
      t.set(A, ONE);
      commit(store, other -> other.setVersionstampedKey(LOG, Bytes.EMPTY, ONE));
      conflicts(t);
    }
  }

  @Test
  default void a_transaction_cannot_read_a_range_that_may_contain_its_versionstamped_key() {
    try (Store store = newStore()) {
      commit(store, t -> t.setVersionstampedKey(LOG, Bytes.EMPTY, ONE));
      try (Transaction t = store.begin()) {
        t.setVersionstampedKey(LOG, Bytes.EMPTY, TWO);
        assertThatThrownBy(() -> t.getRange(KeyRange.prefix(LOG))).isInstanceOf(IllegalStateException.class)
            .hasMessageContaining("log/");
        assertThatThrownBy(t::commit).isInstanceOf(IllegalStateException.class);
      }
      assertThat(entries(store)).isEqualTo(1);
    }
  }

  @Test
  default void a_versionstamped_write_leaves_other_ranges_readable() {
    try (Store store = newStore()) {
      commit(store, t -> {
        t.setVersionstampedKey(LOG, Bytes.EMPTY, TWO);
        assertThat(t.getRange(KeyRange.prefix(A))).isEmpty();
      });
      assertThat(entries(store)).isEqualTo(1);
    }
  }

  @Test
  default void a_versionstamped_write_leaves_older_versionstamped_keys_readable() {
    try (Store store = newStore()) {
      Versionstamp first = commit(store, t -> t.setVersionstampedKey(LOG, Bytes.EMPTY, ONE));
      commit(store, t -> t.set(A, ONE));
      commit(store, t -> {
        t.setVersionstampedKey(LOG, Bytes.EMPTY, TWO);
        KeyRange older = new KeyRange(LOG, LOG.concat(first.toBytes()).prefixEnd());
        assertThat(t.getRange(older)).extracting(KeyValue::value).containsExactly(ONE);
      });
    }
  }

  @Test
  default void a_clear_discards_the_earlier_versionstamped_keys_in_its_range_and_no_others() {
    try (Store store = newStore()) {
      Versionstamp stamp = commit(store, t -> {
        t.setVersionstampedKey(LOG, Bytes.EMPTY, ONE);
        t.setVersionstampedKey(A, Bytes.EMPTY, ONE);
        t.clearRange(KeyRange.prefix(LOG));
        t.setVersionstampedKey(LOG, Bytes.EMPTY, TWO);
      });
      try (Transaction t = store.begin()) {
        assertThat(t.getRange(KeyRange.ALL)).containsExactly(new KeyValue(key(A, stamp, 1), ONE),
            new KeyValue(key(LOG, stamp, 2), TWO));
      }
    }
  }

  @Test
  default void the_range_of_a_versionstamped_key_is_readable_once_it_is_cleared() {
    try (Store store = newStore()) {
      commit(store, t -> {
        t.setVersionstampedKey(LOG, Bytes.EMPTY, ONE);
        t.clearRange(KeyRange.prefix(LOG));
        assertThat(t.getRange(KeyRange.prefix(LOG))).isEmpty();
      });
      assertThat(entries(store)).isZero();
    }
  }

  @Test
  default void a_versionstamped_key_survives_the_removal_of_its_predecessor() {
    try (Store store = newStore()) {
      Bytes previous = key(LOG, commit(store, t -> t.setVersionstampedKey(LOG, Bytes.EMPTY, ONE)), 0);
      commit(store, t -> {
        t.setVersionstampedKey(LOG, Bytes.EMPTY, TWO);
        t.clearRange(new KeyRange(LOG, previous.successor()));
      });
      try (Transaction t = store.begin()) {
        assertThat(t.getRange(KeyRange.prefix(LOG))).extracting(KeyValue::value).containsExactly(TWO);
      }
    }
  }

  @Test
  default void a_prefetch_that_may_include_a_versionstamped_key_fails_neither_itself_nor_the_commit() {
    try (Store store = newStore()) {
      commit(store, t -> t.set(A, ONE));
      commit(store, t -> {
        t.setVersionstampedKey(LOG, Bytes.EMPTY, ONE);
        t.prefetch(reads -> {
          reads.range(KeyRange.prefix(LOG));
          reads.range(KeyRange.prefix(LOG), 1);
          reads.range(KeyRange.ALL);
          reads.key(key(LOG, new Versionstamp(Long.MAX_VALUE, 0), 0));
          reads.key(A);
        });
        assertThat(t.get(A)).isEqualTo(ONE);
      });
      assertThat(entries(store)).isEqualTo(1);
    }
  }

  private static Bytes key(Bytes prefix, Versionstamp stamp, int call) {
    return prefix.concat(stamp.toBytes()).concat(Bytes.of((byte) 0, (byte) call));
  }

  private static int entries(Store store) {
    try (Transaction t = store.begin()) {
      return t.getRange(KeyRange.prefix(LOG)).size();
    }
  }
}
