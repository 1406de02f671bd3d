package dev.rollcall.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;

/** Constants and helpers shared by the parts of {@link StoreContract}. */
public interface StoreFixture {

  Bytes A = Bytes.utf8("a");
  Bytes B = Bytes.utf8("b");
  Bytes C = Bytes.utf8("c");
  Bytes ONE = Bytes.utf8("one");
  Bytes TWO = Bytes.utf8("two");

  /** Creates an empty store, which the calling test must close. */
  Store newStore();

  /** Runs {@code work} in a transaction of its own, which must commit; returns its versionstamp. */
  static Versionstamp commit(Store store, Consumer<Transaction> work) {
    try (Transaction transaction = store.begin()) {
      work.accept(transaction);
      return committed(transaction);
    }
  }

  /** Commits {@code transaction}, which must succeed; returns its versionstamp. */
  static Versionstamp committed(Transaction transaction) {
    CommitOutcome outcome = transaction.tryCommit();
    assertThat(outcome).isInstanceOf(CommitOutcome.Committed.class);
    return ((CommitOutcome.Committed) outcome).versionstamp();
  }

  /** Commits {@code transaction}, which must conflict. */
  static void conflicts(Transaction transaction) {
    assertThat(transaction.tryCommit()).isEqualTo(CommitOutcome.Conflict.INSTANCE);
  }

  /** Reads the value of {@code key} in a new transaction. */
  static Bytes read(Store store, Bytes key) {
    try (Transaction transaction = store.begin()) {
      return transaction.get(key);
    }
  }
}
