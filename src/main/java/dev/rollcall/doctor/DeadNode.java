package dev.rollcall.doctor;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.DeadNodeRemoval;
import dev.rollcall.protocol.DeadNodeRemoval.Observation;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Observer;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.SharedSettings;
import dev.rollcall.store.Store;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Removes a node whose process is permanently gone, whatever the state of its record. Members normally mark such a node
 * Failed and remove its record later. Use this class if they cannot, for example for the last node of a cluster. To
 * make a live process leave, use {@link Eviction}. Stateless.
 *
 * <p>TLA+: none; it takes {@code TakeOver} and {@code NodeRecover}, as a new process of the node would.
 */
public final class DeadNode {
  private DeadNode() {}

  /**
   * Watches the node's heartbeat for the failure timeout, or until its lease has expired if that takes longer, and then
   * removes its record. A paused process that resumes later is fenced. The quorum may become smaller, so remove only
   * nodes that are really gone. If the thread is interrupted, call this method again.
   *
   * @param cluster the name of the cluster
   * @param config the settings of the cluster. The wait uses the lease in the node's record, and at least the recorded
   *     {@code maxDrift}. Early releases do not record these values; for their nodes, the values given here must not be
   *     lower than the node's own
   * @return true if the node no longer has a record; false if it sent a heartbeat or a new process took over
   * @throws dev.rollcall.store.StoreUnavailableException if the store cannot be reached, or ten attempts have failed;
   *     the node may have been removed
   * @throws dev.rollcall.DamagedValueException if the node's record or heartbeat cannot be read
   * @throws IllegalArgumentException if no node has ever joined a cluster with this name
   * @throws IllegalStateException if the node has no heartbeat to watch, because its key was lost
   */
  public static boolean remove(Store store, String cluster, NodeId node, MembershipConfig config)
      throws InterruptedException {
    Keys keys = new Keys(cluster);
    if (store.call(transaction -> transaction.snapshot().getRange(keys.all(), 1, false)).isEmpty()) {
      throw new IllegalArgumentException("this store has no cluster " + cluster + "; check its name");
    }
    MembershipConfig safe = Observer.withDriftOf(sharedSettings(store, keys), config);
    DeadNodeRemoval removal = new DeadNodeRemoval(new NodeContext(node, "", keys, store, System::nanoTime,
        InstantSource.system(), peer -> false, safe, UUID::randomUUID, Journal.keptIn(store, keys)));
    Observation first = removal.poll();
    for (Observation seen = first; seen.record().isPresent(); seen = removal.advance()) {
      if (!seen.record().map(NodeRecord::incarnation).equals(first.record().map(NodeRecord::incarnation))
          || hasNewHeartbeat(first.heartbeat(), seen.heartbeat())) {
        return false;
      }
      if (seen.heartbeat().isEmpty() && !seen.isDead()) {
        throw new IllegalStateException(node + " has no heartbeat to watch, so the stored data is damaged; restore "
            + "its heartbeat key from a backup");
      }
      TimeUnit.NANOSECONDS.sleep(DeadNodeRemoval.pause(config).toNanos());
    }
    return true;
  }

  /** Reads the settings that the live nodes share. A damaged record of another node must not prevent the removal. */
  private static Optional<SharedSettings> sharedSettings(Store store, Keys keys) {
    return store.call(transaction -> new Registry(transaction.snapshot(), keys, damaged -> {}).settings()).values()
        .stream().findFirst();
  }

  private static boolean hasNewHeartbeat(Optional<Heartbeat> before, Optional<Heartbeat> now) {
    return now.isPresent() && !now.equals(before);
  }
}
