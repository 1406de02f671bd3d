package dev.rollcall.protocol.fdb;

import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.StoreLink;
import org.junit.jupiter.api.Test;

/** An {@link Outage} of an embedded store. */
class OutageTest {
  @Test
  void when_a_store_is_lost_and_comes_back_then_nobody_was_primary_or_taken_for_dead() throws Exception {
    StoreLink shared = new StoreLink(new MemoryStore());
    new Outage().run(() -> new StoreLink(shared), shared::cutOff, shared::heal);
  }
}
