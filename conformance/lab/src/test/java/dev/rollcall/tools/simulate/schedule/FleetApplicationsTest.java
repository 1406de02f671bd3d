package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.migration.ActorFence;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.CloseCallers.Caller;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FleetApplicationsTest {
  private static final Duration LASTS = Duration.ofMinutes(1);

  private static Entry at(int seconds, ScheduledAction action, Object argument) {
    return new Entry(Duration.ofSeconds(seconds), action, List.of(), argument);
  }

  private static Simulation simulation(Entry... entries) {
    return new Simulation(
        new Schedule(1, 3, MembershipConfig.DEFAULT, true, LASTS, List.of(entries)), MemberActions.STANDARD, true);
  }

  @Test
  @Tag("slow")
  void a_run_with_faulty_callbacks_satisfies_all_properties_and_is_repeatable() {
    Entry[] entries = {at(5, ScheduledAction.SLOW_CALLBACKS, Duration.ofSeconds(2)),
        at(5, ScheduledAction.FAIL_CALLBACKS, 0.3), at(5, ScheduledAction.REENTER_CALLBACKS, 0.5),
        at(5, ScheduledAction.HANG_STARTS, Duration.ofSeconds(1)), at(5, ScheduledAction.FAIL_WORKERS, 1.0),
        at(5, ScheduledAction.HANG_DRAINS, Duration.ofSeconds(1)), at(5, ScheduledAction.CALL_API, 40),
        new Entry(Duration.ofSeconds(20), ScheduledAction.NODE_LEAVE, List.of(NodeId.of("n3")), null),
        new Entry(Duration.ofSeconds(45), ScheduledAction.CLOSE_FROM, List.of(NodeId.of("n2")), Caller.JOB),
        at(50, ScheduledAction.HEAL_CALLBACKS, null)};

    SimulationResult result = simulation(entries).run();

    assertThat(result.violations()).isEmpty();
    Set<ScheduledAction> expected = EnumSet.of(ScheduledAction.NODE_LEAVE);
    expected.addAll(ScheduledAction.OF_APPLICATIONS);
    assertThat(result.happened()).containsOnlyKeys(expected);
    assertThat(simulation(entries).run()).isEqualTo(result);
  }

  @Test
  void the_simulation_detects_a_lease_expiry_that_is_not_reported_to_the_application() {
    Simulation simulation = simulation(at(5, ScheduledAction.CALL_API, 1), at(10, ScheduledAction.CUT_STORE, null));
    MemberBuild silent = Builds.withListener(listener -> MembershipListener.SILENT);
    simulation.fleet().useBuilds((node, time) -> silent);

    assertThat(simulation.run().broken()).containsExactly("ChangesAreDeliveredOnce", "EveryExpiryIsReported");
  }

  @Test
  void the_simulation_detects_a_lock_that_is_granted_to_a_member_other_than_the_requester() {
    Simulation simulation = simulation(at(5, ScheduledAction.CALL_API, 10));
    List<ClusterMember> members = new ArrayList<>();
    MemberBuild borrowing = Builds.answering("lock", real -> {
      members.add(real.api());
      return arguments -> members.get(0).lock((String) arguments[0]);
    });
    simulation.fleet().useBuilds((node, time) -> borrowing);

    assertThat(simulation.run().broken()).contains("WorksOnlyWhilePlaced");
  }

  /** Returns the properties violated during an outage in which all leases expire but no actor moves. */
  private static Stream<String> brokenByAnOutage(MemberBuild build) {
    List<Entry> entries =
        List.of(at(1, ScheduledAction.CALL_API, 1), at(5, ScheduledAction.PLACE_ACTOR, ActorId.of("a")),
            at(6, ScheduledAction.PLACE_ACTOR, ActorId.of("b")), at(7, ScheduledAction.PLACE_ACTOR, ActorId.of("c")),
            at(10, ScheduledAction.CUT_STORE, null), at(22, ScheduledAction.HEAL_STORE, null));
    return LongStream.rangeClosed(1, 3).boxed().flatMap(seed -> {
      Simulation simulation = new Simulation(
          new Schedule(seed, 3, MembershipConfig.DEFAULT, true, LASTS, entries), MemberActions.STANDARD, true);
      simulation.fleet().useBuilds((node, time) -> build);
      return simulation.run().broken().stream();
    });
  }

  @Test
  @Tag("slow")
  void the_simulation_detects_workers_that_stay_open_after_the_lease_expires() {
    assertThat(brokenByAnOutage(Builds.withFactory(FleetApplicationsTest::neverClosing))).contains("StopsWithLease");
  }

  private static ActorFactory neverClosing(ActorFactory factory) {
    Set<ActorId> opened = new HashSet<>();
    return (actor, fence) -> {
      if (opened.add(actor)) {
        factory.open(actor, fence);
      }
      return () -> {};
    };
  }

  @Test
  @Tag("slow")
  void the_simulation_detects_actor_workers_that_get_a_wrong_fence() {
    MemberBuild wrongFence = Builds.withFactory(factory -> (actor, fence) -> factory.open(actor,
        new ActorFence(new Keys("unused"), actor, new ActorHost(NodeId.of("unused"), 1), fence.token())));

    assertThat(brokenByAnOutage(MemberActions.STANDARD)).isEmpty();
    assertThat(brokenByAnOutage(wrongFence)).containsOnly("ClosedWorkersAreFenced");
  }

  @Test
  void adding_api_calls_and_callback_faults_to_a_random_schedule_does_not_change_its_other_faults() {
    Schedule with = new ScheduleGenerator(5, LASTS, ScheduleGenerator.WITH_APPLICATIONS).generate(1);

    assertThat(with.entries()).anyMatch(entry -> entry.action() == ScheduledAction.CALL_API)
        .filteredOn(entry -> !ScheduledAction.OF_APPLICATIONS.contains(entry.action()))
        .filteredOn(entry -> entry.action() != ScheduledAction.REQUEST)
        .isEqualTo(new ScheduleGenerator(5, LASTS, ScheduleGenerator.RATES).generate(1).entries());
  }
}
