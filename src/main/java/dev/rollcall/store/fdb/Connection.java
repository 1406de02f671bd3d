package dev.rollcall.store.fdb;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDBException;
import com.apple.foundationdb.Transaction;
import dev.rollcall.store.StoreLimits;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a cluster, which stores share. It knows all answers that are awaited from the cluster, because none
 * comes once the client has stopped. Thread-safe.
 *
 * <p>All transactions are created here, so that none depends on the executor of a borrowed database. The client
 * delivers even a timeout through a transaction's executor, and the application may have saturated its own or shut it
 * down.
 */
final class Connection {
  /** FoundationDB's "broken promise": the answer will never come. */
  private static final int NO_ANSWER = 1100;

  /**
   * Completes the futures of a store's own transactions, on which nothing but a waiting thread depends. With another
   * executor, a thread would have to wake up first for each answer.
   */
  private static final Executor ON_NETWORK_THREAD = Runnable::run;

  private final Database database;
  private final boolean borrowed;
  private final Executor callbacks;
  private final Set<CompletableFuture<?>> awaited = ConcurrentHashMap.newKeySet();
  private volatile boolean used;
  private volatile boolean stopped;
  private int users;

  private Connection(Database database, boolean borrowed, Executor callbacks) {
    this.database = database;
    this.borrowed = borrowed;
    this.callbacks = callbacks;
  }

  /**
   * Returns a connection that closes its database when no store uses it any more.
   *
   * @param callbacks runs code that may block, and has a thread for each task
   */
  static Connection owned(Database database, Executor callbacks) {
    return new Connection(database, false, callbacks);
  }

  /** As {@link #owned}, for a database that the application has opened, configures and closes. */
  static Connection borrowed(Database database, Executor callbacks) {
    return new Connection(database, true, callbacks);
  }

  Database database() {
    return database;
  }

  Executor callbacks() {
    return callbacks;
  }

  /** Creates a transaction for a store's own use. Code that depends on its futures must not block. */
  Transaction begin(Duration timeout) {
    Transaction transaction = database.createTransaction(ON_NETWORK_THREAD);
    transaction.options().setTimeout(timeout.toMillis());
    if (borrowed) {
      // Overrides the defaults of the database that contradict the store's contract.
      transaction.options().setSnapshotRywEnable();
      transaction.options().setSizeLimit(StoreLimits.TRANSACTION_BYTES);
    }
    return transaction;
  }

  /** As the other method, for a transaction that reads at this version. */
  Transaction begin(Duration timeout, long readVersion) {
    Transaction transaction = begin(timeout);
    transaction.setReadVersion(readVersion);
    return transaction;
  }

  /** Counts one more store. {@link FdbClient} guards the number. */
  void acquire() {
    users++;
  }

  /** Counts one store less, and returns whether it was the last. After a stop there is nothing left to free. */
  boolean release() {
    users--;
    if (users == 0 && !stopped && !borrowed) {
      database.close();
    }
    return users == 0;
  }

  /** Has this answer fail if the client stops before it is there. */
  @SuppressWarnings("CollectionUndefinedEquality") // The set compares futures by identity, which is intended.
  <T> CompletableFuture<T> await(CompletableFuture<T> answer) {
    used = true;
    awaited.add(answer);
    answer.whenComplete((value, failure) -> awaited.remove(answer));
    if (stopped) {
      fail(answer);
    }
    return answer;
  }

  /**
   * Runs work in a transaction and commits it, again and again as {@code Database.run} does. Throws exceptions of the
   * work as they are.
   *
   * @param timeout of all tries together
   */
  <T extends @Nullable Object> T call(Duration timeout, Function<Transaction, T> work) {
    Transaction transaction = database.createTransaction(callbacks);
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

  private static void fail(CompletableFuture<?> answer) {
    answer.completeExceptionally(
        new FDBException("the JVM is shutting down, and FoundationDB's client has stopped", NO_ANSWER));
  }

  /** Fails all answers that are awaited, and refuses further work. */
  void stop() {
    stopped = true;
    awaited.forEach(Connection::fail);
  }

  boolean isStopped() {
    return stopped;
  }

  /**
   * Returns whether an answer is awaited, or was since the last call. A borrowed database always counts as used,
   * because the application's transactions are not seen here.
   */
  boolean takeUsed() {
    boolean since = used;
    used = false;
    return borrowed || since || !awaited.isEmpty();
  }
}
