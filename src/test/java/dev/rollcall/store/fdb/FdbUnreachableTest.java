package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that every blocking call times out when the FoundationDB cluster is unreachable. */
@FdbCluster.Needed
class FdbUnreachableTest {
  private static final Duration TIMEOUT = Duration.ofMillis(700);
  /** The store's default timeout, far longer than the per-transaction timeout under test. */
  private static final Duration STORE_TIMEOUT = Duration.ofMinutes(10);

  @TempDir
  Path directory;
  private FdbOptions options;

  @BeforeEach
  void nobodyListens() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Path file = Files.writeString(directory.resolve("nobody.cluster"), "nobody:nobody@127.0.0.1:" + port + "\n");
    options = FdbOptions.DEFAULT.withClusterFile(file).withPrefix(Bytes.EMPTY).withTimeout(STORE_TIMEOUT);
  }

  private static void endsInTime(Runnable call) {
    long began = System.nanoTime();
    call.run();
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isBetween(TIMEOUT.minusMillis(50), STORE_TIMEOUT);
  }

  @Test
  void a_read_from_an_unreachable_cluster_fails_after_the_transaction_timeout() {
    try (Store store = FdbStore.open(options)) {
      endsInTime(() -> {
        try (Transaction transaction = store.begin(TIMEOUT)) {
          assertThatExceptionOfType(StoreUnavailableException.class).isThrownBy(() -> transaction.get(A))
              .withMessageContaining("key 'a'").withMessageContaining("1031");
        }
      });
    }
  }

  @Test
  void a_transaction_without_its_own_timeout_uses_that_of_the_store() {
    try (Store store = FdbStore.open(options.withTimeout(TIMEOUT))) {
      endsInTime(() -> {
        try (Transaction transaction = store.begin()) {
          assertThatExceptionOfType(StoreUnavailableException.class).isThrownBy(() -> transaction.get(A));
        }
      });
    }
  }

  @Test
  void an_unresolved_commit_outcome_prevents_new_transactions_from_beginning() {
    try (Store store = FdbStore.open(options)) {
      endsInTime(() -> {
        try (Transaction transaction = store.begin(TIMEOUT)) {
          transaction.set(A, ONE);
          assertThat(transaction.tryCommit()).isEqualTo(CommitOutcome.Unknown.INSTANCE);
        }
      });
      endsInTime(() -> assertThatExceptionOfType(StoreUnavailableException.class)
          .isThrownBy(() -> store.begin(TIMEOUT)).withMessageContaining("settling 1 commits of unknown outcome"));
    }
  }

  @Test
  void opening_a_directory_on_an_unreachable_cluster_times_out_and_names_the_cluster_file() {
    FdbOptions inDirectory = options.withDirectory("rollcall-test").withTimeout(TIMEOUT);
    endsInTime(() -> assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> FdbStore.open(inDirectory))
        .withMessageContaining("directory [rollcall-test] with cluster file " + directory.resolve("nobody.cluster")));
  }
}
