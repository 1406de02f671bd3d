package dev.rollcall.protocol.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.StepOutcome;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that the journal is ordered, bounded and conflict-free on FoundationDB and on the embedded store. */
@FdbCluster.OrEmbedded
class JournalOnAnyStoreTest {
  private final Keys keys = new Keys("test");
  private final Store store;
  private final AtomicLong nanos = new AtomicLong();

  JournalOnAnyStoreTest(FdbCluster.Place place) {
    store = place.open();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private ProtocolProcess member(String id, Duration retention) {
    return new ProtocolProcess(
        id, store, keys, MembershipConfig.DEFAULT, nanos::get, line -> {}, Journal.keeping(retention));
  }

  private static void does(ProtocolProcess member, ProtocolAction action) {
    assertThat(member.tries(action, null)).as("%s by %s", action.name(), member.id)
        .isInstanceOf(StepOutcome.Performed.class);
  }

  private List<JournalEntry> read(int page) {
    List<JournalEntry> entries = new ArrayList<>();
    new JournalReader(store, keys, page).read(Versionstamp.NONE, Long.MAX_VALUE, entries::add);
    return entries;
  }

  @Test
  void journal_events_are_read_in_commit_order_across_pages() {
    ProtocolProcess n1 = member("n1", Duration.ofHours(1));
    ProtocolProcess n2 = member("n2", Duration.ofHours(1));
    does(n1, new NodeJoin());
    does(n2, new NodeJoin());
    does(n2, new NodeJoinComplete());
    does(n1, new SendHeartbeat());
    does(n1, new NodeLeave());
    List<JournalEntry> entries = read(2);
    assertThat(entries).extracting(entry -> entry.event().action() + " " + entry.event().node()).containsExactly(
        "NodeJoin n1", "NodeJoin n2", "NodeJoinComplete n2", "SendHeartbeat n1", "NodeLeave n1");
    assertThat(entries).extracting(JournalEntry::versionstamp).isSorted().doesNotHaveDuplicates();
    assertThat(read(1_000)).isEqualTo(entries);
  }

  @Test
  void concurrent_journal_appends_do_not_conflict_even_when_they_delete_expired_events() throws Exception {
    int nodes = 16;
    List<ProtocolProcess> members = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      ProtocolProcess member = member("n" + i, Duration.ofMillis(1));
      does(member, new NodeJoin());
      if (i > 0) {
        does(member, new NodeJoinComplete());
      }
      members.add(member);
    }
    ExecutorService executor = Executors.newFixedThreadPool(nodes);
    try {
      List<Future<?>> beating = new ArrayList<>();
      for (ProtocolProcess member : members) {
        beating.add(executor.submit(() -> {
          for (int i = 0; i < 20; i++) {
            nanos.addAndGet(5_000_000);
            does(member, new SendHeartbeat());
          }
        }));
      }
      for (Future<?> each : beating) {
        each.get(60, TimeUnit.SECONDS);
      }
    } finally {
      executor.shutdownNow();
    }
    // 351 events were written, and nearly all expired immediately.
    assertThat(read(1_000)).hasSizeLessThan(150);
  }
}
