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
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link RuntimeExamples}. */
class RuntimeExamplesTest {
  private final Store store = new MemoryStore();

  @Test
  @Tag("realtime")
  void a_member_joins_and_leaves() {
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
  @Tag("realtime")
  void after_a_member_leaves_its_readiness_probe_fails_but_its_liveness_probe_still_passes() throws Exception {
    try (ClusterMember member = Members.join(store, "n1")) {
      assertThat(member.health().isReady()).isTrue();
      assertThat(member.health().needsRestart()).isFalse();
      member.leave().join();
      assertThat(member.health().isReady()).isFalse();
      assertThat(member.health().needsRestart()).isFalse();
    }
  }

  @Test
  @Tag("realtime")
  void an_actor_runs_where_it_was_first_activated() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      RuntimeExamples.activate(n1);
      RuntimeExamples.activate(n2);
      assertThat(n1.actors().running()).containsOnlyKeys(ActorId.of("cart-4711"));
      assertThat(n2.actors().running()).isEmpty();
    }
  }

  @Test
  @Tag("realtime")
  void an_actor_is_placed_on_the_least_loaded_member() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      RuntimeExamples.activate(n1);
      RuntimeExamples.place(n1);
      assertThat(n1.actors().locate(ActorId.of("mailbox-7")).join().orElseThrow().host().node()).isEqualTo(n2.node());
    }
  }

  @Test
  @Tag("realtime")
  void the_observer_example_runs_without_an_exception() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1")) {
      RuntimeExamples.activate(n1);
      assertThatNoException().isThrownBy(() -> RuntimeExamples.observe(store, ActorId.of("cart-4711")));
    }
  }

  @Test
  void members_configured_with_tcp_reachability_probes_join_and_publish_their_addresses() throws Exception {
    byte[] secret = new byte[32];
    try (ClusterMember n1 = RuntimeExamples.withProbes(store, NodeId.of("n1"), "127.0.0.1", 0, secret);
        ClusterMember n2 = RuntimeExamples.withProbes(store, NodeId.of("n2"), "127.0.0.1", 0, secret)) {
      n1.join().join();
      n2.join().join();
      assertThat(n2.details().values()).hasSize(2).allMatch(node -> node.address().startsWith("127.0.0.1:"));
    }
  }

  @Test
  @Tag("realtime")
  void the_failure_timeout_and_the_maximum_gap_between_polls_are_derived_from_the_lease_duration() {
    try (ClusterMember member = RuntimeExamples.configure(store)) {
      assertThat(member.config().failureTimeout()).hasSeconds(18);
      assertThat(member.config().pollGap()).hasSeconds(12);
    }
  }
}
