package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.LEASE;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeUntil;
import static dev.rollcall.tools.simulate.members.MeasuredHost.living;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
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

  private final Fleet fleet = Fleets.distant(Duration.ofMillis(20), 1);
  private List<MeasuredHost> hosts;

  @AfterEach
  void end() {
    fleet.shutDown();
  }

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
  private void start(int members) {
    hosts = MeasuredHost.join(fleet, members);
    IntStream.range(0, ACTORS).forEach(i -> hosts.get(0).api.actors().place(ActorId.of("a" + i)));
    timeUntil(fleet, () -> running() == ACTORS);
    assertThat(hosts.get(0).api.isPrimary()).isTrue();
  }

  private int running() {
    return living(hosts).mapToInt(member -> member.open.size()).sum();
  }

  private long term() {
    return living(hosts).mapToLong(member -> member.machine.process().primaryTerm()).max().orElseThrow();
  }

  private void crashAndRecover(MeasuredHost member) {
    fleet.time().pass(LEASE.multipliedBy(2));
    assertThat(member.open).isNotEmpty();
    member.machine.crash();
    for (int leases = 0; leases < 15 && running() != ACTORS; leases++) {
      fleet.time().pass(LEASE);
    }
    assertThat(running()).as("actors that run 15 leases after the crash").isEqualTo(ACTORS);
  }

  @ParameterizedTest(name = "{0} members, {1} ms")
  @MethodSource("allLatencies")
  @Tag("slow")
  void actors_of_a_dead_node_run_again_if_only_the_link_of_the_primary_is_slow(int members, int millis) {
    start(members);
    MeasuredHost primary = hosts.get(0);
    primary.machine.latency(new Latency(Duration.ofMillis(millis), Duration.ZERO));

    crashAndRecover(hosts.get(members - 1));

    assertThat(primary.leasesLost).isEqualTo(millis < LEASE.toMillis() / 6 ? 0 : 1);
  }

  @ParameterizedTest(name = "{0} members, {1} ms")
  @MethodSource("survivableLatencies")
  @Tag("slow")
  void work_progresses_and_the_primary_changes_only_when_it_dies_if_all_links_are_slow(int members, int millis) {
    start(members);
    fleet.latency(new Latency(Duration.ofMillis(millis), Duration.ZERO));

    crashAndRecover(hosts.get(members - 1));
    assertThat(term()).isEqualTo(1);
    crashAndRecover(hosts.get(0));
    hosts.get(1).api.actors().place(ActorId.of("new"));
    timeUntil(fleet, () -> running() == ACTORS + 1);
    fleet.time().pass(LEASE.multipliedBy(5));

    assertThat(term()).isEqualTo(2);
  }

  /** Crashes a member, whose actors the given members are unable to list. */
  private void crashUnreadably(MeasuredHost dead, List<MeasuredHost> unable) {
    ActorHost host = new ActorHost(dead.machine.node(), dead.machine.process().incarnation());
    KeyRange placed = fleet.keys().actors().placed(host);
    unable.forEach(member -> member.machine.storeFaults().makeUnreadable(List.of(placed), false));
    dead.machine.crash();
  }

  @Test
  void a_primary_whose_migrations_time_out_gives_way_and_keeps_its_lease() {
    start(4);
    MeasuredHost primary = hosts.get(0);

    crashUnreadably(hosts.get(3), List.of(primary));

    assertThat(timeUntil(fleet, () -> running() == ACTORS))
        .isLessThan(fleet.config().failureTimeout().multipliedBy(2).plus(LEASE));
    assertThat(primary.api.isPrimary()).isFalse();
    assertThat(primary.leasesLost).isZero();
  }

  @Test
  void the_primary_role_comes_to_rest_if_the_migrations_of_all_members_time_out() {
    start(4);
    crashUnreadably(hosts.get(3), hosts);
    fleet.time().pass(LEASE.multipliedBy(30));

    assertThat(term()).as("each of three survivors gives way at most once").isBetween(2L, 4L);
    assertThat(fleet.primary()).isPresent();
    hosts.forEach(member -> member.machine.storeFaults().heal());
    assertThat(timeUntil(fleet, () -> running() == ACTORS)).isLessThan(LEASE);
  }
}
