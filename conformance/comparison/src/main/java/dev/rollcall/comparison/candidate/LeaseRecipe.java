package dev.rollcall.comparison.candidate;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDB;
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
  private volatile boolean leader;

  LeaseRecipe(String id, String clusterFile, Duration lease) {
    this.id = id;
    database = FDB.selectAPIVersion(Candidate.FDB_API_VERSION).open(clusterFile);
    renewals.scheduleAtFixedRate(() -> leader = database.run(transaction -> acquire(transaction, lease)), 0,
        lease.toMillis() / 3, TimeUnit.MILLISECONDS);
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
    return leader;
  }

  @Override
  public long increment(boolean fenced) {
    return database.run(transaction -> {
      boolean allowed = fenced ? holdsLease(transaction) : leader;
      return allowed ? FdbCounter.increment(transaction, fenced) : REJECTED;
    });
  }

  @Override
  public void leave() throws InterruptedException {
    // A renewal that is still running would acquire the released lease again.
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
