package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.testkit.StoreLink;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/**
 * A member's heartbeat transaction also reads its peers' heartbeats. Tests that the member discards those values if it
 * learns the commit outcome only much later.
 */
class SettledHeartbeatTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  @Test
  void peers_do_not_appear_dead_when_the_outcome_of_a_heartbeat_commit_is_resolved_after_a_long_outage() {
    MemoryStore store = new MemoryStore();
    StoreLink link = new StoreLink(store);
    AtomicReference<Fault> fault = new AtomicReference<>(Fault.NONE);
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember n3 = new ManualMember("n3", new ScriptedStore(link, transaction -> fault.get()));
    ManualMember.join(n1, n2, n3);
    // Wait until n3 uses a single transaction to send its heartbeat and read its peers' heartbeats. At first it uses
    // two.
    ManualMember.advance(LEASE.multipliedBy(3), n1, n2, n3);
    fault.set(Fault.UNKNOWN_NOT_COMMITTED);
    ManualMember.timeUntil(() -> !n3.driver().health().settled(), Duration.ofMillis(1), n3);
    link.cutOff();
    fault.set(Fault.NONE);
    n3.advance(LEASE.multipliedBy(2));
    link.heal();
    n3.advance(LEASE.dividedBy(2));
    assertThat(n3.driver().health().settled()).isTrue();
    assertThat(n3.driver().process().silent(n3.context().reading())).isEmpty();
  }
}
