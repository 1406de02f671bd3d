package dev.rollcall.tools.scratch;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;

/**
 * Opens temporary stores on a FoundationDB cluster. Each store has its own key prefix, and clears it on close. A killed
 * run leaves keys behind under {@value #PREFIX}; clear them only while no run is in progress. Thread-safe. Close all
 * stores before closing this object.
 */
public final class FdbStores implements AutoCloseable {
  /** The common key prefix of all replays. */
  public static final String PREFIX = "rollcall-verify/";

  private final FdbOptions options;

  /** Stays open so that all replays share one connection. */
  private final Store connection;

  private FdbStores(FdbOptions options) {
    this.options = options;
    this.connection = FdbStore.open(options.withPrefix(Bytes.utf8(PREFIX)));
  }

  /**
   * Connects to a cluster, and waits until it answers.
   *
   * @throws dev.rollcall.store.fdb.ClientMissingException if libfdb_c is not installed
   * @throws IllegalArgumentException if the client cannot read the cluster file
   * @throws StoreUnavailableException if the cluster does not answer in time
   */
  public static FdbStores connect(Path clusterFile) {
    FdbStores stores = new FdbStores(
        FdbOptions.DEFAULT.withClusterFile(clusterFile).withTimeout(Duration.ofSeconds(10)));
    EmptiedStore.requireReachable(stores.connection);
    return stores;
  }

  /** Opens an empty, isolated store for one trace. Closing it deletes its keys, and an outage ends the replay. */
  public Store open() {
    Store store = FdbStore.open(options.withPrefix(Bytes.utf8(PREFIX + UUID.randomUUID() + "/")));
    return new OutageDetector(new EmptiedStore(store, "they are left below " + PREFIX + ", where nothing reads them"));
  }

  @Override
  public void close() {
    connection.close();
  }
}
