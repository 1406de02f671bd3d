package dev.rollcall.protocol.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.SteppedCluster;
import dev.rollcall.protocol.TestProcess;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.FdbCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@FdbCluster.OrEmbedded
class HeartbeatsOnAnyStoreTest {
  private static final int NODES = 64;
  private static final int HEARTBEATS = 30;

  private final SteppedCluster cluster = new SteppedCluster();
  private final FdbCluster.Place place;

  HeartbeatsOnAnyStoreTest(FdbCluster.Place place) {
    this.place = place;
  }

  @Test
  void concurrent_heartbeats_of_many_nodes_do_not_conflict() throws Exception {
    ExecutorService executor = Executors.newFixedThreadPool(NODES);
    try (Store store = place.open()) {
      List<TestProcess> members = new ArrayList<>();
      for (int i = 0; i < NODES; i++) {
        TestProcess member = cluster.processOn(store, "n" + i);
        member.does(new NodeJoin());
        if (i > 0) {
          member.does(new NodeJoinComplete());
        }
        members.add(member);
      }
      List<Future<?>> beating = new ArrayList<>();
      for (TestProcess member : members) {
        beating.add(executor.submit(() -> {
          for (int i = 0; i < HEARTBEATS; i++) {
            member.does(new SendHeartbeat());
          }
        }));
      }
      for (Future<?> each : beating) {
        each.get(60, TimeUnit.SECONDS);
      }
      try (Transaction transaction = store.begin()) {
        assertThat(new Registry(transaction, cluster.keys).heartbeats().values()).hasSize(NODES)
            .allSatisfy(heartbeat -> assertThat(heartbeat.counter()).isGreaterThan(HEARTBEATS));
      }
    } finally {
      executor.shutdownNow();
    }
  }
}
