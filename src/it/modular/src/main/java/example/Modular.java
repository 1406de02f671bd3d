package example;

import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.store.memory.MemoryStore;
import java.util.concurrent.TimeUnit;

/** Joins and leaves a cluster with Rollcall on the module path. */
public final class Modular {
  public static void main(String[] args) throws Exception {
    try (ClusterMember member = ClusterMember.builder("example", NodeId.of("n1"), new MemoryStore()).start()) {
      Module rollcall = ClusterMember.class.getModule();
      System.out.println(member.join().get(30, TimeUnit.SECONDS) + " by module " + rollcall.getName());
      member.leave().get(30, TimeUnit.SECONDS);
    }
  }
}
