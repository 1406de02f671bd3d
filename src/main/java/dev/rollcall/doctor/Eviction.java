package dev.rollcall.doctor;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Asks a live process to leave gracefully, for example because it is unhealthy. The process reads the request within
 * its {@code refreshInterval}, and leaves as if its application had called {@code leave()}. It does not rejoin
 * automatically. A process that is dead or cannot reach the store does not leave; remove its record with {@link
 * DeadNode}. Stateless.
 *
 * <p>TLA+: none; the process then takes {@code NodeLeave}.
 */
public final class Eviction {
  private static final int MAX_ATTEMPTS = 10;
  private static final Duration FIRST_DELAY = Duration.ofMillis(2);
  private static final Duration MAX_DELAY = Duration.ofMillis(500);

  private Eviction() {}

  /**
   * Asks one incarnation of the node to leave. Idempotent.
   *
   * @param cluster the name of the cluster
   * @param incarnation the incarnation from {@link dev.rollcall.status.NodeStatus}
   * @return false if this incarnation is no longer Joining, Active or Leaving, so there is no process to ask
   * @throws StoreUnavailableException if the store cannot be reached, or confirms none of ten commits; the request may
   *     have been written
   * @throws dev.rollcall.DamagedValueException if the node's record cannot be read
   */
  public static boolean ask(Store store, String cluster, NodeId node, long incarnation) {
    Keys keys = new Keys(cluster);
    // Store.call would not repeat a commit with an unknown outcome. Requests are too rare to need jitter.
    Backoff backoff = new Backoff(FIRST_DELAY, MAX_DELAY, () -> 0.5);
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      if (attempt > 0) {
        LockSupport.parkNanos(backoff.next().toNanos());
      }
      try (Transaction transaction = store.begin()) {
        WritableRegistry registry = Registry.writable(transaction, keys);
        NodeRecord record = registry.record(node);
        if (record == null || record.incarnation() != incarnation || !record.state().isAlive()) {
          return false;
        }
        Kinds.EVICTION.put(registry, incarnation, node);
        if (transaction.tryCommit() instanceof CommitOutcome.Committed) {
          return true;
        }
      }
    }
    throw new StoreUnavailableException(
        "the request to evict " + node + " was not confirmed in " + MAX_ATTEMPTS + " attempts");
  }
}
