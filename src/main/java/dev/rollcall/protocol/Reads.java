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
   * Returns whether the process is a member of a cluster so small that all node records and heartbeats are prefetched.
   */
  public static boolean isSmallCluster(ProcessState process) {
    return process.view().size() > 0 && process.view().size() <= SMALL_CLUSTER;
  }

  /** Lists for prefetching the keys that {@link Registry#failureVotes} is expected to read. */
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

  /** Lists for prefetching the keys that {@link Registry#electorate} is expected to read for a quorum check. */
  public static void electorate(ReadSet reads, Keys keys, ProcessState process) {
    failureVotes(reads, keys, process);
    reads.range(keys.nodes());
  }
}
