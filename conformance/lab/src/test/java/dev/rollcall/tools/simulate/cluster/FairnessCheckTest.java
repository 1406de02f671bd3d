package dev.rollcall.tools.simulate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.SteppedCluster;
import dev.rollcall.protocol.TestProcess;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.schedule.LastingFaults;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import dev.rollcall.tools.simulate.schedule.ScheduleGenerator;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import dev.rollcall.tools.simulate.schedule.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows that the rule fails for each step that members omit, and passes the shipped members in the same run. */
class FairnessCheckTest {
  private static final String NO_PRIMARY = "The store names only an Active node as primary";
  /** The states in which an action does not stay enabled beyond its bound, although its guards allow it, and why. */
  private static final Map<Omission, String> CANNOT_LAST = Map.of(
      new Omission("MarkNodeFailed", NodeState.JOINING),
      "It needs a quorum, and then the node becomes Active. The wait for a peer's probe delays that by about the"
          + " rule's bound, so ProbeScenarios checks this step",
      new Omission("PrimaryStepDown", NodeState.JOINING), NO_PRIMARY,
      new Omission("PrimaryStepDown", NodeState.LEAVING), NO_PRIMARY,
      new Omission("PrimaryStepDown", NodeState.FAILED), NO_PRIMARY);

  /** A member never takes the action while its node's record is in the state. */
  record Omission(String action, NodeState state) {
    boolean isNamedBy(Violation violation) {
      return violation.guarantee() == Guarantee.FAIR_STEPS_ARE_TAKEN && violation.why().startsWith(action + "(")
          && violation.why().contains("Its node is " + state.specName());
    }
  }

  private static MemberBuild assuming(FairStep... steps) {
    return Builds.replacing(MemberBuild.class, MemberActions.STANDARD, "fairSteps", _ -> List.of(steps));
  }

  private static Schedule split(String description) {
    return LastingFaults.all().get("a lasting " + description);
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
    assertThat(violations(schedule, Builds.takingOnlyIf(action, attempt -> false)))
        .filteredOn(violation -> violation.guarantee() == Guarantee.FAIR_STEPS_ARE_TAKEN).singleElement()
        .satisfies(violation -> {
          assertThat(violation.why()).startsWith(action + "(n");
          assertThat(violation.at()).isLessThan(schedule.lasts());
        });
  }

  /** Returns whether the action's guards on the node's own record allow it, for the record's owner or for another. */
  private static boolean allows(ProtocolAction action, NodeState state) {
    List<Guard<? super Attempt>> guards = new ArrayList<>(action.guards());
    guards.removeIf(guard -> guard.refusal() != Refusal.NOT_IN_THIS_STATE && guard.refusal() != Refusal.FENCED);
    guards.add(new Guard<>("allowed", Refusal.NO_QUORUM, attempt -> false));
    ProtocolAction probe = GuardedAction.withGuards(action, guards);

    SteppedCluster cluster = new SteppedCluster();
    TestProcess owner = cluster.member("n1");
    NodeRecord record = cluster.registry().existingRecord(owner.id);
    StoreFixture.commit(cluster.store, transaction -> Registry.writable(transaction, cluster.keys).putRecord(owner.id,
        state == NodeState.LEFT ? null : Builds.with(record, "state", state)));
    TestProcess target = action.hasTarget() ? cluster.process("n2") : null;
    return Stream.of(owner, cluster.process("n1"))
        .anyMatch(process -> process.tries(probe, target).isRefused(Refusal.NO_QUORUM));
  }

  /** Returns each fair action of the specification, in each state that its guards allow. */
  private static List<Omission> allOmissions() {
    return LivenessSpec.fairSteps().stream().map(FairStep::action).distinct()
        .flatMap(action -> Stream.of(NodeState.values()).filter(state -> allows(action, state))
            .map(state -> new Omission(action.name(), state)))
        .toList();
  }

  static Stream<Omission> lastingOmissions() {
    return allOmissions().stream().filter(omission -> !CANNOT_LAST.containsKey(omission));
  }

  @ParameterizedTest
  @MethodSource("lastingOmissions")
  void the_quick_set_reports_the_omission_of_each_fair_action_in_each_state(Omission omission) {
    MemberBuild omitting =
        Builds.takingOnlyIf(omission.action(), attempt -> attempt.registry().state(attempt.self()) != omission.state());

    Optional<Schedule> reporting = LastingFaults.all().values().stream()
        .filter(schedule -> violations(schedule, omitting).stream().anyMatch(omission::isNamedBy)).findFirst();

    assertThat(reporting).withFailMessage("No schedule reports a member that omits %s while its node is %s."
        + " Add one to LastingFaults, or add a reason to CANNOT_LAST.", omission.action(), omission.state().specName())
        .isPresent();
    assertThat(violations(reporting.orElseThrow(), MemberActions.STANDARD)).isEmpty();
  }

  @Test
  void each_reason_is_for_an_omission_that_the_guards_allow() {
    assertThat(allOmissions()).containsAll(CANNOT_LAST.keySet());
  }

  @Test
  @Tag("slow")
  void every_target_of_a_larger_cluster_gets_its_turn() {
    assertOmissionIsFound("MarkNodeFailed", schedule(10, at(5, ScheduledAction.NODE_CRASH, "n9")));
  }

  @Test
  void heartbeats_in_flight_on_a_slow_link_hide_no_step() {
    assertOmissionIsFound("ElectPrimary", schedule(3, at(20, ScheduledAction.NODE_CRASH, "n1"))
        .withLinks(List.of(new Latency(Duration.ofMillis(400), Duration.ZERO))));
  }

  private static Entry unreadable(int seconds, ScheduledAction fault, String kind) {
    return new Entry(Duration.ofSeconds(seconds), fault, List.of(), kind);
  }

  /** The primary is paused until it has been replaced and marked as failed. */
  private static Schedule failureWhileHanging(String kind) {
    return schedule(3, unreadable(5, ScheduledAction.HANG_READS, kind), at(10, ScheduledAction.NODE_PAUSE, "n1"),
        at(65, ScheduledAction.NODE_RESUME, "n1"));
  }

  @ParameterizedTest
  @CsvSource({"ElectPrimary, arrivals", "ElectPrimary, evictions", "NodeRecover, arrivals"})
  void unreadable_keys_do_not_excuse_a_step_that_does_not_need_them(String action, String kind) {
    assertOmissionIsFound(action, failureWhileHanging(kind));
  }

  @ParameterizedTest
  @ValueSource(strings = {"heartbeats", "view_number", "evictions", "failures", "incarnation"})
  void unreadable_keys_excuse_the_steps_that_need_them(String kind) {
    Simulation simulation = new Simulation(failureWhileHanging(kind), MemberActions.STANDARD, false);

    assertThat(simulation.run().violations()).isEmpty();
    assertThat(simulation.fleet().injectedFaults()).containsKey(InjectedFault.HANG_READS);
  }

  /** No step of membership reads the keys of elections, and without those of every role the rule does not apply. */
  static Stream<Arguments> faultsOfOneKind() {
    return UnreadableKeys.KINDS.keySet().stream()
        .filter(kind -> !kind.startsWith("elections/") && !UnreadableKeys.NEEDED_BY_EVERY_ROLE.contains(kind))
        .flatMap(kind -> Stream.of(ScheduledAction.HANG_READS, ScheduledAction.FAIL_READS)
            .map(fault -> Arguments.of(fault, kind)));
  }

  @ParameterizedTest
  @MethodSource("faultsOfOneKind")
  @Tag("slow")
  void members_join_fail_leave_and_crash_without_a_violation_while_one_kind_of_key_stays_unreadable(
      ScheduledAction fault, String kind) {
    List<Entry> entries = List.of(at(5, ScheduledAction.NODE_LEAVE, "n5"),
        new Entry(Duration.ofSeconds(6), ScheduledAction.ACTIVATE_ACTOR, List.of(NodeId.of("n3")), ActorId.of("cart")),
        unreadable(10, fault, kind), at(12, ScheduledAction.NODE_JOIN, "n5"),
        at(15, ScheduledAction.NODE_PAUSE, "n2"), at(60, ScheduledAction.NODE_RESUME, "n2"),
        at(65, ScheduledAction.NODE_LEAVE, "n3"), at(70, ScheduledAction.NODE_CRASH, "n1"));
    boolean hasProbes = fault == ScheduledAction.FAIL_READS;
    Schedule lasting = new Schedule(1, 5, MembershipConfig.DEFAULT, hasProbes, Duration.ofMinutes(5), entries);

    assertThat(violations(lasting, MemberActions.STANDARD)).isEmpty();
  }

  @Test
  void a_step_that_waits_for_the_split_to_heal_violates_only_this_rule() {
    MemberBuild needsAllPeers = Builds.takingOnlyIf("ElectPrimary",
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
