package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.timing.Backoff;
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

/** Tests how long a join takes, including when the store still holds data from the node's previous process. */
class JoinTaskTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration TIMEOUT = ManualMember.CONFIG.failureTimeout();
  /** The time after which a crashed process's lease has expired on every member's clock. */
  private static final Duration SILENT = ManualMember.CONFIG.silenceAfter(ManualMember.CONFIG.leaseDuration());
  private static final Duration BACKOFF = Backoff.longestFor(ManualMember.CONFIG.leaseDuration());
  private static final Duration TICK = Duration.ofMillis(50);
  /** A duration that counts as immediate, because it is shorter than the first retry delay. */
  private static final Duration AT_ONCE = Duration.ofMillis(1);

  private final MemoryStore store = new MemoryStore();

  private ManualMember joined(String id) {
    ManualMember member = new ManualMember(id, store);
    timeToJoin(member);
    member.advance(POLL);
    return member;
  }

  private static Duration timeToJoin(ManualMember member, ManualMember... others) {
    long began = member.context().clock().getAsLong();
    AtomicLong ended = new AtomicLong();
    CompletableFuture<MembershipView> joined = member.driver().join();
    joined.thenRun(() -> ended.set(member.context().clock().getAsLong()));
    while (!joined.isDone()) {
      assertThat(Duration.ofNanos(member.context().clock().getAsLong() - began)).isLessThan(TIMEOUT.multipliedBy(4));
      member.advance(TICK);
      ManualMember.advanceInSteps(TICK, TICK, others);
    }
    assertThat(joined.join().contains(member.context().self())).isTrue();
    assertThat(member.driver().state()).isEqualTo(NodeState.ACTIVE);
    return Duration.ofNanos(ended.get() - began);
  }

  private Registry registry() {
    return new Registry(store.snapshot(), KEYS);
  }

  @Test
  void a_new_node_joins_immediately() {
    assertThat(timeToJoin(new ManualMember("n1", store))).isLessThan(AT_ONCE);
    assertThat(timeToJoin(new ManualMember("n2", store))).isLessThan(AT_ONCE);
  }

  @Test
  void the_only_node_of_a_cluster_takes_over_its_old_record_after_a_restart_once_the_old_lease_expires() {
    joined("n1");
    ManualMember next = new ManualMember("n1", store);
    next.advance(POLL);
    next.driver().join();
    next.advance(POLL.multipliedBy(2));
    assertThat(next.driver().health().waitingFor()).contains("another process of n1: incarnation 2, Active, "
        + "address n1:1; no heartbeat seen since 1970-01-01T00:00:02.500Z; without one, its record is taken over at "
        + "1970-01-01T00:00:12.603Z at the earliest");
    assertThat(timeToJoin(next)).isBetween(SILENT.minus(POLL.multipliedBy(2)), SILENT.minus(POLL).plus(BACKOFF));
    assertThat(registry().existingRecord(NodeId.of("n1")).incarnation()).isGreaterThan(2);
    next.advance(POLL);
    assertThat(next.driver().process().believesPrimary()).isTrue();
  }

  @Test
  void a_new_process_of_a_failed_node_joins_immediately() {
    joined("n1");
    ManualMember n2 = joined("n2");
    n2.advance(TIMEOUT.plus(POLL));
    assertThat(registry().state(NodeId.of("n1"))).isEqualTo(NodeState.FAILED);
    assertThat(timeToJoin(new ManualMember("n1", store))).isLessThan(AT_ONCE);
    assertThat(Kinds.FAILURES.get(registry(), NodeId.of("n1")).orElseThrow().count()).isEqualTo(1);
  }

  @Test
  void a_second_process_with_the_same_node_id_joins_within_a_poll_after_the_first_leaves() {
    ManualMember other = joined("n1");
    ManualMember second = new ManualMember("n1", store);
    second.driver().join();
    ManualMember.advance(TIMEOUT.multipliedBy(2), other, second);
    assertThat(second.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(second.driver().health().waitingFor().orElseThrow())
        .startsWith("another process of n1 lives: incarnation 2, Active, address n1:1; ")
        .containsPattern("its latest heartbeat was seen at 1970-01-01T00:00:(2[5-9]|30)");
    other.driver().leave();
    assertThat(timeToJoin(second, other)).isLessThanOrEqualTo(POLL.plus(BACKOFF));
    assertThat(second.driver().health().isHealthy()).isTrue();
  }

  @Test
  void a_joining_node_waits_until_it_can_reach_a_quorum() {
    joined("n1");
    joined("n2");
    SwitchedProbes probes = new SwitchedProbes();
    probes.cutFrom("n1", "n2");
    ManualMember n3 = new ManualMember("n3", store, ManualMember.SETTINGS, probes);
    n3.driver().join();
    n3.advance(POLL.multipliedBy(3));
    assertThat(n3.driver().state()).isEqualTo(NodeState.JOINING);
    assertThat(n3.driver().health().waitingFor().orElseThrow()).contains("needs 2; no answer from n1 n2");
    assertThat(n3.refusedSteps()).as("once a poll").hasSizeBetween(3, 4);
    probes.heal();
    assertThat(timeToJoin(n3)).isLessThanOrEqualTo(POLL.multipliedBy(3).dividedBy(2));
    assertThat(n3.driver().health().waitingFor()).isEmpty();
  }

  @Test
  void a_conflicting_join_is_retried_with_backoff() {
    joined("n1");
    AtomicInteger conflicts = new AtomicInteger(8);
    ScriptedStore scripted = new ScriptedStore(store,
        transaction -> conflicts.getAndDecrement() > 0 ? Fault.CONFLICT : Fault.NONE);
    ManualMember n2 = new ManualMember("n2", scripted);
    assertThat(timeToJoin(n2)).isBetween(Duration.ofMillis(20), POLL);
    n2.driver().leave();
    n2.advance(TICK);
    conflicts.set(3);
    assertThat(timeToJoin(n2)).as("the first pause is short again").isLessThan(Duration.ofMillis(10));
  }

  @Test
  void a_join_reports_a_store_outage_and_completes_soon_after_it_ends() {
    joined("n1");
    HookedLink link = new HookedLink(store);
    link.cut();
    ManualMember n2 = new ManualMember("n2", link);
    n2.driver().join();
    n2.advance(TIMEOUT);
    assertThat(n2.driver().health().waitingFor()).contains("the store, which is unavailable");
    assertThat(n2.driver().health().storeReachable()).isFalse();
    link.heal();
    assertThat(timeToJoin(n2)).isLessThanOrEqualTo(BACKOFF.plus(TICK));
    assertThat(n2.driver().health().isHealthy()).isTrue();
  }

  @Test
  void a_member_that_leaves_during_an_outage_reports_it_only_if_it_joins_again() {
    HookedLink link = new HookedLink(store);
    link.cut();
    ManualMember n1 = new ManualMember("n1", link);
    n1.driver().join();
    n1.advance(POLL);
    assertThat(n1.driver().health().storeReachable()).isFalse();
    CompletableFuture<Void> left = n1.driver().leave();
    n1.advance(TICK);
    assertThat(left).isCompleted();
    assertThat(n1.driver().health().storeReachable()).isTrue();
    assertThat(n1.driver().health().complaints()).isEmpty();
    n1.driver().join();
    n1.advance(TICK);
    assertThat(n1.driver().health().storeReachable()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"JOINING,true", "ACTIVE,true", "LEAVING,true", "JOINING,false", "ACTIVE,false", "LEAVING,false"})
  void a_second_process_with_the_same_node_id_reports_that_it_waits_for_the_first(NodeState state, boolean beats) {
    ManualMember second = new ManualMember("n1", store);
    try (Transaction transaction = store.begin()) {
      WritableRegistry registry = Registry.writable(transaction, second.context().keys());
      long incarnation = registry.nextIncarnation();
      registry.requireFormat();
      registry.putRecord(second.context().self(),
          new NodeRecord(state, incarnation, "first:1", Optional.empty(), Tags.NONE));
      if (beats) {
        registry.putHeartbeat(second.context().self(), new Heartbeat(incarnation, 1));
      }
      transaction.tryCommit();
    }
    second.driver().join();
    second.advance(ManualMember.CONFIG.leaseDuration().dividedBy(2));
    assertThat(second.driver().health().waitingFor().orElse("nothing"))
        .startsWith("another process of n1: incarnation 2, " + state.specName() + ", address first:1; ")
        .contains(beats ? "taken over at " : "it has no heartbeat, so it is never taken over");
    assertThat(second.driver().health().isHealthy()).isFalse();
  }

  @Test
  void a_join_without_a_quorum_completes_as_soon_as_an_unreachable_node_leaves() {
    ManualMember n1 = joined("n1");
    joined("n2");
    joined("n3");
    SwitchedProbes probes = new SwitchedProbes();
    probes.cutFrom("n1", "n2");
    ManualMember n4 = new ManualMember("n4", store, ManualMember.SETTINGS, probes);
    n4.driver().join();
    n4.advance(POLL.dividedBy(2));
    assertThat(n4.driver().health().waitingFor().orElseThrow()).contains("reaches 2 of 4");
    n1.driver().leave();
    n1.advance(TICK);
    assertThat(timeToJoin(n4)).isLessThan(TICK);
  }

  @Test
  void a_conflicting_takeover_of_a_node_record_is_retried_before_the_next_poll() {
    joined("n1");
    HookedLink link = new HookedLink(store);
    ManualMember next = new ManualMember("n1", link);
    Bytes record = KEYS.node(NodeId.of("n1"));
    AtomicInteger conflicts = new AtomicInteger();
    link.onCall(call -> {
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
  void a_blocked_join_keeps_reporting_the_process_that_blocks_it_except_during_a_store_outage() {
    joined("n1");
    HookedLink link = new HookedLink(store);
    ManualMember second = new ManualMember("n1", link);
    second.driver().join();
    second.advance(POLL.dividedBy(2));
    Optional<String> status = second.driver().health().waitingFor();
    AtomicInteger begun = new AtomicInteger();
    link.onCall(call -> begun.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
    second.suspendFor(Duration.ofMillis(5));
    second.advance(POLL.multipliedBy(2));
    assertThat(second.driver().health().waitingFor()).isEqualTo(status);
    assertThat(begun.get()).as("twice a poll").isLessThanOrEqualTo(5);
    link.cut();
    second.advance(POLL);
    assertThat(second.driver().health().waitingFor()).contains("the store, which is unavailable");
    assertThat(second.driver().health().storeReachable()).isFalse();
    link.heal();
    second.advance(BACKOFF);
    assertThat(second.driver().health().waitingFor().orElseThrow()).startsWith("another process of n1");
    assertThat(second.driver().health().storeReachable()).isTrue();
  }

  /** This happens if the member assumes that a commit failed, but the store applied it. */
  @Test
  void a_join_completes_if_the_node_record_is_already_active() {
    joined("n1");
    joined("n2");
    SwitchedProbes probes = new SwitchedProbes();
    probes.cutFrom("n1", "n2");
    ManualMember n3 = new ManualMember("n3", store, ManualMember.SETTINGS, probes);
    n3.driver().join();
    n3.advance(TICK);
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.putRecord(NodeId.of("n3"), registry.existingRecord(NodeId.of("n3")).to(NodeState.ACTIVE));
      registry.installView();
    });
    assertThat(timeToJoin(n3)).isLessThanOrEqualTo(POLL);
    assertThat(n3.listener().events()).doesNotContain("failed n3");
  }

  @Test
  void a_paused_member_that_was_marked_as_failed_rejoins_without_health_issues() {
    ManualMember n1 = joined("n1");
    ManualMember n2 = joined("n2");
    n1.advance(TIMEOUT.plus(POLL));
    assertThat(registry().state(NodeId.of("n2"))).isEqualTo(NodeState.FAILED);
    n2.pauseFor(TIMEOUT.plus(POLL));
    n2.advance(TICK);
    assertThat(n2.listener().events()).contains("failed n2");
    assertThat(n2.driver().state()).isEqualTo(NodeState.ACTIVE);
    for (int i = 0; i < 10; i++) {
      assertThat(n2.driver().health().complaints()).isEmpty();
      ManualMember.advance(POLL.dividedBy(2), n1, n2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_primary_marked_failed_during_a_pause_or_outage_rejoins_as_an_ordinary_member(boolean paused) {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = new ManualMember("n1", link);
    timeToJoin(n1);
    n1.advance(POLL);
    ManualMember n2 = joined("n2");
    long incarnation = n1.driver().process().incarnation();
    Duration enough = TIMEOUT.plus(POLL.multipliedBy(2));
    n2.advance(enough);
    assertThat(n2.driver().process().primaryTerm()).isGreaterThan(n1.driver().process().primaryTerm());
    n1.listener().clear();
    if (paused) {
      n1.pauseFor(enough);
    } else {
      link.cut();
      n1.advance(enough);
      link.heal();
    }
    assertThat(n1.driver().process().isPrimary(n1.context().reading())).isFalse();
    assertThat(n1.driver().state()).as("it cannot know").isEqualTo(NodeState.ACTIVE);
    ManualMember.advance(POLL.multipliedBy(2), n1, n2);
    assertThat(n1.listener().events()).containsSubsequence("leaseLost", "failed n1", "leaseRegained")
        .contains("joined n1")
        .doesNotContain("viewChanged []").noneMatch(event -> event.startsWith("left"));
    assertThat(n1.driver().process().incarnation()).isGreaterThan(incarnation);
    assertThat(n1.driver().process().believesPrimary()).isFalse();
    assertThat(n1.driver().primary().orElseThrow().node()).isEqualTo(NodeId.of("n2"));
    assertThat(List.of(n1, n2)).allMatch(member -> member.driver().process().view().size() == 2);
  }

  @Test
  void a_join_fails_and_removes_its_node_record_if_it_finds_damaged_data_while_waiting_for_a_quorum() {
    joined("n1");
    joined("n2");
    SwitchedProbes probes = new SwitchedProbes();
    probes.cutFrom("n1", "n2");
    ManualMember n3 = new ManualMember("n3", store, ManualMember.SETTINGS, probes);
    CompletableFuture<MembershipView> joined = n3.driver().join();
    n3.advance(TICK);
    assertThat(n3.driver().state()).isEqualTo(NodeState.JOINING);
    StoreFixture.commit(store, transaction -> transaction.set(KEYS.node(NodeId.of("n2")), Bytes.of((byte) 99)));
    n3.advance(POLL.multipliedBy(2));
    assertThat(joined).isCompletedExceptionally();
    assertThat(n3.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(registry().record(NodeId.of("n3"))).isNull();
  }

  @ParameterizedTest
  @CsvSource({"10,n10 n11 n12 n13 n14 n15 n16 n17 n18 n19", "12,n10 n11 n12 n13 n14 n15 n16 n17 n18 n19 and 2 more"})
  void the_status_of_a_waiting_join_names_at_most_ten_unreachable_nodes(int count, String names) {
    SwitchedProbes probes = new SwitchedProbes();
    String[] others = IntStream.range(10, 10 + count).mapToObj(i -> "n" + i).toArray(String[]::new);
    Arrays.stream(others).forEach(this::joined);
    probes.cutFrom(others);
    ManualMember last = new ManualMember("n9", store, ManualMember.SETTINGS, probes);
    last.driver().join();
    last.advance(TICK);
    assertThat(last.driver().health().waitingFor().orElseThrow()).endsWith("; no answer from " + names);
  }

  @Test
  void the_recovery_of_a_failed_member_is_retried_with_backoff_after_conflicts() {
    HookedLink link = new HookedLink(store);
    joined("n1");
    ManualMember n3 = new ManualMember("n3", link);
    timeToJoin(n3);
    Bytes record = KEYS.node(n3.context().self());
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.fail(n3.context().self());
      registry.installView();
    });
    link.onCall(call -> {
      if (call.name().equals("tryCommit")) {
        StoreFixture.commit(store, transaction -> transaction.set(record, transaction.get(record)));
      }
    });
    int before = n3.runs();
    n3.advance(POLL.multipliedBy(4));
    assertThat(n3.recordedMetrics()).filteredOn(line -> line.startsWith("NodeRecover conflict")).hasSizeBetween(8, 30);
    assertThat(n3.runs() - before).isLessThan(100);
    link.onCall(call -> {});
    n3.advance(BACKOFF);
    assertThat(n3.listener().events()).contains("failed n3");
    assertThat(n3.driver().state()).isEqualTo(NodeState.ACTIVE);
  }
}
