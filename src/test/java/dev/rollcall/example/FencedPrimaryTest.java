package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the write of {@link FencedPrimary} across a failover. */
@Tag("realtime")
class FencedPrimaryTest {
  @Test
  void only_the_new_primary_continues_the_count() throws Exception {
    Store store = new MemoryStore();
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      Fence old = Members.await(n1::fence);
      assertThat(FencedPrimary.increment(store, old)).isEqualTo(1);

      Members.crash(n1);
      Fence current = Members.await(n2::fence);
      assertThatThrownBy(() -> FencedPrimary.increment(store, old)).isInstanceOf(StaleFenceException.class);
      assertThat(FencedPrimary.increment(store, current)).isEqualTo(2);
    }
  }
}
