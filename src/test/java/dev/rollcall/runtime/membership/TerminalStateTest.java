package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberHealth;
import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.doctor.Eviction;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.StoreLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what an orchestrator's probes see: whether a member is ready, and whether it needs a restart. */
class TerminalStateTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration REFRESH = ManualMember.SETTINGS.refreshInterval();
  private static final Duration LONG = ManualMember.CONFIG.failureTimeout().multipliedBy(3);

  private final MemoryStore store = new MemoryStore();
  private final StoreLink link = new StoreLink(store);

  private ManualMember joined(MemberSettings settings) {
    ManualMember n1 = new ManualMember("n1", link, settings);
    assertNoNeedToRestart(n1);
    ManualMember.join(n1);
    assertThat(n1.driver().health().isReady()).isTrue();
    assertThat(n1.driver().health().needsRestart()).isFalse();
    return n1;
  }

  private static void assertNoNeedToRestart(ManualMember member) {
    MemberHealth health = member.driver().health();
    assertThat(health.isReady()).isFalse();
    assertThat(health.needsRestart()).isFalse();
    assertThat(health.complaints()).isEmpty();
  }

  /** Asserts that the member is in a terminal state for the given reason, and that {@code join} ends that state. */
  private void assertTerminal(ManualMember member, Code code) {
    member.advance(LONG);
    MemberHealth health = member.driver().health();
    assertThat(health.state()).isEqualTo(NodeState.LEFT);
    assertThat(health.complaints()).extracting(Complaint::code).containsExactly(code);
    assertThat(health.isReady()).isFalse();
    assertThat(health.needsRestart()).isTrue();
    member.driver().join();
    assertThat(member.driver().health().needsRestart()).isFalse();
  }

  private void fail(NodeId node) {
    StoreFixture.commit(store, transaction -> Registry.writable(transaction, KEYS).fail(node));
  }

  @Test
  void a_member_that_left_on_request_is_not_ready_and_needs_no_restart() {
    ManualMember n1 = joined(ManualMember.SETTINGS);
    n1.driver().leave();
    n1.advance(LONG);
    assertNoNeedToRestart(n1);
  }

  @Test
  void an_evicted_member_needs_a_restart_once_it_has_left() {
    ManualMember n1 = joined(ManualMember.SETTINGS);
    assertThat(Eviction.ask(store, KEYS.cluster(), n1.context().self(), n1.driver().process().incarnation())).isTrue();
    List<Boolean> whileLeaving = new ArrayList<>();
    n1.listener().onEvent(event -> whileLeaving.add(n1.driver().health().needsRestart()));
    n1.advance(REFRESH);
    assertThat(n1.listener().events()).contains("evicted");
    assertThat(whileLeaving.get(0)).isFalse();
    assertTerminal(n1, Code.EVICTED);
  }

  @Test
  void an_evicted_member_needs_a_restart_even_if_it_is_then_marked_as_failed() {
    ManualMember n1 = joined(ManualMember.SETTINGS);
    Eviction.ask(store, KEYS.cluster(), n1.context().self(), n1.driver().process().incarnation());
    fail(n1.context().self());
    assertTerminal(n1, Code.EVICTED);
  }

  @Test
  void a_member_superseded_by_another_process_needs_a_restart() {
    ManualMember n1 = joined(ManualMember.SETTINGS);
    ManualMember twin = new ManualMember("n1", store);
    twin.driver().join();
    twin.advance(LONG);
    assertThat(twin.driver().health().isReady()).isTrue();
    assertTerminal(n1, Code.SUPERSEDED);
  }

  @Test
  void a_failed_member_needs_a_restart_if_rejoining_is_disabled() {
    ManualMember n1 = joined(ManualMember.SETTINGS.withRejoin(false));
    fail(n1.context().self());
    assertTerminal(n1, Code.REJOIN_OFF);
  }

  @Test
  void a_member_whose_join_failed_on_unreadable_data_needs_a_restart() {
    StoreFixture.commit(store, transaction -> transaction.set(KEYS.format(), Bytes.of((byte) 99)));
    ManualMember n1 = new ManualMember("n1", store);
    n1.driver().join();
    n1.advance(REFRESH);
    MemberHealth health = n1.driver().health();
    assertThat(health.complainsOf(Code.JOIN_FAILED)).isTrue();
    assertThat(health.needsRestart()).isTrue();
  }

  @Test
  void a_member_whose_thread_has_died_needs_a_restart() {
    List<Complaint> dead = List.of(new Complaint(Code.THREAD_DEAD, ""));
    assertThat(new MemberHealth(NodeState.FAILED, Duration.ZERO, true, true, dead).needsRestart()).isTrue();
  }

  @Test
  void during_an_outage_a_member_is_ready_until_its_lease_expires_and_needs_no_restart() {
    ManualMember n1 = joined(ManualMember.SETTINGS);
    link.cutOff();
    n1.advance(ManualMember.CONFIG.leaseDuration().dividedBy(2));
    assertThat(n1.driver().health().isReady()).isTrue();
    n1.advance(LONG);
    assertThat(n1.driver().health().isReady()).isFalse();
    assertThat(n1.driver().health().needsRestart()).isFalse();
  }

  @Test
  void a_member_whose_store_was_closed_needs_a_restart() {
    ManualMember n1 = joined(ManualMember.SETTINGS);
    store.close();
    for (Duration time : List.of(ManualMember.SETTINGS.heartbeatInterval(), LONG)) {
      n1.advance(time);
      MemberHealth health = n1.driver().health();
      assertThat(health.complaints()).extracting(Complaint::code).startsWith(Code.STORE_CLOSED);
      assertThat(health.needsRestart()).isTrue();
      assertThat(health.isReady()).isFalse();
    }
  }
}
