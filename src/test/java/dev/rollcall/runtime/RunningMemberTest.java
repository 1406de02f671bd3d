package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.threadNames;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeDetails;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.StaleFenceException;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the getters and threads of a member before it joins, while it is active, and after it is closed. */
class RunningMemberTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  private final MemoryStore store = new MemoryStore();
  private final SwitchedProbes probes = new SwitchedProbes();
  private final ClusterMember n1 =
      ClusterMember.builder("c", N1, store).address("host:1").tag("zone", "a").probes(probes).start();

  @AfterEach
  void close() {
    n1.close();
    store.close();
  }

  private void assertClaimsNothing() {
    assertThat(n1.view().size()).isZero();
    assertThat(n1.primary()).isEmpty();
    assertThat(n1.isPrimary()).isFalse();
    assertThat(n1.fence()).isEmpty();
    assertThat(n1.leaseLeft()).isZero();
    assertThat(n1.health().isHealthy()).isFalse();
  }

  @Test
  void a_member_has_no_view_and_no_lease_and_no_role_before_it_joins() {
    assertThat(n1.cluster()).isEqualTo("c");
    assertThat(n1.node()).isEqualTo(N1);
    assertThat(n1.config()).isEqualTo(MembershipConfig.DEFAULT);
    assertThat(n1.state()).isEqualTo(NodeState.LEFT);
    assertThat(n1.details()).isEmpty();
    assertThat(n1.details(N1)).isEmpty();
    assertClaimsNothing();
  }

  @Test
  void an_active_member_exposes_its_view_and_its_lease_and_its_role_and_its_node_details() throws Exception {
    assertThat(n1.join().get(1, MINUTES)).isEqualTo(n1.view());
    await("it is primary").until(n1::isPrimary);
    assertThat(n1.state()).isEqualTo(NodeState.ACTIVE);
    assertThat(n1.leaseLeft()).isPositive();
    assertThat(n1.primary().orElseThrow().node()).isEqualTo(N1);
    NodeDetails details = n1.details(N1).orElseThrow();
    assertThat(details.address()).isEqualTo("host:1");
    assertThat(n1.details()).containsOnlyKeys(N1).containsEntry(N1, details);
    assertThat(n1.actors().activate(ActorId.of("a")).get(1, MINUTES)).isEqualTo(1);
    try (Transaction transaction = store.begin()) {
      n1.fence().orElseThrow().check(transaction);
    }
    await("it is healthy").until(() -> n1.health().isHealthy());
  }

  @Test
  void a_closed_member_holds_no_role_and_cancels_requests_immediately() throws Exception {
    n1.join().get(1, MINUTES);
    await("it is primary").until(n1::isPrimary);
    try (ClusterMember n2 = ClusterMember.builder("c", N2, store).start()) {
      n2.join().get(1, MINUTES);
      assertThat(n2.details()).containsOnlyKeys(N1, N2);
    }
    n1.close();
    assertThat(n1.state()).isEqualTo(NodeState.LEFT);
    assertClaimsNothing();
    assertThat(n1.health().complaints()).isEmpty();
    assertThat(probes.isClosed()).isTrue();
    for (CompletableFuture<?> late : new CompletableFuture<?>[] {n1.join(), n1.leave(), n1.resign()}) {
      assertThatThrownBy(late::join).isInstanceOf(CancellationException.class)
          .hasStackTraceContaining("CancellationException: n1 was closed");
    }
  }

  @Test
  void closing_a_member_after_it_has_left_the_cluster_does_not_change_its_node_state() throws Exception {
    n1.join().get(1, MINUTES);
    await("it is primary").until(n1::isPrimary);
    var fence = n1.fence().orElseThrow();
    n1.leave().get(1, MINUTES);
    n1.close();
    assertThat(n1.state()).isEqualTo(NodeState.LEFT);
    try (Transaction transaction = store.begin()) {
      assertThatThrownBy(() -> fence.check(transaction)).isInstanceOf(StaleFenceException.class);
    }
  }

  private static List<Thread> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().matches("rollcall-c-n1(-.*)?")).toList();
  }

  @Test
  void member_threads_are_named_daemons_that_end_on_close() throws Exception {
    n1.join().get(1, MINUTES);
    for (int i = 0; i < 5; i++) {
      n1.actors().activate(ActorId.of("a" + i)).get(1, MINUTES);
    }
    // A pooled thread is named after its latest task, which need not be a request.
    await("a thread is named after actor requests").until(() -> {
      n1.actors().locate(ActorId.of("a0")).join();
      return threadNames(n1).contains("rollcall-c-n1-actors");
    });
    assertThat(threadNames(n1)).contains("rollcall-c-n1", "rollcall-c-n1-listener");
    assertThat(threads()).allMatch(Thread::isDaemon);
    n1.close();
    await("its threads end").atMost(Duration.ofSeconds(5)).until(() -> threads(), List::isEmpty);
  }

  @Test
  void a_joining_node_is_missing_from_the_list_of_member_details_but_can_be_looked_up_by_id() throws Exception {
    n1.join().get(1, MINUTES);
    StoreFixture.commit(store, transaction -> Registry.writable(transaction, new Keys("c")).putRecord(N2,
        new NodeRecord(NodeState.JOINING, 9, "host:2", Optional.empty(), Tags.NONE)));
    assertThat(n1.details()).containsOnlyKeys(N1);
    assertThat(n1.details(N2).orElseThrow().address()).isEqualTo("host:2");
  }
}
