package dev.rollcall.runtime.membership;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.SHORT_LEASE;
import static dev.rollcall.runtime.TestMembers.awaitActive;
import static dev.rollcall.runtime.TestMembers.awaitHeartbeats;
import static dev.rollcall.runtime.TestMembers.nodeRecord;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static dev.rollcall.runtime.TestMembers.threadNames;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeDetails;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.runtime.MemberChecks;
import dev.rollcall.runtime.RunningMember;
import dev.rollcall.testkit.StoreLink;
import dev.rollcall.testkit.TestCluster;
import dev.rollcall.testkit.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests joining, leaving and closing on real threads. */
class JoinAndLeaveTest {
  private final TestCluster cluster = new TestCluster(LONG_LEASE);
  private final MemberChecks checks = new MemberChecks();

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  private List<ClusterMember> threeMembers(MembershipConfig config) {
    List<TestNode> nodes = cluster.start(3, checks.with(builder -> builder.config(config)));
    cluster.awaitSettled();
    return nodes.stream().map(TestNode::member).toList();
  }

  @Test
  void members_see_each_other_and_the_same_primary_after_joining() throws Exception {
    ClusterMember n1 = checks.start(plainMember(cluster, "n1"));
    assertThat(n1.state()).isEqualTo(NodeState.LEFT);
    MembershipView first = n1.join().get(1, MINUTES);
    assertThat(first.members()).containsExactly(NodeId.of("n1"));
    ClusterMember n2 = checks.start(plainMember(cluster, "n2"));
    MembershipView second = n2.join().get(1, MINUTES);
    assertThat(second.members()).containsExactly(NodeId.of("n1"), NodeId.of("n2"));
    awaitActive(n1, 2);
    checks.listener(n1).await("joined n2");
    checks.listener(n2).await("joined n2");
    checks.listener(n2).await("primaryElected n1");
    assertThat(n1.isPrimary()).isTrue();
    assertThat(n2.isPrimary()).isFalse();
    assertThat(n2.primary().orElseThrow().node()).isEqualTo(NodeId.of("n1"));
    assertThat(checks.listener(n2).events()).doesNotContain("joined n1");
  }

  @Test
  void members_can_read_the_addresses_and_tags_of_their_peers() throws Exception {
    ClusterMember n1 = cluster.start("n1", checks.with(
        builder -> builder.address("n1:7000").tag("rack", "r6").tag("rack", "r7").tag("zone", "z1"))).member();
    ClusterMember n2 = cluster.start("n2", checks.with(builder -> builder.address("n2:7000"))).member();
    Optional<Duration> lease = Optional.of(n1.config().leaseDuration());
    NodeDetails ofN1 =
        new NodeDetails(NodeState.ACTIVE, "n1:7000", lease, Tags.of(Map.of("rack", "r7", "zone", "z1")));
    assertThat(n2.details(NodeId.of("n1"))).contains(ofN1);
    assertThat(n2.details(NodeId.of("n9"))).isEmpty();
    assertThat(n2.details()).isEqualTo(Map.of(
        NodeId.of("n1"), ofN1, NodeId.of("n2"), new NodeDetails(NodeState.ACTIVE, "n2:7000", lease, Tags.NONE)));
  }

  @Test
  void the_builder_rejects_tags_that_are_too_long() {
    assertThatThrownBy(() -> plainMember(cluster, "n1").tag("a", "x".repeat(499)).tag("b", "x".repeat(500)))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContainingAll("[a, b] take 1001 bytes", "1000");
  }

  @Test
  void the_builder_rejects_the_name_of_the_members_own_tag() {
    assertThatThrownBy(() -> plainMember(cluster, "n1").tag("rollcall", "0.1.0"))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("'rollcall' is reserved");
  }

  @Test
  void the_longest_tags_leave_room_for_the_members_own_settings() {
    ClusterMember n1 =
        cluster.start("n1", checks.with(builder -> builder.hostsActors(false).tag("a", "x".repeat(999)))).member();

    NodeRecord record = nodeRecord(cluster.store(), n1);

    assertThat(record.settings()).isPresent();
    assertThat(record.isHost()).isFalse();
  }

  @Test
  void a_member_does_not_start_if_its_settings_do_not_fit_beside_its_tags() {
    ClusterMember.Builder builder = plainMember(cluster, "n1").tag("a", "x".repeat(999))
        .config(MembershipConfig.builder().maxDrift(1.0 / 300).build());

    assertThatThrownBy(builder::start).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("shorten the tags, or round maxDrift");
  }

  @Test
  void a_primary_that_leaves_is_replaced_and_its_record_is_removed() throws Exception {
    List<ClusterMember> members = threeMembers(LONG_LEASE);
    ClusterMember primary = cluster.awaitPrimary().member();
    primary.leave().get(1, MINUTES);
    assertThat(primary.state()).isEqualTo(NodeState.LEFT);
    assertThat(primary.view()).isEqualTo(MembershipView.NONE);
    assertThat(primary.isPrimary()).isFalse();
    assertThat(primary.fence()).isEmpty();
    List<ClusterMember> rest = members.stream().filter(m -> m != primary).toList();
    assertThat(cluster.awaitPrimary().member()).isIn(rest);
    rest.forEach(m -> {
      awaitActive(m, 2);
      checks.listener(m).await("left " + primary.node());
    });
    assertThat(nodeRecord(cluster.store(), primary)).isNull();
    assertThat(primary.join().get(1, MINUTES).members()).hasSize(3);
  }

  @Test
  @Tag("realtime")
  void a_blocked_drain_hook_does_not_stop_lease_renewal() throws Exception {
    CompletableFuture<Void> drained = new CompletableFuture<>();
    ClusterMember n1 = cluster.start("n1", checks.with(builder -> builder.config(SHORT_LEASE).drain(() -> {
      drained.join();
      return drained;
    }).settings(MemberSettings.of(SHORT_LEASE).withDrainTimeout(Duration.ofSeconds(Long.MAX_VALUE))))).member();
    CompletableFuture<Void> left = n1.leave();
    await("it is leaving").until(() -> n1.state() == NodeState.LEAVING);
    awaitHeartbeats(cluster, "n1", 8);
    await("the lease is valid").until(() -> !n1.leaseLeft().isZero());
    drained.complete(null);
    left.get(1, MINUTES);
  }

  @Test
  void a_member_that_has_not_joined_can_leave_during_a_store_outage() throws Exception {
    StoreLink link = new StoreLink(cluster.store());
    ClusterMember n1 = checks.start(plainMember(cluster, "n1", link));
    link.cutOff();
    n1.leave().get(1, MINUTES);
    CompletableFuture<MembershipView> joining = n1.join();
    CompletableFuture<Void> leaving = n1.leave();
    assertThatThrownBy(() -> joining.get(1, MINUTES)).isInstanceOf(CancellationException.class);
    leaving.get(1, MINUTES);
  }

  @Test
  @Tag("realtime")
  void a_leave_immediately_followed_by_a_join_completes_both_requests() throws Exception {
    ClusterMember n1 = checks.start(plainMember(cluster, "n1").config(SHORT_LEASE));
    for (int i = 0; i < 100; i++) {
      CompletableFuture<Void> left = n1.leave();
      CompletableFuture<MembershipView> joined = n1.join();
      left.get(1, MINUTES);
      joined.get(1, MINUTES);
      n1.leave().get(1, MINUTES);
    }
  }

  @Test
  @Tag("realtime")
  void a_member_closed_without_leaving_is_marked_as_failed_by_its_peers() throws Exception {
    List<ClusterMember> members = threeMembers(MEDIUM_LEASE);
    ClusterMember primary = cluster.awaitPrimary().member();
    ((RunningMember) primary).halt();
    assertThat(primary.isPrimary()).isFalse();
    assertThat(primary.leaseLeft()).isZero();
    List<ClusterMember> rest = members.stream().filter(m -> m != primary).toList();
    assertThat(cluster.awaitPrimary().member()).isIn(rest);
    rest.forEach(m -> checks.listener(m).await("failed " + primary.node()));
    assertThat(nodeRecord(cluster.store(), primary).state()).isEqualTo(NodeState.FAILED);
    assertThatThrownBy(() -> primary.join().get(1, MINUTES)).isInstanceOf(CancellationException.class);
    assertThatThrownBy(() -> primary.leave().get(1, MINUTES)).isInstanceOf(CancellationException.class);
  }

  @Test
  @Tag("realtime")
  void an_idle_member_has_two_or_three_threads_and_none_after_close() throws Exception {
    List<ClusterMember> members = threeMembers(MEDIUM_LEASE);
    for (int i = 0; i < 3; i++) {
      awaitHeartbeats(cluster, "n1", 3);
      for (ClusterMember member : members) {
        String own = "rollcall-" + cluster.name() + "-" + member.node();
        assertThat(threadNames(member)).doesNotHaveDuplicates().contains(own, own + "-timer")
            .isSubsetOf(own, own + "-timer", own + "-listener");
      }
    }
    for (ClusterMember member : members) {
      member.close();
      member.close();
      // An idle listener thread exits by itself after ten seconds, so only a shorter timeout tests close().
      await("its threads end").atMost(Duration.ofSeconds(8)).until(() -> threadNames(member), List::isEmpty);
    }
  }
}
