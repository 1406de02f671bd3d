package dev.rollcall.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests store connections with simulated latency. A latency of one day makes it obvious which calls are delayed. */
class LatencyTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes OTHER = Bytes.utf8("other");
  private static final Duration DAY = Duration.ofDays(1);
  private static final Latency SMALL = new Latency(Duration.ofMillis(1), Duration.ZERO);

  private static void assertBeginTimesOut(Store store) {
    assertThatThrownBy(() -> store.begin(Duration.ofMillis(5))).isInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void a_speculative_begin_and_reads_of_prefetched_keys_are_not_delayed_by_store_latency() {
    // The store's clock is stopped, so that a stall of the machine cannot expire a transaction.
    try (Store shared = new MemoryStore(MemorySnapshot.EMPTY, () -> 0); StoreLink link = new StoreLink(shared)) {
      link.setLatency(SMALL);
      CompletableFuture<Void> watch = link.call(transaction -> transaction.watch(KEY));
      shared.run(transaction -> transaction.set(KEY, KEY));
      watch.join();
      link.run(transaction -> transaction.set(OTHER, OTHER));
      link.setLatency(new Latency(SMALL.roundTrip(), DAY));
      assertBeginTimesOut(link);
      try (Transaction transaction = link.beginSpeculative(Duration.ofMinutes(1)).orElseThrow()) {
        transaction.snapshot().prefetch(reads -> List.of(KEY, OTHER).forEach(reads::key));
        link.setLatency(new Latency(DAY, DAY));
        assertThat(transaction.getAll(List.of(KEY, OTHER))).containsExactly(KEY, OTHER);
        link.cutOff();
        assertThatThrownBy(() -> transaction.prefetch(reads -> {})).isInstanceOf(StoreUnavailableException.class);
      }
      assertThatThrownBy(() -> link.beginSpeculative(DAY)).isInstanceOf(StoreUnavailableException.class);
    }
  }

  @Test
  @Tag("realtime")
  void store_latency_also_applies_to_nodes_started_later_and_persists_when_a_node_is_healed_or_restarted() {
    try (TestCluster cluster = new TestCluster()) {
      cluster.start(1);
      cluster.setLatency(SMALL);
      TestNode later = cluster.start(1).get(0);
      for (TestNode node : cluster.nodes()) {
        node.store().begin().close();
        node.store().beginSpeculative(DAY).orElseThrow().close();
      }
      later.setLatency(new Latency(DAY, Duration.ZERO));
      later.heal();
      assertBeginTimesOut(later.store());
      later.restart();
      assertBeginTimesOut(later.store());
    }
  }
}
