package dev.rollcall.store.fdb;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.ReadTransaction;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The store on FoundationDB. All its keys are below one prefix of a cluster's key space, and its transactions are
 * FoundationDB transactions. The stores of a process share the client, and the connection if they use the same cluster.
 * Any number of members may share a store. Thread-safe.
 *
 * <p>Every wait of a transaction ends with its timeout. The store retries nothing except what FoundationDB's client
 * retries within a call. After a commit with unknown outcome, nothing of it is applied once another transaction of this
 * store has begun; see {@link PendingCommits}.
 *
 * <p>Shutdown hooks can use a store, for example so that members leave. If Rollcall has started FoundationDB's
 * client, it stops the client when the last store is closed, or if no store is used in the first 200 ms after the
 * process began to end. It never stops a client that the application has started.
 */
public final class FdbStore implements Store {
  private final Connection connection;
  private final KeyPrefix prefix;
  private final Duration timeout;
  private final PendingCommits pending;
  private final OpenWatches watches;
  private volatile boolean closed;

  FdbStore(Connection connection, KeyPrefix prefix, Duration timeout) {
    this.connection = connection;
    this.prefix = prefix;
    this.timeout = timeout;
    this.pending = new PendingCommits(connection, prefix);
    this.watches = new OpenWatches(connection.callbacks());
  }

  /**
   * Opens a store. With a {@link FdbOptions.Directory} this waits for the cluster, with a {@link FdbOptions.Prefix} it
   * does not.
   *
   * @throws ClientMissingException if fdb-java or libfdb_c is not installed
   * @throws IllegalStateException if the process started with other network settings
   * @throws IllegalArgumentException if the client refuses a setting, or the cluster file cannot be read; if the file
   *     has wrong contents, only the first transaction fails
   * @throws DirectoryMissingException if the directory does not exist, and the options say not to create it
   * @throws dev.rollcall.store.StoreUnavailableException if the directory could not be opened in time
   */
  public static FdbStore open(FdbOptions options) {
    return open(connect(options), options);
  }

  /**
   * Opens a store on the connection of your application, which stays yours: closing the store does not close it. The
   * options give the location and the timeout. Otherwise as {@link #open(FdbOptions)}.
   *
   * <p>If your application has started FoundationDB's client, Rollcall never stops it. It disables the client's
   * shutdown hook, so that members can leave while the process ends: call {@code FDB.stopNetwork()} after your last
   * work. If an earlier store has started the client, it stops when the last store is closed, so close this one after
   * your last work.
   *
   * <p>The store does not use the database's executor, and sets the timeout and size limit of its transactions itself.
   *
   * @param database open, and of API version 610 or newer
   * @throws IllegalArgumentException if the options name a cluster file or network settings, which come too late here
   */
  @SuppressWarnings("exports") // A caller that has a database also has its module.
  public static FdbStore open(Database database, FdbOptions options) {
    if (options.clusterFile().isPresent() || !options.network().equals(FdbNetwork.DEFAULT)) {
      throw new IllegalArgumentException(
          "the database is open already, so its store cannot have a cluster file or network settings of its own");
    }
    return open(FdbClient.connect(database), options);
  }

  private static FdbStore open(Connection connection, FdbOptions options) {
    try {
      return new FdbStore(connection, KeyPrefix.of(connection, options), options.timeout());
    } catch (RuntimeException e) {
      FdbClient.release(connection);
      throw e;
    }
  }

  /**
   * Without the binding, the client's class fails to load. This class still loads, because it handles no errors of the
   * binding.
   */
  private static Connection connect(FdbOptions options) {
    try {
      return FdbClient.connect(options);
    } catch (LinkageError e) {
      throw ClientMissingException.from(e, FdbStore.class.getModule().isNamed());
    }
  }

  @Override
  public Transaction begin() {
    return begin(timeout);
  }

  @Override
  public Transaction begin(Duration within) {
    FdbOptions.requireTimeout(within);
    checkOpen();
    return new FdbTransaction(this, connection.begin(pending.settle(within)), prefix);
  }

  /**
   * Returns the contents of this store, as seen by your own FoundationDB transaction. A fence checked on this view is
   * checked in that transaction. Errors are FoundationDB's own, so that a retry loop around the transaction handles
   * them.
   *
   * @param transaction a transaction of a database that was opened with the same cluster file; only its read conflicts
   *     are changed
   */
  @SuppressWarnings("exports") // A caller that has a transaction also has its module.
  public ReadView within(ReadTransaction transaction) {
    return new FdbReads(connection, transaction, prefix);
  }

  /**
   * Checks a fence and does your work in one FoundationDB transaction, which commits only if the fence holds until
   * then:
   *
   * <pre>{@code
   * long number = store.callFenced(fence::check, transaction -> append(transaction, "paid"));
   * }</pre>
   *
   * <p>Runs both again after an error that allows it, as {@code Database.run} does. So the work may run several times,
   * and after a commit of unknown outcome it may be applied twice. All tries together have the store's timeout; after
   * that (1031) the last one may have been applied, or may still be.
   *
   * <p>Unlike {@code Database.run}, throws exceptions of the fence and of the work as they are, and FoundationDB's own
   * as {@code FDBException}.
   *
   * @param fence reads this store, such as {@code fence::check}
   * @param work must neither commit nor close the transaction
   * @return the result of the work in the transaction that was committed
   */
  @SuppressWarnings("exports") // A caller that uses a transaction also has its module.
  public <T extends @Nullable Object> T callFenced(
      Consumer<ReadView> fence, Function<com.apple.foundationdb.Transaction, T> work) {
    checkOpen();
    return connection.call(pending.settle(timeout), FdbReads.fenced(connection, prefix, fence, work));
  }

  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
    }
    watches.failAll();
    FdbClient.release(connection);
  }

  Connection connection() {
    return connection;
  }

  PendingCommits pending() {
    return pending;
  }

  OpenWatches watches() {
    return watches;
  }

  void checkOpen() {
    if (closed) {
      throw new IllegalStateException("the store is closed");
    }
    if (connection.isStopped()) {
      throw new IllegalStateException("the store is closed, because the process is ending and no store was used"
          + " for a while");
    }
  }
}
