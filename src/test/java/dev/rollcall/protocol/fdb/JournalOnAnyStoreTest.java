package dev.rollcall.protocol.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.SteppedCluster;
import dev.rollcall.protocol.TestProcess;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Store;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.fdb.FdbCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that the journal is ordered, bounded and conflict-free on FoundationDB and on the embedded store. */
@FdbCluster.OrEmbedded
class JournalOnAnyStoreTest {
  private final Keys keys = new Keys("test");
  private final Store store;

  JournalOnAnyStoreTest(FdbCluster.Place place) {
    store = place.open();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private List<JournalEntry> read(int page) {
    List<JournalEntry> entries = new ArrayList<>();
    new JournalReader(store, keys, page).read(Versionstamp.NONE, Long.MAX_VALUE, entries::add);
    return entries;
  }

  @Test
  void journal_events_are_read_in_commit_order_across_pages() {
    SteppedCluster cluster = new SteppedCluster(Journal.keeping(Duration.ofHours(1)));
    TestProcess n1 = cluster.processOn(store, "n1");
    TestProcess n2 = cluster.processOn(store, "n2");
    n1.does(new NodeJoin());
    n2.does(new NodeJoin());
    n2.does(new NodeJoinComplete());
    n1.does(new SendHeartbeat());
    n1.does(new NodeLeave());
    List<JournalEntry> entries = read(2);
    assertThat(entries).extracting(entry -> entry.event().action() + " " + entry.event().node()).containsExactly(
        "NodeJoin n1", "NodeJoin n2", "NodeJoinComplete n2", "SendHeartbeat n1", "NodeLeave n1");
    assertThat(entries).extracting(JournalEntry::versionstamp).isSorted().doesNotHaveDuplicates();
    assertThat(read(1_000)).isEqualTo(entries);
  }

  @Test
  void concurrent_journal_appends_do_not_conflict_even_when_they_delete_expired_events() throws Exception {
    int nodes = 16;
    SteppedCluster cluster = new SteppedCluster(Journal.keeping(Duration.ofMillis(1)));
    List<Callable<Object>> heartbeats = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      TestProcess member = cluster.processOn(store, "n" + i);
      member.does(new NodeJoin());
      if (i > 0) {
        member.does(new NodeJoinComplete());
      }
      heartbeats.add(Executors.callable(() -> member.does(new SendHeartbeat())));
    }
    ExecutorService executor = Executors.newFixedThreadPool(nodes);
    try {
      for (int round = 0; round < 20; round++) {
        cluster.advance(Duration.ofMillis(5L * nodes));
        for (Future<?> heartbeat : executor.invokeAll(heartbeats, 60, TimeUnit.SECONDS)) {
          heartbeat.get();
        }
      }
    } finally {
      executor.shutdownNow();
    }
    // 351 events were written, and nearly all expired immediately.
    assertThat(read(1_000)).hasSizeLessThan(150);
  }
}
