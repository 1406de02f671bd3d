package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.report.MessageRow;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a run finds before any search. Nobody enters in the model Empty, so it sees no edit of an action. */
class SpecEditTest extends DoorVerification {
  private static final String LIMIT = "  /\\ uses[c] < MaxUses";

  @BeforeEach
  void acceptTheSpec() throws IOException {
    door.with("Empty.cfg", "SPECIFICATION Spec", "CONSTANTS Clients = {c1, c2} MaxUses = 2", "CONSTRAINT IsEmpty")
        .replacing("Door.tla", "Next ==", "IsEmpty == holder = {}\n\nNext ==")
        .replacing("Door.tla", "Init ==", "IsInside(c) == c \\in holder\n\nInit ==")
        .replacing("Door.tla", "/\\ c \\in holder", "/\\ IsInside(c)")
        .replacing("models.json", "\"models\": [", """
            "models": [{"name": "Empty", "module": "Door", "set": "quick"},""")
        .with("mutants/counterexamples.json", """
            {"Acquire.limit": ["Acquire(c = c1)", "Release(c = c1)", "Acquire(c = c1)", "Release(c = c1)",
              "Acquire(c = c1)"]}""");
    Pins.write(door.directory(),
        ModelCheck.run(door.directory(), door.manifest().model("Empty").orElseThrow(), _ -> {}));
    Definitions.write(door.directory());
  }

  private Verdict verifyOnly(String name) throws IOException, InterruptedException {
    Systems systems = new Systems(Map.of("door", CORRECT));
    return new Verification(options("out", 1, true, false), systems, (stage, jobs) -> Progress.NONE, problem -> {})
        .limitedTo(List.of(name)).run();
  }

  private String answerBeforeAnyModel(String name) throws IOException, InterruptedException {
    Verdict verdict = verifyOnly(name);
    assertThat(verdict.models()).isEmpty();
    return verdict.answer().text();
  }

  @ParameterizedTest
  @ValueSource(strings = {"door", "Empty"})
  @Tag("slow")
  void the_counterexample_of_a_mutant_refutes_a_weakened_guard(String name) throws Exception {
    door.replacing("Door.tla", LIMIT, LIMIT + " + 1");
    assertThat(answerBeforeAnyModel(name))
        .startsWith("The specification is wrong: configuration Small.cfg: UsesAreLimited is violated after 5 steps")
        .contains("Door-Small.UsesAreLimited.itf.json",
            "Changed guard, true before step 5: uses[c] < MaxUses + 1 (Door.tla, line 20)\n");
  }

  @Test
  @Tag("slow")
  void the_answer_names_the_chosen_model_if_it_has_the_violation_of_a_committed_trace() throws Exception {
    door.replacing("Door.tla", LIMIT, LIMIT + " + 1");
    assertThat(answerBeforeAnyModel("Small"))
        .startsWith("The specification is wrong: model Small: UsesAreLimited is violated after 5 steps")
        .contains("/Small.UsesAreLimited.itf.json");
  }

  @Test
  @Tag("slow")
  void the_answer_does_not_name_a_chosen_model_in_which_the_violated_property_holds() throws Exception {
    door.replacing("Door.tla", LIMIT, LIMIT + " + 1")
        .replacing("Empty.cfg", "CONSTRAINT", "INVARIANT UsesAreLimited CONSTRAINT");
    assertThat(answerBeforeAnyModel("Empty")).startsWith("The specification is wrong: configuration Small.cfg: ");
  }

  @Test
  void the_properties_are_checked_on_a_step_that_leaves_a_witness() throws Exception {
    door.without("mutants/counterexamples.json")
        .replacing("Door.tla", "holder = {}\n" + LIMIT, "c \\notin holder\n" + LIMIT);
    door.replacing("mutants/Acquire.free.mutant", "holder = {}", "c \\notin holder");
    assertThat(answerBeforeAnyModel("Empty")).contains("MutualExclusion is violated after 2 steps");
  }

  @Test
  @Tag("slow")
  void a_property_that_only_a_witness_lists_is_no_claim() throws Exception {
    door.with("Never.cfg", Files.readString(door.file("Small.cfg")), "INVARIANT IsEmpty")
        .replacing("models.json", "Small.cfg\", \"kind\": \"step\"", "Never.cfg\", \"kind\": \"step\"")
        .replacing("Door.tla", "@ + 1", "1 + @");
    assertThat(verifyOnly("Empty").problems()).isEmpty();
  }

  @Test
  @Tag("slow")
  void an_error_on_a_trace_is_bad_input() throws Exception {
    door.replacing("Door.tla", "UNCHANGED uses", "uses' = uses[7]");
    Verdict verdict = verifyOnly("Empty");
    assertThat(verdict.badInput()).isTrue();
    assertOnlyProblem(verdict, "configuration Small.cfg: Door.tla, line ");
  }

  @Test
  @Tag("slow")
  void an_error_in_the_configuration_of_a_trace_names_the_file_that_the_user_wrote() throws Exception {
    door.replacing("Door.tla", "@ + 1", "1 + @").replacing("Small.cfg", "MaxUses = 2", "MaxUsse = 2");
    assertOnlyProblem(verifyOnly("Empty"), "configuration Small.cfg: The constant parameter MaxUses is not assigned");
  }

  @Test
  @Tag("slow")
  void the_implementation_must_follow_the_new_values_of_a_witness() throws Exception {
    door.replacing("Door.tla", "UNCHANGED uses", "uses' = [uses EXCEPT ![c] = MaxUses]");
    assertThat(answerBeforeAnyModel("Empty")).startsWith("The implementation differs").contains("Release(c = c1)");
  }

  @Test
  @Tag("slow")
  void the_implementation_must_refuse_the_step_at_which_a_witness_now_ends() throws Exception {
    door.replacing("Door.tla", LIMIT, LIMIT + "\n  /\\ \\A other \\in Clients \\ {c} : uses[other] = 0");
    assertThat(answerBeforeAnyModel("Empty")).contains("try  Acquire(c = c2)\nBroken guard: ");
  }

  @Test
  @Tag("slow")
  void of_several_outcomes_a_witness_keeps_the_committed_one() throws Exception {
    door.replacing("Door.tla", "/\\ holder' = {}\n  /\\ UNCH", "/\\ holder' \\in {{}, holder}\n  /\\ UNCH");
    Verdict verdict = verifyOnly("Empty");
    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.suites()).extracting(Verdict.SuiteRow::steps).containsExactly(5L);
  }

  @Test
  @Tag("slow")
  void a_witness_that_cannot_be_followed_is_named_and_is_no_violation_even_if_cached() throws Exception {
    Path file = temp.resolve("traces/SomeoneComesOut.itf.json");
    Files.writeString(file, Files.readString(file).replace("Release", "Leave"));
    door.replacing("Door.tla", "Cardinality(holder) <= 1", "Cardinality(holder) < 2");
    Verdict first = verifyOnly("Empty");
    Verdict cached = verifyOnly("Empty");
    assertThat(cached.kept()).contains("traces in Small.cfg");
    assertThat(List.of(first, cached)).allSatisfy(verdict -> {
      assertThat(verdict.problems()).isEmpty();
      assertThat(verdict.messages()).map(MessageRow::toString)
          .containsExactly("warning: SomeoneComesOut: the committed trace can no longer be followed at Leave. "
              + "Check that you meant to disable that step; a run of the whole system searches for another trace");
    });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"CONSTRAINT Tight", "CONSTRAINTS Loose Tight", "CONSTRAINT Loose ACTION_CONSTRAINT TightStep"})
  @Tag("slow")
  void the_witnesses_that_leave_a_constraint_are_one_warning_that_names_it(String constraints) throws Exception {
    door.replacing("Door.tla", "Next ==", "Loose == TRUE\nTight == holder = {}\nTightStep == holder' = {}\nNext ==")
        .replacing("Small.cfg", "INVARIANTS", constraints + "\nINVARIANTS");
    assertThat(verifyOnly("Empty").messages()).map(MessageRow::toString)
        .containsExactly("warning: EachWasInside, SomeoneComesOut: the committed trace now leaves the constraint "
            + constraints.substring(constraints.lastIndexOf(' ') + 1)
            + ". Check that you meant to tighten it; a run of the whole system searches for another trace");
  }

  @Test
  @Tag("slow")
  void without_an_edit_no_trace_is_followed() throws Exception {
    assertThat(verifyOnly("Empty").messages()).isEmpty();
    assertThat(temp.resolve("out/work/followed")).doesNotExist();
  }

  @Test
  @Tag("slow")
  void an_edit_that_changes_no_state_graph_gets_the_wider_command() throws Exception {
    door.replacing("Door.tla", "== c \\in holder", "== holder = {c}");
    Verdict verdict = verifyOnly("Empty");
    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.messages()).singleElement().asString()
        .contains("Empty: this run did not see the edit of IsInside").endsWith("run rollcall verify --quick door");

    Pins.write(door.directory(), ModelCheck.run(door.directory(), door.small(), _ -> {}));
    assertThat(verifyOnly("door").messages()).as("with a model that was pinned after the edit").isEmpty();

    door.replacing("Empty.cfg", "CONSTRAINT IsEmpty", "CHECK_DEADLOCK FALSE");
    Verdict seen = verifyOnly("Empty");
    assertThat(seen.answer().kind()).isEqualTo("changed");
    assertThat(seen.messages()).isEmpty();
  }

  @Test
  @Tag("slow")
  void all_outdated_mutants_are_listed_before_any_model_is_checked() throws Exception {
    door.replacing("Door.tla", "holder = {}\n" + LIMIT, "{} = holder\n  /\\ MaxUses > uses[c]");
    assertThat(answerBeforeAnyModel("door")).doesNotContain("refuted")
        .contains("Acquire.free does not fit the spec, and did not run", "Acquire.limit does not fit");
  }

  /** The witness takes Acquire(c = c1), and ends with Release(c = c1). */
  private void declareRefusal(String step, String guard) {
    String story = "\"A client comes out again.\"";
    door.replacing("models.json", story, story + ", \"refuses\": {\"" + step + "\": \"" + guard + "\"}");
  }

  @ParameterizedTest
  @CsvSource({"door, true", "Empty, true", "door, false"})
  @Tag("slow")
  void an_outdated_refusal_is_listed_once_with_the_outdated_mutants(String name, boolean failFast) throws Exception {
    declareRefusal("Acquire(c = c2)", "holder = {}");
    door.replacing("Door.tla", "holder = {}\n" + LIMIT, "holder = {} \\/ Clients = {}\n" + LIMIT);
    Verdict verdict = new Verification(options("out", 1, failFast, false), new Systems(Map.of("door", CORRECT)),
        (stage, jobs) -> Progress.NONE, problem -> {}).limitedTo(List.of(name)).run();
    assertThat(verdict.answer().text()).contains("Acquire.free does not fit the spec", "field \"refuses\"");
    assertThat(verdict.problems()).filteredOn(problem -> problem.contains("does not test the guard")).singleElement()
        .asString().contains("refused by holder = {} \\/ Clients = {}");
  }

  @Test
  @Tag("slow")
  void a_refusal_that_only_an_outdated_trace_lacks_is_not_listed_with_the_outdated_mutants() throws Exception {
    declareRefusal("Acquire(c = c2)", "holder = {}");
    Path trace = temp.resolve("traces/SomeoneComesOut.itf.json");
    Files.writeString(trace, Files.readString(trace).replace("{\"#set\": [\"c1\"]}", "{\"#set\": []}"));
    door.replacing("Door.tla", LIMIT, "  /\\ MaxUses > uses[c]");
    assertThat(answerBeforeAnyModel("door")).contains("Acquire.limit does not fit").doesNotContain("refuses");
  }

  @Test
  void a_variable_that_the_adapter_lacks_is_named_before_any_model_is_checked() throws Exception {
    door.replacing("Door.tla", "  holder,\n", "  holder, bell,\n")
        .replacing("Door.tla", "<<holder, uses>>", "<<holder, uses, bell>>")
        .replacing("Door.tla", "|-> 0]", "|-> 0] /\\ bell = 0")
        .replacing("Door.tla", "@ + 1]", "@ + 1] /\\ UNCHANGED bell")
        .replacing("Door.tla", "UNCHANGED uses", "UNCHANGED <<uses, bell>>");
    assertThat(answerBeforeAnyModel("door"))
        .startsWith("The implementation differs: it has no value for the variable bell\n");
  }

  @Test
  @Tag("slow")
  void the_verdict_has_each_exemption_with_its_reason() throws Exception {
    door.replacing("models.json", "\"models\":", """
        "actionsNeedEvidence": true, "exemptions": [
          {"name": "Release", "system": "door", "from": "liveness", "reason": "Nobody must leave."}], "models":""");
    assertThat(verifyOnly("Empty").notRun())
        .containsExactly(new Verdict.NotRun("a check of liveness", "Release is exempt: Nobody must leave."));
  }
}
