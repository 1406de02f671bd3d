package dev.rollcall.runtime.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.runtime.HookedLink;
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

/** Which member becomes primary and how soon, and when a primary resigns. */
class PrimaryElectionTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration SLOT = ManualMember.SETTINGS.electionSlot();
  private static final Duration GRAIN = SLOT.dividedBy(20);
  private static final Duration TIMEOUT = ManualMember.CONFIG.failureTimeout();

  private final MemoryStore store = new MemoryStore();

  /** Members n1, n2 and so on with these links; the first is primary. */
  private ManualMember[] joined(SwitchedProbes... links) {
    ManualMember[] members = new ManualMember[links.length];
    for (int i = 0; i < links.length; i++) {
      members[i] = new ManualMember("n" + (i + 1), store, ManualMember.SETTINGS, links[i]);
    }
    ManualMember.join(members);
    ManualMember.pass(POLL, members);
    assertThat(isPrimary(members[0])).isTrue();
    return members;
  }

  private static SwitchedProbes[] links(int count) {
    return Stream.generate(SwitchedProbes::new).limit(count).toArray(SwitchedProbes[]::new);
  }

  private static boolean isPrimary(ManualMember member) {
    return member.driver().process().isPrimary(member.context().reading());
  }

  private static Duration timeUntilPrimary(ManualMember member) {
    return ManualMember.timeUntil(() -> isPrimary(member), GRAIN, member);
  }

  /** The time until this one of three is primary by itself, after so many primaries have left one after another. */
  private static Duration timeToSucceed(int candidate, int left) {
    List<ManualMember> members = new ArrayList<>(List.of(new PrimaryElectionTest().joined(links(3 + left))));
    for (int i = 0; i < left; i++) {
      ManualMember.pass(POLL, members.toArray(ManualMember[]::new));
      ManualMember primary = members.stream().filter(PrimaryElectionTest::isPrimary).findFirst().orElseThrow();
      members.remove(primary);
      primary.driver().leave();
      primary.pass(POLL);
      assertThat(primary.driver().state()).isEqualTo(NodeState.LEFT);
    }
    return timeUntilPrimary(members.get(candidate));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void when_a_primary_leaves_then_each_candidate_waits_a_slot_for_each_one_before_it(int left) {
    List<Duration> times =
        Stream.of(0, 1, 2).map(candidate -> timeToSucceed(candidate, left)).sorted().toList();
    for (int before = 0; before < times.size(); before++) {
      assertThat(times.get(before)).as("times %s", times)
          .isBetween(SLOT.multipliedBy(before), SLOT.multipliedBy(before).plus(SLOT.dividedBy(2)).plus(GRAIN));
    }
  }

  @Test
  void when_a_primary_resigns_then_members_that_are_not_next_read_once_it_has_a_successor() {
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember n3 = new ManualMember("n3", store);
    ManualMember.join(n1, n2, n3);
    Duration step = SLOT.dividedBy(8);
    n1.driver().resign();
    ManualMember.passInSteps(step, step, n1, n2, n3);
    assertThat(isPrimary(n3)).isTrue();
    assertThat(n2.listener().events()).doesNotContain("primaryLost n1");
    n2.pass(SLOT.dividedBy(4));
    assertThat(n2.listener().events()).endsWith("primaryLost n1", "primaryElected n3");
  }

  @Test
  void when_dead_members_were_failed_and_come_back_at_once_then_the_primary_stays() {
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember.join(n1, new ManualMember("n2", store), new ManualMember("n3", store));
    ManualMember.timeUntil(() -> n1.driver().process().view().size() == 1, GRAIN, n1);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember n3 = new ManualMember("n3", store);
    n2.driver().join();
    n3.driver().join();
    ManualMember.passInSteps(GRAIN, POLL.dividedBy(2), n2, n3);
    assertThat(List.of(n2.driver().state(), n3.driver().state())).containsOnly(NodeState.ACTIVE);
    n1.pass(GRAIN);
    assertThat(n1.driver().process().view().size()).isEqualTo(3);
    assertThat(n1.driver().health().complainsOf(Code.NO_QUORUM)).isFalse();
    assertThat(isPrimary(n1)).isTrue();
    assertThat(n1.driver().process().primaryTerm()).isEqualTo(1);
  }

  /** The time until the last of 201 is elected, if chance draws this number. */
  private static Duration timeOfTheLast(double random) {
    MemoryStore store = new MemoryStore();
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.requireFormat();
      for (int i = 100; i < 300; i++) {
        registry.putRecord(NodeId.of("n" + i), new NodeRecord(NodeState.ACTIVE, registry.nextIncarnation(), ""));
      }
      registry.installView();
    });
    ManualMember last = new ManualMember("z", store);
    last.draws(random);
    last.driver().join();
    return timeUntilPrimary(last);
  }

  @Test
  void when_hundreds_are_before_a_candidate_then_it_waits_a_short_random_time() {
    Duration shortest = timeOfTheLast(0);
    assertThat(shortest).isBetween(
        SLOT.multipliedBy(PrimaryElection.IN_ORDER), SLOT.multipliedBy(PrimaryElection.IN_ORDER + 1));
    assertThat(timeOfTheLast(0.8).minus(shortest)).isBetween(SLOT.multipliedBy(10), SLOT.multipliedBy(11));
  }

  @Test
  void when_a_primary_reaches_less_than_half_then_it_resigns_and_the_others_elect_one() {
    SwitchedProbes[] links = links(5);
    ManualMember[] members = joined(links);
    links[0].cutFrom("n4", "n5");
    ManualMember.pass(POLL.multipliedBy(2), members);
    assertThat(isPrimary(members[0])).isTrue();
    assertThat(members[0].driver().health().isHealthy()).as("it reaches three of five").isTrue();
    links[0].cutFrom("n3", "n4", "n5");
    ManualMember.pass(POLL.multipliedBy(2), members);
    assertThat(isPrimary(members[0])).isFalse();
    assertThat(Arrays.stream(members).filter(PrimaryElectionTest::isPrimary)).hasSize(1);
    assertThat(members[0].driver().health().isHealthy()).isTrue();
    assertThat(members).flatExtracting(ManualMember::triedInVain).isEmpty();
  }

  @Test
  void when_a_primary_reaches_half_then_it_stays_and_complains_until_it_reaches_more() {
    SwitchedProbes[] links = links(4);
    ManualMember[] members = joined(links);
    links[0].cutFrom("n3", "n4");
    ManualMember.pass(POLL.multipliedBy(2), members);
    assertThat(isPrimary(members[0])).isTrue();
    assertThat(members[0].driver().health().complaints()).containsExactly(new Complaint(Code.NO_QUORUM,
        "primary without a quorum: reaches 2 of 4 living nodes, itself included, and needs 3; no answer from n3 n4"));
    links[0].heal();
    ManualMember.pass(POLL.multipliedBy(2), members);
    assertThat(members[0].driver().health().isHealthy()).isTrue();
    assertThat(members[0].listener().events()).doesNotContain("primaryLost n1");
    assertThat(members[0].triedInVain()).isEmpty();
  }

  @Test
  void when_a_primary_of_half_loses_one_more_then_it_resigns_at_once() {
    SwitchedProbes[] links = links(4);
    ManualMember[] members = joined(links);
    links[0].cutFrom("n3", "n4");
    ManualMember.pass(POLL.multipliedBy(2).plus(SLOT), members);
    members[1].driver().leave();
    ManualMember.passInSteps(GRAIN, SLOT, members);
    assertThat(members[0].driver().process().view().size()).isEqualTo(3);
    assertThat(isPrimary(members[0])).isFalse();
  }

  @Test
  void when_one_of_the_half_of_a_primary_begins_to_leave_then_it_resigns_though_the_view_stays() {
    SwitchedProbes links = new SwitchedProbes();
    ManualMember n1 = new ManualMember("n1", store, ManualMember.SETTINGS, links);
    ManualMember n2 = leavesSlowly("n2");
    ManualMember[] members = {n1, n2, new ManualMember("n3", store), new ManualMember("n4", store)};
    ManualMember.join(members);
    links.cutFrom("n3", "n4");
    ManualMember.pass(POLL.multipliedBy(2), members);
    assertThat(isPrimary(n1)).isTrue();
    n2.driver().leave();
    ManualMember.pass(POLL.multipliedBy(2), members);
    assertThat(n1.driver().process().view().size()).isEqualTo(4);
    assertThat(members).filteredOn(PrimaryElectionTest::isPrimary).hasSize(1).doesNotContain(n1, n2);
  }

  /** Each member probes only a few of the others, so at first a side does not know how small it is. */
  @Test
  void when_the_network_splits_then_the_smaller_side_elects_none_of_its_members() {
    SwitchedProbes[] links = links(9);
    Arrays.stream(links).forEach(SwitchedProbes::knowOnlyTheProbed);
    ManualMember[] members = joined(links);
    for (ManualMember member : members) {
      member.listener().clear();
    }
    for (int i = 0; i < members.length; i++) {
      links[i].cutFrom(i < 4 ? new String[] {"n5", "n6", "n7", "n8", "n9"} : new String[] {"n1", "n2", "n3", "n4"});
    }
    ManualMember.pass(TIMEOUT, members);
    assertThat(members[8].listener().events()).filteredOn(event -> event.startsWith("primary")).hasSize(2)
        .startsWith("primaryLost n1").last().asString().matches("primaryElected n[5-9]");
    assertThat(members).flatExtracting(ManualMember::triedInVain).isEmpty();
    for (SwitchedProbes each : links) {
      each.heal();
    }
    ManualMember.pass(POLL, members);
    assertThat(members).allMatch(member -> member.driver().health().isHealthy());
  }

  @Test
  void when_a_candidate_does_not_know_enough_peers_then_it_probes_all_and_waits_for_their_answers() {
    SwitchedProbes[] links = links(12);
    Arrays.stream(links).forEach(SwitchedProbes::knowOnlyTheProbed);
    ManualMember[] members = joined(links);
    Arrays.stream(links).forEach(SwitchedProbes::holdAnswers);
    members[0].driver().leave();
    ManualMember.passInSteps(GRAIN, SLOT.multipliedBy(6), members);
    assertThat(members).noneMatch(PrimaryElectionTest::isPrimary);
    Arrays.stream(links).forEach(SwitchedProbes::answerAll);
    ManualMember.passInSteps(GRAIN, SLOT.dividedBy(4), members);
    assertThat(members).filteredOn(PrimaryElectionTest::isPrimary).hasSize(1);
    assertThat(members).flatExtracting(ManualMember::triedInVain).allMatch(line -> line.contains("primary_exists"));
  }

  @Test
  void when_no_side_has_a_quorum_then_one_is_elected_soon_after_the_network_is_whole_again() {
    SwitchedProbes[] links = links(3);
    ManualMember[] members = joined(links);
    for (SwitchedProbes each : links) {
      each.cutFrom("n1", "n2", "n3");
    }
    ManualMember.pass(POLL.multipliedBy(3), members);
    assertThat(members).noneMatch(PrimaryElectionTest::isPrimary);
    assertThat(members).allMatch(member -> member.complainsOf(Code.NO_PRIMARY));
    assertThat(members).flatExtracting(ManualMember::triedInVain).isEmpty();
    for (SwitchedProbes each : links) {
      each.heal();
    }
    ManualMember.pass(POLL.multipliedBy(2), members);
    assertThat(members).filteredOn(PrimaryElectionTest::isPrimary).hasSize(1);
    assertThat(members).noneMatch(member -> member.complainsOf(Code.NO_PRIMARY));
  }

  @Test
  void when_a_primary_loses_the_store_then_it_resigns_by_itself_at_the_end_of_its_lease() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", way);
    n1.driver().join();
    n1.pass(POLL);
    assertThat(n1.driver().process().believesPrimary()).isTrue();
    way.cut();
    n1.pass(ManualMember.CONFIG.leaseDuration().plus(POLL.multipliedBy(2)));
    assertThat(n1.driver().process().believesPrimary()).isFalse();
    way.heal();
    n1.pass(POLL.multipliedBy(2));
    assertThat(isPrimary(n1)).isTrue();
  }

  @Test
  void when_an_election_conflicts_with_another_step_then_it_is_tried_again_before_the_next_poll() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember n2 = new ManualMember("n2", way);
    ManualMember.join(n1, n2);
    AtomicInteger conflicts = new AtomicInteger();
    way.onCall(call -> {
      if (call.isWriteOf(KEYS.primary()) && conflicts.getAndIncrement() < 2) {
        StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), transaction.get(KEYS.primary())));
      }
    });
    n1.driver().leave();
    n1.pass(POLL);
    assertThat(timeUntilPrimary(n2)).isLessThan(POLL.dividedBy(2));
    assertThat(conflicts).hasValue(3);
  }

  @Test
  void when_others_died_with_the_primary_then_a_candidate_does_not_wait_for_them() {
    ManualMember[] members = joined(links(5));
    ManualMember n4 = members[3];
    // It sees their last heartbeats together.
    ManualMember.pass(POLL, members[0], members[1], members[2], members[4]);
    List<Long> times = new ArrayList<>();
    n4.listener().onEvent(event -> {
      if (event.equals("primaryLost n1") || event.equals("primaryElected n4")) {
        times.add(n4.context().clock().getAsLong());
      }
    });
    n4.pass(TIMEOUT.plus(POLL.multipliedBy(2)));
    assertThat(Duration.ofNanos(times.get(1) - times.get(0))).isLessThan(SLOT);
  }

  @Test
  void when_the_network_splits_in_halves_then_neither_tries_to_elect_one() {
    SwitchedProbes[] links = links(5);
    ManualMember[] members = joined(links);
    for (int i = 1; i < links.length; i++) {
      links[i].cutFrom(i < 3 ? new String[] {"n4", "n5"} : new String[] {"n2", "n3"});
    }
    members[0].driver().leave();
    ManualMember.pass(POLL.multipliedBy(4), members);
    assertThat(members).noneMatch(PrimaryElectionTest::isPrimary);
    assertThat(members).flatExtracting(ManualMember::triedInVain).isEmpty();
  }

  /** They may have stopped their servers. */
  @Test
  void when_members_that_leave_do_not_answer_then_the_last_one_is_still_elected() {
    SwitchedProbes links = new SwitchedProbes();
    ManualMember n1 = leavesSlowly("n1");
    ManualMember n2 = leavesSlowly("n2");
    ManualMember n3 = leavesSlowly("n3");
    ManualMember n4 = new ManualMember("n4", store, ManualMember.SETTINGS, links);
    ManualMember.join(n1, n2, n3, n4);
    n2.driver().leave();
    n3.driver().leave();
    ManualMember.pass(POLL, n1, n2, n3, n4);
    links.cutFrom("n1", "n2", "n3");
    n1.driver().leave();
    ManualMember.pass(POLL, n1, n2, n3, n4);
    assertThat(n4.driver().process().view().size()).isEqualTo(4);
    assertThat(isPrimary(n4)).isTrue();
  }

  private ManualMember leavesSlowly(String id) {
    return new ManualMember(id, store, ManualMember.SETTINGS, PeerProbes.NONE, CompletableFuture::new);
  }

  @Test
  void when_many_join_at_once_then_the_primary_stays_though_it_has_not_yet_probed_them() {
    SwitchedProbes[] links = links(6);
    Arrays.stream(links).forEach(SwitchedProbes::knowOnlyTheProbed);
    ManualMember[] two = joined(links[0], links[1]);
    ManualMember n2 = two[1];
    two[0].driver().leave();
    ManualMember.pass(POLL.plus(SLOT), two);
    assertThat(isPrimary(n2)).isTrue();
    ManualMember[] more = IntStream.range(2, links.length)
        .mapToObj(i -> new ManualMember("n" + (i + 1), store, ManualMember.SETTINGS, links[i]))
        .toArray(ManualMember[]::new);
    for (ManualMember member : more) {
      member.driver().join();
    }
    ManualMember.passInSteps(GRAIN, SLOT, more);
    ManualMember.passInSteps(GRAIN, POLL, n2);
    assertThat(n2.driver().process().view().size()).isEqualTo(links.length - 1);
    assertThat(n2.listener().events()).doesNotContain("primaryLost n2");
  }

  @Test
  void when_a_resignation_conflicts_with_another_step_then_it_is_tried_again_before_the_next_poll() {
    HookedLink way = new HookedLink(store);
    SwitchedProbes links = new SwitchedProbes();
    ManualMember n1 = new ManualMember("n1", way, ManualMember.SETTINGS, links);
    ManualMember.join(n1, new ManualMember("n2", store), new ManualMember("n3", store));
    n1.pass(POLL);
    AtomicInteger conflicts = new AtomicInteger();
    AtomicLong first = new AtomicLong();
    way.onCall(call -> {
      if (call.isWriteOf(KEYS.primary()) && conflicts.getAndIncrement() < 2) {
        first.compareAndSet(0, n1.context().clock().getAsLong());
        StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), transaction.get(KEYS.primary())));
      }
    });
    links.cutFrom("n2", "n3");
    ManualMember.timeUntil(() -> !isPrimary(n1), GRAIN, n1);
    assertThat(conflicts).hasValue(3);
    assertThat(Duration.ofNanos(n1.context().clock().getAsLong() - first.get())).isLessThan(POLL.dividedBy(2));
  }

  @Test
  void when_a_peer_that_does_not_answer_leaves_then_a_candidate_for_which_it_counted_is_elected_within_a_slot() {
    SwitchedProbes[] links = links(4);
    ManualMember[] members = joined(links);
    links[1].cutFrom("n3", "n4");
    members[0].driver().leave();
    ManualMember.pass(POLL.multipliedBy(2).plus(SLOT), members[0], members[1]);
    for (ManualMember peer : List.of(members[2], members[3])) {
      assertThat(isPrimary(members[1])).isFalse();
      peer.driver().leave();
      peer.pass(Duration.ofMillis(1));
    }
    assertThat(timeUntilPrimary(members[1])).isLessThanOrEqualTo(SLOT);
  }

  /** They still answer, and are in the view, but do not count. */
  @Test
  void when_a_candidate_reaches_most_members_only_with_those_that_leave_then_it_tries_once_a_poll() {
    SwitchedProbes links = new SwitchedProbes();
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember n2 = leavesSlowly("n2");
    ManualMember n3 = leavesSlowly("n3");
    ManualMember n4 = new ManualMember("n4", store, ManualMember.SETTINGS, links);
    ManualMember.join(n1, n2, n3, n4, new ManualMember("n5", store), new ManualMember("n6", store));
    links.cutFrom("n5", "n6");
    for (ManualMember member : List.of(n1, n2, n3)) {
      member.driver().leave();
    }
    ManualMember.pass(POLL.multipliedBy(4), n1, n2, n3, n4);
    assertThat(n4.driver().process().view().size()).isEqualTo(5);
    assertThat(n4.triedInVain()).hasSizeBetween(3, 5).containsOnly("ElectPrimary no_quorum 0");
  }

  @Test
  void when_a_candidate_gets_no_answers_then_it_looks_for_them_for_a_poll_interval_and_then_rests() {
    SwitchedProbes[] links = links(12);
    Arrays.stream(links).forEach(SwitchedProbes::knowOnlyTheProbed);
    ManualMember[] members = joined(links);
    links[1].holdAnswers();
    links[1].cutFrom("n3", "n4");
    members[0].driver().leave();
    members[0].pass(POLL);
    int before = members[1].runs();
    ManualMember.pass(POLL.multipliedBy(2), members[1]);
    assertThat(members[1].runs() - before).as("several in a slot").isGreaterThan(100);
    before = members[1].runs();
    ManualMember.pass(POLL, members[1]);
    assertThat(members[1].runs() - before).isLessThan(30);
  }

  @Test
  void when_a_candidate_knows_that_most_peers_do_not_answer_then_it_rests_at_once() {
    SwitchedProbes[] links = links(12);
    Arrays.stream(links).forEach(SwitchedProbes::knowOnlyTheProbed);
    ManualMember[] members = joined(links);
    links[1].cutFrom("n3", "n4", "n5", "n6", "n7", "n8", "n9", "n10", "n11", "n12");
    members[0].driver().leave();
    members[0].pass(POLL);
    int before = members[1].runs();
    ManualMember.pass(POLL, members[1]);
    assertThat(isPrimary(members[1])).isFalse();
    assertThat(members[1].runs() - before).isLessThan(30);
  }

  /** It does not wait for its turn, because few others found that, too. */
  @Test
  void when_a_member_finds_the_primary_silent_then_it_stands_at_once() {
    for (int finder = 1; finder < 4; finder++) {
      MemoryStore own = new MemoryStore();
      ManualMember[] members =
          IntStream.range(1, 5).mapToObj(i -> new ManualMember("n" + i, own)).toArray(ManualMember[]::new);
      ManualMember.join(members);
      ManualMember.pass(POLL, members);
      ManualMember first = members[finder];
      ManualMember[] others = IntStream.of(1, 2, 3).filter(i -> members[i] != first).mapToObj(i -> members[i])
          .toArray(ManualMember[]::new);
      // The others see the last heartbeat of n1 a little later.
      ManualMember.pass(POLL, members[0]);
      ManualMember.timeUntil(() -> first.listener().events().contains("suspected n1"), GRAIN,
          Stream.concat(Stream.of(first), Arrays.stream(others)).toArray(ManualMember[]::new));
      assertThat(isPrimary(first)).as("n%d", finder + 1).isTrue();
    }
  }

  @Test
  void when_an_election_over_a_silent_primary_conflicts_again_and_again_then_the_candidate_pauses_between_its_tries() {
    HookedLink way = new HookedLink(store);
    ManualMember n2 = new ManualMember("n2", way);
    ManualMember.join(new ManualMember("n1", store), n2);
    AtomicInteger conflicts = new AtomicInteger();
    way.onCall(call -> {
      if (call.isWriteOf(KEYS.primary())) {
        conflicts.incrementAndGet();
        StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), transaction.get(KEYS.primary())));
      }
    });
    ManualMember.timeUntil(() -> conflicts.get() > 0, GRAIN, n2);
    conflicts.set(0);
    n2.pass(POLL);
    assertThat(conflicts.get()).as("a few in a slot").isBetween(1, 5 * (int) POLL.dividedBy(SLOT));
    way.onCall(call -> {});
    assertThat(timeUntilPrimary(n2)).isLessThanOrEqualTo(SLOT);
  }
}
