package dev.rollcall.store.fdb;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDBException;
import com.apple.foundationdb.Transaction;
import dev.rollcall.store.StoreClosedException;
import dev.rollcall.store.StoreLimits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A FoundationDB connection that is shared between stores. A stopped client never completes its futures, so this class
 * tracks them and fails them at shutdown. Thread-safe.
 *
 * <p>This class creates all transactions, so that they never use the executor of an application-supplied database. That
 * executor may be saturated or shut down, and the client could then not even deliver a timeout.
 */
final class Connection {
  /** FoundationDB's error code {@code broken_promise}: a future will never complete. */
  private static final int BROKEN_PROMISE = 1100;

  /**
   * Completes futures directly on the client's network thread, which saves a context switch per reply. This is safe for
   * a store's own transactions, whose futures only wake a waiting thread.
   */
  private static final Executor ON_NETWORK_THREAD = Runnable::run;

  private static final long STATUS_TIMEOUT_MILLIS = 2_000;

  private final Database database;
  private final String description;
  private final boolean borrowed;
  private final Executor callbacks;
  private final Set<CompletableFuture<?>> outstanding = ConcurrentHashMap.newKeySet();
  private volatile boolean used;
  private volatile boolean stopped;
  private int users;

  private Connection(Database database, String description, boolean borrowed, Executor callbacks) {
    this.database = database;
    this.description = description;
    this.borrowed = borrowed;
    this.callbacks = callbacks;
  }

  /**
   * Returns a connection that closes its database when the last store releases it.
   *
   * @param description names the cluster file in messages
   * @param callbacks an unbounded executor for code that may block
   */
  static Connection owned(Database database, String description, Executor callbacks) {
    return new Connection(database, description, false, callbacks);
  }

  /** Returns a connection to a database that the application opens, configures and closes. */
  static Connection borrowed(Database database, Executor callbacks) {
    return new Connection(database, "the cluster file of the application's Database", true, callbacks);
  }

  Database database() {
    return database;
  }

  String description() {
    return description;
  }

  Executor callbacks() {
    return callbacks;
  }

  private Transaction create(Executor executor) {
    try {
      return database.createTransaction(executor);
    } catch (IllegalStateException e) {
      // The binding has no other way to report that a database is closed.
      throw new StoreClosedException("the store's Database is closed; close it only after its members and stores", e);
    }
  }

  /** Creates a transaction for a store's own use. Code that depends on its futures must not block. */
  Transaction begin(Duration timeout) {
    Transaction transaction = create(ON_NETWORK_THREAD);
    transaction.options().setTimeout(timeout.toMillis());
    if (borrowed) {
      // Overrides the database's default transaction options where they would violate the store's contract.
      transaction.options().setSnapshotRywEnable();
      transaction.options().setSizeLimit(StoreLimits.TRANSACTION_BYTES);
    }
    return transaction;
  }

  /** Creates a transaction with the given read version. */
  Transaction begin(Duration timeout, long readVersion) {
    Transaction transaction = begin(timeout);
    transaction.setReadVersion(readVersion);
    return transaction;
  }

  /**
   * Creates a transaction whose request for a read version is not throttled. It still fails on a locked database. A
   * made-up version would save the request, but hide the lock and break automatic idempotency.
   */
  Transaction beginUnthrottled(Duration timeout) {
    Transaction transaction = begin(timeout);
    transaction.options().setPrioritySystemImmediate();
    return transaction;
  }

  /** Returns the client's report on this connection; empty if the client does not give one in time. */
  Optional<String> clientStatus() {
    try {
      byte[] json = await(database.getClientStatus(ON_NETWORK_THREAD))
          .get(STATUS_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
      return Optional.of(new String(json, StandardCharsets.UTF_8));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (LinkageError | ExecutionException | TimeoutException | RuntimeException e) {
      // fdb-java 7.1 lacks the method, and a closed database throws.
      return Optional.empty();
    }
  }

  /** Increments the reference count, which is guarded by the lock of {@link FdbClient}. */
  void acquire() {
    users++;
  }

  /**
   * Decrements the reference count and returns whether it reached zero. At zero, closes the database, unless the
   * application owns it or the FoundationDB client has already stopped.
   */
  boolean release() {
    users--;
    if (users == 0 && !stopped && !borrowed) {
      database.close();
    }
    return users == 0;
  }

  /** Registers a future, so that it fails if the client stops before completing it. */
  @SuppressWarnings("CollectionUndefinedEquality") // The set compares futures by identity, which is intended.
  <T> CompletableFuture<T> await(CompletableFuture<T> future) {
    used = true;
    outstanding.add(future);
    future.whenComplete((value, failure) -> outstanding.remove(future));
    if (stopped) {
      fail(future);
    }
    return future;
  }

  /**
   * Runs work in a transaction with the retry loop of {@code Database.run}, but propagates exceptions unwrapped.
   *
   * @param timeout the total time allowed for all attempts
   */
  <T extends @Nullable Object> T call(Duration timeout, Function<Transaction, T> work) {
    Transaction transaction = create(callbacks);
    try {
      transaction.options().setTimeout(timeout.toMillis());
      while (true) {
        try {
          T result = work.apply(transaction);
          await(transaction.commit()).join();
          return result;
        } catch (RuntimeException e) {
          transaction = await(transaction.onError(e)).join();
        }
      }
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } finally {
      transaction.close();
    }
  }

  private static void fail(CompletableFuture<?> future) {
    future.completeExceptionally(
        new FDBException("the JVM is shutting down, and FoundationDB's client has stopped", BROKEN_PROMISE));
  }

  /** Fails all outstanding futures, and any that are registered later. */
  void stop() {
    stopped = true;
    outstanding.forEach(Connection::fail);
  }

  boolean isStopped() {
    return stopped;
  }

  /**
   * Returns whether the connection is in use, or has been used since the last call. An application-supplied database
   * always counts as in use, because the application's transactions bypass this class.
   */
  boolean takeUsed() {
    boolean since = used;
    used = false;
    return borrowed || since || !outstanding.isEmpty();
  }
}
