package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.memory.ScriptedStore;
import dev.rollcall.testkit.StoreLink;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** What a member has read with a heartbeat whose outcome it learns much later. */
class SettledHeartbeatTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  @Test
  void when_a_heartbeat_is_settled_after_a_long_outage_then_the_watch_begins_again() {
    MemoryStore store = new MemoryStore();
    StoreLink link = new StoreLink(store);
    AtomicReference<Fault> fault = new AtomicReference<>(Fault.NONE);
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember n3 = new ManualMember("n3", new ScriptedStore(link, transaction -> fault.get()));
    ManualMember.join(n1, n2, n3);
    // Until then it watches many nodes, and polls them apart from its heartbeats.
    ManualMember.pass(LEASE.multipliedBy(3), n1, n2, n3);
    fault.set(Fault.UNKNOWN_NOT_COMMITTED);
    ManualMember.timeUntil(() -> !n3.driver().health().settled(), Duration.ofMillis(1), n3);
    link.cutOff();
    fault.set(Fault.NONE);
    n3.pass(LEASE.multipliedBy(2));
    link.heal();
    n3.pass(LEASE.dividedBy(2));
    assertThat(n3.driver().health().settled()).isTrue();
    assertThat(n3.driver().process().silent(n3.context().reading())).isEmpty();
  }
}
