package example;

import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;

/** The sample of the README: a member joins, writes as the primary, and leaves. */
public final class FirstMember {
  void main() {
    Store store = new MemoryStore(); // In one process. On FoundationDB: FdbStore.open(FdbOptions.DEFAULT)
    try (ClusterMember member = ClusterMember.builder("orders", NodeId.of("n1"), store).start()) {
      System.out.println("joined " + member.join().join());
      member.fence().ifPresent(fence -> store.run(transaction -> {
        fence.check(transaction); // The write commits only if this member is still the primary.
        transaction.set(Bytes.utf8("last-order"), Bytes.utf8("4711"));
      }));
    }
    Bytes written = store.call(transaction -> transaction.get(Bytes.utf8("last-order")));
    System.out.println("last-order is " + written.toUtf8());
  }
}
