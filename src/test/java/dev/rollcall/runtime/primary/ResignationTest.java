package dev.rollcall.runtime.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.timing.Backoff;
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

/** Tests how a primary resigns on request and remains a member. */
class ResignationTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration SLOT = ManualMember.SETTINGS.electionSlot();
  private static final Duration TICK = SLOT.dividedBy(20);

  private final MemoryStore store = new MemoryStore();

  /** Joins members n1, n2 and so on. The first is primary. */
  private ManualMember[] joined(int count) {
    ManualMember[] members = IntStream.rangeClosed(1, count).mapToObj(i -> new ManualMember("n" + i, store))
        .toArray(ManualMember[]::new);
    ManualMember.join(members);
    ManualMember.advance(POLL, members);
    assertThat(isPrimary(members[0])).isTrue();
    return members;
  }

  private static boolean isPrimary(ManualMember member) {
    return member.driver().process().isPrimary(member.context().reading());
  }

  private static Duration timeUntilPrimary(ManualMember member) {
    return ManualMember.timeUntil(() -> isPrimary(member), TICK, member);
  }

  private static boolean isNotifiedOfLossFirst(ManualMember member, CompletableFuture<Void> resigned) {
    String lost = "primaryLost " + member.context().self();
    List<String> before = new ArrayList<>();
    resigned.thenRun(() -> before.addAll(member.listener().events()));
    member.advance(TICK);
    return before.contains(lost);
  }

  @Test
  void a_member_that_is_asked_to_leave_lets_a_staying_one_become_primary() {
    ManualMember[] members = {new ManualMember("n1", store), new ManualMember("n2", store),
        new ManualMember("n3", store)};
    ManualMember.join(members);

    // n3 is next in line, and is still Active when it sees the vacancy.
    members[2].driver().leave();
    members[0].driver().leave();
    ManualMember.advanceInSteps(TICK, SLOT.multipliedBy(3), members);

    assertThat(isPrimary(members[1])).isTrue();
    assertThat(members[1].driver().process().primaryTerm()).isEqualTo(2);
  }

  @Test
  void a_primary_that_resigns_is_replaced_and_does_not_campaign_for_one_lease() {
    ManualMember[] members = joined(3);
    ManualMember n1 = members[0];
    CompletableFuture<Void> resigned = n1.driver().resign();
    assertThat(resigned).isNotDone();
    assertThat(isNotifiedOfLossFirst(n1, resigned)).isTrue();
    assertThat(n1.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(n1.driver().process().lease().isLive(n1.context().reading())).isTrue();
    ManualMember.advanceInSteps(TICK, SLOT.multipliedBy(3), members);
    assertThat(members).filteredOn(ResignationTest::isPrimary).hasSize(1).doesNotContain(n1);
    for (int i = 1; i < 3; i++) {
      members[i].driver().leave();
      // A leaving primary waits one election slot (the delay between candidates) for a new primary to be elected.
      ManualMember.advanceInSteps(TICK, SLOT.multipliedBy(2), members);
    }
    assertThat(n1.driver().process().view().size()).isEqualTo(1);
    Duration lease = ManualMember.CONFIG.leaseDuration();
    assertThat(timeUntilPrimary(n1).plus(SLOT.multipliedBy(7)))
        .isBetween(lease.minus(TICK), lease.plus(SLOT).plus(TICK));
    assertThat(members).flatExtracting(ManualMember::refusedSteps).isEmpty();
  }

  @Test
  void a_single_member_that_resigns_becomes_primary_again_after_one_lease() {
    ManualMember n1 = joined(1)[0];
    assertThat(isNotifiedOfLossFirst(n1, n1.driver().resign())).isTrue();
    assertThat(timeUntilPrimary(n1)).isBetween(
        ManualMember.CONFIG.leaseDuration().minus(TICK), ManualMember.CONFIG.leaseDuration().plus(SLOT));
    assertThat(n1.driver().process().primaryTerm()).isEqualTo(2);
    assertThat(n1.driver().resign()).as("and again").isNotDone();
    n1.advance(TICK);
    assertThat(isPrimary(n1)).isFalse();
  }

  @Test
  void resigning_has_no_effect_on_a_member_that_is_not_primary() {
    ManualMember[] members = joined(2);
    assertThat(members[1].driver().resign()).isCompleted();
    assertThat(new ManualMember("n3", store).driver().resign()).as("before it has joined").isCompleted();
    members[0].driver().leave();
    members[0].advance(TICK);
    assertThat(timeUntilPrimary(members[1])).isLessThanOrEqualTo(SLOT);
    assertThat(members[1].refusedSteps()).isEmpty();
  }

  @Test
  void two_concurrent_resign_requests_complete_with_a_single_resignation() {
    ManualMember[] members = joined(2);
    CompletableFuture<Void> first = members[0].driver().resign();
    CompletableFuture<Void> second = members[0].driver().resign();
    members[0].advance(TICK);
    assertThat(List.of(first, second)).allMatch(CompletableFuture::isDone);
    assertThat(members[0].recordedMetrics()).containsOnlyOnce("PrimaryResign performed 0");
  }

  @Test
  void a_resignation_requested_during_an_outage_completes_when_the_store_recovers() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", link);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    link.cut();
    CompletableFuture<Void> resigned = n1.driver().resign();
    ManualMember.advance(POLL.dividedBy(2), n1, n2);
    assertThat(resigned).isNotDone();
    assertThat(isPrimary(n1)).as("its lease is valid").isTrue();
    assertThat(n1.recordedMetrics()).filteredOn(line -> line.startsWith("PrimaryResign"))
        .as("only heartbeats are retried once one has found the outage")
        .hasSizeBetween(1, 2);
    link.heal();
    ManualMember.advance(Backoff.longestFor(ManualMember.CONFIG.leaseDuration()).plus(SLOT.multipliedBy(2)), n1, n2);
    assertThat(resigned).isCompleted();
    assertThat(isPrimary(n2)).isTrue();
  }

  @Test
  void lease_expiry_completes_a_pending_resignation_and_the_member_does_not_campaign_for_one_lease() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", link);
    ManualMember.join(n1);
    link.cut();
    CompletableFuture<Void> resigned = n1.driver().resign();
    Duration lease = ManualMember.CONFIG.leaseDuration();
    ManualMember.timeUntil(resigned::isDone, TICK, n1);
    assertThat(resigned).isCompleted();
    assertThat(n1.listener().events()).contains("leaseLost", "primaryLost n1");
    link.heal();
    assertThat(timeUntilPrimary(n1)).isBetween(lease.minus(TICK), lease.plus(SLOT));
  }

  @Test
  void closing_a_primary_cancels_its_pending_resignation() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", link);
    ManualMember.join(n1);
    link.cut();
    CompletableFuture<Void> resigned = n1.driver().resign();
    n1.advance(TICK);
    n1.driver().close();
    assertThatThrownBy(() -> resigned.getNow(null)).isInstanceOf(CancellationException.class)
        .hasStackTraceContaining("CancellationException: n1 was closed");
  }

  static Stream<Fault> unknownOutcomes() {
    return Stream.of(Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED);
  }

  @ParameterizedTest
  @MethodSource("unknownOutcomes")
  void a_primary_stops_acting_as_primary_while_the_outcome_of_its_resignation_is_unknown(Fault fault) {
    AtomicReference<Fault> next = new AtomicReference<>(Fault.NONE);
    ManualMember n1 = new ManualMember("n1", new ScriptedStore(store, transaction -> next.getAndSet(Fault.NONE)));
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    ManualMember.advance(POLL.multipliedBy(2).plus(TICK), n1, n2);
    next.set(fault);
    CompletableFuture<Void> resigned = n1.driver().resign();
    n1.driver().run();
    assertThat(n1.recordedMetrics()).last().isEqualTo("PrimaryResign unknown 0");
    assertThat(isPrimary(n1)).isFalse();
    assertThat(resigned).isNotDone();
    assertThat(isNotifiedOfLossFirst(n1, resigned)).isTrue();
    ManualMember.advance(SLOT.multipliedBy(2), n1, n2);
    assertThat(isPrimary(n2)).isTrue();
  }

  @Test
  void a_conflicting_resign_request_is_retried_before_the_next_poll() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", link);
    ManualMember.join(n1);
    AtomicInteger conflicts = new AtomicInteger();
    link.onCall(call -> {
      if (call.isWriteOf(KEYS.primary()) && conflicts.getAndIncrement() < 2) {
        StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), transaction.get(KEYS.primary())));
      }
    });
    CompletableFuture<Void> resigned = n1.driver().resign();
    assertThat(ManualMember.timeUntil(resigned::isDone, TICK, n1)).isLessThan(POLL.dividedBy(4));
    assertThat(conflicts).hasValue(3);
  }
}
