package dev.rollcall.testkit;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.Fence;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.StaleFenceException;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how each fault of a {@link TestNode} affects its member. */
@Tag("realtime")
class TestNodeTest {
  private static final ActorId CART = ActorId.of("cart");
  /** A lease that is long enough to survive any stall of the test machine. */
  static final MembershipConfig LONG_LEASE = TestMembers.leaseOfMinutes(10);

  private final TestCluster cluster = new TestCluster();

  @AfterEach
  void closeCluster() {
    cluster.close();
  }

  /** Retries a request until it succeeds. A request can fail if the machine stalls for longer than the short lease. */
  static void retry(Supplier<CompletableFuture<?>> request) {
    await("the request succeeds").until(() -> request.get().handle((result, failure) -> failure == null).join());
  }

  private static ClusterMember candidateAndHost(ClusterMember.Builder builder, Store store) {
    ClusterMember member = builder.hostsActors(true).start();
    member.election("job").campaign();
    return member;
  }

  @Test
  void a_crashed_node_writes_nothing_even_if_it_is_configured_to_leave_on_close() throws Exception {
    try (TestCluster stable = new TestCluster(LONG_LEASE)) {
      AtomicBoolean drained = new AtomicBoolean();
      TestNode node = stable.start("a", (builder, store) -> candidateAndHost(
          builder.leaveOnClose(Duration.ofHours(1)).drain(() -> {
            drained.set(true);
            return CompletableFuture.completedFuture(null);
          }), store));
      node.member().actors().activate(CART).get(1, MINUTES);
      stable.awaitSettled();
      node.crash();
      ClusterStatus status = new StatusReader(stable.store(), stable.name()).read().orElseThrow();
      assertThat(status.view().members()).containsExactly(node.id());
      assertThat(status.primary()).isPresent();
      assertThat(status.electionsLed()).isOne();
      assertThat(status.actorsPlaced()).isOne();
      assertThat(drained).isFalse();
      assertThatIllegalStateException().isThrownBy(node.store()::begin);
    }
  }

  @Test
  void a_node_loses_its_actor_when_it_crashes_and_reruns_its_application_setup_when_it_restarts() {
    List<Store> stores = new CopyOnWriteArrayList<>();
    TestNode node = cluster.start("a", (builder, store) -> {
      stores.add(store);
      return candidateAndHost(builder, store);
    });
    TestNode other = cluster.start("b", TestNodeTest::candidateAndHost);
    retry(() -> node.member().actors().place(CART));
    cluster.awaitSettled();
    long incarnation = node.member().view().incarnation(node.id());
    node.crash();
    assertThat(cluster.awaitHost(CART)).isEqualTo(other);
    assertThat(cluster.awaitLeader("job")).isEqualTo(other);
    node.restart();
    cluster.awaitSettled();
    assertThat(other.member().view().incarnation(node.id())).isNotIn(0L, incarnation);
    assertThat(stores).hasSize(2).doesNotHaveDuplicates().endsWith(node.store());
  }

  @Test
  void the_cluster_settles_after_all_nodes_restart_at_once() {
    cluster.start(3, TestNodeTest::candidateAndHost).forEach(TestNode::restart);
    cluster.awaitSettled();
    assertThat(cluster.nodes()).allMatch(node -> node.member().view().size() == 3);
  }

  @Test
  void cut_off_and_hung_nodes_are_marked_failed_and_rejoin_when_healed() {
    List<TestNode> nodes = cluster.start(3);
    nodes.get(0).cutOff();
    nodes.get(1).hang();
    assertThatThrownBy(nodes.get(0).store()::begin).isInstanceOf(StoreUnavailableException.class);
    cluster.awaitSettled();
    assertThat(nodes.get(2).member().view().members()).containsExactly(nodes.get(2).id());
    for (TestNode node : nodes.subList(0, 2)) {
      assertThat(node.member().leaseLeft()).isZero();
      cluster.await(node + " reports the outage", () -> !node.member().health().storeReachable());
      node.heal();
    }
    cluster.awaitSettled();
    assertThat(nodes).allMatch(node -> node.member().view().size() == 3);
  }

  @Test
  void a_member_with_a_slow_store_link_reports_a_health_issue() {
    TestNode node = cluster.start(1).get(0);
    node.slow(MemberSettings.of(TestCluster.DEFAULT_CONFIG).heartbeatInterval().plusMillis(5));
    cluster.await("it reports a slow store", () -> node.member().health().complainsOf(Complaint.Code.STORE_SLOW));
  }

  @Test
  void a_paused_node_does_not_notice_that_its_lease_has_expired_until_it_is_healed() {
    cluster.start(2);
    TestNode old = cluster.awaitPrimary();
    old.pause();
    Duration lease = old.member().leaseLeft();
    cluster.awaitSettled();
    // A heartbeat that committed just before the pause may have extended the lease.
    assertThat(old.member().leaseLeft()).isGreaterThanOrEqualTo(lease);
    assertThat(old.member().view().size()).isPositive();
    AtomicLong term = new AtomicLong();
    // Retry, because a stall of the machine can expire the new primary's lease before its term is read.
    cluster.await("the successor's term is known", () -> {
      cluster.awaitPrimary().member().fence().ifPresent(fence -> term.set(fence.token()));
      return term.get() > 0;
    });
    old.heal();
    assertThat(old.member().fence()).matches(fence -> fence.isEmpty() || fence.get().token() > term.get());
  }

  @Test
  void expiring_the_lease_of_a_leader_makes_its_fence_stale_and_the_node_rejoins() {
    cluster.start(2, TestNodeTest::candidateAndHost);
    Map<TestNode, Fence> fences = new HashMap<>();
    cluster.await("a node leads", () -> {
      cluster.nodes()
          .forEach(node -> node.member().election("job").fence().ifPresent(fence -> fences.put(node, fence)));
      return !fences.isEmpty();
    });
    TestNode old = fences.keySet().iterator().next();
    old.expireLease();
    assertThatThrownBy(() -> old.store().run(fences.get(old)::check)).isInstanceOf(StaleFenceException.class);
    cluster.awaitSettled();
    assertThat(old.member().view().size()).isEqualTo(2);
  }

  @Test
  void expiring_the_lease_of_the_only_node_notifies_its_listener() {
    AtomicBoolean lost = new AtomicBoolean();
    TestNode node = cluster.start("a", (builder, store) -> builder.listener(new MembershipListener() {
      @Override
      public void leaseLost() {
        lost.set(true);
      }
    }).start());
    cluster.awaitSettled();
    node.expireLease();
    cluster.await("the listener is notified", lost::get);
    cluster.awaitSettled();
  }

  @Test
  void injecting_a_fault_into_a_crashed_node_is_rejected() {
    TestNode node = cluster.start(1).get(0);
    node.crash();
    for (Runnable call : List.<Runnable>of(node::crash, node::heal, node::cutOff, node::hang, node::expireLease)) {
      assertThatIllegalStateException().isThrownBy(call::run).withMessage("n1 has crashed; restart() starts it again");
    }
  }
}
