package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.doctor.Eviction;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests that an evicted member leaves and does not rejoin automatically. */
class EvictionTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final Keys KEYS = new Keys("test");
  private static final Duration REFRESH = MemberSettings.of(ManualMember.CONFIG).refreshInterval();

  private final MemoryStore store = new MemoryStore();
  private final ManualMember n1 =
      new ManualMember("n1", store, Runnable::run, Runnable::run, Runnable::run, new LeastLoaded());

  private void joins() {
    n1.driver().join();
    n1.advance(Duration.ofSeconds(1));
    assertThat(n1.driver().state()).isEqualTo(NodeState.ACTIVE);
  }

  @Test
  void an_evicted_member_leaves_within_a_refresh_interval_and_rejoins_only_on_request() {
    joins();
    assertThat(Eviction.ask(store, KEYS.cluster(), N1, 2)).isTrue();
    n1.advance(REFRESH);
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(n1.listener().events()).containsSubsequence("evicted", "left n1").containsOnlyOnce("evicted");
    n1.advance(REFRESH.multipliedBy(10));
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEFT);
    joins();
    n1.advance(REFRESH.multipliedBy(10));
    assertThat(n1.driver().state()).as("the eviction was for an earlier incarnation").isEqualTo(NodeState.ACTIVE);
  }

  @Test
  void only_an_existing_incarnation_can_be_evicted() {
    assertThat(Eviction.ask(store, KEYS.cluster(), N1, 1)).as("there is no record").isFalse();
    joins();
    assertThat(Eviction.ask(store, KEYS.cluster(), N1, 3)).as("there is no such incarnation").isFalse();
  }

  @Test
  void an_evicted_member_does_not_rejoin_even_if_it_was_marked_failed_before_it_could_leave() {
    joins();
    ManualMember n2 = new ManualMember("n2", store, Runnable::run, Runnable::run, Runnable::run, new LeastLoaded());
    n2.driver().join();
    n2.advance(Duration.ofSeconds(1));
    assertThat(Eviction.ask(store, KEYS.cluster(), N1, 2)).isTrue();
    n1.pauseFor(Duration.ofMinutes(1));
    n2.advance(Duration.ofMinutes(1));
    n1.advance(REFRESH.multipliedBy(3));
    assertThat(n1.listener().events()).containsSubsequence("failed n1", "evicted");
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEFT);
  }
}
