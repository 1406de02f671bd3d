package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the examples of docs/elections-and-locks.md. */
@Tag("realtime")
class ElectionExamplesTest {
  private final Store store = new MemoryStore();

  @Test
  void a_leader_writes_its_report_and_resigns_so_that_another_can_lead() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      ElectionExamples.leadOnce(n1, store);
      assertThat(n1.election("reports").leader().join()).isEmpty();
      ElectionExamples.leadOnce(n2, store);
      try (Transaction transaction = store.begin()) {
        assertThat(transaction.get(Bytes.utf8("last-report"))).isEqualTo(Bytes.utf8("by leader 2"));
      }
    }
  }

  @Test
  @SuppressWarnings("try") // The test is about a member that is closed early.
  void another_member_takes_over_the_job_of_a_closed_leader_and_an_observer_sees_the_new_leader() throws Exception {
    BlockingQueue<Long> terms = new SynchronousQueue<>();
    try (ClusterMember n1 = Members.join(store, "n1");
        ClusterMember n2 = Members.join(store, "n2");
        ClusterObserver observer = ClusterObserver.open(store, "example")) {
      ElectionExamples.workWhileLeading(n1, fence -> terms.offer(fence.token()));
      assertThat(terms.poll(60, TimeUnit.SECONDS)).isEqualTo(1);
      ElectionExamples.workWhileLeading(n2, fence -> terms.offer(fence.token()));
      n1.close();
      assertThat(terms.poll(60, TimeUnit.SECONDS)).isEqualTo(2);
      ElectionExamples.findLeader(observer);
      assertThat(observer.leader("reports")).hasValueSatisfying(
          leader -> assertThat(leader.member().node()).isEqualTo(n2.node()));
    }
  }
}
