package dev.rollcall.runtime.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.OtherNodes;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which member becomes primary and how soon, and when a primary resigns. */
class PrimaryElectionTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration SLOT = ManualMember.SETTINGS.electionSlot();
  private static final Duration TICK = SLOT.dividedBy(20);
  private static final Duration TIMEOUT = ManualMember.CONFIG.failureTimeout();

  private final MemoryStore store = new MemoryStore();

  /** Joins members n1, n2 and so on with the given probes. The first is primary. */
  private ManualMember[] joined(SwitchedProbes... probes) {
    ManualMember[] members = new ManualMember[probes.length];
    for (int i = 0; i < probes.length; i++) {
      members[i] = new ManualMember("n" + (i + 1), store, ManualMember.SETTINGS, probes[i]);
    }
    ManualMember.join(members);
    ManualMember.advance(POLL, members);
    assertThat(isPrimary(members[0])).isTrue();
    return members;
  }

  private static SwitchedProbes[] probes(int count) {
    return Stream.generate(SwitchedProbes::new).limit(count).toArray(SwitchedProbes[]::new);
  }

  private static boolean isPrimary(ManualMember member) {
    return member.driver().process().isPrimary(member.context().reading());
  }

  private static Duration timeUntilPrimary(ManualMember member) {
    return ManualMember.timeUntil(() -> isPrimary(member), TICK, member);
  }

  /**
   * Returns how long the given candidate takes to become primary after {@code left} successive primaries have left.
   * Three members remain, but only the candidate runs.
   */
  private static Duration timeToSucceed(int candidate, int left) {
    List<ManualMember> members = new ArrayList<>(List.of(new PrimaryElectionTest().joined(probes(3 + left))));
    for (int i = 0; i < left; i++) {
      ManualMember.advance(POLL, members.toArray(ManualMember[]::new));
      ManualMember primary = members.stream().filter(PrimaryElectionTest::isPrimary).findFirst().orElseThrow();
      members.remove(primary);
      primary.driver().leave();
      primary.advance(POLL);
      assertThat(primary.driver().state()).isEqualTo(NodeState.LEFT);
    }
    return timeUntilPrimary(members.get(candidate));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void each_candidate_for_primary_waits_one_election_slot_per_candidate_ahead_of_it(int left) {
    List<Duration> times =
        Stream.of(0, 1, 2).map(candidate -> timeToSucceed(candidate, left)).sorted().toList();
    for (int before = 0; before < times.size(); before++) {
      assertThat(times.get(before)).as("times %s", times)
          .isBetween(SLOT.multipliedBy(before), SLOT.multipliedBy(before).plus(SLOT.dividedBy(2)).plus(TICK));
    }
  }

  @Test
  void members_that_are_not_next_in_line_see_a_resignation_only_after_the_new_primary_is_elected() {
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember n3 = new ManualMember("n3", store);
    ManualMember.join(n1, n2, n3);
    Duration step = SLOT.dividedBy(8);
    n1.driver().resign();
    ManualMember.advanceInSteps(step, step, n1, n2, n3);
    assertThat(isPrimary(n3)).isTrue();
    assertThat(n2.listener().events()).doesNotContain("primaryLost n1");
    n2.advance(SLOT.dividedBy(4));
    assertThat(n2.listener().events()).endsWith("primaryLost n1", "primaryElected n3");
  }

  @Test
  void the_primary_keeps_its_role_when_failed_members_rejoin_immediately() {
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember.join(n1, new ManualMember("n2", store), new ManualMember("n3", store));
    ManualMember.timeUntil(() -> n1.driver().process().view().size() == 1, TICK, n1);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember n3 = new ManualMember("n3", store);
    n2.driver().join();
    n3.driver().join();
    ManualMember.advanceInSteps(TICK, POLL.dividedBy(2), n2, n3);
    assertThat(List.of(n2.driver().state(), n3.driver().state())).containsOnly(NodeState.ACTIVE);
    n1.advance(TICK);
    assertThat(n1.driver().process().view().size()).isEqualTo(3);
    assertThat(n1.driver().health().complainsOf(Code.NO_QUORUM)).isFalse();
    assertThat(isPrimary(n1)).isTrue();
    assertThat(n1.driver().process().primaryTerm()).isEqualTo(1);
  }

  /** Returns how long the last of 201 candidates takes to be elected, for the given random value. */
  private static Duration timeOfTheLast(double random) {
    MemoryStore store = new MemoryStore();
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.requireFormat();
      for (int i = 100; i < 300; i++) {
        registry.putRecord(NodeId.of("n" + i), OtherNodes.active(registry.nextIncarnation(), ""));
      }
      registry.installView();
    });
    ManualMember last = new ManualMember("z", store);
    last.setRandom(random);
    last.driver().join();
    return timeUntilPrimary(last);
  }

  @Test
  void a_candidate_for_primary_with_hundreds_of_candidates_ahead_of_it_waits_only_a_short_random_time() {
    Duration shortest = timeOfTheLast(0);
    assertThat(shortest).isBetween(
        SLOT.multipliedBy(PrimaryElection.IN_ORDER), SLOT.multipliedBy(PrimaryElection.IN_ORDER + 1));
    assertThat(timeOfTheLast(0.8).minus(shortest)).isBetween(SLOT.multipliedBy(10), SLOT.multipliedBy(11));
  }

  @Test
  void a_primary_that_reaches_fewer_than_half_of_the_nodes_resigns_and_is_replaced() {
    SwitchedProbes[] probes = probes(5);
    ManualMember[] members = joined(probes);
    probes[0].cutFrom("n4", "n5");
    ManualMember.advance(POLL.multipliedBy(2), members);
    assertThat(isPrimary(members[0])).isTrue();
    assertThat(members[0].driver().health().isHealthy()).as("it reaches three of five").isTrue();
    probes[0].cutFrom("n3", "n4", "n5");
    ManualMember.advance(POLL.multipliedBy(2), members);
    assertThat(isPrimary(members[0])).isFalse();
    assertThat(Arrays.stream(members).filter(PrimaryElectionTest::isPrimary)).hasSize(1);
    assertThat(members[0].driver().health().isHealthy()).isTrue();
    assertThat(members).flatExtracting(ManualMember::refusedSteps).isEmpty();
  }

  @Test
  void a_primary_that_reaches_exactly_half_of_the_nodes_stays_primary_but_reports_that_it_lacks_a_quorum() {
    SwitchedProbes[] probes = probes(4);
    ManualMember[] members = joined(probes);
    probes[0].cutFrom("n3", "n4");
    ManualMember.advance(POLL.multipliedBy(2), members);
    assertThat(isPrimary(members[0])).isTrue();
    assertThat(members[0].driver().health().complaints()).containsExactly(new Complaint(Code.NO_QUORUM,
        "primary without a quorum: reaches 2 of 4 living nodes, itself included, and needs 3; no answer from n3 n4"));
    probes[0].heal();
    ManualMember.advance(POLL.multipliedBy(2), members);
    assertThat(members[0].driver().health().isHealthy()).isTrue();
    assertThat(members[0].listener().events()).doesNotContain("primaryLost n1");
    assertThat(members[0].refusedSteps()).isEmpty();
  }

  @Test
  void a_primary_that_reaches_only_half_of_the_nodes_resigns_as_soon_as_a_reachable_node_has_left() {
    SwitchedProbes[] probes = probes(4);
    ManualMember[] members = joined(probes);
    probes[0].cutFrom("n3", "n4");
    ManualMember.advance(POLL.multipliedBy(2).plus(SLOT), members);
    members[1].driver().leave();
    ManualMember.advanceInSteps(TICK, SLOT, members);
    assertThat(members[0].driver().process().view().size()).isEqualTo(3);
    assertThat(isPrimary(members[0])).isFalse();
  }

  @Test
  void a_primary_that_reaches_only_half_of_the_nodes_resigns_when_a_reachable_node_starts_draining() {
    SwitchedProbes probes = new SwitchedProbes();
    ManualMember n1 = new ManualMember("n1", store, ManualMember.SETTINGS, probes);
    ManualMember n2 = leavesSlowly("n2");
    ManualMember[] members = {n1, n2, new ManualMember("n3", store), new ManualMember("n4", store)};
    ManualMember.join(members);
    probes.cutFrom("n3", "n4");
    ManualMember.advance(POLL.multipliedBy(2), members);
    assertThat(isPrimary(n1)).isTrue();
    n2.driver().leave();
    ManualMember.advance(POLL.multipliedBy(2), members);
    assertThat(n1.driver().process().view().size()).isEqualTo(4);
    assertThat(members).filteredOn(PrimaryElectionTest::isPrimary).hasSize(1).doesNotContain(n1, n2);
  }

  /** Each member probes only a few peers, so it cannot detect at once that it is on the minority side. */
  @Test
  void the_minority_side_of_a_partition_elects_no_primary() {
    SwitchedProbes[] probes = probes(9);
    Arrays.stream(probes).forEach(SwitchedProbes::reportOnlyProbedPeers);
    ManualMember[] members = joined(probes);
    for (ManualMember member : members) {
      member.listener().clear();
    }
    for (int i = 0; i < members.length; i++) {
      probes[i].cutFrom(i < 4 ? new String[] {"n5", "n6", "n7", "n8", "n9"} : new String[] {"n1", "n2", "n3", "n4"});
    }
    ManualMember.advance(TIMEOUT, members);
    assertThat(members[8].listener().events()).filteredOn(event -> event.startsWith("primary")).hasSize(2)
        .startsWith("primaryLost n1").last().asString().matches("primaryElected n[5-9]");
    assertThat(members).flatExtracting(ManualMember::refusedSteps).isEmpty();
    for (SwitchedProbes each : probes) {
      each.heal();
    }
    ManualMember.advance(POLL, members);
    assertThat(members).allMatch(member -> member.driver().health().isHealthy());
  }

  @Test
  void a_candidate_with_too_few_probe_results_probes_all_peers_and_waits_for_their_answers() {
    SwitchedProbes[] probes = probes(12);
    Arrays.stream(probes).forEach(SwitchedProbes::reportOnlyProbedPeers);
    ManualMember[] members = joined(probes);
    Arrays.stream(probes).forEach(SwitchedProbes::holdAnswers);
    members[0].driver().leave();
    ManualMember.advanceInSteps(TICK, SLOT.multipliedBy(6), members);
    assertThat(members).noneMatch(PrimaryElectionTest::isPrimary);
    Arrays.stream(probes).forEach(SwitchedProbes::answerAll);
    ManualMember.advanceInSteps(TICK, SLOT.dividedBy(4), members);
    assertThat(members).filteredOn(PrimaryElectionTest::isPrimary).hasSize(1);
    assertThat(members).flatExtracting(ManualMember::refusedSteps).allMatch(line -> line.contains("primary_exists"));
  }

  @Test
  void a_primary_is_elected_soon_after_the_end_of_a_partition_in_which_no_side_had_a_quorum() {
    SwitchedProbes[] probes = probes(3);
    ManualMember[] members = joined(probes);
    for (SwitchedProbes each : probes) {
      each.cutFrom("n1", "n2", "n3");
    }
    ManualMember.advance(POLL.multipliedBy(3), members);
    assertThat(members).noneMatch(PrimaryElectionTest::isPrimary);
    assertThat(members).allMatch(member -> member.complainsOf(Code.NO_PRIMARY));
    assertThat(members).flatExtracting(ManualMember::refusedSteps).isEmpty();
    for (SwitchedProbes each : probes) {
      each.heal();
    }
    ManualMember.advance(POLL.multipliedBy(2), members);
    assertThat(members).filteredOn(PrimaryElectionTest::isPrimary).hasSize(1);
    assertThat(members).noneMatch(member -> member.complainsOf(Code.NO_PRIMARY));
  }

  @Test
  void a_primary_cut_off_from_the_store_steps_down_when_its_lease_expires() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", link);
    n1.driver().join();
    n1.advance(POLL);
    assertThat(n1.driver().process().believesPrimary()).isTrue();
    link.cut();
    n1.advance(ManualMember.CONFIG.leaseDuration().plus(POLL.multipliedBy(2)));
    assertThat(n1.driver().process().believesPrimary()).isFalse();
    link.heal();
    n1.advance(POLL.multipliedBy(2));
    assertThat(isPrimary(n1)).isTrue();
  }

  @Test
  void a_conflicting_primary_election_is_retried_before_the_next_poll() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember n2 = new ManualMember("n2", link);
    ManualMember.join(n1, n2);
    AtomicInteger conflicts = new AtomicInteger();
    link.onCall(call -> {
      if (call.isWriteOf(KEYS.primary()) && conflicts.getAndIncrement() < 2) {
        StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), transaction.get(KEYS.primary())));
      }
    });
    n1.driver().leave();
    n1.advance(POLL);
    assertThat(timeUntilPrimary(n2)).isLessThan(POLL.dividedBy(2));
    assertThat(conflicts).hasValue(3);
  }

  @Test
  void a_candidate_does_not_wait_for_candidates_that_died_with_the_primary() {
    ManualMember[] members = joined(probes(5));
    ManualMember n4 = members[3];
    // Pause n4 while the others run, so that n4 later reads all their final heartbeats in one poll.
    ManualMember.advance(POLL, members[0], members[1], members[2], members[4]);
    List<Long> times = new ArrayList<>();
    n4.listener().onEvent(event -> {
      if (event.equals("primaryLost n1") || event.equals("primaryElected n4")) {
        times.add(n4.context().clock().getAsLong());
      }
    });
    n4.advance(TIMEOUT.plus(POLL.multipliedBy(2)));
    assertThat(Duration.ofNanos(times.get(1) - times.get(0))).isLessThan(SLOT);
  }

  @Test
  void neither_half_of_an_even_partition_tries_to_elect_a_primary() {
    SwitchedProbes[] probes = probes(5);
    ManualMember[] members = joined(probes);
    for (int i = 1; i < probes.length; i++) {
      probes[i].cutFrom(i < 3 ? new String[] {"n4", "n5"} : new String[] {"n2", "n3"});
    }
    members[0].driver().leave();
    ManualMember.advance(POLL.multipliedBy(4), members);
    assertThat(members).noneMatch(PrimaryElectionTest::isPrimary);
    assertThat(members).flatExtracting(ManualMember::refusedSteps).isEmpty();
  }

  /** Leaving members may already have stopped their probe servers. */
  @Test
  void the_last_active_member_is_elected_even_if_leaving_members_are_unreachable() {
    SwitchedProbes probes = new SwitchedProbes();
    ManualMember n1 = leavesSlowly("n1");
    ManualMember n2 = leavesSlowly("n2");
    ManualMember n3 = leavesSlowly("n3");
    ManualMember n4 = new ManualMember("n4", store, ManualMember.SETTINGS, probes);
    ManualMember.join(n1, n2, n3, n4);
    n2.driver().leave();
    n3.driver().leave();
    ManualMember.advance(POLL, n1, n2, n3, n4);
    probes.cutFrom("n1", "n2", "n3");
    n1.driver().leave();
    ManualMember.advance(POLL, n1, n2, n3, n4);
    assertThat(n4.driver().process().view().size()).isEqualTo(4);
    assertThat(isPrimary(n4)).isTrue();
  }

  private ManualMember leavesSlowly(String id) {
    return new ManualMember(id, store, ManualMember.SETTINGS, PeerProbes.NONE, CompletableFuture::new);
  }

  @Test
  void the_primary_keeps_its_role_when_many_nodes_join_before_it_has_probed_them() {
    SwitchedProbes[] probes = probes(6);
    Arrays.stream(probes).forEach(SwitchedProbes::reportOnlyProbedPeers);
    ManualMember[] two = joined(probes[0], probes[1]);
    ManualMember n2 = two[1];
    two[0].driver().leave();
    ManualMember.advance(POLL.plus(SLOT), two);
    assertThat(isPrimary(n2)).isTrue();
    ManualMember[] more = IntStream.range(2, probes.length)
        .mapToObj(i -> new ManualMember("n" + (i + 1), store, ManualMember.SETTINGS, probes[i]))
        .toArray(ManualMember[]::new);
    for (ManualMember member : more) {
      member.driver().join();
    }
    ManualMember.advanceInSteps(TICK, SLOT, more);
    ManualMember.advanceInSteps(TICK, POLL, n2);
    assertThat(n2.driver().process().view().size()).isEqualTo(probes.length - 1);
    assertThat(n2.listener().events()).doesNotContain("primaryLost n2");
  }

  @Test
  void a_conflicting_resignation_after_quorum_loss_is_retried_before_the_next_poll() {
    HookedLink link = new HookedLink(store);
    SwitchedProbes probes = new SwitchedProbes();
    ManualMember n1 = new ManualMember("n1", link, ManualMember.SETTINGS, probes);
    ManualMember.join(n1, new ManualMember("n2", store), new ManualMember("n3", store));
    n1.advance(POLL);
    AtomicInteger conflicts = new AtomicInteger();
    AtomicLong first = new AtomicLong();
    link.onCall(call -> {
      if (call.isWriteOf(KEYS.primary()) && conflicts.getAndIncrement() < 2) {
        first.compareAndSet(0, n1.context().clock().getAsLong());
        StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), transaction.get(KEYS.primary())));
      }
    });
    probes.cutFrom("n2", "n3");
    ManualMember.timeUntil(() -> !isPrimary(n1), TICK, n1);
    assertThat(conflicts).hasValue(3);
    assertThat(Duration.ofNanos(n1.context().clock().getAsLong() - first.get())).isLessThan(POLL.dividedBy(2));
  }

  @Test
  void a_candidate_without_a_quorum_is_elected_within_one_election_slot_after_the_unreachable_peers_leave() {
    SwitchedProbes[] probes = probes(4);
    ManualMember[] members = joined(probes);
    probes[1].cutFrom("n3", "n4");
    members[0].driver().leave();
    ManualMember.advance(POLL.multipliedBy(2).plus(SLOT), members[0], members[1]);
    for (ManualMember peer : List.of(members[2], members[3])) {
      assertThat(isPrimary(members[1])).isFalse();
      peer.driver().leave();
      peer.advance(Duration.ofMillis(1));
    }
    assertThat(timeUntilPrimary(members[1])).isLessThanOrEqualTo(SLOT);
  }

  /** Leaving members answer probes and are in the view, but do not count towards the quorum. */
  @Test
  void a_candidate_is_refused_and_retries_at_each_poll_if_its_majority_depends_on_leaving_members() {
    SwitchedProbes probes = new SwitchedProbes();
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember n2 = leavesSlowly("n2");
    ManualMember n3 = leavesSlowly("n3");
    ManualMember n4 = new ManualMember("n4", store, ManualMember.SETTINGS, probes);
    ManualMember.join(n1, n2, n3, n4, new ManualMember("n5", store), new ManualMember("n6", store));
    probes.cutFrom("n5", "n6");
    for (ManualMember member : List.of(n1, n2, n3)) {
      member.driver().leave();
    }
    ManualMember.advance(POLL.multipliedBy(4), n1, n2, n3, n4);
    assertThat(n4.driver().process().view().size()).isEqualTo(5);
    assertThat(n4.refusedSteps()).hasSizeBetween(3, 5).containsOnly("ElectPrimary no_quorum 0");
  }

  @Test
  void a_candidate_awaiting_probe_answers_checks_for_them_frequently_at_first_and_then_backs_off() {
    SwitchedProbes[] probes = probes(12);
    Arrays.stream(probes).forEach(SwitchedProbes::reportOnlyProbedPeers);
    ManualMember[] members = joined(probes);
    probes[1].holdAnswers();
    probes[1].cutFrom("n3", "n4");
    members[0].driver().leave();
    members[0].advance(POLL);
    int before = members[1].runs();
    ManualMember.advance(POLL.multipliedBy(2), members[1]);
    assertThat(members[1].runs() - before).as("several in a slot").isGreaterThan(100);
    before = members[1].runs();
    ManualMember.advance(POLL, members[1]);
    assertThat(members[1].runs() - before).isLessThan(30);
  }

  @Test
  void a_candidate_backs_off_immediately_if_most_peers_are_known_to_be_unreachable() {
    SwitchedProbes[] probes = probes(12);
    Arrays.stream(probes).forEach(SwitchedProbes::reportOnlyProbedPeers);
    ManualMember[] members = joined(probes);
    probes[1].cutFrom("n3", "n4", "n5", "n6", "n7", "n8", "n9", "n10", "n11", "n12");
    members[0].driver().leave();
    members[0].advance(POLL);
    int before = members[1].runs();
    ManualMember.advance(POLL, members[1]);
    assertThat(isPrimary(members[1])).isFalse();
    assertThat(members[1].runs() - before).isLessThan(30);
  }

  /** The member can campaign out of turn, because only a few members detect the primary's failure simultaneously. */
  @Test
  void a_member_that_detects_a_silent_primary_campaigns_immediately() {
    for (int finder = 1; finder < 4; finder++) {
      MemoryStore own = new MemoryStore();
      ManualMember[] members =
          IntStream.range(1, 5).mapToObj(i -> new ManualMember("n" + i, own)).toArray(ManualMember[]::new);
      ManualMember.join(members);
      ManualMember.advance(POLL, members);
      ManualMember first = members[finder];
      ManualMember[] others = IntStream.of(1, 2, 3).filter(i -> members[i] != first).mapToObj(i -> members[i])
          .toArray(ManualMember[]::new);
      // The other members see n1's last heartbeat slightly later than the member under test.
      ManualMember.advance(POLL, members[0]);
      ManualMember.timeUntil(() -> first.listener().events().contains("suspected n1"), TICK,
          Stream.concat(Stream.of(first), Arrays.stream(others)).toArray(ManualMember[]::new));
      assertThat(isPrimary(first)).as("n%d", finder + 1).isTrue();
    }
  }

  @Test
  void a_candidate_backs_off_if_its_attempts_to_replace_a_silent_primary_keep_conflicting() {
    HookedLink link = new HookedLink(store);
    ManualMember n2 = new ManualMember("n2", link);
    ManualMember.join(new ManualMember("n1", store), n2);
    AtomicInteger conflicts = new AtomicInteger();
    link.onCall(call -> {
      if (call.isWriteOf(KEYS.primary())) {
        conflicts.incrementAndGet();
        StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), transaction.get(KEYS.primary())));
      }
    });
    ManualMember.timeUntil(() -> conflicts.get() > 0, TICK, n2);
    conflicts.set(0);
    n2.advance(POLL);
    assertThat(conflicts.get()).as("exponential backoff").isBetween(1, 20);
    link.onCall(call -> {});
    assertThat(timeUntilPrimary(n2)).isLessThanOrEqualTo(POLL);
  }
}
