package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeId;
import dev.rollcall.Placement;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ActorReleaseTest {
  private static final ActorId A = ActorId.of("a");
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final Queue<Runnable> calls = new ArrayDeque<>();
  /** A member whose callbacks, opens and closes are queued until {@link #runCallbacks} is called. */
  private final ManualMember n1 =
      new ManualMember("n1", link, calls::add, Runnable::run, Runnable::run, new LeastLoaded());
  private final ManualMember n2 = new ManualMember("n2", store);

  private void runCallbacks() {
    while (!calls.isEmpty()) {
      calls.remove().run();
    }
  }

  private Actors activateOnN1() {
    ManualMember.join(n1, n2);
    Actors actors = n1.driver().actors();
    actors.activate(A).join();
    runCallbacks();
    return actors;
  }

  private ActorHost host(ManualMember member) {
    return new ActorHost(member.context().self(), member.driver().process().incarnation());
  }

  @Test
  void a_deactivated_actor_stays_placed_until_its_worker_has_closed() {
    Actors actors = activateOnN1();
    CompletableFuture<Void> deactivated = actors.deactivate(A);
    assertThat(actors.runs(A)).isFalse();
    assertThat(deactivated).isNotDone();
    assertThat(actors.locate(A).join()).contains(new Placement(host(n1), 1));
    assertThatThrownBy(() -> n2.driver().actors().activate(A).join()).hasMessageContaining("PLACED_ELSEWHERE");
    runCallbacks();
    assertThat(deactivated).isCompleted();
    assertThat(actors.locate(A).join()).isEmpty();
  }

  @Test
  void an_actor_can_be_deactivated_before_it_has_started_on_its_new_host() {
    activateOnN1().move(A, n2.context().self());
    runCallbacks();
    Actors there = n2.driver().actors();
    assertThat(there.locate(A).join()).contains(new Placement(host(n2), 2));
    assertThat(there.runs(A)).isFalse();
    CompletableFuture<Void> deactivated = there.deactivate(A);
    ManualMember.advance(LEASE, n1, n2);
    assertThat(deactivated).isCompleted();
    assertThat(there.runs(A)).isFalse();
    assertThat(there.locate(A).join()).isEmpty();
  }

  @Test
  void an_actor_that_is_moved_again_before_it_has_started_runs_on_the_last_target() {
    Actors actors = activateOnN1();
    actors.move(A, n2.context().self());
    runCallbacks();
    CompletableFuture<Placement> moved = n2.driver().actors().move(A, n1.context().self());
    ManualMember.advance(LEASE, n1, n2);
    assertThat(moved).isCompletedWithValue(new Placement(host(n1), 3));
    assertThat(actors.runs(A)).isTrue();
  }

  @Test
  void an_actor_that_does_not_stop_is_released_after_the_drain_timeout() {
    Actors actors = activateOnN1();
    CompletableFuture<Void> deactivated = actors.deactivate(A);
    ManualMember.advance(ManualMember.SETTINGS.drainTimeout().minus(LEASE), n1, n2);
    assertThat(deactivated).isNotDone();
    ManualMember.advance(LEASE.multipliedBy(2), n1, n2);
    assertThat(deactivated).isCompleted();
  }

  @Test
  void an_actor_that_is_activated_while_stopping_restarts_after_it_has_stopped() {
    Actors actors = activateOnN1();
    actors.deactivate(A);
    CompletableFuture<Long> again = actors.activate(A);
    assertThat(again).isNotDone();
    runCallbacks();
    assertThat(again).isCompletedWithValue(2L);
    assertThat(n1.listener().events()).containsSubsequence("activated a 1", "deactivated a 1", "activated a 2");
  }

  @Test
  void a_leaving_member_does_not_hand_over_an_actor_that_is_being_deactivated() {
    Actors actors = activateOnN1();
    CompletableFuture<Void> deactivated = actors.deactivate(A);
    n1.driver().leave();
    ManualMember.advance(Duration.ofSeconds(1), n1, n2);
    runCallbacks();
    ManualMember.advance(LEASE, n1, n2);
    assertThat(deactivated).isCompleted();
    assertThat(n2.driver().actors().locate(A).join()).isEmpty();
  }

  @Test
  void a_moved_actor_starts_on_the_target_only_after_it_has_stopped_on_the_source() {
    Actors actors = activateOnN1();
    CompletableFuture<Placement> moved = actors.move(A, n2.context().self());
    ManualMember.advance(LEASE, n1, n2);
    assertThat(n2.driver().actors().runs(A)).isFalse();
    runCallbacks();
    assertThat(moved).isCompletedWithValue(new Placement(host(n2), 2));
    ManualMember.advance(LEASE, n1, n2);
    assertThat(n2.driver().actors().runs(A)).isTrue();
    assertThat(n1.listener().events()).containsOnlyOnce("deactivated a 1");
  }

  @Test
  void an_actor_keeps_running_if_its_move_is_refused() {
    Actors actors = activateOnN1();
    assertThatThrownBy(() -> actors.move(A, n1.context().self()).join()).hasMessageContaining("TARGET_NOT_ACTIVE");
    assertThatThrownBy(() -> actors.move(A, NodeId.of("n3")).join()).hasMessageContaining("TARGET_NOT_ACTIVE");
    assertThatThrownBy(() -> n2.driver().actors().move(A, n1.context().self()).join())
        .hasMessageContaining("NOT_PLACED_HERE");
    assertThat(actors.runs(A)).isTrue();
  }

  @Test
  void the_primary_places_an_actor_again_if_the_target_leaves_during_a_move() {
    Actors actors = activateOnN1();
    CompletableFuture<Placement> moved = actors.move(A, n2.context().self());
    n2.driver().leave();
    ManualMember.advance(LEASE, n1, n2);
    runCallbacks();
    assertThat(moved).isCompletedExceptionally();
    for (int i = 0; i < 20; i++) {
      n1.advance(LEASE.dividedBy(4));
      runCallbacks();
    }
    assertThat(actors.running()).containsOnlyKeys(A);
    assertThat(actors.running().get(A)).isGreaterThan(1);
  }

  @Test
  void a_refused_reactivation_does_not_cancel_a_deactivation_that_was_delayed_by_a_store_outage() {
    Actors actors = activateOnN1();
    link.cut();
    CompletableFuture<Void> deactivated = actors.deactivate(A);
    runCallbacks();
    assertThat(deactivated).isCompletedExceptionally();
    assertThatThrownBy(() -> actors.activate(A).join()).hasMessageContaining("STORE_UNAVAILABLE");
    link.heal();
    ManualMember.advance(LEASE, n1, n2);
    assertThat(actors.locate(A).join()).isEmpty();
    assertThat(actors.activate(A).join()).isEqualTo(2);
  }

  @Test
  void a_close_gets_an_exception_instead_of_a_deadlock_if_it_awaits_a_request_for_its_own_actor() {
    Actors actors = activateOnN1();
    List<Throwable> thrown = new ArrayList<>();
    n1.listener().onEvent(event -> {
      if (event.equals("deactivated a 1")) {
        thrown.add(catchThrowable(() -> actors.activate(A).get(1, TimeUnit.SECONDS)));
        thrown.add(catchThrowable(() -> actors.place(A).get(1, TimeUnit.SECONDS)));
      }
    });
    actors.deactivate(A);
    runCallbacks();
    assertThat(thrown).hasSize(2).allSatisfy(
        one -> assertThat(one).isInstanceOf(IllegalStateException.class)
            .hasMessageContaining("Continue in thenAccept"));
    assertThat(actors.running()).as("the requests still take effect").containsEntry(A, 2L);
  }

  @Test
  void a_stale_move_request_does_not_affect_an_actor_that_has_returned_to_the_rejoined_member() {
    ManualMember n3 = new ManualMember("n3", store);
    Actors actors = activateOnN1();
    ManualMember.join(n3);
    ManualMember.advance(LEASE, n1, n2, n3);
    CompletableFuture<Placement> moved = actors.move(A, n2.context().self());
    link.cut();
    ManualMember.advance(ManualMember.CONFIG.failureTimeout().plus(LEASE), n1, n2, n3);
    link.heal();
    ManualMember.advance(LEASE.multipliedBy(3), n1, n2, n3);
    ManualMember host = n2.driver().actors().runs(A) ? n2 : n3;
    host.driver().actors().move(A, n1.context().self()).join();
    ManualMember.advance(LEASE, n1, n2, n3);
    assertThat(actors.running()).as("its earlier work has not ended").isEmpty();
    runCallbacks();
    ManualMember.advance(LEASE, n1, n2, n3);
    runCallbacks();
    assertThat(moved).isCompletedExceptionally();
    assertThat(actors.running()).containsEntry(A, 3L);
    assertThat(n1.listener().events()).containsSubsequence("deactivated a 1", "activated a 3");
  }

  @Test
  void no_actor_is_rebalanced_while_the_thread_that_the_listener_shares_with_the_workers_is_blocked() {
    ManualMember.join(n1, n2);
    IntStream.range(0, 40).forEach(i -> n2.driver().actors().activate(ActorId.of("a" + i)).join());
    n2.driver().leave();
    ManualMember.advance(LEASE, n1, n2);
    runCallbacks();
    n2.driver().join();
    n1.driver().actors().activate(ActorId.of("blocking"));
    List<Integer> counts = new ArrayList<>();
    n1.listener().onEvent(event -> {
      if (event.equals("activated blocking 1")) {
        ManualMember.advance(ManualMember.SETTINGS.drainTimeout().multipliedBy(3), n1, n2);
        counts.add(n1.driver().actors().count());
      }
    });
    runCallbacks();
    assertThat(counts).containsExactly(41);
    for (int i = 0; i < 100; i++) {
      ManualMember.advance(LEASE.dividedBy(4), n1, n2);
      runCallbacks();
    }
    assertThat(n1.driver().actors().count()).isBetween(19, 23);
  }

  @Test
  @Tag("slow")
  void rebalancing_loses_no_actor_if_stopping_a_batch_exceeds_the_drain_timeout() {
    Queue<Runnable> work = new ArrayDeque<>();
    ManualMember n3 = new ManualMember("n3", store, Runnable::run, work::add, Runnable::run, new LeastLoaded());
    Consumer<Duration> pass = time -> {
      for (long i = time.dividedBy(LEASE) * 8; i > 0; i--) {
        ManualMember.advance(LEASE.dividedBy(8), n2, n3);
        while (!work.isEmpty()) {
          work.remove().run();
        }
      }
    };
    ManualMember.join(n2, n3);
    IntStream.range(0, 40).forEach(i -> n2.driver().actors().activate(ActorId.of("a" + i)).join());
    n2.driver().leave();
    pass.accept(LEASE);
    assertThat(n3.driver().actors().count()).isEqualTo(40);
    n3.listener().onEvent(event -> {
      if (event.startsWith("deactivated")) {
        n3.listener().onEvent(later -> {});
        pass.accept(ManualMember.SETTINGS.drainTimeout().plus(LEASE.multipliedBy(2)));
      }
    });
    n2.driver().join();
    pass.accept(LEASE.multipliedBy(30));
    assertThat(n2.driver().actors().count()).isPositive();
    assertThat(n2.driver().actors().count() + n3.driver().actors().count()).isEqualTo(40);
  }
}
