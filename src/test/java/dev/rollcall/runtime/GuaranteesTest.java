package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.Election;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MembershipListener;
import dev.rollcall.Placement;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.dispatch.Events;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The guarantees of docs/concepts/guarantees.md, in virtual time. The callbacks of n1 wait until {@link #listen} is called. */
class GuaranteesTest {
  private static final ActorId A = ActorId.of("a");
  private static final ActorId B = ActorId.of("b");
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final Duration SOON = Duration.ofSeconds(1);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private final Queue<Runnable> calls = new ArrayDeque<>();
  private final ManualMember n1 =
      new ManualMember("n1", way, calls::add, Runnable::run, Runnable::run, new LeastLoaded());
  private final ManualMember n2 = new ManualMember("n2", store);
  private final Actors actors = n1.driver().actors();
  private final Actors others = n2.driver().actors();
  private final Election reports = n1.driver().election("reports");

  @BeforeEach
  void both_are_members() {
    ManualMember.join(n2, n1);
    listen();
    n1.listener().clear();
  }

  private void listen() {
    while (!calls.isEmpty()) {
      calls.remove().run();
    }
  }

  private void pass(Duration time) {
    ManualMember.pass(time, n1, n2);
  }

  private void activate(int count) {
    IntStream.range(0, count).forEach(i -> actors.activate(ActorId.of("a" + i)).join());
  }

  private void on(String event, Runnable action) {
    n1.listener().onEvent(heard -> {
      if (heard.equals(event)) {
        action.run();
      }
    });
  }

  @Test
  void when_an_actor_is_deactivated_while_it_is_elsewhere_then_a_later_activation_is_not_affected() {
    others.activate(A).join();
    assertThatThrownBy(() -> actors.deactivate(A).join()).hasMessageContaining("NOT_PLACED_HERE");

    others.move(A, n1.context().self()).join();
    pass(SOON);
    listen();
    pass(LEASE);

    assertThat(actors.running()).containsEntry(A, 2L);
  }

  @Test
  void when_a_callback_moves_another_actor_then_that_starts_elsewhere_only_after_its_stop_callback() {
    actors.activate(A).join();
    List<Boolean> ranElsewhere = new ArrayList<>();
    on("activated b 1", () -> {
      actors.move(A, n2.context().self());
      pass(SOON);
      ranElsewhere.add(others.runs(A));
    });

    actors.activate(B).join();
    listen();
    pass(SOON);

    assertThat(ranElsewhere).containsExactly(false);
    assertThat(others.runs(A)).isTrue();
  }

  @Test
  void when_a_callback_waits_until_another_actor_has_moved_then_it_invokes_the_stop_callback_itself() {
    actors.activate(A).join();
    List<String> heardByThen = new ArrayList<>();
    on("activated b 1", () -> {
      actors.move(A, n2.context().self()).join();
      heardByThen.addAll(n1.listener().events());
    });

    actors.activate(B).join();
    listen();

    assertThat(heardByThen).containsExactly("activated a 1", "activated b 1", "deactivated a 1");
    assertThat(n1.listener().events()).containsOnlyOnce("deactivated a 1");
  }

  @Test
  void when_a_callback_waits_until_its_own_actor_is_deactivated_then_the_release_does_not_wait_for_it() {
    List<Optional<Placement>> found = new ArrayList<>();
    on("activated a 1", () -> {
      actors.deactivate(A).join();
      found.add(actors.locate(A).join());
    });

    actors.activate(A).join();
    listen();

    assertThat(found).containsExactly(Optional.empty());
    assertThat(n1.listener().events()).containsExactly("activated a 1", "deactivated a 1");
  }

  @Test
  void when_a_deactivation_is_in_doubt_and_an_activation_follows_then_no_epoch_starts_twice() {
    actors.activate(A).join();
    listen();
    way.cut();
    actors.deactivate(A);
    listen();
    way.heal();

    assertThat(actors.activate(A).join()).isEqualTo(2);
    listen();

    assertThat(n1.listener().events()).containsExactly("activated a 1", "deactivated a 1", "activated a 2");
  }

  @Test
  void when_the_lease_expires_then_queued_starts_wait_until_it_is_regained() {
    activate(3);
    way.cut();
    n1.pass(LEASE.plus(SOON));
    listen();
    assertThat(n1.listener().events()).contains("leaseLost").noneMatch(event -> event.startsWith("activated"));

    List<ActorId> resumed = new ArrayList<>();
    on("leaseRegained", () -> resumed.addAll(actors.running().keySet()));
    way.heal();
    n1.pass(LEASE);
    listen();

    assertThat(resumed).as("they would be started twice").isEmpty();
    assertThat(actors.running()).hasSize(3);
    assertThat(n1.listener().events()).containsSubsequence("leaseRegained", "activated a0 1", "activated a2 1")
        .containsOnlyOnce("activated a1 1");
  }

  @Test
  void when_many_callbacks_of_actors_are_queued_then_the_loss_of_the_lease_overtakes_them() {
    activate(Events.MAX_PENDING + 1);
    listen();
    n1.listener().clear();
    actors.running().keySet().forEach(actors::deactivate);
    way.cut();
    n1.pass(LEASE.plus(SOON));
    way.heal();
    n1.pass(LEASE);

    listen();

    List<String> heard = n1.listener().events().stream().filter(event -> !event.startsWith("primary")).toList();
    assertThat(heard).startsWith("leaseLost").endsWith("leaseRegained").hasSize(Events.MAX_PENDING + 3);
  }

  @Test
  void when_other_events_are_dropped_then_those_of_the_lease_are_not() {
    MemberContext member = n1.core();
    IntStream.rangeClosed(0, Events.MAX_PENDING)
        .forEach(i -> member.events.publish("evicted", MembershipListener::evicted));

    member.events.enqueueForLease("leaseLost", MembershipListener::leaseLost).run();
    listen();

    assertThat(n1.listener().events()).endsWith("evicted", "leaseLost", "missed 1");
  }

  @Test
  void when_a_heartbeat_is_answered_just_after_the_lease_has_expired_then_that_is_reported_and_the_term_rises() {
    reports.campaign();
    pass(SOON);
    way.tells(outcome -> {
      way.tells(later -> later);
      n1.pauses(n1.driver().health().leaseLeft().plusMillis(1));
      return outcome;
    });

    pass(LEASE);
    listen();

    assertThat(n1.listener().events()).containsSubsequence("leaseLost", "leaseRegained");
    assertThat(reports.fence().orElseThrow().token()).isEqualTo(2);
  }

  @Test
  void when_a_leader_resigns_and_queues_a_service_at_once_then_that_opens_only_in_the_next_term() {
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
  void when_one_actor_is_slow_to_stop_then_the_others_of_a_leaving_member_move_at_once() {
    activate(10);
    listen();
    List<Integer> moved = new ArrayList<>();
    on("deactivated a9 1", () -> {
      pass(SOON);
      moved.add(others.count());
    });

    n1.driver().leave();
    pass(SOON);
    listen();
    pass(SOON);

    assertThat(moved).containsExactly(9);
    assertThat(others.count()).isEqualTo(10);
  }

  @Test
  void when_an_actor_is_activated_while_its_member_leaves_then_that_is_refused() {
    actors.activate(A).join();
    n1.driver().leave();
    pass(SOON);

    assertThatThrownBy(() -> actors.activate(B).join()).hasMessageContaining("NOT_IN_THIS_STATE");
    assertThat(others.locate(B).join()).isEmpty();
  }

  @Test
  void when_the_member_reaches_a_terminal_state_then_its_campaigns_fail_until_it_joins_again() {
    n2.driver().election("reports").campaign();
    pass(SOON);
    CompletableFuture<Long> waiting = reports.campaign();

    StoreFixture.commit(store, transaction -> Registry.writable(transaction, n1.context().keys())
        .putEviction(n1.context().self(), n1.driver().process().incarnation()));
    ManualMember.timeUntil(waiting::isDone, SOON, n1, n2);

    for (CompletableFuture<Long> campaign : List.of(waiting, reports.campaign())) {
      assertThatThrownBy(campaign::join).hasCauseInstanceOf(IllegalStateException.class)
          .hasMessageContaining("n1 cannot lead reports until it joins again");
    }
    n1.driver().join();
    assertThat(reports.campaign()).isNotDone();
  }

  @Test
  void when_an_operator_has_removed_the_placement_of_a_running_actor_then_activating_it_starts_it_anew() {
    actors.activate(A).join();
    listen();
    StoreFixture.commit(store, transaction -> {
      WritablePlacements placements = Placements.writable(transaction, n1.context().keys());
      placements.vacate(A, 0);
      placements.count();
    });

    CompletableFuture<Long> again = actors.activate(A);
    listen();

    assertThat(again).isCompletedWithValue(2L);
    assertThat(n1.listener().events()).containsExactly("activated a 1", "deactivated a 1", "activated a 2");
  }
}
