package dev.rollcall.runtime.observer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.Complaint.Code;
import dev.rollcall.MembershipChange;
import dev.rollcall.NodeId;
import dev.rollcall.UnsupportedFormatException;
import dev.rollcall.protocol.schema.EarlierRelease;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.RecordingListener;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.OtherNodes;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Seeds;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A process that is no member follows the cluster, in a time that the test moves. */
class ObserverDriverTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration SOON = Duration.ofMillis(100);
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final RecordingListener heard = new RecordingListener();
  private long nowNanos;
  private boolean woken;
  private final ObserverDriver observer = new ObserverDriver(
      way, KEYS, heard, () -> nowNanos, () -> Instant.EPOCH, () -> 0.5, () -> woken = true);

  private void passes(Duration time) {
    long end = nowNanos + time.toNanos();
    for (int runs = 0; nowNanos < end; runs++) {
      assertThat(runs).as("it rests").isLessThan(1_000);
      woken = false;
      long wait = observer.run();
      nowNanos = woken ? nowNanos + 1 : Math.min(end, nowNanos + Math.max(1, Math.min(wait, end - nowNanos)));
    }
  }

  @Test
  void when_it_begins_then_it_is_told_the_current_state_and_then_each_change() {
    ManualMember.join(n1, n2);
    passes(SOON);
    assertThat(heard.events()).containsExactly("viewChanged [n1, n2]", "joined n1", "joined n2", "primaryElected n1");
    assertThat(observer.known().members().get(NodeId.of("n2")).address()).isEqualTo("n2:1");
    heard.clear();
    n2.driver().leave();
    ManualMember.pass(POLL, n1, n2);
    n2.driver().join();
    ManualMember.pass(POLL, n1, n2);
    passes(SOON);
    assertThat(heard.events()).containsExactly(
        "viewChanged [n1]", "left n2", "viewChanged [n1, n2]", "joined n2");
    assertThat(heard.changes()).extracting(MembershipChange::viewNumber).containsExactly(3L, 4L);
    assertThat(observer.known().view()).isEqualTo(n1.driver().process().view());
    assertThat(observer.isCurrent()).isTrue();
  }

  @Test
  void when_there_is_no_cluster_yet_then_it_waits_for_one() {
    passes(SOON);
    assertThat(heard.events()).isEmpty();
    assertThat(observer.isCurrent()).isTrue();
    ManualMember.join(n1);
    passes(SOON);
    assertThat(heard.events()).containsExactly("viewChanged [n1]", "joined n1", "primaryElected n1");
  }

  @Test
  void when_the_primary_leaves_then_it_hears_of_the_next_one() {
    ManualMember.join(n1, n2);
    passes(SOON);
    heard.clear();
    n1.driver().leave();
    ManualMember.pass(POLL, n1, n2);
    passes(SOON);
    assertThat(heard.events()).containsExactly("primaryLost n1", "viewChanged [n2]", "left n1", "primaryElected n2");
  }

  @Test
  void when_a_read_fails_at_its_end_then_the_next_one_tells_the_same_changes() {
    ManualMember.join(n1);
    passes(SOON);
    heard.clear();
    ManualMember.join(n2);
    AtomicInteger fails = new AtomicInteger(1);
    way.onCall(call -> {
      if (call.name().equals("tryCommit") && fails.getAndDecrement() > 0) {
        throw new StoreUnavailableException("a test's failure");
      }
    });
    passes(POLL);
    assertThat(fails).hasNegativeValue();
    assertThat(heard.events()).containsExactly("viewChanged [n1, n2]", "joined n2");
  }

  @Test
  void when_the_store_is_away_then_it_says_so_and_misses_nothing() {
    ManualMember.join(n1);
    passes(SOON);
    heard.clear();
    way.cut();
    AtomicInteger tries = new AtomicInteger();
    way.onCall(call -> tries.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
    passes(Duration.ofMinutes(5));
    assertThat(observer.isCurrent()).isFalse();
    assertThat(observer.complaint().orElseThrow().code()).isEqualTo(Code.STORE_UNREACHABLE);
    assertThat(tries.get()).as("the pauses grow").isLessThan(100);
    ManualMember.join(n2);
    n2.driver().leave();
    ManualMember.pass(POLL, n1, n2);
    way.heal();
    passes(ObserverDriver.REFRESH);
    assertThat(observer.isCurrent()).isTrue();
    assertThat(heard.events()).containsExactly("viewChanged [n1, n2]", "joined n2", "viewChanged [n1]", "left n2");
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void when_the_store_comes_and_goes_then_each_change_is_told_in_order(long seed) {
    String repeat = Seeds.announce("ObserverDriverTest", seed);
    ManualMember.join(n1);
    passes(SOON);
    heard.clear();
    OtherNodes others = new OtherNodes(store, KEYS, seed);
    for (int round = 0; round < 100; round++) {
      others.changeSome(9);
      passes(Duration.ofMillis(others.random().nextInt(5_000)));
      if (others.random().nextBoolean()) {
        way.cut();
      } else {
        way.heal();
      }
    }
    way.heal();
    passes(ObserverDriver.REFRESH);
    assertThat(heard.changes()).as(repeat).isEqualTo(others.changes());
    assertThat(observer.known().view()).as(repeat).isEqualTo(new Registry(store.snapshot(), KEYS).view());
    assertThat(observer.known().members().keySet()).as(repeat).isEqualTo(observer.known().view().members());
  }

  @Test
  void when_a_watch_is_lost_then_a_change_is_seen_after_a_refresh() {
    way.watches(watch -> new CompletableFuture<>());
    ManualMember.join(n1);
    passes(SOON);
    ManualMember.join(n2);
    passes(ObserverDriver.REFRESH);
    assertThat(heard.events()).endsWith("viewChanged [n1, n2]", "joined n2");
  }

  @Test
  void when_a_watch_fails_then_it_says_so_and_stays_current() {
    way.watches(watch -> CompletableFuture.failedFuture(new IllegalStateException("too many")));
    ManualMember.join(n1);
    passes(POLL);
    assertThat(observer.isCurrent()).isTrue();
    assertThat(observer.complaint().orElseThrow().code()).isEqualTo(Code.WATCH_FAILED);
  }

  @Test
  void when_changes_are_missing_then_the_views_are_compared() {
    ManualMember.join(n1, n2);
    passes(SOON);
    heard.clear();
    StoreFixture.commit(store, transaction -> {
      Registry.writable(transaction, KEYS).putRecord(NodeId.of("n2"), null);
      EarlierRelease.installView(transaction, KEYS);
    });
    passes(SOON);
    assertThat(heard.events()).containsExactly("viewChanged [n1]", "left n2");
    assertThat(observer.known().members()).containsOnlyKeys(NodeId.of("n1"));
  }

  @Test
  void when_a_record_is_damaged_then_it_waits_for_the_repair_and_tells_the_key_once() {
    ManualMember.join(n1);
    Bytes key = KEYS.node(NodeId.of("n1"));
    Bytes sound = StoreFixture.read(store, key);
    StoreFixture.commit(store, transaction -> transaction.set(key, Bytes.of((byte) 9)));
    passes(POLL);
    assertThat(heard.events()).containsExactly("damaged cluster/test/nodes/n1");
    assertThat(observer.complaint().orElseThrow().code()).isEqualTo(Code.DAMAGED_KEY);
    StoreFixture.commit(store, transaction -> transaction.set(key, sound));
    passes(ObserverDriver.REFRESH);
    assertThat(heard.events()).endsWith("joined n1", "primaryElected n1");
  }

  @Test
  void when_the_format_is_not_known_then_it_does_not_begin() {
    StoreFixture.commit(store,
        transaction -> transaction.set(KEYS.format(), Bytes.of((byte) 1).concat(Bytes.bigEndian(7))));
    assertThatThrownBy(observer::read).isInstanceOf(UnsupportedFormatException.class);
    passes(SOON);
    assertThat(observer.isCurrent()).isFalse();
  }

  @Test
  void when_nothing_happens_then_it_reads_less_than_a_member_and_writes_nothing() {
    ManualMember.join(n1);
    passes(SOON);
    AtomicInteger begun = new AtomicInteger();
    List<String> writes = new ArrayList<>();
    way.onCall(call -> {
      begun.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0);
      if (call.name().startsWith("set") || call.name().startsWith("clear") || call.name().equals("add")) {
        writes.add(call.name());
      }
    });
    passes(Duration.ofMinutes(1));
    assertThat(begun.get()).isBetween(6, 8);
    assertThat(writes).isEmpty();
  }

  @Test
  void when_it_is_closed_then_it_watches_nothing() {
    List<CompletableFuture<?>> open = new ArrayList<>();
    way.watches(watch -> {
      open.add(watch);
      return watch;
    });
    ManualMember.join(n1);
    passes(SOON);
    assertThat(open).filteredOn(watch -> !watch.isDone()).hasSize(2);
    observer.close();
    assertThat(open).allMatch(CompletableFuture::isDone);
    assertThat(observer.run()).isEqualTo(Deadline.NEVER);
    assertThat(observer.isCurrent()).isFalse();
  }
}
