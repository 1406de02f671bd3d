package dev.rollcall.example;

import dev.rollcall.ClusterMember;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import java.time.Duration;

/** The shutdown examples of docs/members.md, other than {@link ClusterBeans}. */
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

  static ClusterMember.Builder drainInTime(ClusterMember.Builder builder) {
    MembershipConfig config = MembershipConfig.DEFAULT;
    builder.config(config).settings(MemberSettings.of(config).withDrainTimeout(Duration.ofSeconds(15)));
    return builder;
  }
}
