package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** {@link RuntimeExamples} do what the guides say. */
class RuntimeExamplesTest {
  private final Store store = new MemoryStore();

  @Test
  void aMemberJoinsAndLeaves() {
    List<String> events = new CopyOnWriteArrayList<>();
    RuntimeExamples.joinAndLeave(store, new MembershipListener() {
      @Override
      public void joined(NodeId node, MembershipView view) {
        events.add(node + " joined");
      }

      @Override
      public void left(NodeId node, MembershipView view) {
        events.add(node + " left");
      }
    });
    assertThat(events).containsExactly("n1 joined", "n1 left");
  }

  @Test
  void when_a_member_has_joined_then_its_probes_say_so() throws Exception {
    try (ClusterMember member = Members.join(store, "n1")) {
      assertThat(RuntimeExamples.probes(member)).containsExactly(200, 200);
      member.leave().join();
      assertThat(RuntimeExamples.probes(member)).containsExactly(503, 200);
    }
  }

  @Test
  void anActorRunsWhereItWasActivatedFirst() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      RuntimeExamples.activate(n1);
      RuntimeExamples.activate(n2);
      assertThat(n1.actors().running()).containsOnlyKeys(ActorId.of("cart-4711"));
      assertThat(n2.actors().running()).isEmpty();
    }
  }

  @Test
  void when_a_member_places_an_actor_then_the_one_with_the_fewest_runs_it() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      RuntimeExamples.activate(n1);
      RuntimeExamples.place(n1);
      assertThat(n1.actors().locate(ActorId.of("mailbox-7")).join().orElseThrow().host().node()).isEqualTo(n2.node());
    }
  }

  @Test
  void when_a_cluster_is_observed_then_the_host_of_an_actor_is_found() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1")) {
      RuntimeExamples.activate(n1);
      assertThatNoException().isThrownBy(() -> RuntimeExamples.observe(store, ActorId.of("cart-4711")));
    }
  }

  @Test
  void when_two_members_use_probes_then_both_join_and_publish_their_addresses() throws Exception {
    byte[] secret = new byte[32];
    try (ClusterMember n1 = RuntimeExamples.withProbes(store, NodeId.of("n1"), "127.0.0.1", 0, secret);
        ClusterMember n2 = RuntimeExamples.withProbes(store, NodeId.of("n2"), "127.0.0.1", 0, secret)) {
      n1.join().join();
      n2.join().join();
      assertThat(n2.details().values()).hasSize(2).allMatch(node -> node.address().startsWith("127.0.0.1:"));
    }
  }

  @Test
  void when_only_the_lease_is_set_then_the_other_timeouts_follow_from_it() {
    try (ClusterMember member = RuntimeExamples.configure(store)) {
      assertThat(member.config().failureTimeout()).hasSeconds(9);
      assertThat(member.config().pollGap()).hasSeconds(6);
    }
  }

  @Test
  void theMetersShowTheMember() {
    MeterRegistry registry = new SimpleMeterRegistry();
    try (ClusterMember member = RuntimeExamples.measure(store, registry)) {
      member.join().join();
      assertThat(registry.get("rollcall.view.members").tag("node", "n1").gauge().value()).isEqualTo(1);
    }
  }
}
