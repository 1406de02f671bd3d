package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.ONE;
import static dev.rollcall.store.StoreFixture.TWO;
import static dev.rollcall.store.StoreFixture.commit;
import static dev.rollcall.store.StoreFixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.directory.DirectoryLayer;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests connection sharing and key space isolation between the stores of one process. */
@FdbCluster.Needed
class FdbHandlesTest {

  private static Connection connect() {
    return connect(FdbCluster.file());
  }

  private static Connection connect(Path clusterFile) {
    return FdbClient.connect(FdbOptions.DEFAULT.withClusterFile(clusterFile));
  }

  @Test
  void stores_of_one_cluster_share_a_connection_until_the_last_is_closed() {
    try (Store store = FdbCluster.freshStore()) {
      assertThat(store).isNotNull();
      Database shared = database();
      assertThat(database()).isSameAs(shared);
    }
    Connection first = connect();
    FdbClient.release(first);
    Connection second = connect();
    assertThat(second).isNotSameAs(first);
    FdbClient.release(second);
  }

  private static Database database() {
    Connection connection = connect();
    FdbClient.release(connection);
    return connection.database();
  }

  @Test
  void different_paths_to_the_same_cluster_file_share_a_connection() {
    Path roundabout = FdbCluster.file().getParent().resolve("x").resolve("..").resolve(FdbCluster.file().getFileName());
    Connection one = connect();
    Connection other = connect(roundabout);
    assertThat(other).isSameAs(one);
    FdbClient.release(one);
    FdbClient.release(other);
  }

  @Test
  void closing_one_store_leaves_the_other_working() {
    FdbOptions place = FdbCluster.freshPlace();
    try (Store kept = FdbStore.open(place)) {
      Store closed = FdbStore.open(place);
      commit(closed, t -> t.set(A, ONE));
      closed.close();
      closed.close();
      assertThat(read(kept, A)).isEqualTo(ONE);
      assertThatIllegalStateException().isThrownBy(closed::begin).withMessage("the store is closed");
    }
  }

  @Test
  void a_closed_store_can_be_opened_again() {
    FdbOptions place = FdbCluster.freshPlace();
    for (int i = 0; i < 5; i++) {
      long before = i;
      try (Store store = FdbStore.open(place)) {
        commit(store, t -> t.add(A, 1));
        assertThat(read(store, A).littleEndianLong()).isEqualTo(before + 1);
      }
    }
  }

  @Test
  void closing_a_store_fails_only_its_own_watches() {
    FdbOptions place = FdbCluster.freshPlace();
    try (Store kept = FdbStore.open(place)) {
      CompletableFuture<Void> watch = watch(kept);
      Store closed = FdbStore.open(place);
      CompletableFuture<Void> ended = watch(closed);
      closed.close();
      assertThat(ended).isCompletedExceptionally();
      assertThat(watch).isNotDone();
      commit(kept, t -> t.set(A, TWO));
      assertThat(watch).succeedsWithin(Duration.ofSeconds(10));
    }
  }

  private static CompletableFuture<Void> watch(Store store) {
    try (Transaction transaction = store.begin()) {
      CompletableFuture<Void> watch = transaction.watch(A);
      transaction.tryCommit();
      return watch;
    }
  }

  @Test
  void opening_a_second_store_with_different_network_settings_fails_with_an_error_that_shows_both() {
    FdbOptions place = FdbCluster.freshPlace();
    FdbStore.open(place).close();
    FdbNetwork other = FdbNetwork.DEFAULT.withApiVersion(710);
    assertThatIllegalStateException().isThrownBy(() -> FdbStore.open(place.withNetwork(other)))
        .withMessageContaining(FdbNetwork.DEFAULT.toString()).withMessageContaining(other.toString());
  }

  @Test
  void a_missing_cluster_file_is_reported_with_its_path() {
    Path missing = Path.of("no-such-directory", "no.cluster");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> FdbStore.open(FdbCluster.freshPlace().withClusterFile(missing)))
        .withMessage("cluster file " + missing.toAbsolutePath() + " does not exist or cannot be read");
  }

  @Test
  void stores_with_different_prefixes_are_isolated() {
    try (Store one = FdbCluster.freshStore(); Store other = FdbCluster.freshStore()) {
      commit(one, t -> t.set(A, ONE));
      commit(other, t -> t.set(A, TWO));
      commit(other, t -> t.clearRange(KeyRange.ALL));
      assertThat(read(one, A)).isEqualTo(ONE);
      assertThat(read(other, A)).isNull();
    }
  }

  @Test
  void stores_in_the_same_directory_share_their_data() {
    String name = "rollcall-test-" + UUID.randomUUID();
    FdbOptions options = FdbCluster.at(Bytes.EMPTY).withDirectory(name, "place");
    FdbOptions elsewhere = options.withDirectory(name, "elsewhere");
    try (Store first = FdbStore.open(options);
        Store second = FdbStore.open(options);
        Store other = FdbStore.open(elsewhere)) {
      commit(first, t -> t.set(A, ONE));
      assertThat(read(second, A)).isEqualTo(ONE);
      assertThat(read(other, A)).isNull();
    } finally {
      Connection connection = connect();
      connection.database().run(t -> DirectoryLayer.getDefault().remove(t, List.of(name)).join());
      FdbClient.release(connection);
    }
  }

  @Test
  void opening_a_store_with_the_existing_directory_option_fails_if_the_directory_is_missing() {
    String name = "rollcall-test-" + UUID.randomUUID();
    FdbOptions existing = FdbCluster.at(Bytes.EMPTY).withExistingDirectory(name, "place");
    assertThatExceptionOfType(DirectoryMissingException.class).isThrownBy(() -> FdbStore.open(existing))
        .withMessageContaining(name + "/place").withMessageContaining(FdbCluster.file().toString());
    Connection connection = connect();
    try {
      boolean there = connection.database().run(t -> DirectoryLayer.getDefault().exists(t, List.of(name)).join());
      assertThat(there).isFalse();
      try (Store creating = FdbStore.open(existing.withDirectory(name, "place"))) {
        commit(creating, t -> t.set(A, ONE));
      }
      try (Store opened = FdbStore.open(existing)) {
        assertThat(read(opened, A)).isEqualTo(ONE);
      }
    } finally {
      connection.database().run(t -> DirectoryLayer.getDefault().removeIfExists(t, List.of(name)).join());
      FdbClient.release(connection);
    }
  }
}
