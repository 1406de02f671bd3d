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
import org.junit.jupiter.api.Test;

class ActorReleaseTest {
  private static final ActorId A = ActorId.of("a");
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private final Queue<Runnable> calls = new ArrayDeque<>();
  /** Its listener hears nothing until {@link #listen} is called. */
  private final ManualMember n1 =
      new ManualMember("n1", way, calls::add, Runnable::run, Runnable::run, new LeastLoaded());
  private final ManualMember n2 = new ManualMember("n2", store);

  private void listen() {
    while (!calls.isEmpty()) {
      calls.remove().run();
    }
  }

  private Actors runsHere() {
    ManualMember.join(n1, n2);
    Actors actors = n1.driver().actors();
    actors.activate(A).join();
    listen();
    return actors;
  }

  private ActorHost host(ManualMember member) {
    return new ActorHost(member.context().self(), member.driver().process().incarnation());
  }

  @Test
  void when_an_actor_is_deactivated_then_it_has_a_host_until_its_work_has_ended() {
    Actors actors = runsHere();
    CompletableFuture<Void> deactivated = actors.deactivate(A);
    assertThat(actors.runs(A)).isFalse();
    assertThat(deactivated).isNotDone();
    assertThat(actors.locate(A).join()).contains(new Placement(host(n1), 1));
    assertThatThrownBy(() -> n2.driver().actors().activate(A).join()).hasMessageContaining("PLACED_ELSEWHERE");
    listen();
    assertThat(deactivated).isCompleted();
    assertThat(actors.locate(A).join()).isEmpty();
  }

  @Test
  void when_an_actor_is_deactivated_before_it_has_started_where_it_was_placed_then_it_does_not_run_on() {
    runsHere().move(A, n2.context().self());
    listen();
    Actors there = n2.driver().actors();
    assertThat(there.locate(A).join()).contains(new Placement(host(n2), 2));
    assertThat(there.runs(A)).isFalse();
    CompletableFuture<Void> deactivated = there.deactivate(A);
    ManualMember.pass(LEASE, n1, n2);
    assertThat(deactivated).isCompleted();
    assertThat(there.runs(A)).isFalse();
    assertThat(there.locate(A).join()).isEmpty();
  }

  @Test
  void when_an_actor_is_moved_on_before_it_has_started_then_it_runs_at_the_last_node() {
    Actors actors = runsHere();
    actors.move(A, n2.context().self());
    listen();
    CompletableFuture<Placement> moved = n2.driver().actors().move(A, n1.context().self());
    ManualMember.pass(LEASE, n1, n2);
    assertThat(moved).isCompletedWithValue(new Placement(host(n1), 3));
    assertThat(actors.runs(A)).isTrue();
  }

  @Test
  void when_the_work_of_an_actor_does_not_end_then_it_is_given_up_after_the_drain_timeout() {
    Actors actors = runsHere();
    CompletableFuture<Void> deactivated = actors.deactivate(A);
    ManualMember.pass(ManualMember.SETTINGS.drainTimeout().minus(LEASE), n1, n2);
    assertThat(deactivated).isNotDone();
    ManualMember.pass(LEASE.multipliedBy(2), n1, n2);
    assertThat(deactivated).isCompleted();
  }

  @Test
  void when_an_actor_is_activated_again_while_it_stops_then_it_starts_after_that() {
    Actors actors = runsHere();
    actors.deactivate(A);
    CompletableFuture<Long> again = actors.activate(A);
    assertThat(again).isNotDone();
    listen();
    assertThat(again).isCompletedWithValue(2L);
    assertThat(n1.listener().events()).containsSubsequence("activated a 1", "deactivated a 1", "activated a 2");
  }

  @Test
  void when_a_member_leaves_while_an_actor_stops_then_the_actor_does_not_start_elsewhere() {
    Actors actors = runsHere();
    CompletableFuture<Void> deactivated = actors.deactivate(A);
    n1.driver().leave();
    ManualMember.pass(Duration.ofSeconds(1), n1, n2);
    listen();
    ManualMember.pass(LEASE, n1, n2);
    assertThat(deactivated).isCompleted();
    assertThat(n2.driver().actors().locate(A).join()).isEmpty();
  }

  @Test
  void when_an_actor_is_moved_then_it_starts_there_after_its_work_has_ended_here() {
    Actors actors = runsHere();
    CompletableFuture<Placement> moved = actors.move(A, n2.context().self());
    ManualMember.pass(LEASE, n1, n2);
    assertThat(n2.driver().actors().runs(A)).isFalse();
    listen();
    assertThat(moved).isCompletedWithValue(new Placement(host(n2), 2));
    ManualMember.pass(LEASE, n1, n2);
    assertThat(n2.driver().actors().runs(A)).isTrue();
    assertThat(n1.listener().events()).containsOnlyOnce("deactivated a 1");
  }

  @Test
  void when_an_actor_cannot_be_moved_then_it_runs_on() {
    Actors actors = runsHere();
    assertThatThrownBy(() -> actors.move(A, n1.context().self()).join()).hasMessageContaining("TARGET_NOT_ACTIVE");
    assertThatThrownBy(() -> actors.move(A, NodeId.of("n3")).join()).hasMessageContaining("TARGET_NOT_ACTIVE");
    assertThatThrownBy(() -> n2.driver().actors().move(A, n1.context().self()).join())
        .hasMessageContaining("NOT_PLACED_HERE");
    assertThat(actors.runs(A)).isTrue();
  }

  @Test
  void when_the_other_node_leaves_while_an_actor_stops_then_the_primary_finds_it_a_place() {
    Actors actors = runsHere();
    CompletableFuture<Placement> moved = actors.move(A, n2.context().self());
    n2.driver().leave();
    ManualMember.pass(LEASE, n1, n2);
    listen();
    assertThat(moved).isCompletedExceptionally();
    for (int i = 0; i < 20; i++) {
      n1.pass(LEASE.dividedBy(4));
      listen();
    }
    assertThat(actors.running()).containsOnlyKeys(A);
    assertThat(actors.running().get(A)).isGreaterThan(1);
  }

  @Test
  void when_an_actor_is_activated_again_before_the_store_can_give_it_up_then_it_is_given_up_all_the_same() {
    Actors actors = runsHere();
    way.cut();
    CompletableFuture<Void> deactivated = actors.deactivate(A);
    listen();
    assertThat(deactivated).isCompletedExceptionally();
    assertThatThrownBy(() -> actors.activate(A).join()).hasMessageContaining("STORE_UNAVAILABLE");
    way.heal();
    ManualMember.pass(LEASE, n1, n2);
    assertThat(actors.locate(A).join()).isEmpty();
    assertThat(actors.activate(A).join()).isEqualTo(2);
  }

  @Test
  void when_a_listener_waits_for_an_actor_that_can_stop_only_after_it_then_it_learns_so_at_once() {
    Actors actors = runsHere();
    List<Throwable> thrown = new ArrayList<>();
    n1.listener().onEvent(event -> {
      if (event.equals("deactivated a 1")) {
        thrown.add(catchThrowable(() -> actors.activate(A).get(1, TimeUnit.SECONDS)));
        thrown.add(catchThrowable(() -> actors.place(A).get(1, TimeUnit.SECONDS)));
      }
    });
    actors.deactivate(A);
    listen();
    assertThat(thrown).hasSize(2).allSatisfy(
        one -> assertThat(one).isInstanceOf(IllegalStateException.class)
            .hasMessageContaining("Continue in thenAccept"));
    assertThat(actors.running()).as("what it asked for is still done").containsEntry(A, 2L);
  }

  @Test
  void when_an_actor_has_come_back_to_a_failed_member_then_an_earlier_move_does_not_take_it_away() {
    ManualMember n3 = new ManualMember("n3", store);
    Actors actors = runsHere();
    ManualMember.join(n3);
    ManualMember.pass(LEASE, n1, n2, n3);
    CompletableFuture<Placement> moved = actors.move(A, n2.context().self());
    way.cut();
    ManualMember.pass(ManualMember.CONFIG.failureTimeout().plus(LEASE), n1, n2, n3);
    way.heal();
    ManualMember.pass(LEASE.multipliedBy(3), n1, n2, n3);
    ManualMember host = n2.driver().actors().runs(A) ? n2 : n3;
    host.driver().actors().move(A, n1.context().self()).join();
    ManualMember.pass(LEASE, n1, n2, n3);
    assertThat(actors.running()).as("its earlier work has not ended").isEmpty();
    listen();
    ManualMember.pass(LEASE, n1, n2, n3);
    listen();
    assertThat(moved).isCompletedExceptionally();
    assertThat(actors.running()).containsEntry(A, 3L);
    assertThat(n1.listener().events()).containsSubsequence("deactivated a 1", "activated a 3");
  }

  @Test
  void when_a_listener_does_not_return_then_no_actor_moves_for_balance() {
    ManualMember.join(n1, n2);
    IntStream.range(0, 40).forEach(i -> n2.driver().actors().activate(ActorId.of("a" + i)).join());
    n2.driver().leave();
    ManualMember.pass(LEASE, n1, n2);
    listen();
    n2.driver().join();
    n1.driver().actors().activate(ActorId.of("blocking"));
    List<Integer> counts = new ArrayList<>();
    n1.listener().onEvent(event -> {
      if (event.equals("activated blocking 1")) {
        ManualMember.pass(ManualMember.SETTINGS.drainTimeout().multipliedBy(3), n1, n2);
        counts.add(n1.driver().actors().count());
      }
    });
    listen();
    assertThat(counts).containsExactly(41);
    for (int i = 0; i < 100; i++) {
      ManualMember.pass(LEASE.dividedBy(4), n1, n2);
      listen();
    }
    assertThat(n1.driver().actors().count()).isBetween(19, 23);
  }

  @Test
  void when_it_takes_longer_than_the_drain_timeout_to_stop_several_actors_then_all_are_given_up() {
    Queue<Runnable> work = new ArrayDeque<>();
    ManualMember n3 = new ManualMember("n3", store, Runnable::run, work::add, Runnable::run, new LeastLoaded());
    Consumer<Duration> pass = time -> {
      for (long i = time.dividedBy(LEASE) * 8; i > 0; i--) {
        ManualMember.pass(LEASE.dividedBy(8), n2, n3);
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
