package dev.rollcall.protocol.fdb;

import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.StoreLink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link OutageScenario} against the embedded store. */
@Tag("realtime")
class OutageTest {
  @Test
  void no_node_stays_primary_during_an_outage_or_is_marked_as_failed_after_it() throws Exception {
    StoreLink shared = new StoreLink(new MemoryStore());
    new OutageScenario().run(() -> new StoreLink(shared), shared::cutOff, shared::heal);
  }
}
