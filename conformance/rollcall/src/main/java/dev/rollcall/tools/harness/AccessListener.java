package dev.rollcall.tools.harness;

import dev.rollcall.NodeId;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import java.util.Set;

/** Is notified of each part of a {@link SimulatedCluster} that is read or written. By default it ignores them. */
public interface AccessListener {
  /** Steps nest, because others can run while one waits for its commit outcome. */
  default void beginStep() {}

  default void endStep() {}

  /** Returns whether accesses matter now. If so, the cluster bypasses its caches. */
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
