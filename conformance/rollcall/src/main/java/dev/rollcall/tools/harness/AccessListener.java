package dev.rollcall.tools.harness;

import dev.rollcall.NodeId;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import java.util.Set;

/** Receives a callback for each read or write of a part of a {@link SimulatedCluster}. The defaults do nothing. */
public interface AccessListener {
  /** Marks the start of a step. Steps can nest, because other steps may run while one waits for its commit outcome. */
  default void beginStep() {}

  default void endStep() {}

  /** Returns whether accesses are being recorded. If so, the cluster bypasses its caches, which would hide reads. */
  default boolean isRecording() {
    return false;
  }

  /** Reports an access to a process's memory, clock or connection. */
  default void onProcess(int process) {}

  default void onProbe(int process) {}

  default void onLink(Set<NodeId> link) {}

  default void onRange(KeyRange range) {}

  /** Returns a transaction whose accesses are recorded. */
  default Transaction recorded(Transaction transaction) {
    return transaction;
  }

  /** Returns a view whose reads are recorded. */
  default ReadView recorded(MemorySnapshot store) {
    return store;
  }
}
