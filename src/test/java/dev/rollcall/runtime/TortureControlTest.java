package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.runtime.FencedWrites.Write;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Negative controls for {@link TortureTest}: each of its checks must detect a deliberate violation. */
class TortureControlTest {
  private static final NodeId SELF = NodeId.of("t1");
  private static final NodeId OTHER = NodeId.of("t2");
  private static final ActorId ACTOR = ActorId.of("actor1");
  private static final MembershipView ALONE = MembershipView.NONE.with(SELF);
  private static final MembershipView BOTH = ALONE.with(OTHER);
  private static final PrimaryInfo FIRST = new PrimaryInfo(SELF, 1, 1, Instant.EPOCH);
  private static final PrimaryInfo SECOND = new PrimaryInfo(OTHER, 2, 2, Instant.EPOCH);

  @Test
  @Tag("realtime")
  void the_torture_test_detects_duplicate_primaries_and_actors_under_excessive_clock_drift() {
    try (Torture torture = new Torture(1)) {
      torture.startWithoutFaults(4);
      assertThat(torture.log().findings()).isEmpty();
      TortureMember primary = torture.primary();
      primary.clock().run(0.1, 0.1);
      primary.link().cut();
      Await.until(() -> "two primaries and an actor that runs twice are seen, not " + torture.log().findings(),
          () -> isSeen(torture, "of primary: claimed by " + primary.node())
              && isSeen(torture, "of actor1: claimed by " + primary.node()));
    }
  }

  @Test
  @Tag("realtime")
  void the_torture_test_allows_unknown_outcomes_only_for_requests_that_change_an_actor() {
    try (Torture torture = new Torture(1)) {
      torture.startWithoutFaults(1);
      CompletableFuture<Void> unknown = CompletableFuture.failedFuture(new OutcomeUnknownException("not known yet"));
      torture.primary().trackActorChange("activate", unknown);
      assertThat(torture.log().findings()).isEmpty();
      torture.primary().track("join", unknown);
      assertThat(torture.log().findings()).singleElement().asString().contains("join ended with");
    }
  }

  @Test
  @Tag("realtime")
  void the_torture_test_detects_a_lock_or_wait_queue_entry_that_was_never_released() {
    try (Torture torture = new Torture(1)) {
      torture.startWithoutFaults(3);
      assertThat(torture.locksInUse()).isEmpty();

      torture.members().forEach(process -> process.member().lock("a").acquireAsync());

      Await.until(torture::locksInUse, () -> torture.locksInUse().matches(".* holds a.* queues for a.*"));
    }
  }

  @ParameterizedTest
  @CsvSource({"t1, 2, two unclosed holders", "t2, 2, 1 of the lock a: claimed by t1", "t2, 1, but claimed by t2",
      "t2, 2, held after it was closed"})
  void the_torture_test_detects_a_faulty_lock_that_is_granted_to_every_caller(String second, long term,
      String finding) {
    TortureLog log = new TortureLog();
    try (TortureLocks locks = new TortureLocks(List.of(), log)) {
      locks.hold("t1", "a", alwaysHeld(1), () -> locks.hold(second, "a", alwaysHeld(term), () -> {}));
    }

    assertThat(log.findings()).anyMatch(each -> each.contains(finding));
  }

  private static ClusterLock.Held alwaysHeld(long term) {
    Class<ClusterLock.Held> type = ClusterLock.Held.class;
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
        (proxy, method, arguments) -> Map.of("term", term, "isHeld", true).get(method.getName())));
  }

  private static boolean isSeen(Torture torture, String what) {
    return torture.log().findings().stream().anyMatch(finding -> finding.contains(what));
  }

  @Test
  void claiming_an_old_term_is_a_violation_only_after_a_newer_term_has_been_claimed() {
    Claims claims = new Claims();
    assertThat(claims.add("primary", 2, "t2#2", 20, 30)).isEmpty();
    assertThat(claims.add("primary", 1, "t1#1", 10, 40)).as("may have been before").isEmpty();
    assertThat(claims.add("actor1", 1, "t1#1", 40, 50)).as("something else").isEmpty();
    assertThat(claims.add("primary", 1, "t1#1", 31, 40)).isNotEmpty();
  }

  @Test
  void the_checker_always_reports_a_violation_if_two_processes_claim_the_same_term() {
    Claims claims = new Claims();
    assertThat(claims.add("primary", 1, "t1#1", 10, 20)).isEmpty();
    assertThat(claims.add("primary", 1, "t2#2", 10, 20)).isNotEmpty();
  }

  @Test
  void a_committed_write_with_a_stale_fence_is_detected() {
    MemoryStore store = new MemoryStore();
    FencedWrites writes = new FencedWrites();
    write(store, new Write("primary", 1, "t1#1"));
    write(store, new Write("primary", 2, "t2#2"));
    write(store, new Write("actor1", 1, "t1#1"));
    assertThat(writes.check(store)).isEmpty();
    write(store, new Write("primary", 1, "t1#1"));
    assertThat(writes.check(store)).singleElement().asString().contains("stale write");
    assertThat(writes.checked()).isEqualTo(4);
  }

  @Test
  void the_fenced_write_checker_detects_two_writers_in_the_same_term() {
    FencedWrites writes = new FencedWrites();
    assertThat(writes.add(new Write("primary", 1, "t1#1"))).isEmpty();
    assertThat(writes.add(new Write("primary", 1, "t2#2"))).isNotEmpty();
  }

  private static void write(MemoryStore store, Write write) {
    try (Transaction transaction = store.begin()) {
      FencedWrites.append(transaction, write);
      transaction.tryCommit();
    }
  }

  /** Illegal sequences of callbacks. */
  enum Forged {
    JOINED_TWICE(order -> order.joined(SELF, ALONE)),
    JOINED_BEFORE_THE_VIEW_CHANGED(order -> order.joined(OTHER, BOTH)),
    NOT_JOINED(order -> {
      order.viewChanged(ALONE, BOTH);
      order.viewChanged(BOTH, BOTH.without(OTHER));
    }),
    LEFT_BUT_NEVER_JOINED(order -> order.left(OTHER, ALONE)),
    FAILED_BUT_NEVER_JOINED(order -> order.failed(OTHER, ALONE)),
    A_VIEW_LEFT_OUT(order -> order.viewChanged(BOTH, BOTH.without(OTHER))),
    AN_OLDER_VIEW(order -> {
      order.left(SELF, ALONE);
      order.viewChanged(MembershipView.NONE, ALONE);
    }),
    SUSPECTS_ITSELF(order -> order.suspected(SELF)),
    ELECTED_WHILE_ANOTHER_IS(order -> {
      order.primaryElected(FIRST);
      order.primaryElected(SECOND);
    }),
    LOST_BUT_NEVER_ELECTED(order -> order.primaryLost(FIRST)),
    AN_OLDER_TERM(order -> {
      order.primaryElected(SECOND);
      order.primaryLost(SECOND);
      order.primaryElected(FIRST);
    }),
    LEASE_LOST_TWICE(order -> {
      order.leaseLost();
      order.leaseLost();
    }),
    LEASE_REGAINED_BUT_NEVER_LOST(EventOrder::leaseRegained),
    ACTIVATED_TWICE(order -> {
      order.activated(ACTOR, 1);
      order.activated(ACTOR, 2);
    }),
    DEACTIVATED_BUT_NEVER_ACTIVATED(order -> order.deactivated(ACTOR, 1)),
    AN_OLDER_EPOCH(order -> {
      order.activated(ACTOR, 2);
      order.deactivated(ACTOR, 2);
      order.activated(ACTOR, 1);
    }),
    LEFT_BEFORE_DEACTIVATED(order -> {
      order.activated(ACTOR, 1);
      order.left(SELF, ALONE);
    });

    private final Consumer<EventOrder> events;

    Forged(Consumer<EventOrder> events) {
      this.events = events;
    }
  }

  @ParameterizedTest
  @EnumSource
  void the_event_order_checker_detects_illegal_sequences_of_callbacks(Forged forged) {
    List<String> violations = new ArrayList<>();
    EventOrder order = new EventOrder(SELF, violations::add);
    order.viewChanged(MembershipView.NONE, ALONE);
    order.joined(SELF, ALONE);
    assertThat(violations).isEmpty();
    forged.events.accept(order);
    assertThat(violations).isNotEmpty();
  }

  @Test
  void a_violation_report_includes_the_latest_events_of_the_nodes_that_the_violation_mentions() {
    TortureLog log = new TortureLog();
    log.event("t1", "t1/1 leaves");
    log.event("t11", "t11/2 joins");
    log.violation("t1/1 does not answer");
    assertThat(log.findings()).singleElement().asString().contains("t1/1 leaves").doesNotContain("t11");
    assertThat(log.missing()).isNotEmpty();
  }
}
