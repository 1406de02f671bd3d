package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the examples of docs/elections-and-locks.md. */
@Tag("realtime")
class ComingFromExamplesTest {
  private final Store store = new MemoryStore();

  @Test
  void a_candidate_withdraws_if_it_is_not_elected_in_time() throws Exception {
    List<Long> terms = new CopyOnWriteArrayList<>();
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      n1.election("reports").campaign().join();
      assertThat(ComingFromExamples.leadWithin(n2, Duration.ofMillis(200), fence -> terms.add(fence.token())))
          .isFalse();
      n1.election("reports").resign().join();
      assertThat(n1.election("reports").leader().join()).isEmpty();
      assertThat(ComingFromExamples.leadWithin(n2, Duration.ofSeconds(60), fence -> terms.add(fence.token()))).isTrue();
      assertThat(terms).containsExactly(2L);
    }
  }

  @Test
  void each_member_becomes_leader_exactly_once_in_the_leader_selector_example() throws Exception {
    BlockingQueue<String> turns = new LinkedBlockingQueue<>();
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      ComingFromExamples.takeTurn(n1, fence -> turns.add("n1"));
      ComingFromExamples.takeTurn(n2, fence -> turns.add("n2"));
      assertThat(List.of(turns.poll(60, TimeUnit.SECONDS), turns.poll(60, TimeUnit.SECONDS)))
          .containsExactlyInAnyOrder("n1", "n2");
      assertThat(turns.poll(1, TimeUnit.SECONDS)).isNull();
    }
  }

  @Test
  void the_fenced_write_of_a_leader_is_stored() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1"); Transaction before = store.begin()) {
      assertThat(before.get(Bytes.utf8("config"))).isNull();
      ComingFromExamples.writeAsLeader(n1, store, "a=1");
      try (Transaction transaction = store.begin()) {
        assertThat(transaction.get(Bytes.utf8("config"))).isEqualTo(Bytes.utf8("a=1"));
      }
    }
  }

  @Test
  void the_controller_of_a_closed_pod_stops_before_another_pod_leads() throws Exception {
    BlockingQueue<String> events = new LinkedBlockingQueue<>();
    ClusterMember first = ComingFromExamples.runController(store, NodeId.of("pod-1"), controller("pod-1", events));
    assertThat(events.poll(60, TimeUnit.SECONDS)).isEqualTo("pod-1 begins");
    try (ClusterMember second =
        ComingFromExamples.runController(store, NodeId.of("pod-2"), controller("pod-2", events))) {
      second.join().join();
      first.close();
      assertThat(events.poll(60, TimeUnit.SECONDS)).isEqualTo("pod-1 ends");
      assertThat(events.poll(60, TimeUnit.SECONDS)).isEqualTo("pod-2 begins");
    }
  }

  private static Runnable controller(String pod, BlockingQueue<String> events) {
    return () -> {
      events.add(pod + " begins");
      while (!Thread.interrupted()) {
        LockSupport.park();
      }
      events.add(pod + " ends");
    };
  }
}
