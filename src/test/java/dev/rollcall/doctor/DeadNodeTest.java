package dev.rollcall.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.status.ClusterJournal;
import dev.rollcall.status.PastStep;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DeadNodeTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final MembershipConfig CONFIG =
      MembershipConfig.builder().leaseDuration(Duration.ofMillis(600)).build();

  private final MemoryStore store = new MemoryStore();

  private ClusterMember joined() {
    ClusterMember member = ClusterMember.builder("orders", N1, store).config(CONFIG).leaveOnClose(Duration.ZERO)
        .journal(Duration.ofDays(1)).start();
    member.join().join();
    return member;
  }

  private List<PastStep> steps(Versionstamp after) {
    List<PastStep> steps = new ArrayList<>();
    ClusterJournal.read(store, "orders", after, Long.MAX_VALUE, steps::add);
    return steps;
  }

  @Test
  void reading_the_journal_with_a_negative_limit_is_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClusterJournal.read(store, "orders", Versionstamp.NONE, -1, step -> {}))
        .withMessageStartingWith("limit is -1");
  }

  @Test
  @Tag("realtime")
  void a_live_node_is_not_removed() throws Exception {
    try (ClusterMember member = joined()) {
      assertThat(DeadNode.remove(store, "orders", N1, CONFIG.withFailureTimeout(Duration.ofMinutes(1)))).isFalse();
      assertThat(member.details(N1)).isPresent();
    }
  }

  @Test
  @Tag("realtime")
  void removing_a_node_from_an_unknown_cluster_is_rejected() {
    joined().close();
    assertThatIllegalArgumentException().isThrownBy(() -> DeadNode.remove(store, "order", N1, CONFIG))
        .withMessageContaining("no cluster order");
  }

  @Test
  @Tag("realtime")
  void a_dead_node_is_removed_and_the_journal_records_the_removal() throws Exception {
    joined().close();
    Versionstamp before = steps(Versionstamp.NONE).get(0).versionstamp();
    assertThat(DeadNode.remove(store, "orders", N1, CONFIG)).isTrue();
    assertThat(steps(Versionstamp.NONE).get(0).changes())
        .contains("n1 is Active", "view 1", "n1 is primary, term 1");
    assertThat(steps(before)).extracting(PastStep::action).endsWith("TakeOver", "NodeRecover");
    assertThat(steps(before)).last().satisfies(step -> assertThat(step.changes()).contains("n1 is Left"));
    assertThat(DeadNode.remove(store, "orders", N1, CONFIG)).as("again").isTrue();
  }

  @Test
  @Tag("realtime")
  void a_lower_drift_than_the_recorded_one_does_not_shorten_the_wait() throws Exception {
    MembershipConfig drifting = MembershipConfig.builder().leaseDuration(CONFIG.leaseDuration()).maxDrift(0.99).build();
    try (ClusterMember member =
        ClusterMember.builder("orders", N1, store).config(drifting).leaveOnClose(Duration.ZERO).start()) {
      member.join().join();
    }
    long began = System.nanoTime();
    assertThat(DeadNode.remove(store, "orders", N1, CONFIG.withMaxDrift(0).withPollGap(Duration.ofMillis(200))))
        .isTrue();
    assertThat(Duration.ofNanos(System.nanoTime() - began))
        .isGreaterThanOrEqualTo(drifting.silenceAfter(drifting.leaseDuration()));
  }
}
