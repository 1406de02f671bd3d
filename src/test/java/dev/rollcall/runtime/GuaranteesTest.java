package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.Election;
import dev.rollcall.LeastLoaded;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests cases of docs/guarantees.md that no scenario of the simulator has. The callbacks, opens and closes of n1
 * stay queued until {@link #runCallbacks} is called.
 */
class GuaranteesTest {
  private static final ActorId A = ActorId.of("a");
  private static final ActorId B = ActorId.of("b");
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final Duration SOON = Duration.ofSeconds(1);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final Queue<Runnable> calls = new ArrayDeque<>();
  private final ManualMember n1 =
      new ManualMember("n1", link, calls::add, Runnable::run, Runnable::run, new LeastLoaded());
  private final ManualMember n2 = new ManualMember("n2", store);
  private final Actors actors = n1.driver().actors();
  private final Actors others = n2.driver().actors();
  private final Election reports = n1.driver().election("reports");

  @BeforeEach
  void both_are_members() {
    ManualMember.join(n2, n1);
    runCallbacks();
    n1.listener().clear();
  }

  private void runCallbacks() {
    while (!calls.isEmpty()) {
      calls.remove().run();
    }
  }

  private void pass(Duration time) {
    ManualMember.advance(time, n1, n2);
  }

  private void activate(int count) {
    IntStream.range(0, count).forEach(i -> actors.activate(ActorId.of("a" + i)).join());
  }

  private void on(String event, Runnable action) {
    n1.listener().onEvent(delivered -> {
      if (delivered.equals(event)) {
        action.run();
      }
    });
  }

  @Test
  void a_refused_deactivation_does_not_affect_a_later_activation() {
    others.activate(A).join();
    assertThatThrownBy(() -> actors.deactivate(A).join()).hasMessageContaining("NOT_PLACED_HERE");

    others.move(A, n1.context().self()).join();
    pass(SOON);
    runCallbacks();
    pass(LEASE);

    assertThat(actors.running()).containsEntry(A, 2L);
  }

  @Test
  void an_actor_moved_by_an_open_starts_elsewhere_only_after_its_worker_has_closed() {
    actors.activate(A).join();
    List<Boolean> ranElsewhere = new ArrayList<>();
    on("activated b 1", () -> {
      actors.move(A, n2.context().self());
      pass(SOON);
      ranElsewhere.add(others.runs(A));
    });

    actors.activate(B).join();
    runCallbacks();
    pass(SOON);

    assertThat(ranElsewhere).containsExactly(false);
    assertThat(others.runs(A)).isTrue();
  }

  @Test
  void an_open_that_waits_for_a_move_closes_the_worker_of_that_actor_inline() {
    actors.activate(A).join();
    List<String> deliveredByThen = new ArrayList<>();
    on("activated b 1", () -> {
      actors.move(A, n2.context().self()).join();
      deliveredByThen.addAll(n1.listener().events());
    });

    actors.activate(B).join();
    runCallbacks();

    assertThat(deliveredByThen).containsExactly("activated a 1", "activated b 1", "deactivated a 1");
    assertThat(n1.listener().events()).containsOnlyOnce("deactivated a 1");
  }

  @Test
  void reactivating_an_actor_starts_a_new_epoch_if_a_store_outage_interrupted_its_deactivation() {
    actors.activate(A).join();
    runCallbacks();
    link.cut();
    actors.deactivate(A);
    runCallbacks();
    link.heal();

    assertThat(actors.activate(A).join()).isEqualTo(2);
    runCallbacks();

    assertThat(n1.listener().events()).containsExactly("activated a 1", "deactivated a 1", "activated a 2");
  }

  @Test
  void a_leader_reports_a_lost_lease_and_gets_a_new_term_if_a_heartbeat_reply_arrives_just_after_expiry() {
    reports.campaign();
    pass(SOON);
    link.tells(outcome -> {
      link.tells(later -> later);
      n1.pauseFor(n1.driver().health().leaseLeft().plusMillis(1));
      return outcome;
    });

    pass(LEASE);
    runCallbacks();

    assertThat(n1.listener().events()).containsSubsequence("leaseLost", "leaseRegained");
    assertThat(reports.fence().orElseThrow().token()).isEqualTo(2);
  }

  @Test
  void a_leader_service_registered_right_after_a_resignation_does_not_open_until_the_next_term() {
    Queue<Runnable> work = new ArrayDeque<>();
    ManualMember n3 = new ManualMember("n3", store, Runnable::run, work::add, Runnable::run, new LeastLoaded());
    Election bills = n3.driver().election("bills");
    List<String> seen = new ArrayList<>();
    Runnable queue = () -> bills.openWhileLeading(() -> {
      seen.add("open " + bills.fence().orElseThrow().token());
      return () -> seen.add("close");
    });
    Runnable untilItLeads = () -> ManualMember.timeUntil(() -> {
      Stream.generate(work::poll).takeWhile(Objects::nonNull).forEach(Runnable::run);
      return bills.isLeader();
    }, Duration.ofMillis(50), n3);
    ManualMember.join(n3);
    queue.run();
    untilItLeads.run();

    bills.resign();
    assertThat(bills.isLeader()).as("before any worker has run").isFalse();
    queue.run();
    untilItLeads.run();

    assertThat(seen).containsExactly("open 1", "close", "open 2");
  }

  @Test
  void an_actor_that_is_slow_to_stop_does_not_delay_the_handover_of_the_others() {
    activate(10);
    runCallbacks();
    List<Integer> moved = new ArrayList<>();
    on("deactivated a9 1", () -> {
      pass(SOON);
      moved.add(others.count());
    });

    n1.driver().leave();
    pass(SOON);
    runCallbacks();
    pass(SOON);

    assertThat(moved).containsExactly(9);
    assertThat(others.count()).isEqualTo(10);
  }

  @Test
  void a_leaving_member_refuses_activations() {
    actors.activate(A).join();
    n1.driver().leave();
    pass(SOON);

    assertThatThrownBy(() -> actors.activate(B).join()).hasMessageContaining("NOT_IN_THIS_STATE");
    assertThat(others.locate(B).join()).isEmpty();
  }

  @Test
  void campaigns_of_an_evicted_member_fail_until_it_joins_again() {
    n2.driver().election("reports").campaign();
    pass(SOON);
    CompletableFuture<Long> waiting = reports.campaign();

    StoreFixture.commit(store, transaction -> Kinds.EVICTION.put(Registry.writable(transaction, n1.context().keys()),
        n1.driver().process().incarnation(), n1.context().self()));
    ManualMember.timeUntil(waiting::isDone, SOON, n1, n2);

    for (CompletableFuture<Long> campaign : List.of(waiting, reports.campaign())) {
      assertThatThrownBy(campaign::join).hasCauseInstanceOf(IllegalStateException.class)
          .hasMessageContaining("n1 cannot lead reports until it joins again");
    }
    n1.driver().join();
    assertThat(reports.campaign()).isNotDone();
  }

  @Test
  void activating_a_running_actor_whose_placement_was_removed_restarts_it() {
    actors.activate(A).join();
    runCallbacks();
    StoreFixture.commit(store, transaction -> {
      WritablePlacements placements = Placements.writable(transaction, n1.context().keys());
      placements.vacate(A, 0);
      placements.count();
    });

    CompletableFuture<Long> again = actors.activate(A);
    runCallbacks();

    assertThat(again).isCompletedWithValue(2L);
    assertThat(n1.listener().events()).containsExactly("activated a 1", "deactivated a 1", "activated a 2");
  }
}
