package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeDetails;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.runtime.Await;
import dev.rollcall.runtime.ThreadedCluster;
import dev.rollcall.runtime.ThreadedMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Members that join, leave and are closed, in real time. */
class JoinAndLeaveTest {
  private final ThreadedCluster cluster = new ThreadedCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void membersJoinAndAllSeeAll() throws Exception {
    ThreadedMember n1 = cluster.start("n1");
    assertThat(n1.member().state()).isEqualTo(NodeState.LEFT);
    MembershipView first = Await.result(n1.member().join());
    assertThat(first.members()).containsExactly(NodeId.of("n1"));
    ThreadedMember n2 = cluster.start("n2");
    MembershipView second = Await.result(n2.member().join());
    assertThat(second.members()).containsExactly(NodeId.of("n1"), NodeId.of("n2"));
    n1.awaitIn(2);
    n1.listener().await("joined n2");
    n2.listener().await("joined n2");
    n2.listener().await("primaryElected n1");
    assertThat(n1.isPrimary()).isTrue();
    assertThat(n2.isPrimary()).isFalse();
    assertThat(n2.member().primary().orElseThrow().node()).isEqualTo(NodeId.of("n1"));
    assertThat(n2.listener().events()).doesNotContain("joined n1");
  }

  @Test
  void membersReadWhatOthersSayOfThemselves() throws Exception {
    ThreadedMember n1 = cluster.start("n1", builder -> builder.tag("rack", "r6").tag("rack", "r7").tag("zone", "z1"));
    Await.result(n1.member().join());
    ThreadedMember n2 = cluster.start("n2");
    Await.result(n2.member().join());
    Optional<Duration> lease = Optional.of(n1.member().config().leaseDuration());
    NodeDetails ofN1 =
        new NodeDetails(NodeState.ACTIVE, "n1:7000", lease, Tags.of(Map.of("rack", "r7", "zone", "z1")));
    assertThat(n2.member().details(NodeId.of("n1"))).contains(ofN1);
    assertThat(n2.member().details(NodeId.of("n9"))).isEmpty();
    assertThat(n2.member().details()).isEqualTo(Map.of(
        NodeId.of("n1"), ofN1, NodeId.of("n2"), new NodeDetails(NodeState.ACTIVE, "n2:7000", lease, Tags.NONE)));
  }

  @Test
  void tagsThatAreTooLongAreRefusedWhereTheyAreSet() {
    assertThatThrownBy(() -> cluster.start("n1", builder -> builder.tag("text", "x".repeat(1024))))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("1028 bytes");
  }

  @Test
  void aPrimaryThatLeavesIsSucceededAndGone() throws Exception {
    List<ThreadedMember> members = cluster.joined(3);
    ThreadedMember primary = cluster.primary().orElseThrow();
    Await.result(primary.member().leave());
    assertThat(primary.member().state()).isEqualTo(NodeState.LEFT);
    assertThat(primary.member().view()).isEqualTo(MembershipView.NONE);
    assertThat(primary.isPrimary()).isFalse();
    assertThat(primary.member().fence()).isEmpty();
    List<ThreadedMember> rest = members.stream().filter(m -> m != primary).toList();
    cluster.awaitPrimaryAmong(rest);
    rest.forEach(m -> {
      m.awaitIn(2);
      m.listener().await("left " + primary.id());
    });
    assertThat(cluster.record(primary.id().toString())).isNull();
    assertThat(Await.result(primary.member().join()).members()).hasSize(3);
  }

  @Test
  void aDrainThatBlocksCostsNoLease() throws Exception {
    CompletableFuture<Void> drained = new CompletableFuture<>();
    ThreadedMember n1 = cluster.start("n1", builder -> builder.drain(() -> {
      drained.join();
      return drained;
    }).settings(MemberSettings.of(ThreadedCluster.CONFIG).withDrainTimeout(Duration.ofSeconds(Long.MAX_VALUE))));
    Await.result(n1.member().join());
    CompletableFuture<Void> left = n1.member().leave();
    Await.until("it is leaving", () -> n1.member().state() == NodeState.LEAVING);
    cluster.awaitHeartbeats("n1", 8);
    assertThat(n1.member().leaseLeft()).isPositive();
    drained.complete(null);
    Await.result(left);
  }

  @Test
  void whoHasNotJoinedHasLeftAtOnce() throws Exception {
    ThreadedMember n1 = cluster.start("n1");
    n1.link().cut();
    Await.result(n1.member().leave());
    CompletableFuture<MembershipView> joining = n1.member().join();
    CompletableFuture<Void> leaving = n1.member().leave();
    assertThatThrownBy(() -> Await.result(joining)).isInstanceOf(CancellationException.class);
    Await.result(leaving);
  }

  @Test
  void leavingAndJoiningInOneBreathEndsInAMember() throws Exception {
    ThreadedMember n1 = cluster.start("n1");
    for (int i = 0; i < 100; i++) {
      CompletableFuture<Void> left = n1.member().leave();
      CompletableFuture<MembershipView> joined = n1.member().join();
      Await.result(left);
      Await.result(joined);
      Await.result(n1.member().leave());
    }
  }

  @Test
  void oneThatIsClosedWithoutLeavingIsFailedByTheOthers() throws Exception {
    List<ThreadedMember> members = cluster.joined(3);
    ThreadedMember primary = cluster.primary().orElseThrow();
    primary.member().close();
    assertThat(primary.isPrimary()).isFalse();
    assertThat(primary.member().leaseLeft()).isZero();
    List<ThreadedMember> rest = members.stream().filter(m -> m != primary).toList();
    cluster.awaitPrimaryAmong(rest);
    rest.forEach(m -> m.listener().await("failed " + primary.id()));
    assertThat(cluster.record(primary.id().toString()).state()).isEqualTo(NodeState.FAILED);
    assertThatThrownBy(() -> Await.result(primary.member().join())).isInstanceOf(CancellationException.class);
    assertThatThrownBy(() -> Await.result(primary.member().leave())).isInstanceOf(CancellationException.class);
  }

  @Test
  void when_a_member_is_idle_then_it_has_two_threads_and_at_most_one_more_and_none_once_it_is_closed()
      throws Exception {
    List<ThreadedMember> members = cluster.joined(3);
    for (int i = 0; i < 3; i++) {
      cluster.awaitHeartbeats("n1", 3);
      for (ThreadedMember member : members) {
        String own = "rollcall-test-" + member.id();
        assertThat(member.threads()).doesNotHaveDuplicates().contains(own, own + "-timer")
            .isSubsetOf(own, own + "-timer", own + "-listener");
      }
    }
    for (ThreadedMember member : members) {
      member.member().close();
      member.member().close();
      // An idle teller would end by itself after ten seconds.
      Await.within(Duration.ofSeconds(8), () -> "these end: " + member.threads(), () -> member.threads().isEmpty());
    }
  }
}
