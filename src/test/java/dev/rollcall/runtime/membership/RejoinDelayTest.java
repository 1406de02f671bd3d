package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint.Code;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Failures;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a process makes of the failures of its node that the store counts. The wall clock begins at 1970. */
class RejoinDelayTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final Duration LONGEST = MemberSettings.of(ManualMember.CONFIG).rejoinDelay();
  private static final Duration STEP = Duration.ofSeconds(1);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", way);
  private final ManualMember n2 = member("n2");

  private ManualMember member(String id) {
    return new ManualMember(id, store, Runnable::run, Runnable::run, Runnable::run, new LeastLoaded());
  }

  @BeforeEach
  void another_node_is_active() {
    n2.driver().join();
    n2.pass(STEP);
  }

  private void failuresAre(Bytes value) {
    failuresAre(N1, value);
  }

  private void failuresAre(NodeId node, Bytes value) {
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
      n1.pass(STEP);
      n2.pass(STEP);
      passed = passed.plus(STEP);
    }
    return passed;
  }

  @Test
  void three_failures_in_a_row_cost_nothing() {
    failuresAre(new Failures(RejoinDelay.FREE, 0).encode());
    assertThat(timeToJoin()).isLessThanOrEqualTo(STEP);
  }

  @Test
  void the_fourth_costs_a_failure_timeout_and_each_after_it_twice_as_much() {
    for (int more = 1; more <= 3; more++) {
      failuresAre(new Failures(RejoinDelay.FREE + more, 0).encode());
      assertThat(timeToJoinInNewCluster(more)).isBetween(
          ManualMember.CONFIG.failureTimeout().multipliedBy(1L << more - 1).minus(STEP),
          ManualMember.CONFIG.failureTimeout().multipliedBy(1L << more - 1).plusSeconds(5));
    }
  }

  private static Duration timeToJoinInNewCluster(int more) {
    RejoinDelayTest other = new RejoinDelayTest();
    other.another_node_is_active();
    other.failuresAre(new Failures(RejoinDelay.FREE + more, 0).encode());
    return other.timeToJoin();
  }

  @Test
  void many_cost_the_longest_delay_though_the_clock_that_noticed_them_was_ahead() {
    failuresAre(new Failures(Long.MAX_VALUE, Long.MAX_VALUE).encode());
    n1.driver().join();
    n1.pass(STEP);
    assertThat(n1.complainsOf(Code.JOIN_WAITING)).isTrue();
    assertThat(timeToJoin()).isBetween(LONGEST.minus(STEP.multipliedBy(2)), LONGEST.plusSeconds(5));
    assertThat(n1.complainsOf(Code.JOIN_WAITING)).isFalse();
  }

  @Test
  void those_of_long_ago_cost_nothing() {
    failuresAre(new Failures(100, -LONGEST.toMillis() - 1).encode());
    assertThat(timeToJoin()).isLessThanOrEqualTo(STEP);
  }

  @Test
  void what_cannot_be_read_costs_nothing() {
    failuresAre(Bytes.of(HexFormat.of().parseHex("09")));
    assertThat(timeToJoin()).isLessThanOrEqualTo(STEP);
  }

  private void waits() {
    n1.driver().join();
    n1.pass(STEP);
    assertThat(n1.complainsOf(Code.JOIN_WAITING)).isTrue();
  }

  @Test
  void while_it_waits_it_says_until_when_and_why() {
    failuresAre(new Failures(RejoinDelay.FREE + 1, 0).encode());
    waits();
    assertThat(n1.driver().health().waitingFor()).contains("the end of its delay, at 1970-01-01T00:00:15Z: it failed 4 "
        + "times, each within 600 s of the last");
  }

  @Test
  void when_the_store_is_away_while_it_waits_then_it_says_so_until_the_store_is_back() {
    failuresAre(new Failures(100, 0).encode());
    waits();
    AtomicInteger begun = new AtomicInteger();
    way.onCall(call -> begun.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
    ManualMember.pass(STEP.multipliedBy(10), n1, n2);
    assertThat(begun.get()).as("once a poll").isBetween(3, 5);
    way.cut();
    ManualMember.pass(STEP.multipliedBy(4), n1, n2);
    assertThat(n1.driver().health().waitingFor()).contains("the store, which cannot be reached");
    way.heal();
    ManualMember.pass(STEP, n1, n2);
    assertThat(n1.driver().health().waitingFor().orElseThrow()).startsWith("the end of its delay");
    assertThat(n1.driver().health().storeReachable()).isTrue();
  }

  @Test
  void when_it_fails_again_after_its_delay_then_the_next_delay_is_twice_as_long() {
    Duration timeout = ManualMember.CONFIG.failureTimeout();
    failuresAre(new Failures(RejoinDelay.FREE + 1, 0).encode());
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
  void when_the_record_of_its_earlier_process_is_left_then_it_still_waits_only_once() {
    ManualMember earlier = member("n1");
    earlier.driver().join();
    earlier.pass(STEP);
    failuresAre(new Failures(100, 0).encode());
    assertThat(timeToJoin()).isBetween(LONGEST, LONGEST.plus(ManualMember.CONFIG.failureTimeout().multipliedBy(2)));
  }

  @Test
  void when_the_primary_dies_then_the_node_waits_no_longer_than_until_that_is_known() {
    failuresAre(new Failures(100, 0).encode());
    waits();
    Duration passed = STEP;
    while (n1.driver().state() == NodeState.LEFT && passed.compareTo(LONGEST) < 0) {
      n1.pass(STEP);
      passed = passed.plus(STEP);
    }
    assertThat(passed).isBetween(ManualMember.CONFIG.failureTimeout(),
        ManualMember.CONFIG.failureTimeout().plusSeconds(5));
  }

  @Test
  void when_more_nodes_fail_repeatedly_than_are_active_then_none_waits() {
    NodeId n3 = NodeId.of("n3");
    failuresAre(new Failures(100, 0).encode());
    failuresAre(n3, new Failures(RejoinDelay.FREE, 0).encode());
    waits();
    failuresAre(n3, new Failures(100, -LONGEST.toMillis() * 2 - 1).encode());
    n2.pass(STEP.multipliedBy(5));
    n1.pass(STEP.multipliedBy(5));
    assertThat(n1.complainsOf(Code.JOIN_WAITING)).as("those of n3 are of long ago").isTrue();
    failuresAre(n3, new Failures(100, 0).encode());
    assertThat(timeToJoin()).isLessThanOrEqualTo(STEP.multipliedBy(3));
  }

  private long countAfterOneMore(Failures before) {
    failuresAre(before.encode());
    timeToJoin();
    n2.pass(ManualMember.CONFIG.failureTimeout().plusSeconds(5));
    ManualMember next = member("n1");
    next.pass(Duration.ofSeconds(30));
    next.driver().join();
    next.pass(STEP);
    return new Registry(store.snapshot(), new Keys("test")).failures(N1).orElseThrow().count();
  }

  @Test
  void a_failure_counts_with_those_that_are_not_long_ago() {
    assertThat(countAfterOneMore(new Failures(2, 0))).isEqualTo(3);
    assertThat(new RejoinDelayTest().afterLong()).isEqualTo(1);
  }

  private long afterLong() {
    another_node_is_active();
    return countAfterOneMore(new Failures(2, -LONGEST.toMillis() * 2));
  }
}
