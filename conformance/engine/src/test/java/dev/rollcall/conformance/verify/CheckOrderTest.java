package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.CheckOrder.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which checks run ahead of their stages, and that the order does not change the diagnosis. */
class CheckOrderTest extends DoorVerification {
  private static final String LIMIT = "  /\\ uses[c] < MaxUses";
  private static final String UNWITNESSED_GUARD = "\n  /\\ \\A d \\in Clients \\ {c} : uses[c] + uses[d] # 3";

  private final List<StageResult> passed = new ArrayList<>();
  private final List<String> shownJobs = new CopyOnWriteArrayList<>();
  private final Progress progress = new Progress() {
    @Override
    public void at(String job, String what) {}

    @Override
    public void done(String job) {
      shownJobs.add(job);
    }

    @Override
    public void close() {}
  };

  @BeforeEach
  void acceptTheSpec() throws IOException {
    keepOneSpecMutant();
    pin("Small");
    Definitions.write(door.directory());
  }

  private void pin(String model) throws IOException {
    Pins.write(door.directory(),
        ModelCheck.run(door.directory(), door.manifest().model(model).orElseThrow(), _ -> {}));
  }

  private Verification failingFast(Door.Flaw... flaws) {
    Systems systems = new Systems(Map.of("door", new Implementation(Door.factory(flaws), List.of(NO_FREE))));
    return new Verification(options("out", 1, true, false), systems, (stage, jobs) -> progress, problem -> {})
        .reporting(passed::add);
  }

  @ParameterizedTest
  @EnumSource(CheckOrder.class)
  void every_order_has_each_check_once(CheckOrder order) {
    Set<Step> optional = EnumSet.of(Step.FIRST_MODEL, Step.FORBIDDEN_STEPS);
    if (order != CheckOrder.SPEC_EDITED) {
      optional.addAll(
          List.of(Step.EDITED_MUTANTS, Step.COMMITTED_TRACES, Step.OMITTED_VARIABLES, Step.RENEWED_WITNESSES));
    }

    assertThat(order.steps()).doesNotHaveDuplicates().endsWith(Step.UNCHANGED_INPUTS)
        .containsAll(Stream.of(Step.values()).filter(step -> !optional.contains(step)).toList());
  }

  @Test
  void the_first_model_and_its_traces_are_reported_first_and_run_once() throws Exception {
    Verdict verdict = failingFast().run();

    assertThat(verdict.problems()).isEmpty();
    assertThat(passed.get(0).evidence()).isEqualTo("TLC checked Small, and the code replayed 5 JSON traces");
    assertThat(passed.get(0).properties()).contains("MutualExclusion");
    assertThat(verdict.suites()).map(Verdict.SuiteRow::name).containsExactly("witnesses of door", "walks Wander");
  }

  @Test
  @Tag("slow")
  void the_first_model_is_not_reported_if_a_walk_diverges() throws Exception {
    assertOnlyProblem(failingFast(Door.Flaw.NO_LIMIT).run(), "suite 'walks Wander' diverge");
    assertThat(passed).isEmpty();
  }

  @Test
  @Tag("slow")
  void after_an_edit_no_walk_is_replayed_before_the_models_are_checked() throws Exception {
    door.replacing("Door.tla", "uses[c] <= MaxUses", "uses[c] < MaxUses \\/ \\E d \\in Clients : uses[d] = 0");

    assertOnlyProblem(failingFast(Door.Flaw.NO_LIMIT).run(), "model Small: UsesAreLimited is violated");
  }

  /** Verifies with a simulation that fails, after a run that has left only the results on the spec in the cache. */
  private Verdict afterCodeEdit(Door.Flaw... flaws) throws Exception {
    failingFast().run();
    forgetResultsOnTheCode();
    return withFailingSimulation(flaws);
  }

  private Verdict withFailingSimulation(Door.Flaw... flaws) throws Exception {
    return failingFast(flaws).simulating(new SimulationStage() {
      @Override
      public String name() {
        return "members";
      }

      @Override
      public Result run(VerifyOptions options, List<Path> witnesses, IntFunction<Progress> progress) {
        return new Result(new Verdict.SimulationRow(name(), false, 1, 1, 0, ""), Optional.of("a timer is late"));
      }
    }).advising(new Verification.Advice("", (system, action) -> action, manifest -> List.of(), List.of("door")))
        .run();
  }

  @Test
  @Tag("slow")
  void after_an_edit_of_the_code_alone_the_simulation_precedes_the_explorations() throws Exception {
    Verdict verdict = afterCodeEdit();

    assertOnlyProblem(verdict, "members: a timer is late");
    assertThat(verdict.explorations()).isEmpty();
  }

  @Test
  @Tag("slow")
  void a_removed_guard_that_only_a_guard_trace_tests_fails_before_the_simulation() throws Exception {
    door.replacing("models.json", "\"length\": 6", "\"length\": 1").replacing("models.json", "\"mutants\": [", """
        "mutants": [{"name": "Acquire.limit", "drops": "uses[c] < MaxUses", "module": "Door", "cfg": "Small.cfg",
          "set": "quick", "violates": "UsesAreLimited"},""");

    assertOnlyProblem(afterCodeEdit(Door.Flaw.NO_LIMIT), "suite 'guard traces of door'");
  }

  @Test
  @Tag("slow")
  void the_simulation_stays_last_while_a_check_of_the_spec_is_pending() throws Exception {
    clearCache();

    assertThat(withFailingSimulation().specMutants()).hasSize(1);
  }

  @Test
  @Tag("slow")
  void the_quick_models_are_checked_first_in_the_order_of_the_manifest() throws Exception {
    door.replacing("Door.tla", "Next ==", "IsEmpty == holder = {}\n\nNext ==")
        .with("Wrong.cfg", Files.readString(door.file("Small.cfg")), "INVARIANT IsEmpty")
        .replacing("models.json", "\"models\": [", """
            "models": [{"name": "Large", "module": "Door", "cfg": "Wrong.cfg", "set": "standard"},
              {"name": "Second", "module": "Door", "cfg": "Wrong.cfg", "set": "quick"},
              {"name": "Third", "module": "Door", "cfg": "Wrong.cfg", "set": "quick"},""");
    VerifyOptions standard = new VerifyOptions(door.directory(), temp.resolve("traces"), temp.resolve("out"),
        ModelSet.STANDARD, 1, 1, "rollcall", true, false);

    assertOnlyProblem(verify(CORRECT, standard), "model Second: IsEmpty is violated");
  }

  @Test
  @Tag("slow")
  void a_guard_that_only_the_spec_has_fails_in_the_first_model_that_sees_it_before_any_trace_is_replayed()
      throws Exception {
    door.replacing("models.json", "\"models\": [", """
        "models": [{"name": "First", "module": "Door", "cfg": "Small.cfg", "set": "quick"},""");
    pin("First");
    door.replacing("Door.tla", LIMIT, LIMIT + UNWITNESSED_GUARD);

    Verdict verdict = failingFast().run();

    assertOnlyProblem(verdict, "diverges from model First", "did what the spec forbids");
    assertThat(shownJobs).contains("First, steps and refusals only").noneMatch(job -> job.contains(" with "));
    assertThat(verdict.models()).map(Verdict.ModelRow::name).containsExactly("First");
    assertThat(verdict.explorations()).map(Verdict.ExplorationRow::passed).containsExactly(false);
    assertThat(verdict.suites()).isEmpty();
  }

  @Test
  @Tag("slow")
  void a_step_that_the_code_refuses_does_not_end_the_run_early() throws Exception {
    door.replacing("Small.cfg", "  UsesAreLimited\n", "");
    pin("Small");
    door.replacing("Door.tla", LIMIT, LIMIT + " + 1");

    Verdict verdict = failingFast().run();

    assertThat(verdict.problems().get(0)).contains("diverges from model Small:", "the implementation refuses it");
    assertThat(verdict.suites()).map(Verdict.SuiteRow::name).containsExactly("renewed witnesses of door");
  }

  @Test
  void a_changed_effect_fails_on_a_renewed_witness_before_any_exploration() throws Exception {
    door.replacing("Door.tla", "UNCHANGED uses", "uses' = [uses EXCEPT ![c] = MaxUses]");

    Verdict verdict = failingFast().run();

    assertOnlyProblem(verdict, "suite 'renewed witnesses of door' diverge");
    assertThat(verdict.explorations()).isEmpty();
  }

  @Test
  @Tag("slow")
  void an_added_guard_that_breaks_a_property_is_blamed_on_the_spec() throws Exception {
    door.replacing("Door.tla", "Next ==", "Open == holder = {} /\\ uses # [c \\in Clients |-> 2]\n"
        + "NeverStuck == Open => ENABLED \\E c \\in Clients : Acquire(c)\n\nNext ==")
        .replacing("Small.cfg", "INVARIANTS", "INVARIANTS NeverStuck");
    pin("Small");
    Definitions.write(door.directory());
    door.replacing("Door.tla", LIMIT, LIMIT + UNWITNESSED_GUARD);

    assertOnlyProblem(failingFast().run(), "model Small: NeverStuck is violated");
  }
}
