package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.memory.ScriptedStore;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How soon a process becomes a member, whatever an earlier process of its node left in the store. */
class JoinTaskTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration TIMEOUT = ManualMember.CONFIG.failureTimeout();
  /** When the lease of an earlier process is over on any clock. */
  private static final Duration SILENT = ManualMember.CONFIG.silenceAfter(ManualMember.CONFIG.leaseDuration());
  private static final Duration BACKOFF = ManualMember.CONFIG.longestBackoff();
  private static final Duration GRAIN = Duration.ofMillis(50);
  /** Less than the first pause between two tries. */
  private static final Duration AT_ONCE = Duration.ofMillis(1);

  private final MemoryStore store = new MemoryStore();

  private ManualMember joined(String id) {
    ManualMember member = new ManualMember(id, store);
    timeToJoin(member);
    member.pass(POLL);
    return member;
  }

  private static Duration timeToJoin(ManualMember member, ManualMember... others) {
    long began = member.context().clock().getAsLong();
    AtomicLong ended = new AtomicLong();
    CompletableFuture<MembershipView> joined = member.driver().join();
    joined.thenRun(() -> ended.set(member.context().clock().getAsLong()));
    while (!joined.isDone()) {
      assertThat(Duration.ofNanos(member.context().clock().getAsLong() - began)).isLessThan(TIMEOUT.multipliedBy(4));
      member.pass(GRAIN);
      ManualMember.passInSteps(GRAIN, GRAIN, others);
    }
    assertThat(joined.join().contains(member.context().self())).isTrue();
    assertThat(member.driver().state()).isEqualTo(NodeState.ACTIVE);
    return Duration.ofNanos(ended.get() - began);
  }

  private Registry registry() {
    return new Registry(store.snapshot(), KEYS);
  }

  @Test
  void when_the_node_is_new_then_it_joins_at_once() {
    assertThat(timeToJoin(new ManualMember("n1", store))).isLessThan(AT_ONCE);
    assertThat(timeToJoin(new ManualMember("n2", store))).isLessThan(AT_ONCE);
  }

  @Test
  void when_the_process_of_a_lone_node_is_restarted_then_it_takes_over_once_the_old_lease_is_over() {
    joined("n1");
    ManualMember next = new ManualMember("n1", store);
    next.pass(POLL);
    next.driver().join();
    next.pass(POLL.multipliedBy(2));
    assertThat(next.driver().health().waitingFor()).contains("another process of n1: incarnation 2, Active, "
        + "address n1:1; no heartbeat seen since 1970-01-01T00:00:02.500Z; without one, its record is taken over at "
        + "1970-01-01T00:00:12.603Z at the earliest");
    assertThat(timeToJoin(next)).isBetween(SILENT.minus(POLL.multipliedBy(2)), SILENT.minus(POLL).plus(BACKOFF));
    assertThat(registry().existingRecord(NodeId.of("n1")).incarnation()).isGreaterThan(2);
    next.pass(POLL);
    assertThat(next.driver().process().believesPrimary()).isTrue();
  }

  @Test
  void when_the_node_was_failed_then_its_next_process_joins_at_once() {
    joined("n1");
    ManualMember n2 = joined("n2");
    n2.pass(TIMEOUT.plus(POLL));
    assertThat(registry().state(NodeId.of("n1"))).isEqualTo(NodeState.FAILED);
    assertThat(timeToJoin(new ManualMember("n1", store))).isLessThan(AT_ONCE);
    assertThat(registry().failures(NodeId.of("n1")).orElseThrow().count()).isEqualTo(1);
  }

  @Test
  void when_the_other_process_of_the_node_leaves_then_this_one_joins_within_a_poll() {
    ManualMember other = joined("n1");
    ManualMember second = new ManualMember("n1", store);
    second.driver().join();
    ManualMember.pass(TIMEOUT.multipliedBy(2), other, second);
    assertThat(second.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(second.driver().health().waitingFor().orElseThrow())
        .startsWith("another process of n1 lives: incarnation 2, Active, address n1:1; ")
        .containsPattern("its latest heartbeat was seen at 1970-01-01T00:00:(2[5-9]|30)");
    other.driver().leave();
    assertThat(timeToJoin(second, other)).isLessThanOrEqualTo(POLL.plus(BACKOFF));
    assertThat(second.driver().health().isHealthy()).isTrue();
  }

  @Test
  void when_a_node_has_no_quorum_then_it_joins_soon_after_it_has_one() {
    joined("n1");
    joined("n2");
    SwitchedProbes links = new SwitchedProbes();
    links.cutFrom("n1", "n2");
    ManualMember n3 = new ManualMember("n3", store, ManualMember.SETTINGS, links);
    n3.driver().join();
    n3.pass(POLL.multipliedBy(3));
    assertThat(n3.driver().state()).isEqualTo(NodeState.JOINING);
    assertThat(n3.driver().health().waitingFor().orElseThrow()).contains("needs 2; no answer from n1 n2");
    assertThat(n3.triedInVain()).as("once a poll").hasSizeBetween(3, 4);
    links.heal();
    assertThat(timeToJoin(n3)).isLessThanOrEqualTo(POLL.multipliedBy(3).dividedBy(2));
    assertThat(n3.driver().health().waitingFor()).isEmpty();
  }

  @Test
  void when_steps_of_the_join_conflict_then_they_are_tried_again_with_growing_pauses() {
    joined("n1");
    AtomicInteger conflicts = new AtomicInteger(8);
    ScriptedStore scripted = new ScriptedStore(store,
        transaction -> conflicts.getAndDecrement() > 0 ? Fault.CONFLICT : Fault.NONE);
    ManualMember n2 = new ManualMember("n2", scripted);
    assertThat(timeToJoin(n2)).isBetween(Duration.ofMillis(20), POLL);
    n2.driver().leave();
    n2.pass(GRAIN);
    conflicts.set(3);
    assertThat(timeToJoin(n2)).as("the first pause is short again").isLessThan(Duration.ofMillis(10));
  }

  @Test
  void when_the_store_is_away_then_the_join_says_so_and_ends_soon_after_it_is_back() {
    joined("n1");
    HookedLink way = new HookedLink(store);
    way.cut();
    ManualMember n2 = new ManualMember("n2", way);
    n2.driver().join();
    n2.pass(TIMEOUT);
    assertThat(n2.driver().health().waitingFor()).contains("the store, which cannot be reached");
    assertThat(n2.driver().health().storeReachable()).isFalse();
    way.heal();
    assertThat(timeToJoin(n2)).isLessThanOrEqualTo(BACKOFF.plus(GRAIN));
    assertThat(n2.driver().health().isHealthy()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"JOINING,true", "ACTIVE,true", "LEAVING,true", "JOINING,false", "ACTIVE,false", "LEAVING,false"})
  void a_second_process_of_a_node_says_so_whatever_the_record_of_the_first_is(NodeState state, boolean beats) {
    ManualMember second = new ManualMember("n1", store);
    try (Transaction transaction = store.begin()) {
      WritableRegistry registry = Registry.writable(transaction, second.context().keys());
      long incarnation = registry.nextIncarnation();
      registry.requireFormat();
      registry.putRecord(second.context().self(), new NodeRecord(state, incarnation, "first:1"));
      if (beats) {
        registry.putHeartbeat(second.context().self(), new Heartbeat(incarnation, 1));
      }
      transaction.tryCommit();
    }
    second.driver().join();
    second.pass(ManualMember.CONFIG.leaseDuration().dividedBy(2));
    assertThat(second.driver().health().waitingFor().orElse("nothing"))
        .startsWith("another process of n1: incarnation 2, " + state.specName() + ", address first:1; ")
        .contains(beats ? "taken over at " : "it has no heartbeat, so it is never taken over");
    assertThat(second.driver().health().isHealthy()).isFalse();
  }

  @Test
  void when_a_node_that_does_not_answer_leaves_then_a_join_for_which_it_counted_goes_on_at_once() {
    ManualMember n1 = joined("n1");
    joined("n2");
    joined("n3");
    SwitchedProbes links = new SwitchedProbes();
    links.cutFrom("n1", "n2");
    ManualMember n4 = new ManualMember("n4", store, ManualMember.SETTINGS, links);
    n4.driver().join();
    n4.pass(POLL.dividedBy(2));
    assertThat(n4.driver().health().waitingFor().orElseThrow()).contains("reaches 2 of 4");
    n1.driver().leave();
    n1.pass(GRAIN);
    assertThat(timeToJoin(n4)).isLessThan(GRAIN);
  }

  @Test
  void when_a_takeover_conflicts_with_another_step_then_it_is_tried_again_before_the_next_poll() {
    joined("n1");
    HookedLink way = new HookedLink(store);
    ManualMember next = new ManualMember("n1", way);
    Bytes record = KEYS.node(NodeId.of("n1"));
    AtomicInteger conflicts = new AtomicInteger();
    way.onCall(call -> {
      if (call.name().equals("tryCommit") && conflicts.get() < 2
          && next.driver().process().history().silent().contains(NodeId.of("n1"))) {
        conflicts.incrementAndGet();
        StoreFixture.commit(store, transaction -> transaction.set(record, transaction.get(record)));
      }
    });
    assertThat(timeToJoin(next)).isLessThan(SILENT.plus(POLL.dividedBy(2)));
    assertThat(conflicts).hasValue(2);
  }

  @Test
  void when_a_join_waits_for_another_process_then_it_says_the_same_until_the_store_is_away() {
    joined("n1");
    HookedLink way = new HookedLink(store);
    ManualMember second = new ManualMember("n1", way);
    second.driver().join();
    second.pass(POLL.dividedBy(2));
    Optional<String> said = second.driver().health().waitingFor();
    AtomicInteger begun = new AtomicInteger();
    way.onCall(call -> begun.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
    second.isSuspended(Duration.ofMillis(5));
    second.pass(POLL.multipliedBy(2));
    assertThat(second.driver().health().waitingFor()).isEqualTo(said);
    assertThat(begun.get()).as("twice a poll").isLessThanOrEqualTo(5);
    way.cut();
    second.pass(POLL);
    assertThat(second.driver().health().waitingFor()).contains("the store, which cannot be reached");
    assertThat(second.driver().health().storeReachable()).isFalse();
    way.heal();
    second.pass(BACKOFF);
    assertThat(second.driver().health().waitingFor().orElseThrow()).startsWith("another process of n1");
    assertThat(second.driver().health().storeReachable()).isTrue();
  }

  /** A step that was taken for lost may have been applied. */
  @Test
  void when_its_record_is_active_already_then_the_join_is_over() {
    joined("n1");
    joined("n2");
    SwitchedProbes links = new SwitchedProbes();
    links.cutFrom("n1", "n2");
    ManualMember n3 = new ManualMember("n3", store, ManualMember.SETTINGS, links);
    n3.driver().join();
    n3.pass(GRAIN);
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.putRecord(NodeId.of("n3"), registry.existingRecord(NodeId.of("n3")).to(NodeState.ACTIVE));
      registry.installView();
    });
    assertThat(timeToJoin(n3)).isLessThanOrEqualTo(POLL);
    assertThat(n3.listener().events()).doesNotContain("failed n3");
  }

  @Test
  void when_a_member_was_failed_while_it_was_paused_then_it_joins_again_and_all_is_well() {
    ManualMember n1 = joined("n1");
    ManualMember n2 = joined("n2");
    n1.pass(TIMEOUT.plus(POLL));
    assertThat(registry().state(NodeId.of("n2"))).isEqualTo(NodeState.FAILED);
    n2.pauses(TIMEOUT.plus(POLL));
    n2.pass(GRAIN);
    assertThat(n2.listener().events()).contains("failed n2");
    assertThat(n2.driver().state()).isEqualTo(NodeState.ACTIVE);
    for (int i = 0; i < 10; i++) {
      assertThat(n2.driver().health().complaints()).isEmpty();
      ManualMember.pass(POLL.dividedBy(2), n1, n2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void when_a_primary_was_failed_while_it_was_paused_or_had_no_store_then_it_joins_again_as_a_member(boolean paused) {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", way);
    timeToJoin(n1);
    n1.pass(POLL);
    ManualMember n2 = joined("n2");
    long incarnation = n1.driver().process().incarnation();
    Duration enough = TIMEOUT.plus(POLL.multipliedBy(2));
    n2.pass(enough);
    assertThat(n2.driver().process().primaryTerm()).isGreaterThan(n1.driver().process().primaryTerm());
    n1.listener().clear();
    if (paused) {
      n1.pauses(enough);
    } else {
      way.cut();
      n1.pass(enough);
      way.heal();
    }
    assertThat(n1.driver().process().isPrimary(n1.context().reading())).isFalse();
    assertThat(n1.driver().state()).as("it cannot know").isEqualTo(NodeState.ACTIVE);
    ManualMember.pass(POLL.multipliedBy(2), n1, n2);
    assertThat(n1.listener().events()).containsSubsequence("leaseLost", "failed n1", "leaseRegained").contains("joined n1")
        .doesNotContain("viewChanged []").noneMatch(event -> event.startsWith("left"));
    assertThat(n1.driver().process().incarnation()).isGreaterThan(incarnation);
    assertThat(n1.driver().process().believesPrimary()).isFalse();
    assertThat(n1.driver().primary().orElseThrow().node()).isEqualTo(NodeId.of("n2"));
    assertThat(List.of(n1, n2)).allMatch(member -> member.driver().process().view().size() == 2);
  }

  @Test
  void when_data_is_damaged_while_a_node_waits_for_a_quorum_then_the_join_fails_and_the_node_is_gone() {
    joined("n1");
    joined("n2");
    SwitchedProbes links = new SwitchedProbes();
    links.cutFrom("n1", "n2");
    ManualMember n3 = new ManualMember("n3", store, ManualMember.SETTINGS, links);
    CompletableFuture<MembershipView> joined = n3.driver().join();
    n3.pass(GRAIN);
    assertThat(n3.driver().state()).isEqualTo(NodeState.JOINING);
    StoreFixture.commit(store, transaction -> transaction.set(KEYS.node(NodeId.of("n2")), Bytes.of((byte) 99)));
    n3.pass(POLL.multipliedBy(2));
    assertThat(joined).isCompletedExceptionally();
    assertThat(n3.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(registry().record(NodeId.of("n3"))).isNull();
  }

  @ParameterizedTest
  @CsvSource({"10,n10 n11 n12 n13 n14 n15 n16 n17 n18 n19", "12,n10 n11 n12 n13 n14 n15 n16 n17 n18 n19 and 2 more"})
  void when_many_nodes_do_not_answer_then_a_join_that_waits_for_them_names_ten(int count, String names) {
    SwitchedProbes links = new SwitchedProbes();
    String[] others = IntStream.range(10, 10 + count).mapToObj(i -> "n" + i).toArray(String[]::new);
    Arrays.stream(others).forEach(this::joined);
    links.cutFrom(others);
    ManualMember last = new ManualMember("n9", store, ManualMember.SETTINGS, links);
    last.driver().join();
    last.pass(GRAIN);
    assertThat(last.driver().health().waitingFor().orElseThrow()).endsWith("; no answer from " + names);
  }

  @Test
  void when_the_end_of_an_incarnation_conflicts_with_other_steps_then_it_is_tried_again_with_growing_pauses() {
    HookedLink way = new HookedLink(store);
    joined("n1");
    ManualMember n3 = new ManualMember("n3", way);
    timeToJoin(n3);
    Bytes record = KEYS.node(n3.context().self());
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.fail(n3.context().self());
      registry.installView();
    });
    way.onCall(call -> {
      if (call.name().equals("tryCommit")) {
        StoreFixture.commit(store, transaction -> transaction.set(record, transaction.get(record)));
      }
    });
    int before = n3.runs();
    n3.pass(POLL.multipliedBy(4));
    assertThat(n3.measured()).filteredOn(line -> line.startsWith("NodeRecover conflict")).hasSizeBetween(8, 30);
    assertThat(n3.runs() - before).isLessThan(100);
    way.onCall(call -> {});
    n3.pass(BACKOFF);
    assertThat(n3.listener().events()).contains("failed n3");
    assertThat(n3.driver().state()).isEqualTo(NodeState.ACTIVE);
  }
}
