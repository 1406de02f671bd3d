package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.verify.SimulationStage;
import dev.rollcall.conformance.verify.VerifyOptions;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.RequestedAction;
import dev.rollcall.protocol.Settlement;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.runtime.Assembly;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.cluster.SimulatedObserver;
import dev.rollcall.tools.simulate.schedule.LastingFaults;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.ScheduleFile;
import dev.rollcall.tools.simulate.schedule.ScheduleGenerator;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import dev.rollcall.tools.simulate.schedule.Simulation;
import dev.rollcall.tools.simulate.schedule.WitnessSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows that the stage "members" can fail, for bugs that no single step contains. */
class MembersStageTest {
  private static final Path TRACES = Path.of("../traces");

  @TempDir
  Path out;

  private SimulationStage.Result run(MemberBuild build, String witness) throws IOException {
    Trace trace = ItfReader.readAll(TRACES.resolve(witness + ".itf.json"));
    return new MembersStage(build).run(options(), List.of(trace), Map.of(), 0, jobs -> Progress.NONE);
  }

  private VerifyOptions options() {
    return new VerifyOptions(Path.of("../../tla"), TRACES, out, ModelSet.QUICK, 1, 1, "rollcall", false, true);
  }

  @Test
  void verify_finds_the_stage() {
    assertThat(ServiceLoader.load(SimulationStage.class)).map(SimulationStage::name).containsExactly("members");
  }

  @Test
  void the_stage_does_not_apply_to_a_specification_that_cannot_validate_journals() throws IOException {
    Function<Path, VerifyOptions> options =
        spec -> new VerifyOptions(spec, TRACES, out, ModelSet.QUICK, 1, 1, "rollcall", false, true);
    Files.writeString(out.resolve("models.json"), "{}");

    assertThat(new MembersStage().whyNot(options.apply(out))).get().asString().contains("TraceElections.tla");
    assertThat(new MembersStage().whyNot(options.apply(Path.of("../../tla")))).isEmpty();
  }

  @Test
  void deleting_the_module_for_journals_does_not_turn_the_stage_off() throws IOException {
    Path spec = out.resolve("tla");
    PathUtils.copyDirectory(Path.of("../../tla"), spec);
    Files.delete(spec.resolve("TraceElections.tla"));
    VerifyOptions options = new VerifyOptions(spec, TRACES, out, ModelSet.QUICK, 1, 1, "rollcall", false, true);

    assertThatThrownBy(() -> new MembersStage().whyNot(options)).isInstanceOf(BadSpecException.class)
        .hasMessageContainingAll("TraceElections.tla", "restore it");
  }

  @Test
  void members_follow_a_witness_and_their_journal_is_a_behaviour_of_the_specification() throws IOException {
    SimulationStage.Result result = run(MemberActions.STANDARD, "PrimaryCrashesAndSuccessorIsElected");

    assertThat(result.failure()).isEmpty();
    assertThat(result.row().note()).isEqualTo("1 of 1 witness reached; 1 journal");
    assertThat(result.taken()).contains("ElectPrimary").doesNotContain("PrimaryResign");
  }

  @Test
  void a_witness_is_missed_if_members_take_its_steps_in_another_order() throws IOException {
    // A successor is elected as soon as the leave begins, but the trace completes the leave first.
    SimulationStage.Result result = run(MemberActions.STANDARD, "PrimaryLeavesAndSuccessorIsElected");

    assertThat(result.failure()).isEmpty();
    assertThat(result.row().note()).startsWith("0 of 1 witness reached");
    assertThat(result.missed().get("PrimaryLeavesAndSuccessorIsElected")).contains("ElectPrimary");
    assertThat(TRACES.resolve("missed-by-members.txt")).content().contains("PrimaryLeavesAndSuccessorIsElected: ");
  }

  @Test
  void a_witness_with_a_step_that_the_simulator_cannot_take_is_not_reached_and_needs_no_reason() throws IOException {
    SimulationStage.Result result = run(MemberActions.STANDARD, "CloneReplacesOriginal");

    assertThat(result.row().note()).startsWith("0 of 1 witness reached");
    assertThat(result.missed()).isEqualTo(Map.of("CloneReplacesOriginal", SimulationStage.IMPOSSIBLE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"FailedRecordIsForgotten", "ForgottenActorComesBack", "ReleasedActorMoves",
      "PrimaryResignsAndSuccessorIsElected"})
  void members_forget_release_and_resign_in_a_schedule_that_can_be_saved(String witness) throws IOException {
    WitnessSchedule derived =
        new WitnessSchedule(ItfReader.readAll(TRACES.resolve(witness + ".itf.json")), 1, MemberActions.STANDARD);
    Schedule saved = ScheduleFile.read("saved.json", ScheduleFile.write(derived.schedule()));
    Simulation simulation = new Simulation(saved, MemberActions.STANDARD, false);
    simulation.keepJournal();
    Supplier<Optional<String>> firstMiss = derived.firstMissIn(simulation);

    assertThat(saved).isEqualTo(derived.schedule());
    assertThat(simulation.run().violations()).isEmpty();
    assertThat(firstMiss.get()).isEmpty();
  }

  /** A request with a target, which rewrites a record unchanged. */
  private static final class Greet extends RequestedAction {
    Greet() {
      super("Greet", "greet");
    }

    @Override
    public boolean hasTarget() {
      return true;
    }

    @Override
    protected ProcessState effect(Attempt attempt) {
      attempt.registry().putPrimary(attempt.registry().primary());
      return attempt.process();
    }
  }

  @Test
  void members_take_a_request_that_the_simulator_does_not_know() throws IOException {
    List<ProtocolAction> actions = new ArrayList<>(Protocol.standard().actions());
    actions.add(new Greet());
    MemberBuild build = new MemberActions(new Protocol(actions, new Settlement()), ActorActions.STANDARD);
    Trace joined = ItfReader.readAll(TRACES.resolve("SecondNodeJoins.itf.json"));
    List<TraceState> states = new ArrayList<>(joined.states());
    Map<String, Value> params = new TreeMap<>(Map.of("d", Value.of("n1"), "t", Value.of("n2")));
    states.add(new TraceState(states.size(), "Greet", params, states.get(joined.steps()).vars()));

    WitnessSchedule derived = new WitnessSchedule(new Trace(joined.header(), states), 1, build);
    Simulation simulation = new Simulation(derived.schedule(), build, false);
    simulation.keepJournal();
    Supplier<Optional<String>> firstMiss = derived.firstMissIn(simulation);

    assertThat(simulation.run().violations()).isEmpty();
    assertThat(firstMiss.get()).isEmpty();
    assertThat(ScheduleFile.write(derived.schedule())).contains("\"request\":\"Greet n2\"");
  }

  @Test
  void the_row_says_how_often_random_schedules_performed_each_request() throws IOException {
    SimulationStage.Result result = new MembersStage().run(options(), List.of(), Map.of(), 2, jobs -> Progress.NONE);

    assertThat(result.failure()).isEmpty();
    assertThat(result.row().requests().get("PrimaryResign")).isPositive();
  }

  @Test
  void a_primary_that_ignores_its_lease_is_reported_with_a_schedule_that_repeats_the_failure() throws IOException {
    MemberBuild faulty = Builds.answering("isPrimary", real -> _ -> real.state().get().believesPrimary());

    SimulationStage.Result result = run(faulty, "FormerPrimaryLearnsOfSuccessor");

    Path file = out.resolve("failures/members.json");
    assertThat(result.row().passed()).isFalse();
    assertThat(result.failure().orElseThrow()).startsWith("NoSplitBrain is violated").contains("NodePause n1")
        .contains("Repeat with: rollcall simulate --schedule " + file)
        .endsWith("\nAlso violated: PrimaryClaimIsCurrent.");
    Simulation again = new Simulation(ScheduleFile.read("members.json", Files.readString(file)), faulty, false);
    again.keepJournal();
    assertThat(again.run().broken()).contains("NoSplitBrain");
  }

  @Test
  void the_share_of_membership_has_the_schedules_with_a_journal_and_finds_a_split_brain() throws IOException {
    MemberBuild faulty = Builds.answering("isPrimary", real -> _ -> real.state().get().believesPrimary());
    Trace trace = ItfReader.readAll(TRACES.resolve("FormerPrimaryLearnsOfSuccessor.itf.json"));

    SimulationStage.Result result =
        new MembersStage(faulty).shareOf(Set.of("membership")).run(options(), List.of(trace), Map.of(), 8,
            jobs -> Progress.NONE);

    assertThat(result.row().schedules()).isEqualTo(2);
    assertThat(result.failure().orElseThrow()).startsWith("NoSplitBrain is violated");
  }

  @Test
  void a_printed_schedule_names_the_calls_of_its_applications() throws IOException {
    MemberBuild confusesNames = Builds.answering("election", real -> name -> real.api().election("other"));

    assertThat(run(confusesNames, "SecondNodeJoins").failure().orElseThrow())
        .containsPattern("n\\d calls \\w+\\(service\\d\\)");
  }

  @Test
  @Tag("slow")
  void a_failed_script_fails_the_stage_and_each_other_named_scenario_has_its_message() throws IOException {
    // A false success would violate a guarantee. Only a script notices that this future never completes.
    MemberBuild neverResigns = Builds.answering("resign", real -> _ -> new CompletableFuture<>());

    SimulationStage.Result result =
        new MembersStage(neverResigns).shareOf(Set.of("membership")).run(options(), List.of(), jobs -> Progress.NONE);

    assertThat(result.row().passed()).isFalse();
    assertThat(result.failure().orElseThrow()).containsOnlyOnce("Repeat with: rollcall simulate --scenario")
        .contains("n1 calls resign()").doesNotContain("violated").containsPattern("\nOther failed scenarios: .+\\z");
    String[] named = result.failure().orElseThrow()
        .replaceFirst("(?s).*Other failed scenarios: (.+) and \\d+ more\\.", "$1").split(", ");
    assertThat(result.otherFailures()).zipSatisfy(List.of(named), (message, name) -> assertThat(message)
        .containsSubsequence(" in the scenario " + name, "\nat ",
            "\nRepeat with: rollcall simulate --scenario " + name));
  }

  @Test
  @Tag("slow")
  void a_schedule_that_violates_a_rule_is_shown_instead_of_a_failed_script() throws IOException {
    MemberBuild silentWhileLeaving =
        Builds.takingOnlyIf("SendHeartbeat", attempt -> attempt.registry().state(attempt.self()) != NodeState.LEAVING);
    String drain = "a lasting drain of the only member";
    int seedsThatIncludeScenarios = 48;

    SimulationStage.Result result = new MembersStage(silentWhileLeaving).shareOf(Set.of("membership"))
        .run(options(), List.of(), Map.of(drain, LastingFaults.all().get(drain)), seedsThatIncludeScenarios,
            jobs -> Progress.NONE);

    assertThat(result.failure().orElseThrow()).startsWith("FairStepsAreTaken is violated")
        .contains("SendHeartbeat(", "Its node is Leaving", "Other failed scenarios: ");
    assertThat(result.otherFailures()).isNotEmpty();
  }

  @Test
  void a_view_that_omits_the_member_itself_is_inconsistent() throws IOException {
    MemberBuild faulty = Builds.answering("view", real -> _ -> {
      MembershipView view = real.api().view();
      TreeSet<NodeId> others = new TreeSet<>(view.members());
      others.remove(real.api().node());
      return new MembershipView(view.number(), others);
    });

    assertThat(run(faulty, "SecondNodeJoins").failure().orElseThrow()).startsWith("MembershipConsistency is violated");
  }

  @Test
  void a_node_outside_the_cluster_that_names_a_primary_is_reported() {
    MemberBuild remembers =
        Builds.answering("primary", real -> _ -> Optional.of(new PrimaryInfo(NodeId.of("n1"), 1, 1, Instant.EPOCH)));
    Schedule leave = LastingFaults.all().get("a lasting 1:1 split with 1 vote and a leave of n2");

    assertThat(new Simulation(leave, remembers, false).run().broken())
        .containsExactly("DepartedNodeNamesNoPrimary", "QueriesEqualTheStore");
  }

  @Test
  void a_journal_that_the_specification_rejects_is_saved_with_the_command_that_validates_it() throws IOException {
    MemberBuild firstNodeOmitsEvents = assembly -> {
      NodeContext real = assembly.context();
      NodeContext silent = new NodeContext(real.self(), real.address(), real.tags(), real.hosting(), real.keys(),
          real.store(), real.clock(), real.wallClock(), real.reachability(), real.config(), real.tokens(), Journal.OFF);
      return MemberActions.STANDARD.start(new Assembly(real.self().equals(NodeId.of("n1")) ? silent : real,
          assembly.settings(), assembly.environment(), assembly.platform(), assembly.leaveOnClose()));
    };

    SimulationStage.Result result = run(firstNodeOmitsEvents, "SecondNodeJoins");

    Path journal = out.resolve("failures/members.jsonl");
    assertThat(result.failure().orElseThrow()).startsWith("JournalIsBehaviour is violated")
        .contains("NodeJoin", "rollcall validate " + journal);
    assertThat(journal).content().contains("NodeJoin");
  }

  @Test
  void an_observer_that_stops_following_the_store_is_reported() {
    // Without requests, a new action cannot change which processes draw an observer.
    Map<ScheduledAction, Double> rates = new TreeMap<>(ScheduleGenerator.WITH_APPLICATIONS);
    rates.remove(ScheduledAction.REQUEST);
    Schedule schedule = new ScheduleGenerator(4, Duration.ofSeconds(60), rates).generate(3);
    Simulation simulation = new Simulation(schedule, MemberActions.STANDARD, false);
    Fleet fleet = simulation.fleet();
    fleet.afterEachRun(() -> fleet.members().stream().filter(FleetMember::isRunning)
        .flatMap(member -> member.simulated().observer().stream()).forEach(SimulatedObserver::close));

    assertThat(simulation.run().broken()).containsExactly("ObserverCatchesUp");
  }

  @Test
  void a_member_that_never_comes_to_rest_fails_instead_of_hanging() {
    MemberBuild spinning = assembly -> {
      assembly.platform().listener().execute(new Runnable() {
        @Override
        public void run() {
          assembly.platform().closer().execute(this);
        }
      });
      return MemberActions.STANDARD.start(assembly);
    };
    Schedule idle = new Schedule(1, 1, MembershipConfig.DEFAULT, false, Duration.ofSeconds(1), List.of());

    assertThat(new Simulation(idle, spinning, false).run().broken()).contains("ComesToRest");
  }

  @Test
  void a_task_that_never_ends_fails_instead_of_hanging() {
    MemberBuild endless = assembly -> {
      MemberBuild.Started real = MemberActions.STANDARD.start(assembly);
      assembly.platform().closer().execute(() -> {
        while (true) {
          real.api().leaseLeft();
        }
      });
      return real;
    };
    Schedule idle = new Schedule(1, 1, MembershipConfig.DEFAULT, false, Duration.ofSeconds(1), List.of());

    assertThat(new Simulation(idle, endless, false).run().violations()).first().asString()
        .startsWith("ComesToRest: a task of n1 does not end").contains("leaseLeft (RunningMember.java:");
  }
}
