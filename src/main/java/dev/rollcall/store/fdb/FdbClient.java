package dev.rollcall.store.fdb;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDB;
import com.apple.foundationdb.FDBException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the process-wide FoundationDB client: one network thread, and one reference-counted connection per cluster.
 * The network runs until the process exits, because it cannot be restarted. Thread-safe.
 *
 * <p>Whoever selects the API version owns the client. Rollcall stops only a client that it owns, because it cannot tell
 * when an application has finished with its own.
 */
final class FdbClient {
  private static final Logger LOG = LoggerFactory.getLogger(FdbStore.class);
  private static final int LOADED_TWICE = 2201;
  private static final int LIBRARY_TOO_OLD = 2203;

  /**
   * The open connections. Each key is a cluster file or an application-supplied database. All readers except the
   * shutdown hook hold the lock.
   */
  private static final Map<Object, Connection> CONNECTIONS = new ConcurrentHashMap<>();

  private static @Nullable FdbNetwork started;
  /** The hook that stops the client at JVM shutdown; null unless Rollcall started the client. */
  private static @Nullable ShutdownHook shutdownHook;

  private FdbClient() {}

  /**
   * Acquires the shared connection to the configured cluster, without contacting the cluster.
   *
   * @throws LinkageError if the binding or the native client is not installed
   * @throws IllegalStateException if the client was started with different network settings
   * @throws IllegalArgumentException if the client rejects a setting, or the cluster file cannot be read
   */
  static synchronized Connection connect(FdbOptions options) {
    Optional<Path> clusterFile = ClusterFile.find(options.clusterFile());
    String shown = clusterFile.map(file -> "cluster file " + file).orElse("the default cluster file");
    try {
      FDB fdb = start(options.network(), clusterFile);
      Connection connection = CONNECTIONS.get(clusterFile);
      if (connection == null) {
        Database database = fdb.open(clusterFile.map(Path::toString).orElse(null));
        connection = Connection.owned(database, shown, FDB.DEFAULT_EXECUTOR);
        CONNECTIONS.put(clusterFile, connection);
        LOG.info("connecting to FoundationDB with {}", shown);
        clusterFile.ifPresent(FdbClient::warnIfNotReplaceable);
      }
      connection.acquire();
      return connection;
    } catch (FDBException e) {
      throw refused(e, shown + " or " + options.network());
    }
  }

  /** Acquires the shared connection for a database that the application has opened. */
  static synchronized Connection connect(Database database) {
    FDB fdb = FDB.instance();
    FdbNetwork.requireApiVersion(fdb.getAPIVersion());
    keepRunningAtShutdown(fdb);
    Connection connection =
        CONNECTIONS.computeIfAbsent(database, its -> Connection.borrowed(database, FDB.DEFAULT_EXECUTOR));
    connection.acquire();
    return connection;
  }

  private static void warnIfNotReplaceable(Path clusterFile) {
    ClusterFileCheck.REAL.obstacle(clusterFile).ifPresent(obstacle -> LOG.warn(
        "cluster file not writable file={}: FoundationDB's client cannot replace it, because {}. It goes stale when "
            + "the coordinators change, and a restarted process may then not connect. As the user of this process, "
            + "copy it into a directory of that user, and name the copy in FDB_CLUSTER_FILE or withClusterFile",
        clusterFile, obstacle));
  }

  /** Releases a store's reference to its connection. Must be called exactly once per store. */
  static synchronized void release(Connection connection) {
    if (connection.release()) {
      CONNECTIONS.values().remove(connection);
      if (shutdownHook != null) {
        shutdownHook.closed(connection);
      }
    }
  }

  private static FDB start(FdbNetwork network, Optional<Path> clusterFile) {
    if (started != null) {
      if (!started.equals(network)) {
        throw new IllegalStateException(
            "FoundationDB's client is already configured for the whole process with " + started
                + "; it cannot change to " + network);
      }
      return FDB.instance();
    }
    boolean selected = FDB.isAPIVersionSelected();
    if (selected) {
      requireVersion(network.apiVersion(), FDB.instance().getAPIVersion());
    }
    FDB fdb = selectApiVersion(network.apiVersion());
    keepRunningAtShutdown(fdb);
    if (!selected) {
      shutdownHook = ShutdownHook.register(CONNECTIONS.values(), fdb::stopNetwork);
    }
    NetworkSetup setup = new NetworkSetup(fdb.options(), shutdownHook != null, System.getenv(), LOG::warn);
    setup.apply(network, clusterFile.filter(ClusterFile::usesTls).isPresent());
    started = network;
    return fdb;
  }

  private static FDB selectApiVersion(int version) {
    try {
      return FDB.selectAPIVersion(version);
    } catch (IllegalArgumentException e) {
      throw bindingTooOld(version, e);
    }
  }

  /** Adds advice to the error with which fdb-java rejects an API version that is newer than itself. */
  static IllegalArgumentException bindingTooOld(int version, IllegalArgumentException error) {
    return new IllegalArgumentException("fdb-java rejects API version " + version + " (" + error.getMessage()
        + "): use a newer fdb-java, or choose a lower version with FdbNetwork.withApiVersion", error);
  }

  /** Checks that the API version selected by the application matches the store's setting. */
  static void requireVersion(int wanted, int selected) {
    if (wanted != selected) {
      throw new IllegalStateException("the application has started FoundationDB's client with API version " + selected
          + ", and this store asks for " + wanted + ": use FdbNetwork.withApiVersion(" + selected
          + "), or open the store on the application's Database with FdbStore.open(database, options)");
    }
  }

  /**
   * Disables the FoundationDB client's shutdown hook, which would stop the client while other shutdown hooks still need
   * it to leave the cluster.
   */
  private static void keepRunningAtShutdown(FDB fdb) {
    fdb.disableShutdownHook();
  }

  /** Translates an error during client setup into an exception that explains the cause. */
  static RuntimeException refused(FDBException error, String settings) {
    if (error.getCode() == LOADED_TWICE) {
      return new IllegalStateException("FoundationDB's client was loaded before in this process, by another class "
          + "loader, such as an earlier deployment of this application. A process can load it only once: start the "
          + "process again, or put fdb-java and Rollcall where all deployments share them", error);
    }
    if (error.getCode() == LIBRARY_TOO_OLD) {
      return new IllegalArgumentException("FoundationDB's client cannot start (" + error.getMessage() + "): "
          + ClientMissingException.SAME_VERSIONS, error);
    }
    return new IllegalArgumentException("FoundationDB's client rejects " + settings + ": " + error.getMessage() + " ("
        + error.getCode() + ")", error);
  }
}
