package dev.rollcall.protocol;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.ReadSet;

/** Declares the keys needed to count votes and quorums, so that they are prefetched in one round trip. Stateless. */
public final class Reads {
  /** Up to this cluster size, reading all records and heartbeats is cheaper than an extra round trip. */
  private static final int SMALL_CLUSTER = 8;

  private Reads() {}

  /**
   * Returns whether the process is a member of a small cluster, where all node records and heartbeats are prefetched.
   */
  public static boolean isSmallCluster(ProcessState process) {
    return process.view().size() > 0 && process.view().size() <= SMALL_CLUSTER;
  }

  /** Lists the keys to prefetch for {@link Registry#failureVotes}. */
  public static void failureVotes(ReadSet reads, Keys keys, ProcessState process) {
    reads.range(keys.suspicions());
    if (isSmallCluster(process)) {
      reads.range(keys.nodes());
      reads.range(keys.heartbeats());
    } else {
      for (NodeId silent : process.history().silent()) {
        reads.key(keys.node(silent));
        reads.key(keys.heartbeat(silent));
      }
    }
  }

  /** Lists the keys to prefetch for a quorum check with {@link Registry#electorate}. */
  public static void electorate(ReadSet reads, Keys keys, ProcessState process) {
    failureVotes(reads, keys, process);
    reads.range(keys.nodes());
  }
}
