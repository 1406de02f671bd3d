package dev.rollcall.store.fdb;

import dev.rollcall.store.Bytes;
import dev.rollcall.text.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The options of an {@link FdbStore}: the FoundationDB cluster to connect to, and the part of its key space to use.
 * Immutable.
 *
 * @param clusterFile the file that lists the coordinators. If empty, the store uses the first of: the file named by the
 *     environment variable {@code FDB_CLUSTER_FILE}, {@code fdb.cluster} in the working directory, and FoundationDB's
 *     default file, {@code /etc/foundationdb/fdb.cluster}. The store logs which one it uses
 * @param location the part of the key space that belongs to the store
 * @param timeout how long a transaction may take from its beginning to the end of its commit, unless
 *     {@link dev.rollcall.store.Store#begin(Duration)} sets another limit. FoundationDB itself limits a transaction to
 *     5 seconds after its first read or request for a read version
 * @param network the process-wide client settings
 */
public record FdbOptions(Optional<Path> clusterFile, Location location, Duration timeout, FdbNetwork network) {

  /** The defaults: the directory {@code rollcall}, the default cluster file and a timeout of 5 seconds. */
  public static final FdbOptions DEFAULT =
      new FdbOptions(Optional.empty(), new Directory(List.of("rollcall")), Duration.ofSeconds(5), FdbNetwork.DEFAULT);

  /**
   * A part of the key space, consisting of all keys with one prefix. The store adds and strips the prefix
   * transparently.
   */
  public sealed interface Location {}

  /**
   * The prefix that FoundationDB's directory layer assigns to this path.
   *
   * @param path names from the root of the directory layer; at least one
   * @param created whether to create a missing directory. Use false to read, or to work on existing data: a mistyped
   *     path would otherwise create a directory and look like an empty store
   */
  public record Directory(List<String> path, boolean created) implements Location {
    public Directory {
      path = List.copyOf(path);
      if (path.isEmpty()) {
        throw new IllegalArgumentException("the directory path is empty, but the root directory cannot hold data");
      }
    }

    /** Creates a location whose directory is created if it does not exist. */
    public Directory(List<String> path) {
      this(path, true);
    }
  }

  /**
   * A fixed prefix. Make sure that no other application uses keys with this prefix.
   *
   * @param bytes may be empty, if the whole cluster belongs to the store
   */
  public record Prefix(Bytes bytes) implements Location {
    public Prefix {
      if (bytes.length() > 0 && bytes.get(0) == (byte) 0xff) {
        throw new IllegalArgumentException(
            "prefix '" + bytes + "' begins with 0xFF, which is reserved for system keys");
      }
    }
  }

  public FdbOptions {
    Objects.requireNonNull(clusterFile, "clusterFile");
    Objects.requireNonNull(location, "location");
    Objects.requireNonNull(network, "network");
    requireTimeout(timeout);
  }

  public FdbOptions withClusterFile(Path file) {
    return new FdbOptions(Optional.of(file), location, timeout, network);
  }

  public FdbOptions withDirectory(String... path) {
    return new FdbOptions(clusterFile, new Directory(List.of(path)), timeout, network);
  }

  /**
   * Returns these options with a directory that must exist; otherwise {@link FdbStore#open} throws {@link
   * DirectoryMissingException}.
   */
  public FdbOptions withExistingDirectory(String... path) {
    return new FdbOptions(clusterFile, new Directory(List.of(path), false), timeout, network);
  }

  public FdbOptions withPrefix(Bytes prefix) {
    return new FdbOptions(clusterFile, new Prefix(prefix), timeout, network);
  }

  public FdbOptions withTimeout(Duration transactionTimeout) {
    return new FdbOptions(clusterFile, location, transactionTimeout, network);
  }

  public FdbOptions withNetwork(FdbNetwork processWide) {
    return new FdbOptions(clusterFile, location, timeout, processWide);
  }

  /**
   * Returns the absolute path of the cluster file that these options select; empty if FoundationDB's client has to
   * search for one.
   *
   * @throws IllegalArgumentException if the file cannot be read
   */
  public Optional<Path> findClusterFile() {
    return ClusterFile.find(clusterFile);
  }

  /** Validates a transaction timeout. FoundationDB would treat one below a millisecond as unlimited. */
  static Duration requireTimeout(Duration timeout) {
    if (timeout.toMillis() < 1 || timeout.toMillis() > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("timeout is " + Durations.text(timeout)
          + ", but must be at least 1 ms and below 24 days");
    }
    return timeout;
  }
}
