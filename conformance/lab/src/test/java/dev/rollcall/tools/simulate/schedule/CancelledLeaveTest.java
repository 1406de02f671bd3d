package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.cluster.ActionRequest;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how the simulator judges a node whose {@code leave()} fails. No shipped request cancels a leave. */
class CancelledLeaveTest {
  private static final NodeId N2 = NodeId.of("n2");
  private static final Schedule.Members HOSTS = new Schedule.Members(Duration.ofDays(1), true, List.of());
  private static final Entry RUN_APPLICATIONS = at(1, ScheduledAction.HEAL_CALLBACKS, null);
  private static final Entry ACTIVATE = at(12, ScheduledAction.ACTIVATE_ACTOR, ActorId.of("actor1"));
  private static final Entry LEAVE = at(10, ScheduledAction.NODE_LEAVE, null);
  private static final Entry CANCEL =
      at(11, ScheduledAction.REQUEST, new ActionRequest("PrimaryResign", Optional.empty()));

  private static Entry at(int seconds, ScheduledAction action, Object argument) {
    return new Entry(Duration.ofSeconds(seconds), action, List.of(N2), argument);
  }

  /** Returns members whose {@code leave()} has only the given effect, and whose future fails at the next request. */
  private static MemberBuild cancelling(Consumer<ClusterMember> effect) {
    return assembly -> {
      MemberBuild.Started real = MemberActions.STANDARD.start(assembly);
      List<CompletableFuture<Void>> leaves = new ArrayList<>();
      ClusterMember api = Builds.replacing(ClusterMember.class, real.api(), "leave", _ -> {
        effect.accept(real.api());
        leaves.add(new CompletableFuture<>());
        return leaves.getLast();
      });
      return new MemberBuild.Started(api, real.state(),
          _ -> leaves.forEach(leave -> leave.completeExceptionally(new CancellationException())));
    };
  }

  private static SimulationResult run(MemberBuild build, Entry... entries) {
    Schedule schedule = new Schedule(1, 2, MembershipConfig.DEFAULT, false, Duration.ofSeconds(30), List.of(entries),
        Schedule.NO_LATENCY, HOSTS);
    return new Simulation(schedule, build, false).run();
  }

  @Test
  void a_node_whose_leave_is_cancelled_may_stay_and_open_workers() {
    SimulationResult result = run(cancelling(_ -> {}), RUN_APPLICATIONS, LEAVE, CANCEL, ACTIVATE);

    assertThat(result.violations()).isEmpty();
    assertThat(result.happened()).containsKey(ScheduledAction.ACTIVATE_ACTOR);
  }

  @ParameterizedTest
  @EnumSource(names = {"LEAVING", "JOINING"})
  void a_node_that_is_active_again_may_open_workers_before_its_future_fails(NodeState beforeActive) {
    Schedule idle = new Schedule(1, 2, MembershipConfig.DEFAULT, false, Duration.ZERO, List.of(RUN_APPLICATIONS),
        Schedule.NO_LATENCY, HOSTS);
    Simulation simulation = new Simulation(idle, assembly -> {
      MemberBuild.Started pending = cancelling(_ -> {}).start(assembly);
      return new MemberBuild.Started(pending.api(), pending.state(), _ -> {});
    }, false);
    Fleet fleet = simulation.fleet();
    simulation.begin();
    fleet.time().pass(LEAVE.at());
    simulation.take(LEAVE);
    simulation.take(CANCEL);

    for (NodeState state : List.of(NodeState.LEAVING, beforeActive, NodeState.ACTIVE)) {
      NodeRecord record = Builds.with(fleet.registry().existingRecord(N2), "state", state);
      fleet.store().run(transaction -> transaction.set(fleet.keys().node(N2), record.encode()));
      fleet.member(N2).simulated().inBackground(() -> {});
      fleet.time().pass(Duration.ZERO);
    }
    simulation.take(ACTIVATE);
    fleet.time().pass(Duration.ofSeconds(1));

    assertThat(fleet.member(N2).actors()).isNotEmpty();
    assertThat(fleet.history().violations()).doesNotContainKey(Guarantee.NOTHING_OPENS_AFTER_LEAVE);
    fleet.shutDown();
  }

  @Test
  void a_node_whose_leave_is_cancelled_must_be_a_member() {
    SimulationResult result = run(cancelling(ClusterMember::leave), LEAVE, CANCEL);

    assertThat(result.recovery().took()).isEmpty();
    assertThat(result.recovery().lacked()).isEqualTo("n2 is LEFT");
  }

  @Test
  void a_node_whose_leave_is_cancelled_can_be_asked_to_leave_again() {
    SimulationResult result = run(cancelling(_ -> {}), LEAVE, CANCEL, at(12, ScheduledAction.NODE_LEAVE, null));

    assertThat(result.recovery().lacked()).isEqualTo("n2 is ACTIVE, asked to leave");
  }

  @Test
  void a_leave_that_fails_without_a_request_excuses_nothing() {
    MemberBuild refuses =
        Builds.answering("leave", _ -> _ -> CompletableFuture.failedFuture(new CancellationException()));

    SimulationResult result = run(refuses, LEAVE);

    assertThat(result.recovery().took()).isEmpty();
    assertThat(result.recovery().lacked()).isEqualTo("n2 is ACTIVE, asked to leave");
  }
}
