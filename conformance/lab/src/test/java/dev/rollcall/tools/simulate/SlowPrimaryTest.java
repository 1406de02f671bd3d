package dev.rollcall.tools.simulate;

import static dev.rollcall.tools.simulate.NetworkedCluster.LEASE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.NetworkedCluster.Member;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a dead node's actors run again at every latency at which heartbeats succeed, that is, below a sixth of the
 * lease. Also tests that a primary gives way if it cannot move them.
 */
class SlowPrimaryTest {
  private static final int ACTORS = 24;

  /**
   * Covers both sides of each limit: 4, 3 and 2 round trips per step timeout, and 2 per heartbeat interval. Clusters of
   * more than eight members read differently.
   */
  static Stream<Arguments> survivableLatencies() {
    return Stream.concat(Stream.of(100, 240, 280, 330, 340, 370, 400, 450, 495).map(millis -> Arguments.of(4, millis)),
        Stream.of(340, 400, 495).map(millis -> Arguments.of(10, millis)));
  }

  static Stream<Arguments> allLatencies() {
    return Stream.concat(survivableLatencies(), Stream.of(500, 550, 650, 900).map(millis -> Arguments.of(4, millis)));
  }

  /** Starts a cluster with running actors. Its first member is the primary. */
  private static NetworkedCluster started(int members) {
    NetworkedCluster cluster = new NetworkedCluster(1);
    cluster.roundTrip(Duration.ofMillis(20));
    cluster.start(members);
    IntStream.range(0, ACTORS).forEach(i -> cluster.members.get(0).driver.actors().place(ActorId.of("a" + i)));
    cluster.until(() -> running(cluster) == ACTORS);
    assertThat(cluster.members.get(0).isPrimary()).isTrue();
    return cluster;
  }

  private static int running(NetworkedCluster cluster) {
    return cluster.living().mapToInt(member -> member.open.size()).sum();
  }

  private static long term(NetworkedCluster cluster) {
    return cluster.living().mapToLong(member -> member.driver.process().primaryTerm()).max().orElseThrow();
  }

  private static void crashAndRecover(NetworkedCluster cluster, Member member) {
    cluster.pass(LEASE.multipliedBy(2));
    assertThat(member.open).isNotEmpty();
    member.crash();
    for (int leases = 0; leases < 15 && running(cluster) != ACTORS; leases++) {
      cluster.pass(LEASE);
    }
    assertThat(running(cluster)).as("actors that run 15 leases after the crash").isEqualTo(ACTORS);
  }

  @ParameterizedTest(name = "{0} members, {1} ms")
  @MethodSource("allLatencies")
  void actors_of_a_dead_node_run_again_if_only_the_link_of_the_primary_is_slow(int members, int millis) {
    try (NetworkedCluster cluster = started(members)) {
      Member primary = cluster.members.get(0);
      primary.ownLatency = new Latency(Duration.ofMillis(millis), Duration.ZERO);

      crashAndRecover(cluster, cluster.members.get(members - 1));

      assertThat(primary.leasesLost).isEqualTo(millis < LEASE.toMillis() / 6 ? 0 : 1);
    }
  }

  @ParameterizedTest(name = "{0} members, {1} ms")
  @MethodSource("survivableLatencies")
  void work_progresses_and_the_primary_changes_only_when_it_dies_if_all_links_are_slow(int members, int millis) {
    try (NetworkedCluster cluster = started(members)) {
      cluster.roundTrip(Duration.ofMillis(millis));

      crashAndRecover(cluster, cluster.members.get(members - 1));
      assertThat(term(cluster)).isEqualTo(1);
      crashAndRecover(cluster, cluster.members.get(0));
      cluster.members.get(1).driver.actors().place(ActorId.of("new"));
      cluster.until(() -> running(cluster) == ACTORS + 1);
      cluster.pass(LEASE.multipliedBy(5));

      assertThat(term(cluster)).isEqualTo(2);
    }
  }

  /** Crashes a member, whose actors the given members are unable to list. */
  private static void crashUnreadably(Member dead, List<Member> unable) {
    KeyRange placed = new Keys("test").actors().placed(new ActorHost(dead.node(), dead.driver.process().incarnation()));
    unable.forEach(member -> member.timesOut = range -> placed.contains(range.begin()));
    dead.crash();
  }

  @Test
  void a_primary_whose_migrations_time_out_gives_way_and_keeps_its_lease() {
    try (NetworkedCluster cluster = started(4)) {
      Member primary = cluster.members.get(0);

      crashUnreadably(cluster.members.get(3), List.of(primary));

      assertThat(cluster.until(() -> running(cluster) == ACTORS))
          .isLessThan(cluster.config.failureTimeout().multipliedBy(2).plus(LEASE));
      assertThat(primary.isPrimary()).isFalse();
      assertThat(primary.leasesLost).isZero();
    }
  }

  @Test
  void the_primary_role_comes_to_rest_if_the_migrations_of_all_members_time_out() {
    try (NetworkedCluster cluster = started(4)) {
      crashUnreadably(cluster.members.get(3), cluster.members);
      cluster.pass(LEASE.multipliedBy(30));

      assertThat(term(cluster)).as("each of three survivors gives way at most once").isBetween(2L, 4L);
      assertThat(cluster.living()).anyMatch(Member::isPrimary);
      cluster.members.forEach(member -> member.timesOut = range -> false);
      assertThat(cluster.until(() -> running(cluster) == ACTORS)).isLessThan(LEASE);
    }
  }
}
