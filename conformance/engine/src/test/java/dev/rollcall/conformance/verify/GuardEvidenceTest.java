package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.EvidenceList;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.RequiredMutants;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each guard stays tested: by the refusals of witnesses, and by the counterexamples of spec mutants. */
class GuardEvidenceTest extends DoorVerification {
  private static final Implementation CODE = new Implementation(Door.factory(), List.of(NO_FREE, NO_LIMIT));
  private static final String LAST_WITNESS_FIELD = "\"story\": \"A client comes out again.\"";
  private static final String NOBODY_RETURNS = "NobodyReturns == \\A c \\in Clients : uses[c] < 2\n";

  private List<String> unmatched = List.of();

  private Verification verification(Implementation code) {
    return new Verification(options("out", 1, true, false), new Systems(Map.of("door", code)),
        (stage, jobs) -> Progress.NONE, problem -> {})
        .advising(new Verification.Advice("ACCEPT", (system, action) -> action, _ -> unmatched, List.of("door")));
  }

  /** The witness takes Acquire(c = c1), and ends with Release(c = c1). */
  private void declare(String step, String guard) {
    door.replacing("models.json", LAST_WITNESS_FIELD,
        LAST_WITNESS_FIELD + ", \"refuses\": {\"" + step + "\": \"" + guard + "\"}");
  }

  /** Rewords an action, which turns on the checks of an edit. */
  private void editAcquire() throws IOException {
    Definitions.write(door.directory());
    door.replacing("Door.tla", "holder' = holder \\cup {c}", "holder' = {c} \\cup holder");
  }

  @Test
  @Tag("slow")
  void a_witness_fails_once_a_second_guard_refuses_its_step_and_accepting_does_not_excuse_it() throws Exception {
    declare("Acquire(c = c2)", "holder={}");
    assertThat(verification(CODE).run().problems()).isEmpty();

    door.replacing("Door.tla", "  /\\ holder = {}\n  /\\ uses[c]", """
          /\\ holder = {}
          /\\ holder \\subseteq {c}
          /\\ uses[c]\
        """);

    assertThat(verification(CODE).accept().problems()).anyMatch(problem -> problem.startsWith(
        "witness SomeoneComesOut (Door.tla) does not test the guard holder={}: Acquire(c = c2) is also refused by "
            + "holder \\subseteq {c} (Door.tla, line 18)"));
  }

  @Test
  void a_declared_guard_that_refuses_nothing_is_reported_with_the_guard_that_does() throws Exception {
    declare("Acquire(c = c2)", "uses[c] < MaxUses");

    assertOnlyProblem(verification(CODE).run(), "it refuses Acquire(c = c2) in no state of the trace",
        "In state 1, that step is refused by holder = {}");
  }

  @Test
  @Tag("slow")
  void a_declared_step_that_the_spec_lacks_is_reported() throws Exception {
    declare("Acquire", "holder = {}");

    assertOnlyProblem(verification(CODE).run(), "the spec has no such step");
  }

  private void require(String fields) {
    door.replacing("models.json", "\"models\":", fields + ", \"models\":");
  }

  @Test
  void a_deleted_mutant_and_a_property_without_one_are_listed_together_if_the_manifest_requires_them()
      throws Exception {
    keepOneSpecMutant();
    unmatched = List.of("Acquire.limit");
    assertThat(verification(CODE).run().problems()).isEmpty();

    require("\"guardsNeedMutants\": true, \"propertiesNeedMutants\": [\"Door\"]");

    assertThat(verification(CODE).accept().answer().text()).startsWith("Evidence is missing:\n")
        .contains("- no property is shown to need the guard Acquire.limit\n",
            "- no spec mutant violates the property UsesAreLimited (Door.tla)\n",
            "- no spec mutant violates the property UsesNeverFall (Door.tla)\n")
        .doesNotContain("MutualExclusion", "Init");
  }

  @Test
  @Tag("slow")
  void the_deletion_of_a_mutant_that_no_rule_needs_fails_the_run_until_it_is_accepted() throws Exception {
    verification(CORRECT).accept();
    keepOneSpecMutant();
    assertThat(verification(CORRECT).run().problems()).isEmpty();

    require("\"guardsNeedMutants\": true");

    String claim = "Claim: dropped the spec mutant Acquire.limit from models.json";
    assertThat(verification(CORRECT).run().answer().text()).contains(claim).endsWith("To accept it: ACCEPT");
    assertThat(verification(CORRECT).accept().answer().text()).contains(claim, "counterexamples.json");
    assertThat(verification(CORRECT).run().problems()).isEmpty();
  }

  @Test
  @Tag("slow")
  void a_mutant_that_has_a_stored_counterexample_must_still_be_accepted_into_the_list() throws Exception {
    require("\"guardsNeedMutants\": true");
    door.with(EvidenceList.FILE);
    verification(CORRECT).accept();
    door.replacing(EvidenceList.FILE, "mutant Acquire.limit\n", "");
    assertThat(verification(CORRECT).run().answer().text()).contains("Claim: new evidence: mutant Acquire.limit\n");
  }

  @Test
  void a_mutant_does_not_count_for_a_property_of_the_same_name_in_another_module() throws IOException {
    door.with("Gate.tla", Files.readString(door.file("Door.tla")).replace("MODULE Door", "MODULE Gate"))
        .replacing("models.json", "\"Acquire.free\", \"module\": \"Door\"", "\"Acquire.free\", \"module\": \"Gate\"")
        .replacing("models.json", "\"models\": [", "\"propertiesNeedMutants\": [\"Door\"], \"models\": [");
    Manifest manifest = door.manifest();

    assertThat(RequiredMutants.propertiesWithoutMutant(manifest, manifest.models(), door.directory()))
        .containsExactly("MutualExclusion (Door.tla)", "UsesNeverFall (Door.tla)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "[\"Dor\"]"})
  void the_modules_whose_properties_need_mutants_must_exist(String value) {
    require("\"propertiesNeedMutants\": " + value);

    assertThatThrownBy(door::manifest).isInstanceOf(BadManifestException.class)
        .hasMessageContaining("\"propertiesNeedMutants\" is " + value + "; it must be a list of modules");
  }

  @Test
  void a_malformed_refusal_is_reported_with_its_line() {
    door.replacing("models.json", LAST_WITNESS_FIELD, LAST_WITNESS_FIELD + ", \"refuses\": \"holder = {}\"");

    assertThatThrownBy(door::manifest).isInstanceOf(BadManifestException.class)
        .hasMessageContainingAll("line 10: witness SomeoneComesOut", "{\"STEP\": \"GUARD\"}");
  }

  @Test
  @Tag("slow")
  void the_counterexample_of_a_spec_mutant_tests_a_guard_that_no_witness_shows() throws Exception {
    editAcquire();

    Verdict verdict = verification(CODE).accept();

    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.suites()).map(Verdict.SuiteRow::name).contains("guard traces of door");
    List<TraceState> states = ItfReader.readAll(options("out", 1).files().guardTrace("Acquire.limit")).states();
    assertThat(states).map(TraceState::action).containsExactly("Init", "Acquire", "Release", "Acquire", "Release");
    assertThat(states.get(4).enabled().orElseThrow()).containsExactly("Acquire(c = c2)");
  }

  @Test
  void a_guard_trace_finds_a_missing_guard_that_no_model_and_no_witness_reaches() throws Exception {
    door.replacing("models.json", "\"covering\": true", "\"covering\": false")
        .with("Few.cfg", Files.readString(door.file("Small.cfg")) + "CONSTRAINT NobodyReturns\n")
        .replacing("Door.tla", "BothAreInside ==", NOBODY_RETURNS + "BothAreInside ==")
        .replacing("models.json", "\"Small.cfg\", \"set\": \"quick\", \"workers",
            "\"Few.cfg\", \"set\": \"quick\", \"workers");

    Verdict verdict = verification(new Implementation(Door.factory(Door.Flaw.NO_LIMIT), List.of(NO_FREE))).run();

    assertThat(verdict.answer().text()).contains("Broken guard: uses[c] < MaxUses", "Java class: Acquire");
    assertThat(verdict.answer().trace()).contains("guard-traces-of-door");
  }

  @Test
  @Tag("slow")
  void an_edited_guard_trace_is_kept_and_exported_again_under_another_name() throws Exception {
    verification(CODE).run();
    Path file = options("out", 1).files().guardTrace("Acquire.limit");
    Trace exported = ItfReader.readAll(file);
    Files.writeString(file, "{}");

    assertThat(verification(CODE).run().problems()).isEmpty();
    assertThat(file).hasContent("{}");
    assertThat(ItfReader.readAll(file.resolveSibling("guard-Acquire.limit.2.itf.json")).states())
        .isEqualTo(exported.states());
  }

  @Test
  @Tag("slow")
  void a_guard_without_a_spec_mutant_is_asked_for_a_mutant_and_not_for_a_witness() throws Exception {
    keepOneSpecMutant();
    editAcquire();
    unmatched = List.of("Acquire.limit");

    assertOnlyProblem(verification(CODE).accept(), "need the guard Acquire.limit",
        "rollcall mutants Acquire.limit --in production");
  }

  @Test
  @Tag("slow")
  void a_surviving_spec_mutant_is_pointed_to_a_model_that_needs_its_guard() throws Exception {
    editAcquire();
    door.with("Few.cfg", Files.readString(door.file("Small.cfg")) + "CONSTRAINT NobodyReturns\n")
        .replacing("Door.tla", "BothAreInside ==",
            NOBODY_RETURNS + "BothAreInside ==")
        .replacing("models.json", "\"Acquire.limit\", \"module\": \"Door\", \"cfg\": \"Small.cfg\"",
            "\"Acquire.limit\", \"module\": \"Door\", \"cfg\": \"Few.cfg\"");

    assertThat(verification(CODE).accept().answer().text())
        .contains("spec mutant Acquire.limit", "The model Small has a step that only this guard refuses")
        .doesNotContain("no witness trace");
  }

  @Test
  @Tag("slow")
  void an_unreachable_witness_is_reported_with_the_guard_that_stops_its_trace() throws Exception {
    door.replacing("Door.tla", "  /\\ c \\in holder\n", "  /\\ c \\in holder\n  /\\ uses[c] > MaxUses\n");
    door.replacing("models.json", "\"covering\": true", "\"conformance\": false, \"covering\": false");

    assertThat(verify(CODE, options("out", 1)).problems()).anyMatch(problem -> problem.contains(
        "In its committed trace, Release(c = c1) is now refused by uses[c] > MaxUses (Door.tla, line 24)"));
  }

  @Test
  @Tag("slow")
  void a_fail_fast_run_with_missing_evidence_still_lists_what_the_simulation_misses() throws Exception {
    declare("Acquire(c = c2)", "uses[c] < MaxUses");
    Files.writeString(temp.resolve("traces/missed-by-late.txt"), "Other: too slow\n");
    SimulationStage stage = new SimulationStage() {
      @Override
      public String name() {
        return "late";
      }

      @Override
      public Result run(VerifyOptions options, List<Path> witnesses, IntFunction<Progress> progress) {
        return new Result(new Verdict.SimulationRow(name(), true, 1, 1, 0, ""), Optional.empty(),
            Map.of("EachWasInside", "step 2"));
      }
    };

    assertThat(verification(CODE).simulating(stage).run().answer().text())
        .contains("does not test the guard", "the witness EachWasInside is not reached");
  }
}
