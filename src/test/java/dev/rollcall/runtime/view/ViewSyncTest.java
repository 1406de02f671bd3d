package dev.rollcall.runtime.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How soon a member sees a change of the view or the primary, and what it tells of it. */
class ViewSyncTest {
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration REFRESH = ManualMember.SETTINGS.refreshInterval();
  private static final Duration SOON = Duration.ofMillis(100);
  private static final MemberSettings ONLY_WHEN_TOLD = ManualMember.SETTINGS.withRefreshInterval(Duration.ofDays(1));

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", way, ONLY_WHEN_TOLD);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final ManualMember n3 = new ManualMember("n3", store);

  private static int size(ManualMember member) {
    return member.driver().process().view().size();
  }

  @Test
  void when_members_come_and_go_then_each_is_told_in_order() {
    ManualMember.join(n1, n2, n3);
    n3.driver().leave();
    ManualMember.pass(POLL, n1, n2, n3);
    ManualMember.pass(ManualMember.CONFIG.failureTimeout().plus(POLL.multipliedBy(2)), n1);
    assertThat(n1.listener().events()).containsExactly("primaryElected n1", "viewChanged [n1]", "joined n1",
        "viewChanged [n1, n2]", "joined n2", "viewChanged [n1, n2, n3]", "joined n3", "viewChanged [n1, n2]", "left n3",
        "suspected n2", "viewChanged [n1]", "failed n2");
    assertThat(n2.listener().events()).startsWith("primaryElected n1", "viewChanged [n1, n2]", "joined n2");
    n1.driver().leave();
    n1.pass(POLL);
    assertThat(n1.driver().primary()).isEmpty();
  }

  @Test
  void when_a_change_comes_right_when_a_member_has_polled_then_it_is_seen_though_it_never_polls_by_itself() {
    AtomicBoolean watches = new AtomicBoolean();
    AtomicBoolean changed = new AtomicBoolean();
    way.onCall(call -> {
      if (call.name().equals("watch")) {
        watches.set(true);
      } else if (call.name().equals("close") && watches.get() && !changed.getAndSet(true)) {
        n2.driver().join();
        n2.pass(SOON);
      }
    });
    n1.driver().join();
    n1.pass(POLL);
    n2.pass(POLL);
    n1.pass(SOON);
    assertThat(size(n1)).isEqualTo(2);
  }

  @Test
  void when_a_primary_loses_the_store_for_longer_than_its_lease_then_it_hears_the_loss_before_the_lease_is_back() {
    ManualMember.join(n1);
    n1.listener().clear();
    way.cut();
    n1.pass(ManualMember.CONFIG.leaseDuration().plus(POLL.multipliedBy(2)));
    way.heal();
    n1.pass(POLL.multipliedBy(2));
    assertThat(n1.listener().events()).containsExactly("leaseLost", "primaryLost n1", "leaseRegained",
        "primaryElected n1");
  }

  @Test
  void when_a_view_cannot_be_read_then_it_is_read_soon_after_the_store_is_back() {
    ManualMember.join(n1);
    AtomicBoolean polled = new AtomicBoolean();
    way.onCall(call -> {
      if (call.name().equals("watch")) {
        polled.set(true);
      } else if (call.name().equals(HookedLink.BEGIN) && polled.get()) {
        way.onCall(any -> {});
        way.cut();
      }
    });
    ManualMember.join(n2);
    n1.pass(POLL);
    assertThat(size(n1)).isEqualTo(1);
    way.heal();
    n1.pass(ManualMember.CONFIG.longestBackoff().multipliedBy(2));
    assertThat(size(n1)).isEqualTo(2);
    assertThat(n1.listener().events()).endsWith("viewChanged [n1, n2]", "joined n2");
  }

  @Test
  void when_watches_are_lost_then_a_member_sees_a_change_after_a_refresh_but_a_new_primary_after_a_poll() {
    // Without a quorum it does not look for a primary by itself.
    SwitchedProbes links = new SwitchedProbes();
    ManualMember deaf = new ManualMember("n0", way, ManualMember.SETTINGS, links);
    way.watches(watch -> new CompletableFuture<>());
    ManualMember.join(n2, deaf);
    ManualMember.pass(REFRESH.multipliedBy(2), n2, deaf);
    n3.driver().join();
    assertThat(ManualMember.timeUntil(() -> size(deaf) == 3, SOON, n2, n3, deaf)).isBetween(Duration.ZERO,
        REFRESH.plus(SOON));
    n2.driver().leave();
    links.cutFrom("n2", "n3");
    ManualMember.timeUntil(() -> deaf.driver().primary().isEmpty(), SOON, n2, deaf);
    assertThat(ManualMember.timeUntil(() -> deaf.driver().primary().isPresent(), SOON, n3, deaf))
        .isLessThanOrEqualTo(POLL.plus(SOON));
  }

  @Test
  void when_there_is_no_primary_then_a_member_says_since_when() {
    SwitchedProbes links = new SwitchedProbes();
    ManualMember alone = new ManualMember("n4", store, ManualMember.SETTINGS, links);
    ManualMember.join(n1, n2, alone);
    links.cutFrom("n1", "n2");
    n1.driver().leave();
    n1.pass(SOON);
    alone.pass(POLL);
    assertThat(alone.driver().health().complaints()).isEmpty();
    alone.pass(POLL);
    assertThat(alone.driver().health().complaints())
        .containsExactly(new Complaint(Code.NO_PRIMARY, "no primary since 1970-01-01T00:00:02.500Z"));
    n2.pass(POLL);
    alone.pass(SOON);
    assertThat(alone.driver().health().complaints()).isEmpty();
  }

  @Test
  void when_the_primary_record_is_damaged_then_the_member_keeps_the_primary_and_sees_new_views() {
    ManualMember.join(n1, n2);
    Bytes key = new Keys("test").primary();
    Bytes sound = StoreFixture.read(store, key);
    StoreFixture.commit(store, transaction -> transaction.set(key, Bytes.of((byte) 9)));
    n1.pass(SOON);
    assertThat(n1.driver().primary().orElseThrow().node()).isEqualTo(NodeId.of("n1"));
    assertThat(n1.complainsOf(Code.DAMAGED_KEY)).isTrue();
    StoreFixture.commit(store, transaction -> transaction.set(key, sound));
    n1.pass(POLL.multipliedBy(4));
    assertThat(List.of(n1, n2)).allMatch(member -> member.driver().health().isHealthy());
    assertThat(new Registry(store.snapshot(), new Keys("test")).primary().holder()).isPresent();
  }

  @Test
  void when_watches_are_lost_then_a_member_still_sees_at_once_what_it_did_itself() {
    way.watches(watch -> new CompletableFuture<>());
    ManualMember.join(n2);
    n1.driver().join();
    n1.pass(Duration.ofMillis(1));
    assertThat(n1.listener().events()).contains("viewChanged [n1, n2]", "primaryElected n2");
    List<Long> times = new ArrayList<>();
    n1.listener().clear();
    n1.listener().onEvent(event -> times.add(n1.context().clock().getAsLong()));
    n1.pass(ManualMember.CONFIG.failureTimeout().plus(POLL));
    assertThat(n1.listener().events())
        .containsExactly("suspected n2", "primaryLost n2", "primaryElected n1", "viewChanged [n1]", "failed n2");
    assertThat(Duration.ofNanos(times.get(2) - times.get(0))).isLessThan(SOON);
    Duration patience = ManualMember.CONFIG.failureTimeout()
        .minus(ManualMember.CONFIG.silenceAfter(ManualMember.CONFIG.leaseDuration()));
    assertThat(Duration.ofNanos(times.get(4) - times.get(0))).isBetween(patience, patience.plus(SOON));
  }

  /** Has the others elect a primary while n1 stands still; then n1 goes on. */
  private void n1LosesTheOffice() {
    ManualMember.join(n1, n2, n3);
    ManualMember.pass(POLL, n1, n2, n3);
    n1.listener().clear();
    n1.pauses(ManualMember.timeUntil(
        () -> Stream.of(n2, n3).anyMatch(member -> member.driver().process().believesPrimary()), SOON, n2, n3));
  }

  @Test
  void when_a_primary_lost_the_office_while_it_stood_still_then_it_is_told_before_its_lease_is_back() {
    n1LosesTheOffice();
    n1.pass(SOON);
    assertThat(n1.listener().events()).hasSize(4).startsWith("leaseLost", "primaryLost n1", "leaseRegained")
        .last().asString().matches("primaryElected n[23]");
  }

  @Test
  void when_a_former_primary_knows_the_next_one_before_its_heartbeat_arrives_then_it_is_told_each_change_once() {
    n1LosesTheOffice();
    NodeId self = NodeId.of("n1");
    Keys keys = new Keys("test");
    AtomicInteger conflicts = new AtomicInteger();
    way.onCall(call -> {
      if (call.isWriteOf(keys.heartbeat(self)) && conflicts.getAndIncrement() < 3) {
        StoreFixture.commit(store, transaction -> transaction.set(keys.node(self), transaction.get(keys.node(self))));
      }
    });
    n1.pass(POLL);
    assertThat(conflicts).hasValueGreaterThan(3);
    assertThat(n1.listener().events()).hasSize(4).startsWith("leaseLost", "primaryLost n1").endsWith("leaseRegained")
        .element(2).asString().matches("primaryElected n[23]");
  }

  @Test
  void when_changes_follow_each_other_then_a_member_sees_each_at_once_and_reads_twice_for_it() {
    ManualMember.join(n1);
    // The primary's first clean-up is due now.
    n1.pass(Duration.ofMillis(10));
    AtomicInteger begun = new AtomicInteger();
    way.onCall(call -> begun.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
    int changes = 10;
    for (int i = 0; i < changes; i++) {
      ManualMember next = new ManualMember("m" + i, store);
      next.driver().join();
      next.pass(SOON);
      n1.pass(Duration.ofMillis(10));
      assertThat(size(n1)).isEqualTo(2 + i);
    }
    assertThat(begun.get()).isBetween(2 * changes, 2 * changes + 2);
  }

  @Test
  void when_a_member_leaves_or_is_closed_then_no_watch_of_it_is_left_in_the_store() {
    List<CompletableFuture<?>> open = new ArrayList<>();
    way.watches(watch -> {
      open.add(watch);
      return watch;
    });
    ManualMember.join(n1);
    assertThat(open).anyMatch(watch -> !watch.isDone());
    n1.driver().leave();
    n1.pass(SOON);
    assertThat(open).allMatch(CompletableFuture::isDone);
    ManualMember.join(n1);
    assertThat(open).anyMatch(watch -> !watch.isDone());
    n1.driver().close();
    assertThat(open).allMatch(CompletableFuture::isDone);
  }

  @Test
  void when_a_member_is_failed_and_joins_again_while_watches_fail_then_it_is_told_of_its_new_membership() {
    ManualMember.join(n1, n2);
    way.onCall(call -> {
      if (call.name().equals("watch")) {
        throw new IllegalStateException("a test's failure");
      }
    });
    n2.driver().leave();
    ManualMember.pass(POLL.multipliedBy(4), n1, n2);
    n1.listener().clear();
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, new Keys("test"));
      registry.fail(NodeId.of("n1"));
      registry.installView();
    });
    n1.pass(POLL.multipliedBy(2));
    assertThat(n1.driver().state()).isEqualTo(NodeState.ACTIVE);
    way.onCall(call -> {});
    n1.pass(POLL.multipliedBy(2));
    assertThat(n1.listener().events()).contains("failed n1", "joined n1");
  }

  @Test
  void when_watches_are_lost_then_a_primary_that_resigns_still_knows_at_once_that_there_is_none() {
    SwitchedProbes links = new SwitchedProbes();
    ManualMember alone = new ManualMember("n0", way, ONLY_WHEN_TOLD, links);
    ManualMember.join(alone, n2);
    way.watches(watch -> new CompletableFuture<>());
    ManualMember.join(n3);
    alone.pass(POLL);
    assertThat(size(alone)).isEqualTo(3);
    links.cutFrom("n2", "n3");
    ManualMember.timeUntil(() -> !alone.driver().process().believesPrimary(), SOON, alone);
    assertThat(alone.listener().events()).endsWith("primaryLost n0");
  }
}
