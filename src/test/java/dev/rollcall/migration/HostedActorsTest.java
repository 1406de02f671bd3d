package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.store.memory.Fault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HostedActorsTest {
  private final ActorCluster cluster = new ActorCluster();
  private final Host n1 = cluster.member("n1");

  @Test
  void anActorRunsUnderALiveLeaseOnly() {
    n1.activates(A);
    cluster.cluster.passes(cluster.cluster.config.leaseDuration());
    assertThat(n1.runs(A)).isFalse();
    n1.process.does(new SendHeartbeat());
    assertThat(n1.runs(A)).isTrue();
    assertThat(n1.hosted.snapshot()).isEqualTo(Map.of(A, 1L));
  }

  @Test
  void whatAnEarlierIncarnationRanDoesNotRun() {
    cluster.member("n2");
    Host n3 = cluster.member("n3");
    n3.activates(A);
    HostedActors earlier = n3.hosted;
    cluster.fails(n3, n1);
    n3.comesBack();
    assertThat(earlier.runs(A, n3.process.state, cluster.reading())).isFalse();
    assertThat(n3.runs(A)).isFalse();
    assertThatThrownBy(() -> earlier.activate(new ActivateActor(), n3.process.context, n3.process.state, B))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("n3 (incarnation 4), not of incarnation 5");
    assertThatThrownBy(
        () -> earlier.handOver(new HandOverActors(), n3.process.context, n3.process.state, Map.of(A, n1.id)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void whoIsAboutToLeaveRunsNothingAndGoesOnIfItMayNot() {
    n1.activates(A);
    n1.hosted.pause();
    n1.activates(B);
    assertThat(n1.runs(A)).isFalse();
    assertThat(n1.runs(B)).isFalse();
    assertThat(n1.hosted.size()).isZero();
    assertThat(n1.hosted.snapshot()).isEmpty();
    n1.meeting(Fault.CONFLICT).process.isRefused(new NodeLeave(), Refusal.CONFLICT);
    n1.hosted.resume();
    assertThat(n1.hosted.snapshot()).isEqualTo(Map.of(A, 1L, B, 1L));
    assertThat(n1.runs(B)).isTrue();
    n1.leaves();
    assertThat(n1.process.recordState()).isEqualTo(NodeState.LEAVING);
    n1.hosted.pause();
    n1.process.isRefused(new NodeLeave(), Refusal.NOT_IN_THIS_STATE);
    n1.hosted.resume();
    assertThat(n1.runs(A)).isFalse();
    assertThat(n1.hosted.snapshot()).isEmpty();
  }

  /** The store does not know whether the first try was applied; it was, and the actor comes back before the next. */
  @Test
  void tryingAgainToStopAnActorDoesNotStopALaterActivation() {
    n1.activates(A);
    long latest = n1.hosted.latest(A);
    n1.meeting(Fault.UNKNOWN_COMMITTED);
    assertThat(n1.hosted.unlessLater(A, latest, () -> n1.triesToDeactivate(A)))
        .isInstanceOf(ActorOutcome.OutcomeUnknown.class);
    assertThat(n1.hosted.latest(A)).isEqualTo(latest);
    n1.activates(A);
    assertThat(n1.hosted.unlessLater(A, latest, () -> n1.triesToDeactivate(A)))
        .isEqualTo(new ActorOutcome.Refused(Refusal.NOT_PLACED_HERE));
    assertThat(n1.runs(A)).isTrue();
  }

  @Test
  void aSnapshotRunsWhatItTellsOf() {
    n1.activates(A, B);
    Map<ActorId, Long> snapshot = n1.hosted.snapshot();
    n1.deactivates(A);
    assertThat(snapshot).isEqualTo(Map.of(A, 1L, B, 1L));
    n1.hosted = new HostedActors(n1.place(), snapshot);
    assertThat(n1.runs(A)).isTrue();
  }

  @Test
  void aHundredThousandActorsAreHeld() {
    Map<ActorId, Long> many = new HashMap<>();
    for (int i = 0; i < 100_000; i++) {
      many.put(ActorId.of("actor-" + i), 1L);
    }
    n1.hosted = new HostedActors(n1.place(), many);
    assertThat(n1.hosted.size()).isEqualTo(100_000);
    assertThat(n1.runs(ActorId.of("actor-99999"))).isTrue();
  }

  /** However calls on the same actors interleave, what runs in the end is what the store says. */
  @Test
  void threadsMayActAtOnce() throws Exception {
    List<ActorId> actors = List.of(A, B, ActorCluster.C);
    ExecutorService executor = Executors.newFixedThreadPool(4);
    try {
      List<Future<?>> running = new ArrayList<>();
      for (int thread = 0; thread < 4; thread++) {
        running.add(executor.submit(() -> {
          for (int i = 0; i < 200; i++) {
            ActorId actor = actors.get(i % actors.size());
            ActorOutcome outcome = i / 3 % 2 == 0 ? n1.triesToActivate(actor) : n1.triesToDeactivate(actor);
            assertThat(outcome).isNotInstanceOf(ActorOutcome.OutcomeUnknown.class);
          }
        }));
      }
      for (Future<?> each : running) {
        each.get(60, TimeUnit.SECONDS);
      }
    } finally {
      executor.shutdownNow();
    }
    cluster.isConsistent();
    for (ActorId actor : actors) {
      long placed = cluster.placement(actor).isVacant() ? 0 : cluster.placement(actor).epoch();
      assertThat(n1.hosted.epoch(actor)).isEqualTo(placed);
    }
  }

  @Test
  void a_halted_actor_stays_placed_but_does_not_run_again_until_it_is_given_up() {
    n1.activates(A, B);
    n1.hosted.halt(A);
    assertThat(n1.hosted.snapshot()).containsOnlyKeys(B);
    assertThat(List.of(A, B, ActorCluster.C)).filteredOn(n1.hosted::isHalted).containsExactly(A);
    assertThat(List.of(A, B, ActorCluster.C)).filteredOn(n1.hosted::isBeingGivenUp).containsExactly(A);
    n1.mayNotActivate(A, Refusal.CONFLICT);
    n1.deactivates(B);
    assertThat(n1.hosted.isEmpty()).isFalse();
    n1.deactivates(A);
    assertThat(n1.hosted.isEmpty()).isTrue();
  }

  @Test
  void only_what_the_process_does_not_run_is_disowned() {
    n1.activates(A);
    assertThat(disown(n1.hosted)).isEqualTo(new ActorOutcome.Refused(Refusal.NOT_PLACED_HERE));
    n1.hosted.end();
    assertThat(disown(n1.hosted)).isEqualTo(new ActorOutcome.Refused(Refusal.NOT_PLACED_HERE));
    assertThat(disown(new HostedActors(n1.place()))).isInstanceOf(ActorOutcome.Performed.class);
    assertThat(cluster.placement(A).isVacant()).isTrue();
  }

  private ActorOutcome disown(HostedActors hosted) {
    return hosted.disown(new DeactivateActor(), n1.process.context, n1.process.state, A, 1);
  }

  @Test
  void other_calls_for_an_actor_wait_until_its_handover_has_ended() throws InterruptedException {
    Host n2 = cluster.member("n2");
    n1.activates(A);
    Thread other = new Thread(() -> n1.hosted.halt(A));
    n1.during(() -> {
      other.start();
      while (other.isAlive() && other.getState() != Thread.State.BLOCKED) {
        Thread.onSpinWait();
      }
      assertThat(other.isAlive()).as("the other call waits").isTrue();
    });
    assertThat(n1.triesToHandOver(Map.of(A, n2.id))).isInstanceOf(ActorOutcome.Performed.class);
    other.join();
  }
}
