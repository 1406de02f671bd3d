package dev.rollcall.runtime.observer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.Complaint.Code;
import dev.rollcall.MembershipChange;
import dev.rollcall.NodeId;
import dev.rollcall.UnsupportedFormatException;
import dev.rollcall.protocol.schema.ChangeLogGap;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.OtherNodes;
import dev.rollcall.runtime.RecordingListener;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.Supervisor;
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

/** Tests how an observer follows a cluster without being a member, in virtual time. */
class ObserverDriverTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration SOON = Duration.ofMillis(100);
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final RecordingListener listener = new RecordingListener();
  private long nowNanos;
  private boolean woken;
  private final ObserverDriver observer = new ObserverDriver(
      link, KEYS, listener, () -> nowNanos, () -> Instant.EPOCH, () -> 0.5, () -> woken = true,
      new Supervisor(failure -> {}));

  private void runObserver(Duration time) {
    long end = nowNanos + time.toNanos();
    for (int runs = 0; nowNanos < end; runs++) {
      assertThat(runs).as("the observer does not spin").isLessThan(1_000);
      woken = false;
      long wait = observer.run();
      nowNanos = woken ? nowNanos + 1 : Math.min(end, nowNanos + Math.max(1, Math.min(wait, end - nowNanos)));
    }
  }

  @Test
  void an_observer_delivers_the_current_state_and_then_each_change() {
    ManualMember.join(n1, n2);
    runObserver(SOON);
    assertThat(listener.events())
        .containsExactly("viewChanged [n1, n2]", "joined n1", "joined n2", "primaryElected n1");
    assertThat(observer.known().members().get(NodeId.of("n2")).address()).isEqualTo("n2:1");
    listener.clear();
    n2.driver().leave();
    ManualMember.advance(POLL, n1, n2);
    n2.driver().join();
    ManualMember.advance(POLL, n1, n2);
    runObserver(SOON);
    assertThat(listener.events()).containsExactly(
        "viewChanged [n1]", "left n2", "viewChanged [n1, n2]", "joined n2");
    assertThat(listener.changes()).extracting(MembershipChange::viewNumber).containsExactly(3L, 4L);
    assertThat(observer.known().view()).isEqualTo(n1.driver().process().view());
    assertThat(observer.isCurrent()).isTrue();
  }

  @Test
  void an_observer_waits_for_a_cluster_that_does_not_exist_yet() {
    runObserver(SOON);
    assertThat(listener.events()).isEmpty();
    assertThat(observer.isCurrent()).isTrue();
    ManualMember.join(n1);
    runObserver(SOON);
    assertThat(listener.events()).containsExactly("viewChanged [n1]", "joined n1", "primaryElected n1");
  }

  @Test
  void an_observer_reports_the_new_primary_after_the_old_one_leaves() {
    ManualMember.join(n1, n2);
    runObserver(SOON);
    listener.clear();
    n1.driver().leave();
    ManualMember.advance(POLL, n1, n2);
    runObserver(SOON);
    assertThat(listener.events()).containsExactly("primaryLost n1", "viewChanged [n2]", "left n1", "primaryElected n2");
  }

  @Test
  void an_observer_delivers_changes_exactly_once_if_a_read_fails_at_commit() {
    ManualMember.join(n1);
    runObserver(SOON);
    listener.clear();
    ManualMember.join(n2);
    AtomicInteger fails = new AtomicInteger(1);
    link.onCall(call -> {
      if (call.name().equals("tryCommit") && fails.getAndDecrement() > 0) {
        throw new StoreUnavailableException("injected failure");
      }
    });
    runObserver(POLL);
    assertThat(fails).hasNegativeValue();
    assertThat(listener.events()).containsExactly("viewChanged [n1, n2]", "joined n2");
  }

  @Test
  void an_observer_reports_a_store_outage_and_delivers_the_missed_changes_afterwards() {
    ManualMember.join(n1);
    runObserver(SOON);
    listener.clear();
    link.cut();
    AtomicInteger tries = new AtomicInteger();
    link.onCall(call -> tries.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
    runObserver(Duration.ofMinutes(5));
    assertThat(observer.isCurrent()).isFalse();
    assertThat(observer.complaint().orElseThrow().code()).isEqualTo(Code.STORE_UNREACHABLE);
    assertThat(tries.get()).as("the pauses grow").isLessThan(100);
    ManualMember.join(n2);
    n2.driver().leave();
    ManualMember.advance(POLL, n1, n2);
    link.heal();
    runObserver(ObserverDriver.REFRESH);
    assertThat(observer.isCurrent()).isTrue();
    assertThat(listener.events()).containsExactly("viewChanged [n1, n2]", "joined n2", "viewChanged [n1]", "left n2");
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void an_observer_delivers_every_change_in_order_despite_random_outages(long seed) {
    String repeat = Seeds.announce("ObserverDriverTest", seed);
    ManualMember.join(n1);
    runObserver(SOON);
    listener.clear();
    OtherNodes others = new OtherNodes(store, KEYS, seed);
    for (int round = 0; round < 100; round++) {
      others.changeSome(9);
      runObserver(Duration.ofMillis(others.random().nextInt(5_000)));
      if (others.random().nextBoolean()) {
        link.cut();
      } else {
        link.heal();
      }
    }
    link.heal();
    runObserver(ObserverDriver.REFRESH);
    assertThat(listener.changes()).as(repeat).isEqualTo(others.changes());
    assertThat(observer.known().view()).as(repeat).isEqualTo(new Registry(store.snapshot(), KEYS).view());
    assertThat(observer.known().members().keySet()).as(repeat).isEqualTo(observer.known().view().members());
  }

  @Test
  void an_observer_sees_a_change_at_the_next_fallback_poll_if_its_watch_never_fires() {
    link.watches(watch -> new CompletableFuture<>());
    ManualMember.join(n1);
    runObserver(SOON);
    ManualMember.join(n2);
    runObserver(ObserverDriver.REFRESH);
    assertThat(listener.events()).endsWith("viewChanged [n1, n2]", "joined n2");
  }

  @Test
  void an_observer_does_not_spin_if_a_read_fails_after_spurious_watches() {
    ManualMember.join(n1);
    link.watches(_ -> CompletableFuture.completedFuture(null));
    runObserver(POLL.multipliedBy(4));
    nowNanos += observer.run();
    observer.run(); // This poll leaves a signal, which asks for the next poll after the longest pause.

    link.cut();
    observer.read();
    runObserver(POLL);

    link.heal();
    runObserver(POLL.multipliedBy(2));
    assertThat(observer.isCurrent()).isTrue();
  }

  @Test
  void an_observer_reports_a_failed_watch_and_stays_current() {
    link.watches(watch -> CompletableFuture.failedFuture(new IllegalStateException("too many")));
    ManualMember.join(n1);
    runObserver(POLL);
    assertThat(observer.isCurrent()).isTrue();
    assertThat(observer.complaint().orElseThrow().code()).isEqualTo(Code.WATCH_FAILED);
  }

  @Test
  void an_observer_derives_membership_changes_by_comparing_views_if_change_log_entries_are_missing() {
    ManualMember.join(n1, n2);
    runObserver(SOON);
    listener.clear();
    StoreFixture.commit(store, transaction -> {
      Registry.writable(transaction, KEYS).putRecord(NodeId.of("n2"), null);
      ChangeLogGap.installView(transaction, KEYS);
    });
    runObserver(SOON);
    assertThat(listener.events()).containsExactly("viewChanged [n1]", "left n2");
    assertThat(observer.known().members()).containsOnlyKeys(NodeId.of("n1"));
  }

  @Test
  void an_observer_reports_a_damaged_record_once_and_continues_after_the_repair() {
    ManualMember.join(n1);
    Bytes key = KEYS.node(NodeId.of("n1"));
    Bytes original = StoreFixture.read(store, key);
    StoreFixture.commit(store, transaction -> transaction.set(key, Bytes.of((byte) 9)));
    runObserver(POLL);
    assertThat(listener.events()).containsExactly("damaged cluster/test/nodes/n1");
    assertThat(observer.complaint().orElseThrow().code()).isEqualTo(Code.DAMAGED_KEY);
    StoreFixture.commit(store, transaction -> transaction.set(key, original));
    runObserver(ObserverDriver.REFRESH);
    assertThat(listener.events()).endsWith("joined n1", "primaryElected n1");
  }

  @Test
  void an_observer_rejects_an_unknown_storage_format() {
    StoreFixture.commit(store,
        transaction -> transaction.set(KEYS.format(), Bytes.of((byte) 1).concat(Bytes.bigEndian(7))));
    assertThatThrownBy(observer::read).isInstanceOf(UnsupportedFormatException.class);
    runObserver(SOON);
    assertThat(observer.isCurrent()).isFalse();
  }

  @Test
  void an_idle_observer_reads_at_most_eight_times_a_minute_and_writes_nothing() {
    ManualMember.join(n1);
    runObserver(SOON);
    AtomicInteger begun = new AtomicInteger();
    List<String> writes = new ArrayList<>();
    link.onCall(call -> {
      begun.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0);
      if (call.name().startsWith("set") || call.name().startsWith("clear") || call.name().equals("add")) {
        writes.add(call.name());
      }
    });
    runObserver(Duration.ofMinutes(1));
    assertThat(begun.get()).isBetween(6, 8);
    assertThat(writes).isEmpty();
  }

  @Test
  void closing_an_observer_cancels_its_watches() {
    List<CompletableFuture<?>> open = new ArrayList<>();
    link.watches(watch -> {
      open.add(watch);
      return watch;
    });
    ManualMember.join(n1);
    runObserver(SOON);
    assertThat(open).filteredOn(watch -> !watch.isDone()).hasSize(2);
    observer.close();
    assertThat(open).allMatch(CompletableFuture::isDone);
    assertThat(observer.run()).isEqualTo(Deadline.NEVER);
    assertThat(observer.isCurrent()).isFalse();
  }
}
