package dev.rollcall.runtime.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.memory.ScriptedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** How a primary gives up the office because it was asked to, and stays a member. */
class ResignationTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration SLOT = ManualMember.SETTINGS.electionSlot();
  private static final Duration GRAIN = SLOT.dividedBy(20);

  private final MemoryStore store = new MemoryStore();

  /** Members n1, n2 and so on; the first is primary. */
  private ManualMember[] joined(int count) {
    ManualMember[] members = IntStream.rangeClosed(1, count).mapToObj(i -> new ManualMember("n" + i, store))
        .toArray(ManualMember[]::new);
    ManualMember.join(members);
    ManualMember.pass(POLL, members);
    assertThat(isPrimary(members[0])).isTrue();
    return members;
  }

  private static boolean isPrimary(ManualMember member) {
    return member.driver().process().isPrimary(member.context().reading());
  }

  private static Duration timeUntilPrimary(ManualMember member) {
    return ManualMember.timeUntil(() -> isPrimary(member), GRAIN, member);
  }

  private static boolean isToldOfLossFirst(ManualMember member, CompletableFuture<Void> resigned) {
    String lost = "primaryLost " + member.context().self();
    List<String> before = new ArrayList<>();
    resigned.thenRun(() -> before.addAll(member.listener().events()));
    member.pass(GRAIN);
    return before.contains(lost);
  }

  @Test
  void when_a_primary_resigns_then_another_takes_the_office_and_it_does_not_stand_again_for_a_lease() {
    ManualMember[] members = joined(3);
    ManualMember n1 = members[0];
    CompletableFuture<Void> resigned = n1.driver().resign();
    assertThat(resigned).isNotDone();
    assertThat(isToldOfLossFirst(n1, resigned)).isTrue();
    assertThat(n1.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(n1.driver().process().lease().isLive(n1.context().reading())).isTrue();
    ManualMember.passInSteps(GRAIN, SLOT.multipliedBy(3), members);
    assertThat(members).filteredOn(ResignationTest::isPrimary).hasSize(1).doesNotContain(n1);
    for (int i = 1; i < 3; i++) {
      members[i].driver().leave();
      // A primary that leaves waits for a successor for a slot.
      ManualMember.passInSteps(GRAIN, SLOT.multipliedBy(2), members);
    }
    assertThat(n1.driver().process().view().size()).isEqualTo(1);
    Duration lease = ManualMember.CONFIG.leaseDuration();
    assertThat(timeUntilPrimary(n1).plus(SLOT.multipliedBy(7)))
        .isBetween(lease.minus(GRAIN), lease.plus(SLOT).plus(GRAIN));
    assertThat(members).flatExtracting(ManualMember::triedInVain).isEmpty();
  }

  @Test
  void when_a_lone_primary_resigns_then_it_takes_the_office_again_after_a_lease() {
    ManualMember n1 = joined(1)[0];
    assertThat(isToldOfLossFirst(n1, n1.driver().resign())).isTrue();
    assertThat(timeUntilPrimary(n1)).isBetween(
        ManualMember.CONFIG.leaseDuration().minus(GRAIN), ManualMember.CONFIG.leaseDuration().plus(SLOT));
    assertThat(n1.driver().process().primaryTerm()).isEqualTo(2);
    assertThat(n1.driver().resign()).as("and again").isNotDone();
    n1.pass(GRAIN);
    assertThat(isPrimary(n1)).isFalse();
  }

  @Test
  void when_a_member_that_is_not_primary_resigns_then_that_is_complete_at_once_and_it_still_stands() {
    ManualMember[] members = joined(2);
    assertThat(members[1].driver().resign()).isCompleted();
    assertThat(new ManualMember("n3", store).driver().resign()).as("before it has joined").isCompleted();
    members[0].driver().leave();
    members[0].pass(GRAIN);
    assertThat(timeUntilPrimary(members[1])).isLessThanOrEqualTo(SLOT);
    assertThat(members[1].triedInVain()).isEmpty();
  }

  @Test
  void when_a_primary_is_asked_twice_to_resign_then_it_resigns_once_and_both_are_answered() {
    ManualMember[] members = joined(2);
    CompletableFuture<Void> first = members[0].driver().resign();
    CompletableFuture<Void> second = members[0].driver().resign();
    members[0].pass(GRAIN);
    assertThat(List.of(first, second)).allMatch(CompletableFuture::isDone);
    assertThat(members[0].measured()).containsOnlyOnce("PrimaryResign performed 0");
  }

  @Test
  void when_a_primary_is_asked_to_resign_while_the_store_is_away_then_it_does_so_once_it_is_back() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", way);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    way.cut();
    CompletableFuture<Void> resigned = n1.driver().resign();
    ManualMember.pass(POLL.dividedBy(2), n1, n2);
    assertThat(resigned).isNotDone();
    assertThat(isPrimary(n1)).as("its lease goes on").isTrue();
    assertThat(n1.measured()).filteredOn(line -> line.startsWith("PrimaryResign")).as("heartbeats ask for the store")
        .hasSize(1);
    way.heal();
    ManualMember.pass(ManualMember.CONFIG.longestBackoff().plus(SLOT.multipliedBy(2)), n1, n2);
    assertThat(resigned).isCompleted();
    assertThat(isPrimary(n2)).isTrue();
  }

  @Test
  void when_the_lease_of_a_primary_ends_before_it_could_resign_then_that_is_complete_and_it_does_not_stand_for_a_lease() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", way);
    ManualMember.join(n1);
    way.cut();
    CompletableFuture<Void> resigned = n1.driver().resign();
    Duration lease = ManualMember.CONFIG.leaseDuration();
    ManualMember.timeUntil(resigned::isDone, GRAIN, n1);
    assertThat(resigned).isCompleted();
    assertThat(n1.listener().events()).contains("leaseLost", "primaryLost n1");
    way.heal();
    assertThat(timeUntilPrimary(n1)).isBetween(lease.minus(GRAIN), lease.plus(SLOT));
  }

  @Test
  void when_a_primary_is_closed_before_it_could_resign_then_the_request_is_cancelled() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", way);
    ManualMember.join(n1);
    way.cut();
    CompletableFuture<Void> resigned = n1.driver().resign();
    n1.pass(GRAIN);
    n1.driver().close();
    assertThatThrownBy(() -> resigned.getNow(null)).isInstanceOf(CancellationException.class)
        .hasStackTraceContaining("CancellationException: n1 was closed");
  }

  static Stream<Fault> unknownOutcomes() {
    return Stream.of(Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED);
  }

  @ParameterizedTest
  @MethodSource("unknownOutcomes")
  void when_a_primary_does_not_know_whether_it_resigned_then_it_claims_nothing_and_finds_out(Fault fault) {
    AtomicReference<Fault> next = new AtomicReference<>(Fault.NONE);
    ManualMember n1 = new ManualMember("n1", new ScriptedStore(store, transaction -> next.getAndSet(Fault.NONE)));
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    ManualMember.pass(POLL.multipliedBy(2).plus(GRAIN), n1, n2);
    next.set(fault);
    CompletableFuture<Void> resigned = n1.driver().resign();
    n1.driver().run();
    assertThat(n1.measured()).last().isEqualTo("PrimaryResign unknown 0");
    assertThat(isPrimary(n1)).isFalse();
    assertThat(resigned).isNotDone();
    assertThat(isToldOfLossFirst(n1, resigned)).isTrue();
    ManualMember.pass(SLOT.multipliedBy(2), n1, n2);
    assertThat(isPrimary(n2)).isTrue();
  }

  @Test
  void when_a_request_to_resign_conflicts_with_another_step_then_it_is_tried_again_before_the_next_poll() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", way);
    ManualMember.join(n1);
    AtomicInteger conflicts = new AtomicInteger();
    way.onCall(call -> {
      if (call.isWriteOf(KEYS.primary()) && conflicts.getAndIncrement() < 2) {
        StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), transaction.get(KEYS.primary())));
      }
    });
    CompletableFuture<Void> resigned = n1.driver().resign();
    assertThat(ManualMember.timeUntil(resigned::isDone, GRAIN, n1)).isLessThan(POLL.dividedBy(4));
    assertThat(conflicts).hasValue(3);
  }
}
