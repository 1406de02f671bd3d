package dev.rollcall.protocol;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.ReadSet;

/** Declares the reads behind votes and quorums, so that they take one round trip. Stateless. */
public final class Reads {
  /** Up to this many members, reading all records and heartbeats costs less than a round trip to find out which. */
  private static final int SMALL_CLUSTER = 8;

  private Reads() {}

  /** Returns whether the process is a member of a cluster so small that it may as well read all nodes. */
  public static boolean isSmallCluster(ProcessState process) {
    return process.view().size() > 0 && process.view().size() <= SMALL_CLUSTER;
  }

  /** Declares what {@link Registry#accusers} reads, as far as the process can foresee it. */
  public static void accusers(ReadSet reads, Keys keys, ProcessState process) {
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

  /** The same for {@link Registry#electorate}. */
  public static void electorate(ReadSet reads, Keys keys, ProcessState process) {
    accusers(reads, keys, process);
    reads.range(keys.nodes());
  }
}
