package dev.rollcall.tools.simulate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.schedule.LastingSplits;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import dev.rollcall.tools.simulate.schedule.ScheduleGenerator;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import dev.rollcall.tools.simulate.schedule.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the rule fails for each step that members omit, and passes the shipped members in the same run. */
class FairnessCheckTest {
  /** Returns members that take the action only under a further condition, of which the specification knows nothing. */
  private static MemberBuild takingOnlyIf(String name, Predicate<Attempt> condition) {
    ProtocolAction action = Protocol.standard().action(name);
    List<Guard<? super Attempt>> guards = new ArrayList<>(action.guards());
    guards.add(new Guard<>("further", Refusal.NO_QUORUM, condition));
    ProtocolAction stricter = GuardedAction.withGuards(action, guards);
    return new MemberActions(Protocol.standard().with(stricter), ActorActions.STANDARD);
  }

  private static MemberBuild assuming(FairStep... steps) {
    return Builds.replacing(MemberBuild.class, MemberActions.STANDARD, "fairSteps", none -> List.of(steps));
  }

  private static Schedule split(String description) {
    return LastingSplits.all().get("a lasting " + description);
  }

  private static Schedule schedule(int nodes, Entry... entries) {
    return new Schedule(1, nodes, MembershipConfig.DEFAULT, false, Duration.ofMinutes(2), List.of(entries));
  }

  private static Entry at(int seconds, ScheduledAction action, String node) {
    return new Entry(Duration.ofSeconds(seconds), action, List.of(NodeId.of(node)), null);
  }

  private static List<Violation> violations(Schedule schedule, MemberBuild build) {
    return new Simulation(schedule, build, false).run().violations();
  }

  private static void assertOmissionIsFound(String action, Schedule schedule) {
    assertThat(violations(schedule, MemberActions.STANDARD)).isEmpty();
    assertThat(violations(schedule, takingOnlyIf(action, attempt -> false)))
        .filteredOn(violation -> violation.guarantee() == Guarantee.FAIR_STEPS_ARE_TAKEN).singleElement()
        .satisfies(violation -> {
          assertThat(violation.why()).startsWith(action + "(n");
          assertThat(violation.at()).isLessThan(schedule.lasts());
        });
  }

  @ParameterizedTest
  @CsvSource({
      "NodeJoinComplete, 2:1 split with 1 vote and a join apart from n3",
      "NodeLeaveComplete, 1:1 split with 1 vote and a leave of n2",
      "ElectPrimary, 2:1 split with 1 vote and a resignation",
      "PrimaryStepDown, 1:2 split with 1 vote and no other event",
      "DetectFailure, 2:1 split with 2 votes and a crash of n3",
      "MarkNodeFailed, 2:1 split with 2 votes and a crash of n3",
      "SyncViews, 1:1 split with 1 vote and a leave of n2"})
  void an_omitted_step_is_found_while_the_split_lasts(String action, String split) {
    assertOmissionIsFound(action, split(split));
  }

  @Test
  void a_failed_process_must_give_up_its_incarnation() {
    assertOmissionIsFound("NodeRecover",
        schedule(2, at(5, ScheduledAction.NODE_PAUSE, "n2"), at(70, ScheduledAction.NODE_RESUME, "n2")));
  }

  @Test
  void every_target_of_a_larger_cluster_gets_its_turn() {
    assertOmissionIsFound("MarkNodeFailed", schedule(10, at(5, ScheduledAction.NODE_CRASH, "n9")));
  }

  @Test
  void heartbeats_in_flight_on_a_slow_link_hide_no_step() {
    assertOmissionIsFound("ElectPrimary", schedule(3, at(20, ScheduledAction.NODE_CRASH, "n1"))
        .withLinks(List.of(new Latency(Duration.ofMillis(400), Duration.ZERO))));
  }

  @Test
  void a_step_that_waits_for_the_split_to_heal_violates_only_this_rule() {
    MemberBuild needsAllPeers = takingOnlyIf("ElectPrimary",
        attempt -> attempt.process().view().members().stream().allMatch(attempt.context().reachability()::reaches));

    assertThat(violations(split("2:1 split with 1 vote and a resignation"), needsAllPeers)).singleElement().asString()
        .containsPattern("^FairStepsAreTaken: ElectPrimary\\(n1\\) has been enabled since \\d+\\.\\d+ s")
        .contains("MCLiveness.tla, line ", "WF_vars(Progress \\/ HolderPolls) in SplitSpec");
  }

  @Test
  void members_do_not_vote_against_a_node_that_has_enough_votes() {
    Schedule noQuorum = split("2:1 split with 1 vote and a crash of n1");

    assertThat(violations(noQuorum, MemberActions.STANDARD)).isEmpty();
    assertThat(violations(noQuorum, assuming(new FairStep(new DetectFailure(), List.of(), "every vote"))))
        .singleElement().asString().contains("DetectFailure(", "every vote");
  }

  @Test
  void the_rule_does_not_affect_a_run() {
    Schedule random = new ScheduleGenerator(4, Duration.ofMinutes(1), ScheduleGenerator.WITH_APPLICATIONS).generate(1);

    assertThat(new Simulation(random, MemberActions.STANDARD, true).run().timeline()).isNotEmpty()
        .isEqualTo(new Simulation(random, assuming(), true).run().timeline());
  }
}
