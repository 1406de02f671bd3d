package dev.rollcall.tools.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.history.FencedWrites.Write;
import org.junit.jupiter.api.Test;

class FencedWritesTest {
  private final MemoryStore store = new MemoryStore();

  @Test
  void a_committed_write_with_a_stale_fence_is_detected() {
    commit(new Write("primary", 1, "n1"));
    commit(new Write("primary", 2, "n2"));
    commit(new Write("actor1", 1, "n1"));
    assertThat(FencedWrites.violations(store.snapshot())).isEmpty();

    commit(new Write("primary", 1, "n1"));

    assertThat(FencedWrites.violations(store.snapshot())).singleElement().asString().contains("stale write");
  }

  @Test
  void two_writers_in_the_same_term_are_detected() {
    commit(new Write("primary", 1, "n1"));
    commit(new Write("primary", 1, "n2"));

    assertThat(FencedWrites.violations(store.snapshot())).singleElement().asString().contains("two writers");
  }

  private void commit(Write write) {
    try (Transaction transaction = store.begin()) {
      FencedWrites.append(transaction, write);
      transaction.commit();
    }
  }
}
