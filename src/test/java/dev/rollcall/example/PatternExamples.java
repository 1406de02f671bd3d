package dev.rollcall.example;

import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/** What docs/using.md shows under "What people build". */
final class PatternExamples {
  private PatternExamples() {}

  static void everyMinute(ClusterMember member, Consumer<Fence> report) {
    Election reports = member.election("reports");
    reports.whileLeading(() -> {
      while (true) {
        reports.fence().ifPresent(report);
        TimeUnit.MINUTES.sleep(1); // Throws when the lead is over, which ends the job.
      }
    });
  }

  static ClusterMember shards(Store store, NodeId node, int shards, Function<ActorId, AutoCloseable> start) {
    Map<ActorId, AutoCloseable> workers = new ConcurrentHashMap<>();
    ClusterMember member = ClusterMember.builder("orders", node, store).actorListener(new ActorListener() {
      @Override
      public void activated(ActorId shard, long epoch) {
        workers.put(shard, start.apply(shard));
      }

      @Override
      public void deactivated(ActorId shard, long epoch) {
        try {
          workers.remove(shard).close();
        } catch (Exception e) {
          System.err.println(shard + " did not stop: " + e);
        }
      }
    }).start();
    member.join().thenRun(() -> {
      for (int i = 0; i < shards; i++) {
        member.actors().place(ActorId.of("shard-" + i)); // Every member asks for it; one place is chosen.
      }
    });
    return member;
  }

  static void withLock(ClusterMember member, String name, Consumer<Fence> work)
      throws InterruptedException, TimeoutException {
    try (ClusterLock.Held held = member.lock(name).acquire(Duration.ofSeconds(30))) {
      work.accept(held.fence());
    }
  }

  static ClusterMember gateway(Store store, NodeId node) {
    ClusterMember gateway = ClusterMember.builder("example", node, store).hostsActors(false).start();
    gateway.join().join();
    return gateway;
  }

  static NodeId hostOf(ClusterMember gateway, String cart) {
    return gateway.actors().place(ActorId.of(cart)).join().host().node(); // Starts it if it runs nowhere.
  }
}
