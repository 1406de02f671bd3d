package dev.rollcall.runtime.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.DeadNodeRemoval;
import dev.rollcall.protocol.schema.ChangeLogGap;
import dev.rollcall.protocol.schema.Failures;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the callbacks for nodes that leave, fail or rejoin between two polls of a member. */
class MemberChangesTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration SOON = Duration.ofMillis(100);

  private final MemoryStore store = new MemoryStore();
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", store);

  @BeforeEach
  void joinMembers() {
    ManualMember.join(n1, n2);
    n1.advance(POLL);
    n1.listener().clear();
  }

  private static void restart(ManualMember member) {
    member.driver().leave();
    ManualMember.timeUntil(() -> member.driver().state() == NodeState.LEFT, SOON, member);
    join(member);
  }

  private static void join(ManualMember member) {
    member.driver().join();
    ManualMember.timeUntil(() -> member.driver().state() == NodeState.ACTIVE, SOON, member);
  }

  @Test
  void a_listener_is_notified_of_both_a_leave_and_a_rejoin_that_occur_between_two_polls() {
    restart(n2);
    n1.advance(SOON);
    assertThat(n1.listener().events())
        .containsExactly("viewChanged [n1]", "left n2", "viewChanged [n1, n2]", "joined n2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT0S", "PT5M"})
  void a_listener_is_notified_of_both_a_failure_and_a_rejoin_that_occur_between_two_polls(Duration rejoinDelay) {
    ManualMember next = new ManualMember("n2", store, ManualMember.SETTINGS.withRejoinDelay(rejoinDelay));
    join(next);
    n1.advance(SOON);
    assertThat(n1.listener().events()).containsExactly("viewChanged [n1]", "failed n2", "viewChanged [n1, n2]",
        "joined n2");
    n1.listener().clear();
    restart(next);
    n1.advance(SOON);
    assertThat(n1.listener().events()).as("the earlier failure is not reported again")
        .contains("left n2").doesNotContain("failed n2");
  }

  @Test
  void a_dead_node_is_reported_as_failed_even_while_its_restarted_process_is_still_joining() {
    StoreFixture.commit(store, transaction -> Registry.writable(transaction, KEYS).fail(n2.context().self()));
    SwitchedProbes probes = new SwitchedProbes();
    probes.cutFrom("n1");
    ManualMember next = new ManualMember("n2", store, ManualMember.SETTINGS, probes);
    next.driver().join();
    next.advance(SOON);
    assertThat(next.driver().state()).isEqualTo(NodeState.JOINING);
    n1.advance(SOON);
    assertThat(n1.listener().events()).containsExactly("viewChanged [n1]", "failed n2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_dead_node_removed_by_an_operator_is_reported_as_failed(boolean missesChangeLog) {
    ManualMember operator = new ManualMember("n2", store);
    DeadNodeRemoval removal = new DeadNodeRemoval(operator.context());
    for (int i = 0; i < 100 && removal.advance().record().isPresent(); i++) {
      operator.pauseFor(POLL);
    }
    if (missesChangeLog) {
      StoreFixture.commit(store, transaction -> transaction.clearRange(KEYS.changes()));
    }
    n1.advance(SOON);
    assertThat(n1.listener().events()).containsExactly("viewChanged [n1]", "failed n2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT1H", "P2D"})
  void a_departure_that_was_not_recorded_is_reported_as_a_failure_only_if_the_node_failed_recently(Duration ago) {
    NodeId node = n2.context().self();
    StoreFixture.commit(store, transaction -> {
      transaction.set(KEYS.failures(node), new Failures(1, -ago.toMillis()).encode());
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.putRecord(node, null);
      registry.withdraw(node);
      ChangeLogGap.installView(transaction, KEYS);
    });
    n1.advance(SOON);
    assertThat(n1.listener().events())
        .containsExactly("viewChanged [n1]", ago.compareTo(Duration.ofDays(1)) > 0 ? "left n2" : "failed n2");
  }
}
