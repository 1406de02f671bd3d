package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.awaitComplaint;
import static dev.rollcall.runtime.TestMembers.awaitHeartbeats;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint.Code;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.SettingsMismatchException;
import dev.rollcall.UnsupportedFormatException;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.testkit.TestCluster;
import dev.rollcall.testkit.TestNode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests members on a store with damaged values, a newer format or mismatched settings. */
class BadDataTest {
  private static final Bytes GARBAGE = Bytes.of((byte) 99, (byte) 1);

  private final TestCluster cluster = new TestCluster(LONG_LEASE);
  private final MemberChecks checks = new MemberChecks();
  private final Keys keys = new Keys(cluster.name());

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  private void put(Bytes key, Bytes value) {
    StoreFixture.commit(cluster.store(), transaction -> transaction.set(key, value));
  }

  @Test
  void a_join_fails_if_the_store_has_a_newer_format() throws Exception {
    Bytes newer = Bytes.of((byte) 1).concat(Bytes.bigEndian(2));
    put(keys.format(), newer);
    ClusterMember n1 = checks.start(plainMember(cluster, "n1"));
    assertThatThrownBy(() -> n1.join().get(1, MINUTES)).hasCauseInstanceOf(UnsupportedFormatException.class);
    assertThat(n1.state()).isEqualTo(NodeState.LEFT);
    assertThat(n1.health().storeReachable()).isTrue();
    put(keys.format(), Bytes.of((byte) 1).concat(Bytes.bigEndian(1)));
    assertThat(n1.join().get(1, MINUTES).size()).isEqualTo(1);
  }

  @Test
  void a_join_with_a_mismatched_failure_vote_setting_fails_and_reports_both_values() throws Exception {
    ClusterMember n1 = cluster.start("n1", checks).member();
    MembershipConfig odd = LONG_LEASE.withSuccessors(4).withVotes(3);
    ClusterMember n2 = checks.start(plainMember(cluster, "n2").config(odd));
    assertThatThrownBy(() -> n2.join().get(1, MINUTES)).hasCauseInstanceOf(SettingsMismatchException.class)
        .hasMessageContaining(
            "n2 may not join: it has votes 3 and maxDrift 0.01, but n1 has votes 1 and maxDrift 0.01");
    assertThat(n2.state()).isEqualTo(NodeState.LEFT);
    awaitComplaint(n2, Code.JOIN_FAILED);
    assertThat(n2.health().needsRestart()).isTrue();
    n1.leave().get(1, MINUTES);
    assertThat(n2.join().get(1, MINUTES).size()).isEqualTo(1);
  }

  @Test
  void a_join_fails_on_a_damaged_node_record_and_names_its_key() {
    put(keys.node(NodeId.of("n2")), GARBAGE);
    ClusterMember n1 = checks.start(plainMember(cluster, "n1"));
    assertThatThrownBy(() -> n1.join().get(1, MINUTES)).hasCauseInstanceOf(DamagedValueException.class)
        .hasMessageContaining("n2");
    ClusterMember n2 = checks.start(plainMember(cluster, "n2"));
    assertThatThrownBy(() -> n2.join().get(1, MINUTES)).hasCauseInstanceOf(DamagedValueException.class);
  }

  @Test
  @Tag("realtime")
  void activating_an_actor_with_a_damaged_placement_fails_and_is_not_retried() throws Exception {
    ClusterMember n1 = cluster.start("n1", checks.with(builder -> builder.config(MEDIUM_LEASE))).member();
    ActorId actor = ActorId.of("a");
    put(keys.actors().placement(actor), GARBAGE);
    assertThatThrownBy(() -> n1.actors().activate(actor).get(1, MINUTES))
        .hasCauseInstanceOf(DamagedValueException.class);
    StoreFixture.commit(cluster.store(), transaction -> transaction.clear(keys.actors().placement(actor)));
    awaitHeartbeats(cluster, "n1", 4);
    assertThat(n1.actors().runs(actor)).isFalse();
    assertThat(n1.actors().activate(actor).get(1, MINUTES)).isPositive();
  }

  @Test
  @Tag("realtime")
  void a_damaged_heartbeat_does_not_stop_the_heartbeats_or_the_failover_of_other_members() throws Exception {
    List<TestNode> nodes = cluster.start(3, checks.with(builder -> builder.config(MEDIUM_LEASE)));
    cluster.awaitSettled();
    nodes.get(2).crash();
    put(keys.heartbeat(NodeId.of("n3")), GARBAGE);
    // Wait for eight heartbeats, so that more than the failure timeout passes.
    awaitHeartbeats(cluster, "n1", 8);
    awaitHeartbeats(cluster, "n2", 2);
    nodes.get(0).member().leave().get(1, MINUTES);
    assertThat(cluster.awaitPrimary()).isSameAs(nodes.get(1));
  }
}
