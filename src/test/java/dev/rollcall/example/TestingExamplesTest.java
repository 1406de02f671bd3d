package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.testkit.TestCluster;
import dev.rollcall.testkit.TestNode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tests that the manual shows. */
@Tag("realtime")
class TestingExamplesTest {
  private static final Bytes REPORTS = Bytes.utf8("reports/");

  @Test
  void another_member_takes_over_when_the_primary_crashes() {
    try (TestCluster cluster = new TestCluster()) {
      cluster.start(3);
      TestNode first = cluster.awaitPrimary();
      first.crash();
      assertThat(cluster.awaitPrimary()).isNotEqualTo(first);
    }
  }

  @Test
  void another_member_leads_when_the_leader_crashes() {
    try (TestCluster cluster = new TestCluster()) {
      cluster.start(3, (builder, store) -> {
        ClusterMember member = builder.start();
        member.election("reports").whileLeading(() -> System.out.println(member.node() + " leads"));
        return member;
      });
      TestNode first = cluster.awaitLeader("reports");
      first.crash();
      assertThat(cluster.awaitLeader("reports")).isNotEqualTo(first);
    }
  }

  @Test
  void the_sample_test_catches_an_unfenced_stale_write() {
    assertThatThrownBy(() -> assertNoStaleReport(reporter(false))).isInstanceOf(AssertionError.class)
        .hasMessageContaining("not sorted");
  }

  @Test
  void the_sample_test_passes_if_writes_are_fenced() {
    assertNoStaleReport(reporter(true));
  }

  /** An application whose leader appends reports that carry its term. */
  static TestCluster.Application reporter(boolean fenced) {
    return (builder, store) -> {
      ClusterMember member = builder.start();
      Election reports = member.election("reports");
      reports.whileLeading(() -> {
        while (true) {
          reports.fence().ifPresent(fence -> store.run(transaction -> {
            if (fenced) {
              fence.check(transaction);
            }
            transaction.setVersionstampedKey(REPORTS, Bytes.EMPTY, Bytes.littleEndian(fence.token()));
          }));
          TimeUnit.MILLISECONDS.sleep(10);
        }
      });
      return member;
    };
  }

  /** Pauses the leader until a new one has written, and checks the reports' terms in commit order. */
  static void assertNoStaleReport(TestCluster.Application application) {
    try (TestCluster cluster = new TestCluster()) {
      cluster.start(2, application);
      TestNode old = cluster.awaitLeader("reports");
      old.pause(); // Its job blocks at its next write.
      int written = terms(cluster.store()).size();
      cluster.await("a new leader has written", () -> terms(cluster.store()).size() > written);
      old.heal(); // The blocked write continues.
      cluster.awaitSettled();
      assertThat(terms(cluster.store())).isSorted();
    }
  }

  static List<Long> terms(Store store) {
    return store.call(transaction -> transaction.getRange(new KeyRange(REPORTS, REPORTS.prefixEnd()))).stream()
        .map(report -> report.value().littleEndianLong()).toList();
  }
}
