package example;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Three members in one process. The primary crashes, another is elected, and its shard moves. */
public final class ThreeMembers {
  void main() throws InterruptedException {
    Store store = new MemoryStore();
    List<ClusterMember> members = new ArrayList<>(List.of(join("n1", store), join("n2", store), join("n3", store)));
    ClusterMember primary = await(members, "is primary", ClusterMember::isPrimary);
    ActorId shard = ActorId.of("shard-1");
    primary.actors().activate(shard).join();
    await(members, "runs " + shard, member -> member.actors().runs(shard));

    System.out.println(primary.node() + " crashes");
    members.remove(primary);
    primary.close(); // This looks like kill -9 to the others.
    await(members, "is primary", ClusterMember::isPrimary);
    await(members, "runs " + shard, member -> member.actors().runs(shard)).actors().deactivate(shard).join();

    for (ClusterMember member : members) {
      member.leave().join();
      member.close();
      System.out.println(member.node() + " has left");
    }
  }

  static ClusterMember join(String id, Store store) {
    ClusterMember member = ClusterMember.builder("example", NodeId.of(id), store)
        .config(MembershipConfig.builder().leaseDuration(Duration.ofSeconds(2)).build()) // Too short for FoundationDB.
        .actorFactory((shard, fence) -> () -> {}) // Start the shard's work here, and return what stops it.
        .leaveOnClose(Duration.ZERO) // Only here, so that close() can stand for a crash.
        .start();
    System.out.println(id + " joined " + member.join().join());
    return member;
  }

  static ClusterMember await(List<ClusterMember> members, String what, Predicate<ClusterMember> condition)
      throws InterruptedException {
    for (int tries = 0; tries < 3_000; tries++, Thread.sleep(10)) {
      for (ClusterMember member : members) {
        if (condition.test(member)) {
          System.out.println(member.node() + " " + what + " in " + member.view());
          return member;
        }
      }
    }
    throw new IllegalStateException("no member " + what + " after 30 s");
  }
}
