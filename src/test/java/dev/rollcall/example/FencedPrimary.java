package dev.rollcall.example;

import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;

/** The program of docs/getting-started.md, in which only the primary increments a counter. */
final class FencedPrimary {
  private static final Bytes COUNTER = Bytes.utf8("counter");

  void main() throws InterruptedException {
    Store store = FdbStore.open(FdbOptions.DEFAULT); // Reads FDB_CLUSTER_FILE.
    ClusterMember member = ClusterMember.builder("counting", NodeId.of(System.getenv("NODE")), store).start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      member.close();
      store.close();
    }));
    System.out.println("joined " + member.join().join());
    while (true) {
      try {
        member.fence() // Empty unless this member is the primary.
            .ifPresent(fence -> System.out.println("term " + fence.token() + " wrote " + increment(store, fence)));
      } catch (RuntimeException e) { // The fence was stale, or the store did not answer.
        System.out.println(e);
      }
      Thread.sleep(1_000);
    }
  }

  static long increment(Store store, Fence fence) {
    return store.call(transaction -> {
      fence.check(transaction); // The transaction commits only if this term is still current.
      Bytes old = transaction.get(COUNTER);
      long next = old == null ? 1 : old.littleEndianLong() + 1;
      transaction.set(COUNTER, Bytes.littleEndian(next));
      return next;
    });
  }
}
