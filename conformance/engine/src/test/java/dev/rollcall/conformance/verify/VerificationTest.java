package dev.rollcall.conformance.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.report.GitHubActions;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs complete verifications of a small spec, including every kind of failure. */
class VerificationTest extends DoorVerification {
  @Test
  @Tag("slow")
  void each_system_is_checked_only_against_its_own_manifest_entries() throws IOException {
    Implementation wrong = new Implementation(Door.factory(Door.Flaw.NO_LIMIT), List.of());
    Verdict verdict = verifyTwo(wrong);
    assertThat(verdict.verified()).isFalse();
    assertThat(verdict.suites()).filteredOn(suite -> !suite.passed()).extracting(Verdict.SuiteRow::name)
        .containsExactly("walks Large");
    assertThat(verdict.explorations()).allMatch(Verdict.ExplorationRow::passed);
  }

  @Test
  void an_implementation_that_conforms_to_its_spec_is_verified() {
    Verdict verdict = verify();
    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.verified()).isTrue();
    assertThat(verdict.badInput()).isFalse();
    assertThat(verdict.set()).isEqualTo("quick");
    assertThat(verdict.models()).extracting(Verdict.ModelRow::distinct).containsExactly(21L);
    assertThat(verdict.witnesses()).containsExactly(
        new Verdict.WitnessRow("EachWasInside", true, 4), new Verdict.WitnessRow("SomeoneComesOut", true, 3));
    assertThat(verdict.walks()).containsExactly(new Verdict.WalkRow("Wander", true, 3, 18));
    assertThat(verdict.suites()).extracting(Verdict.SuiteRow::name)
        .containsExactly("witnesses of door", "walks Wander");
    assertThat(verdict.explorations()).containsExactly(
        // Exploration injects 104 unknown commit outcomes: 48 are resolved immediately, and 56 only after the other
        // client has taken a step.
        new Verdict.ExplorationRow("Small", true, 24, 0, 60, 104, 72, 21, 1, 0));
    assertThat(verdict.suites()).allMatch(Verdict.SuiteRow::passed).allMatch(suite -> suite.refused() > 0);
    assertThat(verdict.specTaken()).isEqualTo(Map.of("Acquire", 12L, "Release", 12L));
    assertThat(verdict.productionTaken()).containsOnlyKeys("Acquire", "Release");
    assertThat(verdict.refusals()).containsOnlyKeys("Acquire", "Release");
    assertThat(verdict.refusals().get("Acquire")).containsOnlyKeys("OCCUPIED", "TOO_OFTEN");
    assertThat(verdict.specMutants()).containsExactly(
        new Verdict.MutantRow("Acquire.free", true, "MutualExclusion", List.of()),
        new Verdict.MutantRow("Acquire.limit", true, "UsesAreLimited", List.of()));
    assertThat(verdict.productionMutants()).extracting(Verdict.MutantRow::killed).containsExactly(true, true, true);
  }

  @Test
  @Tag("slow")
  void verification_fails_if_the_implementation_declares_no_mutants() throws IOException {
    keepOneSpecMutant();
    assertOnlyProblem(verify(new Implementation(Door.factory(), List.of())), "has no implementation mutant");
  }

  @Test
  @Tag("slow")
  void verification_fails_if_the_state_count_differs_from_the_count_recorded_in_the_manifest() throws IOException {
    keepOneSpecMutant();
    door.replacing("models.json", "\"distinct\": 21", "\"distinct\": 22");
    assertOnlyProblem(verify(), "model Small: distinct states: found 21, the manifest says 22");
  }

  @Test
  @Tag("slow")
  void a_model_without_expected_counts_fails_verification_and_the_error_says_how_to_record_them() throws IOException {
    keepOneSpecMutant();
    String pins =
        "\"distinct\": 21, \"transitions\": 24, \"actions\": {\"Acquire\": 12, \"Release\": 12}, \"depth\": 9,";
    door.replacing("models.json", pins, "").replacing("models.json", ", \"digest\": \"\", \"specHash\": \"\"", "");
    assertOnlyProblem(verify(), "model Small: it is not pinned, so its counts cannot be compared; record them with "
        + "check --pin Small");
  }

  @Test
  void a_violated_property_is_reported_with_its_counterexample() throws IOException {
    keepOneSpecMutant();
    door.replacing("Door.tla", "UsesAreLimited == \\A c \\in Clients : uses[c] <= MaxUses",
        "UsesAreLimited == \\A c \\in Clients : uses[c] < MaxUses");
    Verdict verdict = verify();
    assertThat(verdict.verified()).isFalse();
    assertThat(verdict.problems().get(0)).contains("model Small: UsesAreLimited is violated after 3 steps",
        "Acquire(c = c1)", "Small.UsesAreLimited.itf.json");
    assertThat(verdict.models().get(0).violated()).isEqualTo("UsesAreLimited");
    assertThat(verdict.models().get(0).passed()).isFalse();
    assertThat(options("out", 1).counterexamplesDir().resolve("Small.UsesAreLimited.itf.json")).isRegularFile();
  }

  @Test
  @Tag("slow")
  void verification_fails_if_the_length_of_a_witness_trace_differs_from_the_length_in_the_manifest()
      throws IOException {
    keepOneSpecMutant();
    door.replacing("models.json", "\"depth\": 4", "\"depth\": 7");
    assertOnlyProblem(verify(), "witness EachWasInside: reached in 4 states, the manifest says 7");
  }

  @Test
  @Tag("slow")
  void verification_fails_if_a_spec_mutant_survives() {
    door.replacing("models.json", "\"violates\": \"MutualExclusion\"", "\"violates\": \"UsesAreLimited\"");
    Verdict verdict = verify();
    assertOnlyProblem(verdict, "spec mutant Acquire.free (A client enters though another is inside.) was not refuted "
        + "by UsesAreLimited: survived");
    assertThat(verdict.specMutants().get(0).killed()).isFalse();
  }

  @Test
  void verification_fails_if_an_implementation_mutant_survives() throws IOException {
    keepOneSpecMutant();
    Implementation blind = new Implementation(Door.factory(), List.of(NO_FREE, mutant("Acquire.nothing")));
    Verdict verdict = verify(blind);
    assertOnlyProblem(verdict, "implementation mutant Acquire.nothing was not killed by exploration");
    assertThat(verdict.productionMutants()).extracting(Verdict.MutantRow::killed).containsExactly(true, false);
  }

  @Test
  @Tag("slow")
  void verification_fails_if_a_declared_refusal_reason_is_never_exercised() throws IOException {
    keepOneSpecMutant();
    Implementation promising = new Implementation(Door.factory(Door.Flaw.PROMISES_MORE), List.of(NO_FREE));
    assertOnlyProblem(verify(promising),
        "the implementation never refused Release for STUCK_INSIDE in any model of this set");
  }

  @Test
  @Tag("slow")
  void a_divergence_is_reported_with_the_failing_trace_prefix() throws IOException {
    keepOneSpecMutant();
    Verdict verdict = verify(new Implementation(Door.factory(Door.Flaw.STUCK), List.of(NO_FREE)));
    assertThat(verdict.verified()).isFalse();
    assertThat(verdict.suites()).noneMatch(Verdict.SuiteRow::passed);
    assertThat(verdict.problems()).anySatisfy(problem -> assertThat(problem)
        .contains("2 of 2 traces of suite 'witnesses of door' diverge", "holder", "Release(c = c1)"));
    assertThat(temp.resolve("out/failures/witnesses-of-door.itf.json")).isRegularFile();
    assertThat(temp.resolve("out/failures/explored-Small.itf.json")).isRegularFile();
  }

  @Test
  @Tag("slow")
  void ci_reports_attribute_each_failure_to_its_test_case_and_source_line() throws IOException {
    keepOneSpecMutant();
    Verdict verdict = verify(new Implementation(Door.factory(Door.Flaw.STUCK), List.of(NO_FREE)));
    verdict.write(temp.resolve("verdict.json"));
    assertThat(temp.resolve("junit.xml")).content()
        .containsPattern(
            "classname=\"rollcall.explorations\" name=\"Small\" time=\"[\\d.]+\"><failure message=\"the "
                + "implementation div")
        .containsPattern(
            "classname=\"rollcall.replays\" name=\"witnesses of door\" time=\"[\\d.]+\"><failure message=\"2 of 2");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    GitHubActions.report(verdict, door.directory(), Optional.empty(), Map.of("GITHUB_ACTIONS", "true"),
        new PrintStream(out, true, UTF_8));
    assertThat(out.toString(UTF_8).lines()).hasSameSizeAs(verdict.problems())
        .anyMatch(
            line -> line.startsWith("::error file=Door.tla,line=22::the implementation diverges from model "
                + "Small:%0ADIV"));
  }

  @Test
  void an_implementation_that_lacks_a_guard_fails_verification_although_it_can_replay_every_spec_trace()
      throws IOException {
    keepOneSpecMutant();
    Verdict verdict = verify(new Implementation(Door.factory(Door.Flaw.NO_HOLDER), List.of(NO_FREE)));
    assertThat(verdict.verified()).isFalse();
    assertThat(verdict.problems()).anySatisfy(problem -> assertThat(problem).contains("Release(c = "));
  }

  @Test
  @Tag("slow")
  void verification_fails_if_an_action_never_fires() throws IOException {
    keepOneSpecMutant();
    door.replacing("Door.tla", "Acquire(c) \\/ Release(c)", "Acquire(c) \\/ Release(c) \\/ Steal(c)")
        .replacing("Door.tla", "Next ==", "Steal(c) ==\n  /\\ FALSE\n  /\\ UNCHANGED vars\n\nNext ==");
    Verdict verdict = verify();
    assertThat(verdict.verified()).isFalse();
    assertThat(verdict.neverTaken()).containsExactly("Steal");
    assertThat(verdict.problems()).containsExactly(
        "action Steal never fires in any model of door in this set\nAdd a model that enables it to models.json",
        "action Steal was never replayed on the implementation of door\n"
            + "Add a witness whose trace takes it to models.json");
  }

  @Test
  @Tag("slow")
  void verification_fails_if_a_witness_file_is_outdated() throws IOException {
    keepOneSpecMutant();
    Path file = temp.resolve("traces/EachWasInside.itf.json");
    Files.writeString(file, Files.readString(file).replace("Each client goes through.", "Once upon a time."));
    assertOnlyProblem(verify(), "EachWasInside.itf.json is not what TLC finds now");
  }

  @Test
  @Tag("slow")
  void verification_fails_if_a_witness_file_is_missing() throws IOException {
    keepOneSpecMutant();
    Files.delete(temp.resolve("traces/EachWasInside.itf.json"));
    assertOnlyProblem(verify(), "EachWasInside.itf.json is missing");
  }

  @Test
  @Tag("slow")
  void missing_witness_trace_files_are_reported_even_if_the_trace_directory_is_empty() throws IOException {
    keepOneSpecMutant();
    Files.delete(temp.resolve("traces/EachWasInside.itf.json"));
    Files.delete(temp.resolve("traces/SomeoneComesOut.itf.json"));
    door.replacing("models.json", "\"set\": \"quick\", \"count\"", "\"set\": \"full\", \"count\"");
    Verdict verdict = verify();
    assertThat(verdict.verified()).isFalse();
    assertThat(verdict.problems()).hasSize(2).anyMatch(p -> p.contains("EachWasInside.itf.json is missing"));
    assertThat(verdict.suites()).as("the traces that TLC found instead are replayed").singleElement()
        .matches(suite -> suite.traces() == 2);
  }

  @Test
  @Tag("slow")
  void verification_fails_if_a_checked_in_trace_file_matches_no_witness_in_the_manifest() throws IOException {
    keepOneSpecMutant();
    Files.copy(temp.resolve("traces/EachWasInside.itf.json"), temp.resolve("traces/Gone.itf.json"));
    assertOnlyProblem(verify(), "Gone.itf.json belongs to no witness");
  }

  @Test
  void a_spec_that_does_not_parse_is_rejected_as_bad_input() {
    door.replacing("Door.tla", "/\\ UNCHANGED uses", "/\\ UNCHANGED usse");
    assertThatThrownBy(this::verify).isInstanceOf(BadSpecException.class).hasMessageStartingWith("Door.tla, line 25: ");
  }

  @Test
  @Tag("slow")
  void the_seed_determines_the_random_walks_byte_for_byte() throws IOException {
    keepOneSpecMutant();
    List<Map<String, String>> walks = new ArrayList<>();
    for (int seed : new int[] {7, 7, 8}) {
      VerifyOptions options = options("run" + walks.size(), seed);
      write(options.keptDir(), TLC_CACHE);
      verify(CORRECT, options);
      walks.add(contents(options.walksDir("Wander")));
    }
    assertThat(walks.get(0)).hasSize(3).isEqualTo(walks.get(1)).isNotEqualTo(walks.get(2));
    assertThat(walks.get(0).values().toString()).contains("\"seed\":", "\"specHash\":");
  }

  @Test
  @Tag("slow")
  void a_run_with_unchanged_inputs_reuses_the_cached_results() throws IOException {
    clearCache();
    keepOneSpecMutant();
    Verdict first = verify(CORRECT);
    assertThat(first.verified()).isTrue();
    assertThat(first.kept()).isEmpty();
    Verdict again = verify(CORRECT);
    assertThat(again.kept()).containsExactly("Acquire.free", "EachWasInside", "Small", "Small with faults and mutants",
        "SomeoneComesOut", "Wander", "witnesses of door", "walks Wander");
    assertThat(again).usingRecursiveComparison().ignoringFields("kept", "seconds").isEqualTo(first);
    assertThat(verify(CORRECT, options("out", 1, false, true)).kept()).isEmpty();
  }

  @Test
  @Tag("slow")
  void only_jobs_whose_inputs_changed_run_again() throws IOException {
    clearCache();
    keepOneSpecMutant();
    verify(CORRECT);
    door.replacing("mutants/Acquire.free.mutant", "What:", "What: ");
    Files.delete(options("out", 1).walksDir("Wander").resolve("00001.itf.json"));
    Files.writeString(options("out", 1).walksDir("Wander").resolve("mine.itf.json"), "not to be replayed");
    assertThat(verify(CORRECT).kept()).containsExactly("EachWasInside", "Small", "Small with faults and mutants",
        "SomeoneComesOut", "witnesses of door", "walks Wander");
    assertThat(verify(CORRECT, options("out", 2)).kept()).hasSize(6).doesNotContain("Wander", "walks Wander");
    Path witness = temp.resolve("traces/EachWasInside.itf.json");
    Files.writeString(witness, Files.readString(witness).replace("Each client goes through.", "Once upon a time."));
    Verdict stale = verify(CORRECT, options("out", 2));
    assertThat(stale.kept()).hasSize(6).doesNotContain("EachWasInside", "witnesses of door");
    assertOnlyProblem(stale, "EachWasInside.itf.json is not what TLC finds now");
    assertThat(verify(CORRECT, options("out", 2)).problems()).isEqualTo(stale.problems());
  }

  @Test
  @Tag("slow")
  void verification_fails_if_the_spec_is_edited_during_the_run() throws IOException, InterruptedException {
    keepOneSpecMutant();
    Verdict verdict = new Verification(options("out", 1), new Systems(Map.of("door", CORRECT)), (stage, jobs) -> {
      if (stage.startsWith("walks, ")) {
        door.replacing("Door.tla", "uses[c] < MaxUses", "uses[c] <= MaxUses - 1");
      }
      return Progress.NONE;
    }, problem -> {}).run();
    assertOnlyProblem(verdict, "edited during this run");
  }

  @Test
  @Tag("slow")
  void nothing_is_accepted_if_a_source_is_edited_during_the_run() throws IOException, InterruptedException {
    keepOneSpecMutant();
    Verdict verdict = new Verification(options("out", 1), new Systems(Map.of("door", CORRECT)),
        (stage, jobs) -> Progress.NONE, problem -> {}).watching(() -> List.of("Door.java")).accept();
    assertOnlyProblem(verdict, "Edited: Door.java");
    assertThat(verdict.answer().kind()).isEqualTo("inconsistent");
  }

  @Test
  @Tag("slow")
  void a_fail_fast_run_reports_the_first_divergence_and_skips_the_remaining_stages()
      throws IOException, InterruptedException {
    clearCache();
    List<String> reported = new ArrayList<>();
    Systems stuck = new Systems(Map.of("door", new Implementation(Door.factory(Door.Flaw.STUCK), List.of(NO_FREE))));
    VerifyOptions once = options("out", 1, true, false);
    Verdict verdict = new Verification(once, stuck, (stage, jobs) -> Progress.NONE, reported::add).run();
    assertOnlyProblem(verdict, "2 of 2 traces of suite 'witnesses of door' diverge", "rollcall replay ");
    assertThat(reported).isEqualTo(verdict.problems());
    assertThat(verdict.models()).isEmpty();
    assertThat(verdict.productionMutants()).isEmpty();
    assertThat(verdict.notRun()).extracting(Verdict.NotRun::name).containsExactly("the rest");
  }

  @Test
  @Tag("slow")
  void the_html_report_names_the_guard_that_the_implementation_lacks() throws IOException {
    keepOneSpecMutant();
    verify(new Implementation(Door.factory(Door.Flaw.NO_FREE), List.of(NO_HOLDER)))
        .write(temp.resolve("out/verdict.json"));
    RunPage page = new RunPage(door.directory(), List.of(), header -> List.of());
    page.addRun(temp.resolve("traces"), temp.resolve("out"));
    assertThat(page.brokenGuard()).isEqualTo("holder = {} (Door.tla, line 17)");
    assertThat(Files.readString(page.write(temp.resolve("out/report.html"))))
        .contains("\"guards\":[{\"formula\":\"holder = {}\",\"module\":\"Door\",\"line\":17,")
        .contains("{\"module\":\"Door\",\"line\":16,\"text\":\"Acquire(c) ==");
  }
}
