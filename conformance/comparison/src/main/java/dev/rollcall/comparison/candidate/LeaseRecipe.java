package dev.rollcall.comparison.candidate;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.Transaction;
import com.apple.foundationdb.tuple.Tuple;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A hand-written lease: a record in FoundationDB that holds the leader and a wall-clock expiry time. */
final class LeaseRecipe implements Recipe {
  private static final byte[] KEY = Tuple.from("lease").pack();

  private final String id;
  private final Database database;
  private final ScheduledExecutorService renewals = Executors.newSingleThreadScheduledExecutor();
  /** The {@link System#nanoTime()} at which this process stops considering itself the leader. */
  private volatile long deadline = System.nanoTime();

  LeaseRecipe(String id, Database database, Duration lease) {
    this.id = id;
    this.database = database;
    renewals.scheduleAtFixedRate(() -> {
      long start = System.nanoTime(); // Read first, so that the deadline is never later than the stored expiry.
      deadline = database.run(transaction -> acquire(transaction, lease)) ? start + lease.toNanos() : start;
    }, 0, lease.toMillis() / 3, TimeUnit.MILLISECONDS);
  }

  private boolean acquire(Transaction transaction, Duration lease) {
    Optional<Tuple> stored = read(transaction);
    long now = System.currentTimeMillis();
    if (stored.filter(record -> !isOwn(record) && record.getLong(1) > now).isPresent()) {
      return false;
    }
    transaction.set(KEY, Tuple.from(id, now + lease.toMillis()).pack());
    return true;
  }

  private static Optional<Tuple> read(Transaction transaction) {
    return Optional.ofNullable(transaction.get(KEY).join()).map(Tuple::fromBytes);
  }

  private boolean isOwn(Tuple record) {
    return record.getString(0).equals(id);
  }

  private boolean holdsLease(Transaction transaction) {
    return read(transaction).filter(this::isOwn).isPresent();
  }

  @Override
  public boolean isLeader() {
    return deadline - System.nanoTime() > 0;
  }

  @Override
  public long increment(boolean fenced) {
    return database.run(transaction -> {
      boolean allowed = fenced ? holdsLease(transaction) : isLeader();
      return allowed ? FdbCounter.increment(transaction, fenced) : REJECTED;
    });
  }

  @Override
  public void leave() throws InterruptedException {
    // Wait for a running renewal, which would otherwise acquire the lease again after its release.
    renewals.shutdown();
    if (!renewals.awaitTermination(10, TimeUnit.SECONDS)) {
      throw new IllegalStateException("a renewal of the lease did not finish");
    }
    database.run(transaction -> {
      if (holdsLease(transaction)) {
        transaction.clear(KEY);
      }
      return true;
    });
    database.close();
  }
}
