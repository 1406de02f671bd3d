package dev.rollcall.example;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.store.Bytes;
import dev.rollcall.testkit.TestCluster;
import dev.rollcall.testkit.TestNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the actor factory that the changelog shows. */
class PortedShardsTest {
  private static final ActorId SHARD = ActorId.of("shard");

  private static TestNode start(TestCluster cluster, String id, PortedShards shards) {
    return cluster.start(id, (builder, store) -> shards.startMember(builder.requiredActors(List.of(SHARD))));
  }

  private static void awaitRunning(TestCluster cluster, PortedShards shards, long epoch) {
    cluster.await("the shard runs in epoch " + epoch, () -> shards.running().equals(Map.of(SHARD, epoch)));
  }

  private static Optional<String> checkpoint(TestCluster cluster) {
    Bytes key = PortedShards.checkpointKey(SHARD);
    return cluster.store().call(transaction -> Optional.ofNullable(transaction.get(key))).map(Bytes::toUtf8);
  }

  @Test
  void a_shard_that_is_handed_over_stops_and_writes_a_checkpoint() throws Exception {
    try (TestCluster cluster = new TestCluster(LONG_LEASE)) {
      PortedShards first = new PortedShards(cluster.store());
      PortedShards second = new PortedShards(cluster.store());
      TestNode n1 = start(cluster, "n1", first);
      awaitRunning(cluster, first, 1);
      TestNode n2 = start(cluster, "n2", second);

      n1.member().actors().move(SHARD, n2.id()).get(1, MINUTES);

      assertThat(first.running()).isEmpty();
      assertThat(checkpoint(cluster)).contains("epoch 1");
      awaitRunning(cluster, second, 2);
    }
  }

  @Test
  @Tag("realtime")
  void a_shard_whose_host_loses_its_lease_stops_without_a_checkpoint() {
    try (TestCluster cluster = new TestCluster()) {
      // Only the member is cut off, and the epoch lasts, so a checkpoint would commit.
      PortedShards shards = new PortedShards(cluster.store());
      TestNode n1 = start(cluster, "n1", shards);
      awaitRunning(cluster, shards, 1);

      n1.cutOff();
      cluster.await("the shard has stopped", () -> shards.running().isEmpty());
      n1.heal();
      awaitRunning(cluster, shards, 1); // So the first worker's close has returned.

      assertThat(checkpoint(cluster)).isEmpty();
    }
  }
}
