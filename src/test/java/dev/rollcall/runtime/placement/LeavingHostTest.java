package dev.rollcall.runtime.placement;

import static dev.rollcall.runtime.actors.Hosts.LEASE;
import static dev.rollcall.runtime.actors.Hosts.count;
import static dev.rollcall.runtime.actors.Hosts.place;
import static dev.rollcall.runtime.actors.Hosts.starts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.Complaint.Code;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.actors.Hosts;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a leaving host accepts no actors, and that its actors wait for another host. */
class LeavingHostTest {
  private final Hosts cluster = new Hosts();
  private final List<Runnable> heldCallbacks = new ArrayList<>();
  private boolean holdsCallbacks;

  /** Returns a host that has begun to leave, but is blocked in stopping its ten actors. */
  private ManualMember draining(ManualMember requester) {
    Executor callbacks = call -> {
      if (holdsCallbacks) {
        heldCallbacks.add(call);
      } else {
        call.run();
      }
    };
    ManualMember leaver = cluster.join(
        new ManualMember("leaver", cluster.store, Hosting.ANY, Hosts.SETTINGS, cluster.strategy, callbacks));
    place(requester, "old", 20);
    cluster.until(() -> cluster.running() == 20);
    holdsCallbacks = true;
    leaver.driver().leave();
    leaver.advance(Duration.ofNanos(1));
    assertThat(leaver.driver().state()).isEqualTo(NodeState.ACTIVE);
    return leaver;
  }

  @Test
  void a_member_is_not_ready_from_the_call_of_leave_until_it_has_rejoined() {
    ManualMember n1 = cluster.join("n1");
    Supplier<CompletableFuture<Void>> onItsThread = n1.expectLeave();
    assertThat(n1.driver().health().isReady()).isFalse();
    CompletableFuture<Void> left = onItsThread.get();
    assertThat(n1.driver().health().isReady()).isFalse();

    n1.advanceUntilDone(left);
    cluster.until(n1.driver().join()::isDone);
    assertThat(n1.driver().health().isReady()).isTrue();
  }

  @Test
  void a_draining_host_gets_no_actors_from_placements_or_moves_or_handovers() {
    ManualMember n1 = cluster.join("n1");
    ManualMember leaver = draining(n1);
    Actors actors = n1.driver().actors();

    assertThat(leaver.driver().health().isReady()).isFalse();
    assertThat(place(n1, "new", 20)).containsOnly("n1");
    assertThatThrownBy(() -> actors.move(actors.running().firstKey(), leaver.context().self()).join())
        .hasMessageContaining("TARGET_NOT_ACTIVE");
    ManualMember n2 = cluster.join("n2");
    cluster.leave(n1);
    cluster.until(() -> count(n2) == 30);
  }

  @Test
  void a_host_leaves_without_waiting_for_the_drain_timeout_if_all_other_hosts_are_full() {
    cluster.strategy = new LeastLoaded(5);
    ManualMember n1 = cluster.join("n1");
    ManualMember n2 = cluster.join("n2");
    place(n1, "shard", 6);
    cluster.until(() -> cluster.running() == 6);

    assertThat(cluster.until(n2.driver().leave()::isDone)).isLessThan(Hosts.POLL);
    cluster.until(() -> count(n1) == 5);
  }

  @Test
  void a_handover_is_retried_after_repeated_conflicts() {
    ManualMember n1 = cluster.join("n1");
    ManualMember n2 = cluster.join("n2");
    ActorId actor = ActorId.of("a");
    n2.driver().actors().activate(actor).join();
    Bytes placement = new Keys("test").actors().placement(actor);
    AtomicInteger conflicts = new AtomicInteger(4);
    cluster.link.onCall(call -> {
      if (call.isWriteOf(placement) && conflicts.getAndDecrement() > 0) {
        StoreFixture.commit(cluster.store, transaction -> transaction.set(placement, transaction.get(placement)));
      }
    });

    CompletableFuture<Void> left = n2.driver().leave();
    ManualMember.timeUntil(left::isDone, Duration.ofMillis(5), n1, n2);

    cluster.until(() -> count(n1) == 1);
    assertThat(n2.recordedMetrics()).contains("HandOverActors conflict 0", "HandOverActors performed 0");
  }

  @Test
  void a_host_that_has_left_and_rejoined_accepts_actors_again() {
    ManualMember n1 = cluster.join("n1");
    ManualMember leaver = draining(n1);
    holdsCallbacks = false;
    heldCallbacks.forEach(Runnable::run);
    cluster.leave(leaver);
    cluster.join("leaver");

    assertThat(place(n1, "new", 5)).containsOnly("leaver");
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void actors_wait_and_a_health_issue_is_raised_during_a_restart_of_the_only_host(boolean crashes, boolean isCustom) {
    cluster.strategy = isCustom ? Hosts.HIGHEST : cluster.strategy;
    ManualMember voter = cluster.join("voter", Hosting.ACTIVATED);
    ManualMember worker = cluster.join("worker");
    place(voter, "shard", 32);
    cluster.until(() -> count(worker) == 32);
    if (crashes) {
      cluster.crash(worker);
    } else {
      cluster.leave(worker);
    }
    cluster.until(() -> voter.complainsOf(Code.NO_HOST));
    cluster.pass(LEASE.multipliedBy(10));

    assertThat(cluster.status().actorsDue()).isEqualTo(32);
    assertThat(cluster.status().takers()).isEmpty();
    assertThatThrownBy(() -> place(voter, "new", 1)).hasMessageContaining("TARGET_NOT_ACTIVE");
    ManualMember restarted = cluster.join("worker");
    cluster.until(() -> count(restarted) == 32 && voter.driver().health().isHealthy());
    assertThat(starts(voter)).isZero();
  }

  @Test
  void the_primary_calls_the_strategy_without_hosts_and_ignores_what_it_throws() {
    AtomicInteger callsWithoutHosts = new AtomicInteger();
    cluster.strategy = (candidates, loads) -> {
      callsWithoutHosts.addAndGet(loads.isEmpty() ? 1 : 0);
      return Map.of(candidates.get(0).actor(), loads.firstKey());
    };
    ManualMember voter = cluster.join("voter", Hosting.ACTIVATED);
    ManualMember worker = cluster.join("worker");
    place(voter, "shard", 1);
    cluster.leave(worker);

    cluster.until(() -> callsWithoutHosts.get() > 2);

    assertThat(voter.complainsOf(Code.NO_HOST)).isTrue();
    assertThat(voter.complainsOf(Code.PLACEMENT_FAILED)).isFalse();
    ManualMember restarted = cluster.join("worker");
    cluster.until(() -> count(restarted) == 1);
  }

  @Test
  void nothing_is_placed_in_a_cluster_that_has_never_had_a_host() {
    ManualMember gateway = cluster.join("gateway", Hosting.ACTIVATED);

    assertThatThrownBy(() -> place(gateway, "shard", 1)).hasMessageContaining("TARGET_NOT_ACTIVE");

    cluster.join("worker");
    assertThat(place(gateway, "shard", 3)).containsOnly("worker");
  }

  @Test
  void actors_still_wait_for_a_host_when_the_keys_of_the_last_one_have_been_removed() {
    Duration forgetAfter = Hosts.SETTINGS.forgetAfter();
    ManualMember voter = cluster.join("voter", Hosting.ACTIVATED);
    ManualMember worker = cluster.join("worker");
    place(voter, "shard", 3);
    cluster.until(() -> count(worker) == 3);
    cluster.leave(worker);
    voter.advance(forgetAfter.multipliedBy(5).dividedBy(4));

    assertThat(starts(voter)).isZero();
    assertThat(voter.complainsOf(Code.NO_HOST)).isTrue();
  }
}
