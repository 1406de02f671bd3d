package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.store.fdb.FdbCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members that run by themselves. */
@FdbCluster.OrEmbedded
class MembersOnAnyStoreTest {
  private final FdbCluster.Place place;

  MembersOnAnyStoreTest(FdbCluster.Place place) {
    this.place = place;
  }

  private ThreadedCluster cluster() {
    return new ThreadedCluster(place.open(), config());
  }

  private ThreadedCluster cluster(Duration failureTimeout) {
    return new ThreadedCluster(place.open(), config().withFailureTimeout(failureTimeout));
  }

  private MembershipConfig config() {
    return place == FdbCluster.Place.EMBEDDED ? ThreadedCluster.CONFIG : FdbClusterMemberTest.CONFIG;
  }

  private static List<ThreadedMember> others(List<ThreadedMember> members, ThreadedMember one) {
    return members.stream().filter(m -> m != one).toList();
  }

  @Test
  void when_members_join_and_leave_then_the_others_are_told() throws Exception {
    try (ThreadedCluster cluster = cluster()) {
      List<ThreadedMember> members = cluster.joined(3);
      members.get(0).listener().await("joined n3");
      ThreadedMember primary = cluster.primary().orElseThrow();
      Await.result(primary.member().leave());
      assertThat(primary.member().state()).isEqualTo(NodeState.LEFT);
      List<ThreadedMember> rest = others(members, primary);
      cluster.awaitPrimaryAmong(rest);
      rest.forEach(m -> m.listener().await("left " + primary.id()));
      assertThat(Await.result(primary.member().join()).size()).isEqualTo(3);
    }
  }

  @Test
  void when_a_primary_is_closed_then_it_is_succeeded_and_its_next_process_is_a_member_again() throws Exception {
    try (ThreadedCluster cluster = cluster()) {
      List<ThreadedMember> members = cluster.joined(3);
      ThreadedMember primary = cluster.primary().orElseThrow();
      String id = primary.id().toString();
      long incarnation = cluster.incarnation(id);
      primary.member().close();
      List<ThreadedMember> rest = others(members, primary);
      cluster.awaitPrimaryAmong(rest);
      rest.forEach(m -> m.listener().await("failed " + id));
      ThreadedMember restarted = cluster.start(id);
      Await.result(restarted.member().join());
      restarted.awaitIn(3);
      assertThat(cluster.incarnation(id)).isGreaterThan(incarnation);
      Await.until("the closed one's threads end", () -> restarted.threads().size() <= 3);
    }
  }

  @Test
  void when_a_paused_primary_wakes_up_then_it_is_fenced_and_joins_again() throws Exception {
    try (ThreadedCluster cluster = cluster()) {
      List<ThreadedMember> members = cluster.joined(3);
      ThreadedMember paused = cluster.primary().orElseThrow();
      String id = paused.id().toString();
      long incarnation = cluster.incarnation(id);
      paused.listener().clear();
      paused.link().pause();
      cluster.awaitPrimaryAmong(others(members, paused));
      assertThat(paused.isPrimary()).isFalse();
      others(members, paused).forEach(other -> other.listener().await("failed " + id));
      paused.listener().await("leaseLost");
      paused.link().resume();
      paused.listener().await("leaseRegained");
      assertThat(paused.listener().events()).containsSubsequence("leaseLost", "failed " + id, "leaseRegained");
      members.forEach(m -> m.awaitIn(3));
      assertThat(cluster.incarnation(id)).isGreaterThan(incarnation);
    }
  }

  @Test
  void when_a_paused_primary_wakes_up_before_the_failure_timeout_then_it_has_lost_only_the_office() throws Exception {
    try (ThreadedCluster cluster = cluster(Duration.ofMinutes(5))) {
      List<ThreadedMember> members = cluster.joined(3);
      ThreadedMember paused = cluster.primary().orElseThrow();
      String id = paused.id().toString();
      List<Long> incarnations = cluster.incarnations(3);
      paused.link().pause();
      ThreadedMember next = cluster.awaitPrimaryAmong(others(members, paused));
      paused.listener().clear();
      paused.link().resume();
      paused.listener().await("primaryElected " + next.id());
      assertThat(paused.listener().events()).filteredOn(event -> event.startsWith("primary"))
          .containsExactly("primaryLost " + id, "primaryElected " + next.id());
      assertThat(cluster.incarnations(3)).isEqualTo(incarnations);
      assertThat(paused.isPrimary()).isFalse();
    }
  }

  @Test
  void when_a_primary_resigns_then_it_stays_a_member_and_another_takes_the_office() throws Exception {
    try (ThreadedCluster cluster = cluster()) {
      List<ThreadedMember> members = cluster.joined(3);
      ThreadedMember former = cluster.primary().orElseThrow();
      Await.result(former.member().resign());
      assertThat(former.isPrimary()).isFalse();
      assertThat(former.listener().events()).contains("primaryLost " + former.id());
      cluster.awaitPrimaryAmong(others(members, former));
      assertThat(former.member().state()).isEqualTo(NodeState.ACTIVE);
    }
  }
}
