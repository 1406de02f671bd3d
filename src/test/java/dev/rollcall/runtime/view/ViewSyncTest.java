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
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how soon a member sees a change of the view or the primary, and which callbacks it invokes. */
class ViewSyncTest {
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration REFRESH = ManualMember.SETTINGS.refreshInterval();
  private static final Duration SOON = Duration.ofMillis(100);
  private static final MemberSettings NO_REFRESH = ManualMember.SETTINGS.withRefreshInterval(Duration.ofDays(1));

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", link, NO_REFRESH);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final ManualMember n3 = new ManualMember("n3", store);

  private static int size(ManualMember member) {
    return member.driver().process().view().size();
  }

  @Test
  void join_and_leave_and_failure_events_are_delivered_in_order() {
    ManualMember.join(n1, n2, n3);
    n3.driver().leave();
    ManualMember.advance(POLL, n1, n2, n3);
    ManualMember.advance(ManualMember.CONFIG.failureTimeout().plus(POLL.multipliedBy(2)), n1);
    assertThat(n1.listener().events()).containsExactly("primaryElected n1", "viewChanged [n1]", "joined n1",
        "viewChanged [n1, n2]", "joined n2", "viewChanged [n1, n2, n3]", "joined n3", "viewChanged [n1, n2]", "left n3",
        "suspected n2", "viewChanged [n1]", "failed n2");
    assertThat(n2.listener().events()).startsWith("primaryElected n1", "viewChanged [n1, n2]", "joined n2");
    n1.driver().leave();
    n1.advance(POLL);
    assertThat(n1.driver().primary()).isEmpty();
  }

  @Test
  void a_view_change_right_after_a_poll_is_seen_through_the_watch() {
    AtomicBoolean watches = new AtomicBoolean();
    AtomicBoolean changed = new AtomicBoolean();
    link.onCall(call -> {
      if (call.name().equals("watch")) {
        watches.set(true);
      } else if (call.name().equals("close") && watches.get() && !changed.getAndSet(true)) {
        n2.driver().join();
        n2.advance(SOON);
      }
    });
    n1.driver().join();
    n1.advance(POLL);
    n2.advance(POLL);
    n1.advance(SOON);
    assertThat(size(n1)).isEqualTo(2);
  }

  @Test
  void after_a_long_outage_the_primary_lost_event_is_delivered_before_the_lease_regained_event() {
    ManualMember.join(n1);
    n1.listener().clear();
    link.cut();
    n1.advance(ManualMember.CONFIG.leaseDuration().plus(POLL.multipliedBy(2)));
    link.heal();
    n1.advance(POLL.multipliedBy(2));
    assertThat(n1.listener().events()).containsExactly("leaseLost", "primaryLost n1", "leaseRegained",
        "primaryElected n1");
  }

  @Test
  void a_view_change_missed_during_an_outage_is_read_soon_after_the_store_recovers() {
    ManualMember.join(n1);
    AtomicBoolean polled = new AtomicBoolean();
    link.onCall(call -> {
      if (call.name().equals("watch")) {
        polled.set(true);
      } else if (call.name().equals(HookedLink.BEGIN) && polled.get()) {
        link.onCall(_ -> {});
        link.cut();
      }
    });
    ManualMember.join(n2);
    n1.advance(POLL);
    assertThat(size(n1)).isEqualTo(1);
    link.heal();
    n1.advance(Backoff.longestFor(ManualMember.CONFIG.leaseDuration()).multipliedBy(2));
    assertThat(size(n1)).isEqualTo(2);
    assertThat(n1.listener().events()).endsWith("viewChanged [n1, n2]", "joined n2");
  }

  @Test
  @Tag("slow")
  void without_watches_a_member_sees_a_new_view_by_the_next_refresh_and_a_new_primary_by_the_next_poll() {
    // The test later cuts this member's probes. Without a quorum it cannot campaign, which would reveal the new
    // primary.
    SwitchedProbes probes = new SwitchedProbes();
    ManualMember deaf = new ManualMember("n0", link, ManualMember.SETTINGS, probes);
    link.watches(watch -> new CompletableFuture<>());
    ManualMember.join(n2, deaf);
    ManualMember.advance(REFRESH.multipliedBy(2), n2, deaf);
    n3.driver().join();
    assertThat(ManualMember.timeUntil(() -> size(deaf) == 3, SOON, n2, n3, deaf)).isBetween(Duration.ZERO,
        REFRESH.plus(SOON));
    n2.driver().leave();
    probes.cutFrom("n2", "n3");
    ManualMember.timeUntil(() -> deaf.driver().primary().isEmpty(), SOON, n2, deaf);
    assertThat(ManualMember.timeUntil(() -> deaf.driver().primary().isPresent(), SOON, n3, deaf))
        .isLessThanOrEqualTo(POLL.plus(SOON));
  }

  @Test
  void the_health_report_shows_when_the_cluster_lost_its_primary() {
    SwitchedProbes probes = new SwitchedProbes();
    ManualMember alone = new ManualMember("n4", store, ManualMember.SETTINGS, probes);
    ManualMember.join(n1, n2, alone);
    probes.cutFrom("n1", "n2");
    n1.driver().leave();
    n1.advance(SOON);
    alone.advance(POLL);
    assertThat(alone.driver().health().complaints()).isEmpty();
    alone.advance(POLL);
    assertThat(alone.driver().health().complaints())
        .containsExactly(new Complaint(Code.NO_PRIMARY, "no primary since 1970-01-01T00:00:02.500Z; this node has no "
            + "quorum: it reaches 1 of 2 living nodes, itself included, and needs 2; no answer from n2"));
    n2.advance(POLL);
    alone.advance(SOON);
    assertThat(alone.driver().health().complaints()).isEmpty();
  }

  @Test
  void a_leaving_member_does_not_report_the_vacancy_that_it_cannot_fill() {
    ManualMember last = new ManualMember("n4", store, ManualMember.SETTINGS, new SwitchedProbes(),
        CompletableFuture::new);
    ManualMember.join(last);

    last.driver().leave();
    last.advance(POLL.multipliedBy(3));

    assertThat(last.driver().state()).isEqualTo(NodeState.LEAVING);
    assertThat(last.driver().primary()).isEmpty();
    assertThat(last.complainsOf(Code.NO_PRIMARY)).isFalse();
  }

  @Test
  void a_member_keeps_the_last_known_primary_while_the_primary_record_is_damaged() {
    ManualMember.join(n1, n2);
    Bytes key = new Keys("test").primary();
    Bytes original = StoreFixture.read(store, key);
    StoreFixture.commit(store, transaction -> transaction.set(key, Bytes.of((byte) 9)));
    n1.advance(SOON);
    assertThat(n1.driver().primary().orElseThrow().node()).isEqualTo(NodeId.of("n1"));
    assertThat(n1.complainsOf(Code.DAMAGED_KEY)).isTrue();
    StoreFixture.commit(store, transaction -> transaction.set(key, original));
    n1.advance(POLL.multipliedBy(4));
    assertThat(List.of(n1, n2)).allMatch(member -> member.driver().health().isHealthy());
    assertThat(new Registry(store.snapshot(), new Keys("test")).primary().holder()).isPresent();
  }

  @Test
  void a_member_sees_its_own_changes_immediately_even_if_watches_are_lost() {
    link.watches(watch -> new CompletableFuture<>());
    ManualMember.join(n2);
    n1.driver().join();
    n1.advance(Duration.ofMillis(1));
    assertThat(n1.listener().events()).contains("viewChanged [n1, n2]", "primaryElected n2");
    List<Long> times = new ArrayList<>();
    n1.listener().clear();
    n1.listener().onEvent(event -> times.add(n1.context().clock().getAsLong()));
    n1.advance(ManualMember.CONFIG.failureTimeout().plus(POLL));
    assertThat(n1.listener().events())
        .containsExactly("suspected n2", "primaryLost n2", "primaryElected n1", "viewChanged [n1]", "failed n2");
    assertThat(Duration.ofNanos(times.get(2) - times.get(0))).isLessThan(SOON);
    Duration gracePeriod = ManualMember.CONFIG.failureTimeout()
        .minus(ManualMember.CONFIG.silenceAfter(ManualMember.CONFIG.leaseDuration()));
    assertThat(Duration.ofNanos(times.get(4) - times.get(0))).isBetween(gracePeriod, gracePeriod.plus(SOON));
  }

  /** Pauses the primary n1 until the other members have elected a new one. */
  private void pauseN1UntilReplaced() {
    ManualMember.join(n1, n2, n3);
    ManualMember.advance(POLL, n1, n2, n3);
    n1.listener().clear();
    n1.pauseFor(ManualMember.timeUntil(
        () -> Stream.of(n2, n3).anyMatch(member -> member.driver().process().believesPrimary()), SOON, n2, n3));
  }

  @Test
  void a_paused_and_replaced_primary_reports_the_loss_of_its_role_before_the_renewal_of_its_lease() {
    pauseN1UntilReplaced();
    n1.advance(SOON);
    assertThat(n1.listener().events()).hasSize(4).startsWith("leaseLost", "primaryLost n1", "leaseRegained")
        .last().asString().matches("primaryElected n[23]");
  }

  @Test
  void a_former_primary_delivers_no_duplicate_events_if_it_sees_its_successor_before_renewing_its_lease() {
    pauseN1UntilReplaced();
    NodeId self = NodeId.of("n1");
    Keys keys = new Keys("test");
    AtomicInteger conflicts = new AtomicInteger();
    link.onCall(call -> {
      if (call.isWriteOf(keys.heartbeat(self)) && conflicts.getAndIncrement() < 3) {
        StoreFixture.commit(store, transaction -> transaction.set(keys.node(self), transaction.get(keys.node(self))));
      }
    });
    n1.advance(POLL);
    assertThat(conflicts).hasValueGreaterThan(3);
    assertThat(n1.listener().events()).hasSize(4).startsWith("leaseLost", "primaryLost n1").endsWith("leaseRegained")
        .element(2).asString().matches("primaryElected n[23]");
  }

  @Test
  void a_member_sees_each_view_change_immediately_at_the_cost_of_two_transactions() {
    ManualMember.join(n1);
    // Let the primary's first cleanup run before transactions are counted.
    n1.advance(Duration.ofMillis(10));
    AtomicInteger begun = new AtomicInteger();
    link.onCall(call -> begun.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
    int changes = 10;
    for (int i = 0; i < changes; i++) {
      ManualMember next = new ManualMember("m" + i, store);
      next.driver().join();
      next.advance(SOON);
      n1.advance(Duration.ofMillis(10));
      assertThat(size(n1)).isEqualTo(2 + i);
    }
    assertThat(begun.get()).isBetween(2 * changes, 2 * changes + 2);
  }

  @Test
  void leaving_or_closing_cancels_all_watches_of_a_member() {
    List<CompletableFuture<?>> open = new ArrayList<>();
    link.watches(watch -> {
      open.add(watch);
      return watch;
    });
    ManualMember.join(n1);
    assertThat(open).anyMatch(watch -> !watch.isDone());
    n1.driver().leave();
    n1.advance(SOON);
    assertThat(open).allMatch(CompletableFuture::isDone);
    ManualMember.join(n1);
    assertThat(open).anyMatch(watch -> !watch.isDone());
    n1.driver().close();
    assertThat(open).allMatch(CompletableFuture::isDone);
  }

  @Test
  void a_member_notifies_its_listener_of_its_own_failure_and_rejoin_even_if_watches_failed_meanwhile() {
    ManualMember.join(n1, n2);
    link.onCall(call -> {
      if (call.name().equals("watch")) {
        throw new IllegalStateException("injected failure");
      }
    });
    n2.driver().leave();
    ManualMember.advance(POLL.multipliedBy(4), n1, n2);
    n1.listener().clear();
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, new Keys("test"));
      registry.fail(NodeId.of("n1"));
      registry.installView();
    });
    n1.advance(POLL.multipliedBy(2));
    assertThat(n1.driver().state()).isEqualTo(NodeState.ACTIVE);
    link.onCall(call -> {});
    n1.advance(POLL.multipliedBy(2));
    assertThat(n1.listener().events()).contains("failed n1", "joined n1");
  }

  @Test
  void a_resigning_primary_notifies_its_listener_immediately_even_if_watches_never_fire() {
    SwitchedProbes probes = new SwitchedProbes();
    ManualMember alone = new ManualMember("n0", link, NO_REFRESH, probes);
    ManualMember.join(alone, n2);
    link.watches(watch -> new CompletableFuture<>());
    ManualMember.join(n3);
    alone.advance(POLL);
    assertThat(size(alone)).isEqualTo(3);
    probes.cutFrom("n2", "n3");
    ManualMember.timeUntil(() -> !alone.driver().process().believesPrimary(), SOON, alone);
    assertThat(alone.listener().events()).endsWith("primaryLost n0");
  }
}
