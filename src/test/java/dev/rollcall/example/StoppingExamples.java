package dev.rollcall.example;

import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;

/** The shutdown hook of docs/members.md. With Spring, use {@link ClusterBeans} instead. */
final class StoppingExamples {
  private StoppingExamples() {}

  static ClusterMember startAndLeaveOnSignal(Store store) {
    ClusterMember member = ClusterMember.builder("orders", NodeId.of("n1"), store).start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      member.close(); // Leaves the cluster first.
      store.close();
    }));
    member.join().join();
    return member;
  }
}
