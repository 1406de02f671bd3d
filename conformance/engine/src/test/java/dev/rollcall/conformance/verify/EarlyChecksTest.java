package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which checks run ahead of their stages, and that the order does not change the diagnosis. */
class EarlyChecksTest extends DoorVerification {
  private static final String LIMIT = "  /\\ uses[c] < MaxUses";
  private static final String UNWITNESSED_GUARD = "\n  /\\ \\A d \\in Clients \\ {c} : uses[c] + uses[d] # 3";

  private final List<StageResult> passed = new ArrayList<>();

  @BeforeEach
  void acceptTheSpec() throws IOException {
    keepOneSpecMutant();
    pin("Small");
    Definitions.write(door.directory());
  }

  private void pin(String model) throws IOException {
    Pins.write(door.directory(),
        ModelCheck.run(door.directory(), door.manifest().model(model).orElseThrow(), any -> {}));
  }

  private Verification failingFast(Door.Flaw... flaws) {
    Systems systems = new Systems(Map.of("door", new Implementation(Door.factory(flaws), List.of(NO_FREE))));
    return new Verification(options("out", 1, true, false), systems, (stage, jobs) -> Progress.NONE, problem -> {})
        .reporting(passed::add);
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
  private Verdict afterCodeEdit(List<String> witnessed, Door.Flaw... flaws) throws Exception {
    failingFast().run();
    forgetResultsOnTheCode();
    return withFailingSimulation(witnessed, flaws);
  }

  private Verdict withFailingSimulation(List<String> witnessed, Door.Flaw... flaws) throws Exception {
    return failingFast(flaws).simulating(new SimulationStage() {
      @Override
      public String name() {
        return "members";
      }

      @Override
      public Result run(VerifyOptions options, List<Path> witnesses, IntFunction<Progress> progress) {
        return new Result(new Verdict.SimulationRow(name(), false, 1, 1, 0, ""), Optional.of("a timer is late"));
      }
    }).advising(new Verification.Advice("", (system, action) -> action, manifest -> List.of(), witnessed)).run();
  }

  @Test
  @Tag("slow")
  void after_an_edit_of_the_code_alone_the_simulation_precedes_the_explorations() throws Exception {
    Verdict verdict = afterCodeEdit(List.of("door"));

    assertOnlyProblem(verdict, "members: a timer is late");
    assertThat(verdict.explorations()).isEmpty();
  }

  @Test
  @Tag("slow")
  void a_removed_guard_that_only_a_guard_trace_tests_fails_before_the_simulation() throws Exception {
    door.replacing("models.json", "\"length\": 6", "\"length\": 1").replacing("models.json", "\"mutants\": [", """
        "mutants": [{"name": "Acquire.limit", "drops": "uses[c] < MaxUses", "module": "Door", "cfg": "Small.cfg",
          "set": "quick", "violates": "UsesAreLimited"},""");

    assertOnlyProblem(afterCodeEdit(List.of("door"), Door.Flaw.NO_LIMIT), "suite 'guard traces of door'");
  }

  @Test
  @Tag("slow")
  void a_system_without_guard_traces_is_explored_before_the_simulation() throws Exception {
    assertOnlyProblem(afterCodeEdit(List.of(), Door.Flaw.TORN), "diverges from model Small");
  }

  @Test
  @Tag("slow")
  void the_model_that_failed_last_is_explored_before_the_simulation() throws Exception {
    afterCodeEdit(List.of(), Door.Flaw.TORN);

    assertOnlyProblem(withFailingSimulation(List.of("door"), Door.Flaw.TORN), "diverges from model Small");
  }

  @Test
  @Tag("slow")
  void the_simulation_stays_last_while_a_check_of_the_spec_is_pending() throws Exception {
    clearCache();

    assertThat(withFailingSimulation(List.of("door")).specMutants()).hasSize(1);
  }

  private void addLargerModel() throws IOException {
    door.with("Wide.cfg", "SPECIFICATION Spec", "CONSTANTS Clients = {c1, c2, c3} MaxUses = 2")
        .replacing("models.json", "\"models\": [", """
            "models": [{"name": "Wide", "module": "Door", "set": "quick"},""");
    pin("Wide");
  }

  @Test
  @Tag("slow")
  void a_guard_that_only_the_spec_has_fails_in_the_smallest_model_before_any_trace_is_replayed() throws Exception {
    addLargerModel();
    door.replacing("Door.tla", LIMIT, LIMIT + UNWITNESSED_GUARD);

    Verdict verdict = failingFast().run();

    assertOnlyProblem(verdict, "diverges from model Small", "did what the spec forbids");
    assertThat(verdict.models()).map(Verdict.ModelRow::name).containsExactly("Small");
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

    assertOnlyProblem(verdict, "diverges from model Small:", "the implementation refuses it");
    assertThat(verdict.suites()).map(Verdict.SuiteRow::name).containsExactly("renewed witnesses of door");
  }

  @Test
  void an_edit_that_changes_a_witness_needs_no_model() throws Exception {
    door.replacing("Door.tla", "UNCHANGED uses", "uses' = [uses EXCEPT ![c] = MaxUses]");

    Verdict verdict = failingFast().run();

    assertOnlyProblem(verdict, "suite 'renewed witnesses of door' diverge");
    assertThat(verdict.models()).isEmpty();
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
