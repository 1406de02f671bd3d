package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.simulate.cluster.MemberActions;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the simulator detects certain missing guards within a few seeds. It cannot detect the others, mostly
 * because the runtime checks the same condition just before the step. The guards of {@code NodeForget} and
 * {@code ForgetActors} matter only after a simulated day, and no run lasts that long.
 */
@Tag("slow")
class SimulationMutantsTest {
  private static final int SEEDS = 40;

  @ParameterizedTest
  @CsvSource({
      "NodeJoin.left, Recovery", "NodeJoin.first, NoSplitBrain", "SendHeartbeat.owns, FailedMeansLeaseOver",
      "SendHeartbeat.alive, FailedMeansLeaseOver", "MarkNodeFailed.quorum, MinorityDecidesNothing",
      "MarkNodeFailed.votes, VotesFailNodes", "NodeRecover.failed, FailedMeansLeaseOver",
      "ActivateActor.placed, RunsWherePlaced"})
  void removing_a_guard_violates_the_expected_property(String guard, String property) {
    // Few schedules detect a missing quorum guard in MarkNodeFailed. That of seed 38 does.
    ScheduleGenerator generator = new ScheduleGenerator(5, Duration.ofMinutes(5), ScheduleGenerator.RATES);
    SimulationRuns runs = new SimulationRuns(MemberActions.mutants().get(guard), false);
    runs.run(Runtime.getRuntime().availableProcessors(), LongStream.rangeClosed(1, SEEDS)
        .mapToObj(generator::generate)
        .takeWhile(next -> runs.failures().stream().noneMatch(failure -> failure.broken().contains(property)))
        .iterator(), result -> {});
    assertThat(runs.failures()).as("schedules that fail without %s", guard).isNotEmpty()
        .anySatisfy(failure -> assertThat(failure.broken()).contains(property));
  }

  /**
   * The guard checks that the actor is still placed at this member. It matters only on a retry, because a member
   * deactivates only its own actors. Random schedules rarely cause such a retry, so this schedule is handwritten.
   */
  @Test
  void a_guard_keeps_a_retried_deactivation_from_removing_the_actor_at_its_new_host() {
    Schedule schedule = ScheduleFile.read("retry.json", """
        {"seed":1,"nodes":3,"votes":1,"probes":false,"lasts":"PT1M","entries":[
        {"at":"PT20S","action":"ActivateActor","nodes":["n1"],"actor":"actor1"},
        {"at":"PT30S","action":"UnknownCommitted","nodes":["n1"],"rate":1.0},
        {"at":"PT30.001S","action":"DeactivateActor","nodes":["n1"],"actor":"actor1"},
        {"at":"PT30.001S","action":"CutStore","nodes":["n1"]},
        {"at":"PT31S","action":"ActivateActor","nodes":["n2"],"actor":"actor1"},
        {"at":"PT32S","action":"HealStore","nodes":["n1"]}
        ]}""");

    assertThat(new Simulation(schedule, MemberActions.STANDARD, false).run().broken()).isEmpty();
    assertThat(new Simulation(schedule, MemberActions.mutants().get("DeactivateActor.placed"), false).run().broken())
        .contains("RunsWherePlaced");
  }
}
