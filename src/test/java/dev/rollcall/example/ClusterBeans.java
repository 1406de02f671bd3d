package dev.rollcall.example;

import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;

/** For Spring: add {@code @Configuration} here, and {@code @Bean} to both methods. */
class ClusterBeans {
  Store store() {
    return FdbStore.open(FdbOptions.DEFAULT);
  }

  ClusterMember member(Store store) { // Depends on the store, so it is closed before the store.
    ClusterMember member = ClusterMember.builder("orders", NodeId.of("n1"), store).start();
    member.join(); // Does not wait, so the application starts even without a quorum.
    return member;
  }
}
