package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint.Code;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Failures;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a node's stored failure count delays its next join. The wall clock starts at the Unix epoch. */
class RejoinDelayTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final Duration LONGEST = MemberSettings.of(ManualMember.CONFIG).rejoinDelay();
  private static final Duration STEP = Duration.ofSeconds(1);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", link);
  private final ManualMember n2 = member("n2");

  private ManualMember member(String id) {
    return new ManualMember(id, store, Runnable::run, Runnable::run, Runnable::run, new LeastLoaded());
  }

  @BeforeEach
  void joinPeer() {
    n2.driver().join();
    n2.advance(STEP);
  }

  private void storeFailures(Bytes value) {
    storeFailures(N1, value);
  }

  private void storeFailures(NodeId node, Bytes value) {
    try (Transaction transaction = store.begin()) {
      transaction.set(new Keys("test").failures(node), value);
      transaction.tryCommit();
    }
  }

  private Duration timeToJoin() {
    n1.driver().join();
    Duration passed = Duration.ZERO;
    while (n1.driver().state() != NodeState.ACTIVE) {
      assertThat(passed).isLessThan(LONGEST.multipliedBy(2));
      n1.advance(STEP);
      n2.advance(STEP);
      passed = passed.plus(STEP);
    }
    return passed;
  }

  @Test
  void three_consecutive_failures_cause_no_rejoin_delay() {
    storeFailures(new Failures(RejoinDelay.FAILURES_WITHOUT_DELAY, 0).encode());
    assertThat(timeToJoin()).isLessThanOrEqualTo(STEP);
  }

  @Test
  void the_rejoin_delay_is_one_failure_timeout_after_the_fourth_failure_and_then_doubles_with_each_failure() {
    for (int more = 1; more <= 3; more++) {
      storeFailures(new Failures(RejoinDelay.FAILURES_WITHOUT_DELAY + more, 0).encode());
      assertThat(timeToJoinInNewCluster(more)).isBetween(
          ManualMember.CONFIG.failureTimeout().multipliedBy(1L << more - 1).minus(STEP),
          ManualMember.CONFIG.failureTimeout().multipliedBy(1L << more - 1).plusSeconds(5));
    }
  }

  private static Duration timeToJoinInNewCluster(int more) {
    RejoinDelayTest other = new RejoinDelayTest();
    other.joinPeer();
    other.storeFailures(new Failures(RejoinDelay.FAILURES_WITHOUT_DELAY + more, 0).encode());
    return other.timeToJoin();
  }

  @Test
  void the_rejoin_delay_is_capped_even_if_the_last_failure_has_a_future_timestamp() {
    storeFailures(new Failures(Long.MAX_VALUE, Long.MAX_VALUE).encode());
    n1.driver().join();
    n1.advance(STEP);
    assertThat(n1.complainsOf(Code.JOIN_WAITING)).isTrue();
    assertThat(timeToJoin()).isBetween(LONGEST.minus(STEP.multipliedBy(2)), LONGEST.plusSeconds(5));
    assertThat(n1.complainsOf(Code.JOIN_WAITING)).isFalse();
  }

  @Test
  void old_failures_cause_no_rejoin_delay() {
    storeFailures(new Failures(100, -LONGEST.toMillis() - 1).encode());
    assertThat(timeToJoin()).isLessThanOrEqualTo(STEP);
  }

  @Test
  void an_unreadable_failure_count_causes_no_rejoin_delay() {
    storeFailures(Bytes.of(HexFormat.of().parseHex("09")));
    assertThat(timeToJoin()).isLessThanOrEqualTo(STEP);
  }

  private void assertJoinWaits() {
    n1.driver().join();
    n1.advance(STEP);
    assertThat(n1.complainsOf(Code.JOIN_WAITING)).isTrue();
  }

  @Test
  void the_health_report_shows_why_a_rejoin_is_delayed_and_until_when() {
    storeFailures(new Failures(RejoinDelay.FAILURES_WITHOUT_DELAY + 1, 0).encode());
    assertJoinWaits();
    assertThat(n1.driver().health().waitingFor()).contains("the end of its delay, at 1970-01-01T00:00:15Z: it failed 4 "
        + "times, each within 600 s of the last");
  }

  @Test
  void a_member_reports_a_store_outage_and_the_recovery_even_during_its_rejoin_delay() {
    storeFailures(new Failures(100, 0).encode());
    assertJoinWaits();
    AtomicInteger begun = new AtomicInteger();
    link.onCall(call -> begun.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
    ManualMember.advance(STEP.multipliedBy(10), n1, n2);
    assertThat(begun.get()).as("once a poll").isBetween(3, 5);
    link.cut();
    ManualMember.advance(STEP.multipliedBy(4), n1, n2);
    assertThat(n1.driver().health().waitingFor()).contains("the store, which is unavailable");
    link.heal();
    ManualMember.advance(STEP, n1, n2);
    assertThat(n1.driver().health().waitingFor().orElseThrow()).startsWith("the end of its delay");
    assertThat(n1.driver().health().storeReachable()).isTrue();
  }

  @Test
  void another_failure_after_a_rejoin_doubles_the_rejoin_delay() {
    Duration timeout = ManualMember.CONFIG.failureTimeout();
    storeFailures(new Failures(RejoinDelay.FAILURES_WITHOUT_DELAY + 1, 0).encode());
    assertThat(timeToJoin()).isBetween(timeout.minus(STEP), timeout.plusSeconds(5));
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, new Keys("test"));
      registry.fail(N1);
      registry.installView();
    });
    ManualMember.timeUntil(() -> n1.driver().state() != NodeState.ACTIVE, STEP, n1, n2);
    assertThat(timeToJoin()).isBetween(timeout.multipliedBy(2).minus(STEP), timeout.multipliedBy(2).plusSeconds(5));
  }

  @Test
  void the_rejoin_delay_applies_only_once_if_a_join_takes_over_an_old_node_record() {
    ManualMember earlier = member("n1");
    earlier.driver().join();
    earlier.advance(STEP);
    storeFailures(new Failures(100, 0).encode());
    assertThat(timeToJoin()).isBetween(LONGEST, LONGEST.plus(ManualMember.CONFIG.failureTimeout().multipliedBy(2)));
  }

  @Test
  void the_rejoin_delay_ends_early_when_the_primary_is_found_dead() {
    storeFailures(new Failures(100, 0).encode());
    assertJoinWaits();
    Duration passed = STEP;
    while (n1.driver().state() == NodeState.LEFT && passed.compareTo(LONGEST) < 0) {
      n1.advance(STEP);
      passed = passed.plus(STEP);
    }
    assertThat(passed).isBetween(ManualMember.CONFIG.failureTimeout(),
        ManualMember.CONFIG.failureTimeout().plusSeconds(5));
  }

  @Test
  void the_rejoin_delay_is_skipped_if_repeatedly_failing_nodes_outnumber_the_active_nodes() {
    NodeId n3 = NodeId.of("n3");
    storeFailures(new Failures(100, 0).encode());
    storeFailures(n3, new Failures(RejoinDelay.FAILURES_WITHOUT_DELAY, 0).encode());
    assertJoinWaits();
    storeFailures(n3, new Failures(100, -LONGEST.toMillis() * 2 - 1).encode());
    n2.advance(STEP.multipliedBy(5));
    n1.advance(STEP.multipliedBy(5));
    assertThat(n1.complainsOf(Code.JOIN_WAITING)).as("the failures of n3 are too old to count").isTrue();
    storeFailures(n3, new Failures(100, 0).encode());
    assertThat(timeToJoin()).isLessThanOrEqualTo(STEP.multipliedBy(3));
  }

  private long countAfterOneMore(Failures before) {
    storeFailures(before.encode());
    timeToJoin();
    n2.advance(ManualMember.CONFIG.failureTimeout().plusSeconds(5));
    ManualMember next = member("n1");
    next.advance(Duration.ofSeconds(30));
    next.driver().join();
    next.advance(STEP);
    return Kinds.FAILURES.get(new Registry(store.snapshot(), new Keys("test")), N1).orElseThrow().count();
  }

  @Test
  void the_failure_count_grows_if_failures_are_close_together_and_otherwise_restarts_at_1() {
    assertThat(countAfterOneMore(new Failures(2, 0))).isEqualTo(3);
    assertThat(new RejoinDelayTest().countAfterOldFailures()).isEqualTo(1);
  }

  private long countAfterOldFailures() {
    joinPeer();
    return countAfterOneMore(new Failures(2, -LONGEST.toMillis() * 2));
  }
}
