package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the outcomes of a spec edit: the spec is wrong, the code diverges from the spec, evidence is missing, or the
 * code implements the new behaviour. Only the last can be accepted as the new baseline.
 */
@Tag("slow")
class ChangeTest extends DoorVerification {
  private static final Implementation STRICT = new Implementation(Door.factory(Door.Flaw.TOO_STRICT),
      List.of(mutant("Acquire.free", Door.Flaw.TOO_STRICT, Door.Flaw.NO_FREE)));

  private final List<String> stages = new ArrayList<>();
  private List<String> unmatched = List.of();
  private List<String> witnessed = List.of();

  @BeforeEach
  void accept_the_spec() throws Exception {
    keepOneSpecMutant();
    door.with("Larger.cfg", Files.readString(door.file("Small.cfg")))
        .replacing("models.json", "\"models\": [", "\"models\": [{\"name\": \"Larger\", \"module\": \"Door\"},");
    Pins.write(door.directory(), checkLarger());
    assertThat(verification(CORRECT, ModelSet.QUICK, false).accept().verified()).isTrue();
    stages.clear();
  }

  private Verification verification(Implementation code, ModelSet set, boolean failFast) {
    return new Verification(
        new VerifyOptions(door.directory(), temp.resolve("traces"), temp.resolve("out"), set, 1, 2, "rollcall",
            failFast,
            false),
        new Systems(Map.of("door", code)), (stage, jobs) -> Progress.NONE, problem -> {})
        .reporting(stage -> stages.add(stage.stage()))
        .advising(
            new Verification.Advice("ACCEPT", (system, action) -> action + ".java", manifest -> unmatched, witnessed));
  }

  /** Runs with {@code --accept}, and asserts that the run fails and changes no file. */
  private Verdict.Answer refused(Implementation code, boolean failFast) throws Exception {
    Map<Path, String> before = files();
    Verdict verdict = verification(code, ModelSet.QUICK, failFast).accept();
    assertThat(verdict.verified()).isFalse();
    assertThat(files()).isEqualTo(before);
    assertThat(verdict.answer().text().lines()).hasSizeLessThan(26);
    return verdict.answer();
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> all = new TreeMap<>();
    try (Stream<Path> spec = Files.walk(door.directory()); Stream<Path> traces = Files.walk(temp.resolve("traces"))) {
      for (Path file : Stream.concat(spec, traces).filter(Files::isRegularFile).toList()) {
        all.put(file, Files.readString(file));
      }
    }
    return all;
  }

  private ModelCheck.Result checkLarger() {
    return ModelCheck.run(door.directory(), door.manifest().model("Larger").orElseThrow(), _ -> {});
  }

  /** Adds the extra guard of the {@link #STRICT} implementation to the spec. */
  private void addGuard() {
    door.replacing("Door.tla", "  /\\ uses[c] < MaxUses",
        "  /\\ uses[c] < MaxUses\n  /\\ \\A other \\in Clients \\ {c} : uses[c] + uses[other] # 3");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_spec_violation_is_reported_as_the_cause_even_if_the_implementation_diverges(boolean failFast)
      throws Exception {
    door.replacing("Door.tla", "uses[c] < MaxUses", "uses[c] <= MaxUses");
    Verdict.Answer answer = refused(CORRECT, failFast);
    assertThat(answer.kind()).isEqualTo("specification");
    assertThat(answer.text()).startsWith("The specification is wrong: model Small: UsesAreLimited is violated after 5")
        .contains("\nChanged definitions: Acquire (Door.tla, line 16)\n", "    5  Acquire(c = c1)",
            "\nViolated property: UsesAreLimited (Door.tla, line 31)\n");
    assertThat(Path.of(answer.trace())).isRegularFile();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_report_of_a_missing_guard_shows_its_variable_and_the_java_class_to_edit(boolean failFast) throws Exception {
    door.replacing("Door.tla", "  /\\ uses[c] < MaxUses", "  /\\ uses[c] < MaxUses\n  /\\ uses[c] < 1");
    Verdict.Answer answer = refused(CORRECT, failFast);
    assertThat(answer.kind()).isEqualTo("implementation");
    assertThat(answer.text()).contains(
        "  try  Acquire(c = c1)\nBroken guard: uses[c] < 1 (Door.tla, line 19)\n    uses[",
        "Java class: Acquire.java");
    assertThat(stages).doesNotContain("conformance");
  }

  @Test
  void a_forbidden_step_is_reported_with_the_property_that_it_violates() throws Exception {
    door.replacing("Door.tla", "< MaxUses", "< IF c = CHOOSE first \\in Clients : TRUE THEN MaxUses ELSE 1");
    Implementation unfair = new Implementation(Door.factory(Door.Flaw.UNFAIR), CORRECT.mutants());
    assertThat(refused(unfair, true).text())
        .contains("\nAfter that step, the implementation violates Fairness.\n", "Broken guard: uses[c] < IF");
  }

  @Test
  void a_divergence_names_the_changed_constant_and_no_edit_that_it_does_not_depend_on() throws Exception {
    door.replacing("Small.cfg", "MaxUses = 2", "MaxUses = 3").replacing("Door.tla", "(holder) <= 1", "(holder) < 2");
    assertThat(refused(CORRECT, true).text()).startsWith("The implementation differs")
        .contains("\nChanged definitions: MaxUses (2 -> 3)\n");
  }

  @Test
  void a_trace_shows_its_initial_state_only_if_there_are_several() throws Exception {
    door.replacing("Door.tla", "uses[c] < MaxUses", "uses[c] <= MaxUses");
    assertThat(refused(CORRECT, true).text()).doesNotContain("0  Init");

    door.replacing("Door.tla", "uses = [c \\in Clients |-> 0]", "uses \\in [Clients -> {0, MaxUses}]");
    assertThat(refused(CORRECT, true).text()).containsPattern("0  Init +uses = ");
  }

  @Test
  void the_steps_of_a_trace_show_the_variables_of_the_broken_property_first() throws Exception {
    door.replacing("Door.tla", "uses[c] < MaxUses", "uses[c] <= MaxUses");
    assertThat(refused(CORRECT, true).text()).containsPattern("1  Acquire\\(c = c1\\) +uses\\W.*holder");
  }

  @Test
  void the_steps_of_a_trace_show_the_variables_of_the_broken_guard_first() throws Exception {
    door.replacing("Door.tla", "  /\\ uses[c] < MaxUses", "  /\\ uses[c] < MaxUses\n  /\\ uses[c] < 1");
    assertThat(refused(CORRECT, true).text()).containsPattern("1  Acquire\\(c = c1\\) +uses\\W.*holder");
  }

  @Test
  void traces_that_keep_their_steps_are_accepted_in_one_line() throws Exception {
    for (String witness : List.of("EachWasInside", "SomeoneComesOut")) {
      Path file = temp.resolve("traces/" + witness + ".itf.json");
      Files.writeString(file, Files.readString(file).replace("\"story\": \"", "\"story\": \"Formerly: "));
    }
    assertThat(verification(CORRECT, ModelSet.QUICK, true).accept().answer().text())
        .contains("traces: the same steps as before, with other values, in 2 traces").doesNotContain(".itf.json");
  }

  private void addActionWait() {
    door.replacing("Door.tla", "Acquire(c) \\/ Release(c)", "Acquire(c) \\/ Release(c) \\/ Wait(c)")
        .replacing("Door.tla", "Next ==", "Wait(c) == UNCHANGED vars\n\nNext ==");
  }

  @Test
  void an_action_without_a_class_is_named_before_any_model_is_checked() throws Exception {
    addActionWait();
    assertThat(refused(CORRECT, false).text())
        .startsWith("The implementation differs: it has no class for the action Wait\n")
        .contains("#how-to-add-an-action", "Wait (new, Door.tla").doesNotContain("renamed");
    assertThat(verification(CORRECT, ModelSet.QUICK, false).run().notRun())
        .containsExactly(new Verdict.NotRun("the rest", "it needs an implementation of every action and variable"));
  }

  @Test
  void an_action_that_replaces_another_may_have_been_renamed() throws Exception {
    door.replacing("Door.tla", "Release", "Leave");
    assertThat(refused(CORRECT, false).text()).contains("no class for the action Leave", "If you renamed Release, see");
  }

  @Test
  void without_recorded_definitions_the_exploration_names_the_action_without_a_class() throws Exception {
    addActionWait();
    door.without("definitions.json");
    assertThat(refused(CORRECT, true).text()).contains("no class for the action Wait", "#how-to-add-an-action");
  }

  @Test
  void a_step_without_a_name_is_not_taken_for_an_action_without_a_class() throws Exception {
    door.replacing("Door.tla", "Acquire(c) \\/ Release(c)",
        "Acquire(c) \\/ Release(c) \\/ (holder' = {} /\\ uses' = uses)");
    assertThat(refused(CORRECT, true).text()).contains("a step that changes holder has no name")
        .doesNotContain("no class");
  }

  @Test
  void one_model_shows_that_the_implementation_conforms_to_a_change_that_is_not_yet_accepted() throws Exception {
    addGuard();
    assertThat(verification(STRICT, ModelSet.QUICK, true).limitedTo(List.of("Small")).run().answer().text())
        .startsWith("Everything holds").endsWith("The implementation conforms in Small.\nTo accept it: ACCEPT");
  }

  @Test
  void a_fail_fast_run_lists_all_missing_evidence_that_needs_no_search_and_another_run_lists_all() throws Exception {
    door.replacing("Door.tla", "uses[c] < MaxUses", "MaxUses > uses[c]")
        .replacing("Door.tla", "\\* Situations", "THEOREM Spec => []Init\n\\* Situations")
        .replacing("models.json", "\"models\":", "\"theoremsNeedEvidence\": true, \"models\":")
        .replacing("models.json", "\"violates\": \"MutualExclusion\"", "\"violates\": \"UsesAreLimited\"");
    witnessed = List.of("door");
    unmatched = List.of("Acquire.limit", "Acquire.same");
    Implementation code = new Implementation(Door.factory(), List.of(NO_LIMIT, mutant("Acquire.same")));
    assertThat(refused(code, true).text()).startsWith("Evidence is missing:\n")
        .contains("need the guard Acquire.limit", "need the guard Acquire.same", "THEOREM").doesNotContain("conforms");
    assertThat(refused(code, false).text()).startsWith("Evidence is missing:\n").containsOnlyOnce("THEOREM")
        .contains("spec mutant Acquire.free", "Acquire.same was not killed", "need the guard Acquire.limit",
            "need the guard Acquire.same", "THEOREM", "conforms in Small.")
        .containsOnlyOnce("Add a mutant");
  }

  @Test
  void the_files_of_a_project_are_written_and_listed_only_if_everything_holds() throws Exception {
    Path table = temp.resolve("table.md");
    Verification.Generator project = () -> List.of(Files.writeString(table, "rows"));
    addGuard();
    verification(CORRECT, ModelSet.QUICK, true).accept(project);
    assertThat(table).doesNotExist();
    assertThat(verification(STRICT, ModelSet.QUICK, true).accept(project).answer().text())
        .containsSubsequence("Review and commit these files:", "\n  " + table);
  }

  @Test
  void accepting_a_behaviour_change_as_the_new_baseline_reuses_the_cached_check_results() throws Exception {
    addGuard();
    Verdict.Answer answer = verification(STRICT, ModelSet.QUICK, true).run().answer();
    assertThat(answer.kind()).isEqualTo("changed");
    assertThat(answer.text()).containsPattern("Models: Small\n +states +21 -> 18\n +transitions +24 -> 20\n")
        .endsWith("To accept it: ACCEPT");

    Verdict accepted = verification(STRICT, ModelSet.QUICK, true).accept();
    assertThat(accepted.verified()).isTrue();
    assertThat(accepted.kept()).contains("Small", "Small with faults and mutants", "EachWasInside", "Acquire.free");
    assertThat(accepted.answer().text()).contains("models.json", "definitions.json", "pins.json")
        .contains("their next run only warns").endsWith("no longer holds: Larger");
    assertThat(door.small().distinct()).isEqualTo(18);
    assertThat(verification(STRICT, ModelSet.QUICK, true).run().problems()).isEmpty();
  }

  @Test
  void outdated_witnesses_and_counterexamples_are_rewritten() throws Exception {
    door.replacing("Door.tla", "uses[c] = 1", "uses[c] = 2").without("mutants/counterexamples.json");
    assertThat(verification(CORRECT, ModelSet.QUICK, true).run().answer().text())
        .contains("Witness traces: EachWasInside");
    assertThat(verification(CORRECT, ModelSet.QUICK, true).accept().answer().text())
        .contains("EachWasInside.itf.json", "counterexamples.json").doesNotContain("SomeoneComesOut");
    assertThat(door.manifest().witnesses().get(0).depth()).isEqualTo(8);
    assertThat(verification(CORRECT, ModelSet.QUICK, true).run().problems()).isEmpty();
  }

  @Test
  void a_violated_property_is_found_even_if_it_is_listed_only_in_the_tlc_configuration_of_a_mutant() throws Exception {
    door.with("Unchecked.cfg", Files.readString(door.file("Small.cfg")).replace("  MutualExclusion\n", ""))
        .replacing("Door.tla", "  /\\ holder = {}\n  /\\ uses[c]", "  /\\ uses[c]");
    Files.writeString(door.file("models.json"),
        Files.readString(door.file("models.json")).replaceFirst("Small.cfg", "Unchecked.cfg"));
    assertThat(refused(CORRECT, false).text())
        .startsWith("The specification is wrong: configuration Small.cfg: MutualExclusion is violated after 2 steps");
  }

  @Test
  void a_large_model_whose_stale_pin_no_longer_holds_is_explored_and_causes_a_warning() throws Exception {
    addGuard();
    verification(STRICT, ModelSet.QUICK, true).accept();
    ModelCheck.Result checked = checkLarger();
    assertThat(checked.problems()).isEmpty();
    assertThat(checked.messages("PIN")).singleElement().asString().contains("no longer holds (21 -> 18 states)");
    Verdict stale = verification(STRICT, ModelSet.STANDARD, true).run();
    assertThat(stale.problems()).isEmpty();
    assertThat(stale.explorations()).extracting(Verdict.ExplorationRow::name).contains("Larger");
    assertThat(stale.messages()).singleElement().asString().contains("warning",
        "a stale pin no longer holds: Larger (21 -> 18 states). If the change is intended, run ACCEPT");

    verification(STRICT, ModelSet.STANDARD, true).accept();
    assertThat(door.manifest().model("Larger").orElseThrow().digestOf(door.directory())).isPresent();
  }

  @Test
  void a_spec_edit_may_change_the_state_counts_of_a_model_outside_the_quick_set_but_not_its_bounds()
      throws Exception {
    door.replacing("Door.tla", "Next ==", "Few == \\A c \\in Clients : uses[c] < 2\n\nNext ==")
        .replacing("Larger.cfg", "INVARIANTS", "CONSTRAINT Few\nINVARIANTS");
    Verdict verdict = verification(CORRECT, ModelSet.STANDARD, true).run();
    assertThat(verdict.problems()).containsExactly("new CONSTRAINT Few (\\A c \\in Clients : uses[c] < 2), in Larger");
    assertThat(verdict.answer().text()).contains("new CONSTRAINT Few, in Larger").containsOnlyOnce("uses[c] < 2");
  }

  @Test
  void adding_an_always_true_disjunction_does_not_count_as_a_behaviour_change() throws Exception {
    door.replacing("Door.tla", "  /\\ uses[c] < MaxUses",
        "  /\\ uses[c] < MaxUses\n  /\\ uses[c] >= 0 \\/ uses[c] < 5");
    Verdict verdict = verification(CORRECT, ModelSet.QUICK, true).run();
    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.models().get(0).transitions()).isGreaterThan(door.small().transitions());
  }

  @Test
  void a_spec_change_cannot_be_accepted_as_the_new_baseline_while_a_mutant_survives() throws Exception {
    addGuard();
    Implementation blind =
        new Implementation(STRICT.factory(), List.of(mutant("Acquire.nothing", Door.Flaw.TOO_STRICT)));
    assertThat(refused(blind, false).text()).contains("Acquire.nothing was not killed");
    door.replacing("models.json", "\"violates\": \"MutualExclusion\"", "\"violates\": \"UsesAreLimited\"");
    assertThat(refused(STRICT, false).text()).startsWith("Evidence is missing:\n- spec mutant Acquire.free");
  }

  @Test
  void after_a_spec_edit_a_quick_verification_also_tests_the_spec_mutants_of_a_standard_verification()
      throws Exception {
    door.replacing("models.json", "\"mutants\": [", """
        "mutants": [{"name": "Acquire.often", "drops": "uses[c] < MaxUses", "module": "Door", "cfg": "Small.cfg",
          "violates": "UsesAreLimited"},""")
        .replacing("Door.tla", "uses[c] <= MaxUses", "uses[c] >= 0").replacing("Door.tla", "@ + 1", "(@ + 1) % 4");
    assertThat(refused(CORRECT, false).text()).startsWith("Evidence is missing:\n- spec mutant Acquire.often");
  }

  @Test
  void a_liveness_violation_reports_that_the_behaviour_stutters_forever() throws Exception {
    door.replacing("Door.tla", "UsesNeverFall == ", "Served == <>(holder # {})\nUsesNeverFall == ")
        .replacing("Small.cfg", "  UsesNeverFall", "  UsesNeverFall Served");
    assertThat(refused(CORRECT, true).text()).containsSubsequence("Served is violated",
        "then it stutters forever", "holder = {}", "has no fairness condition", "Enabled, but not fair", "Acquire(");
  }

  @Test
  void an_action_that_leaves_a_variable_unassigned_is_reported_with_that_variable() {
    door.replacing("Door.tla", "  /\\ uses' = [uses EXCEPT ![c] = @ + 1]\n", "");
    assertThatThrownBy(() -> verification(CORRECT, ModelSet.QUICK, true).run()).isInstanceOf(BadSpecException.class)
        .hasMessage("Door.tla, line 19: Acquire neither sets uses nor lists it as UNCHANGED");
  }

  @Test
  void verification_fails_if_a_guard_of_an_edited_action_has_no_spec_mutant() throws Exception {
    door.replacing("Door.tla", "uses[c] < MaxUses", "MaxUses > uses[c]");
    unmatched = List.of("Release.other", "Acquire.new");
    assertThat(refused(CORRECT, false).text()).contains("need the guard Acquire.new").doesNotContain("Release.other");
  }

  @Test
  void after_a_spec_edit_verification_fails_if_no_witness_trace_kills_the_mutant_of_a_guard() throws Exception {
    Implementation code = new Implementation(Door.factory(), List.of(NO_FREE, NO_LIMIT));
    door.replacing("Door.tla", "uses[c] < MaxUses", "MaxUses > uses[c]");
    witnessed = List.of("door");
    assertThat(refused(code, true).text()).doesNotContain("Acquire.free")
        .contains("no witness trace kills the mutant Acquire.limit", "\"system\": \"door\"");

    door.replacing("Door.tla", "BothAreInside ==", """
        \\* A client has no use left.
        Exhausted == holder = {} /\\ \\E c \\in Clients : uses[c] = MaxUses
        BothAreInside ==""").replacing("models.json", "\"witnesses\": [", """
        "witnesses": [
          {"name": "Exhausted", "system": "door", "module": "Door", "cfg": "Small.cfg", "kind": "state", "depth": 1},
        """);
    assertThat(verification(code, ModelSet.QUICK, true).accept().answer().text()).contains("Exhausted.itf.json");

    // This edit changes only a witness, not an action. The mutants must still be tested on the regenerated trace
    // instead of the checked-in one.
    door.replacing("Door.tla", "uses[c] = MaxUses", "uses[c] = 1");
    assertThat(refused(code, true).text())
        .startsWith("Evidence is missing:\n- no witness trace kills the mutant Acquire.limit");

    witnessed = List.of();
    assertThat(verification(code, ModelSet.QUICK, true).accept().problems()).as("of another system").isEmpty();
    witnessed = List.of("door");
    assertThat(verification(code, ModelSet.QUICK, true).run().problems()).as("without an edit").isEmpty();
  }

  @Test
  void a_wrong_state_graph_digest_in_the_manifest_does_not_let_a_diverging_implementation_pass() throws Exception {
    String oldHash = door.small().specHash();
    door.replacing("Door.tla", "  /\\ uses[c] < MaxUses", "  /\\ uses[c] < MaxUses\n  /\\ uses[c] < 1")
        .replacing("models.json", oldHash, door.small().specHash(door.directory()));
    Verdict verdict = verification(CORRECT, ModelSet.QUICK, false).accept();
    assertThat(verdict.answer().kind()).isEqualTo("implementation");
    assertThat(verdict.explorations()).singleElement().matches(row -> !row.passed());
  }

  @Test
  void a_weakened_property_is_named_first_with_every_model_until_it_is_accepted() throws Exception {
    door.replacing("Door.tla", "uses'[c] >= uses[c]", "uses'[c] >= 0");
    Verdict.Answer answer = verification(CORRECT, ModelSet.QUICK, true).run().answer();
    assertThat(answer.kind()).isEqualTo("changed");
    String claim = "Claim: changed PROPERTY UsesNeverFall, in Larger, Small";
    assertThat(answer.text()).startsWith("Everything holds, but what is claimed changed.\n" + claim)
        .contains("\n  + UsesNeverFall == ").doesNotContain("Witness traces", "Changed definitions")
        .endsWith("To accept it: ACCEPT");
    assertThat(verification(CORRECT, ModelSet.QUICK, true).accept().answer().text()).startsWith(claim)
        .contains("claims.json");
    assertThat(verification(CORRECT, ModelSet.QUICK, true).run().problems()).isEmpty();
  }

  @Test
  void a_smaller_bound_or_a_dropped_property_outside_the_set_must_be_accepted() throws Exception {
    door.replacing("Larger.cfg", "{c1, c2}", "{c1}").replacing("Larger.cfg", "  MutualExclusion\n", "");
    assertThat(verification(CORRECT, ModelSet.QUICK, true).run().problems())
        .containsExactly("changed CONSTANT Clients ({c1, c2} -> {c1}); dropped INVARIANT MutualExclusion, in Larger");
  }

  @Test
  void a_comment_runs_no_job_again_and_changes_no_pin() throws Exception {
    door.replacing("Door.tla", "\\* Situations", "THEOREM Spec => []MutualExclusion\n\\* Situations");
    verification(CORRECT, ModelSet.QUICK, true).accept();
    List<String> cached = verification(CORRECT, ModelSet.QUICK, true).run().kept();
    door.replacing("Door.tla", "  /\\ uses[c] < MaxUses", "\\* A note.\n  /\\ uses[c] < MaxUses (* Another. *)");
    Map<Path, String> before = files();
    Verdict verdict = verification(CORRECT, ModelSet.QUICK, true).accept();
    assertThat(verdict.kept()).isEqualTo(cached).contains("Small", "Small with faults and mutants", "Acquire.free");
    assertThat(files()).isEqualTo(before);
    assertThat(verdict.claims().theorems()).extracting(Verdict.TheoremRow::name).containsExactly("(Door.tla, line 35)");
  }

  @Test
  void accepting_a_guard_that_only_a_larger_model_feels_names_that_model() throws Exception {
    door.replacing("Larger.cfg", "MaxUses = 2", "MaxUses = 4")
        .replacing("models.json", "\"Larger\",", "\"Larger\", \"conformance\": false,");
    verification(CORRECT, ModelSet.STANDARD, true).accept();
    door.replacing("Door.tla", "  /\\ uses[c] < MaxUses", "  /\\ uses[c] < MaxUses\n  /\\ uses[c] < 3");
    assertThat(verification(CORRECT, ModelSet.QUICK, true).accept().answer().text()).endsWith(": Larger");
    assertThat(verification(CORRECT, ModelSet.STANDARD, true).accept().answer().text())
        .contains("These larger models behave differently: Larger (65 -> 40 states)");
  }

  @Test
  void a_run_of_one_model_reports_any_mutant_whose_line_was_edited() throws Exception {
    door.replacing("models.json", "\"mutants\": [", """
        "mutants": [{"name": "Acquire.often", "drops": "uses[c] < MaxUses", "module": "Door", "cfg": "Larger.cfg",
          "violates": "UsesAreLimited"},""").replacing("Door.tla", "uses[c] < MaxUses", "MaxUses > uses[c]");
    assertOnlyProblem(verification(CORRECT, ModelSet.QUICK, true).limitedTo(List.of("Small")).run(),
        "spec mutant Acquire.often", "is not a line of Acquire");
  }

  @Test
  void an_edit_adds_no_mutant_of_an_unrelated_module_to_a_quick_run() throws Exception {
    door.with("Gate.tla", Files.readString(door.file("Door.tla")).replace("MODULE Door", "MODULE Gate"))
        .replacing("models.json", "\"mutants\": [", """
            "mutants": [{"name": "Acquire.often", "drops": "uses[c] < MaxUses", "module": "Gate", "cfg": "Small.cfg",
              "violates": "UsesAreLimited"},""");
    assertThat(verification(CORRECT, ModelSet.QUICK, true).accept().specMutants()).hasSize(2);
    door.replacing("Door.tla", "uses[c] < MaxUses", "MaxUses > uses[c]");
    Verdict verdict = verification(CORRECT, ModelSet.QUICK, true).run();
    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.specMutants()).hasSize(1);
  }

  @Test
  void a_stale_pin_without_a_digest_is_no_change_of_behaviour() throws Exception {
    door.replacing("pins.json", door.manifest().model("Larger").orElseThrow().digest(), "");
    Pins.markStale(door.directory(), "Larger");
    assertThat(verification(CORRECT, ModelSet.STANDARD, true).accept().answer().text())
        .contains("pins.json").doesNotContain("behave differently");
  }

  @Test
  void a_directory_without_pinned_claims_still_verifies() throws Exception {
    door.without("claims.json").replacing("Larger.cfg", "{c1, c2}", "{c1}");
    assertThat(verification(CORRECT, ModelSet.QUICK, true).run().problems()).isEmpty();
  }

  @Test
  void a_model_outside_the_set_that_does_not_load_does_not_fail_the_run() throws Exception {
    door.with("Broken.tla", "---- MODULE Broken ----", "EXTENDS Door, Absent", "====")
        .replacing("models.json", "\"Larger\", \"module\": \"Door\"",
            "\"Larger\", \"system\": \"door\", \"module\": \"Broken\"");
    assertThat(verification(CORRECT, ModelSet.QUICK, true).run().problems()).isEmpty();
  }
}
