package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.SpecVariables;
import dev.rollcall.conformance.report.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a verification lists every place at which a new variable is missing. */
class OmittedVariablesTest extends DoorVerification {
  private static final List<String> BEFORE_SEARCH = List.of("specification", "committed traces", "variables");

  private void addVariable() {
    door.replacing("Door.tla", "  holder,\n", "  holder, light,\n");
  }

  /** Adds a module with a model. */
  private void addModule(String name, String... lines) {
    door.with(name + ".tla", "---- MODULE " + name + " ----", String.join("\n", lines), "====")
        .with(name + ".cfg", "SPECIFICATION Whole", "CONSTANTS Clients = {c1} MaxUses = 1", "CHECK_DEADLOCK FALSE")
        .replacing("models.json", "\"models\": [",
            "\"models\": [{\"name\": \"" + name + "\", \"module\": \"" + name + "\", \"system\": \"door\"},");
  }

  private List<String> omissions(String model) {
    return SpecVariables.omissions(door.manifest().model(model).orElseThrow().runIn(door.directory())).toList();
  }

  @Test
  void all_omissions_of_all_modules_are_listed_with_their_lines() {
    addVariable();
    addModule("Mapped", "CONSTANTS Clients, MaxUses", "VARIABLES holder, uses", "D == INSTANCE Door",
        "Whole == D!Spec");

    assertThatThrownBy(this::verify).isInstanceOf(BadSpecException.class).hasMessage("""
        Mapped.tla, line 4: the INSTANCE does not set light
        Door.tla, line 13: the initial state gives no value to light
        Door.tla, line 19: Acquire neither sets light nor lists it as UNCHANGED
        Door.tla, line 25: Release neither sets light nor lists it as UNCHANGED""");
  }

  @Test
  void an_omission_that_the_first_step_does_not_reach_has_its_line_too() {
    door.replacing("Door.tla", "  /\\ UNCHANGED uses\n", "");

    assertThatThrownBy(this::verify).isInstanceOf(BadSpecException.class)
        .hasMessage("Door.tla, line 24: Release neither sets uses nor lists it as UNCHANGED");
  }

  @Test
  @Tag("slow")
  void an_edit_with_an_omission_that_tlc_would_not_reach_fails_only_if_the_manifest_opts_in() throws IOException {
    keepOneSpecMutant();
    addModule("Forced", "EXTENDS Door", "Force == holder' = {}", "Whole == Init /\\ [][Next \\/ Force]_vars");
    Definitions.write(door.directory());
    door.replacing("Door.tla", "uses[c] < MaxUses", "MaxUses > uses[c]");
    assertThat(verify().problems()).isEmpty();

    door.replacing("models.json", "\"models\":", "\"actionsNeedEvidence\": true, \"models\":");
    Verification ofOneModel = new Verification(options("out", 1), new Systems(Map.of("door", CORRECT)),
        (stage, jobs) -> BEFORE_SEARCH.contains(stage) ? Progress.NONE : fail("the stage %s has started", stage),
        problem -> {}).limitedTo(List.of("Small"));

    assertThatThrownBy(ofOneModel::run).isInstanceOf(BadSpecException.class)
        .hasMessage("Forced.tla, line 3: Force neither sets uses nor lists it as UNCHANGED");
  }

  private Verification afterEditWithOmission() throws IOException {
    addModule("Forced", "EXTENDS Door", "Force == holder' = {}", "Whole == Init /\\ [][Next \\/ Force]_vars");
    door.replacing("models.json", "\"models\":", "\"actionsNeedEvidence\": true, \"models\":");
    Definitions.write(door.directory());
    return new Verification(options("out", 1, true, false), new Systems(Map.of("door", CORRECT)),
        (stage, jobs) -> Progress.NONE, problem -> {});
  }

  @Test
  void a_violation_on_a_committed_trace_does_not_wait_for_the_check_of_omissions() throws Exception {
    Verification verification = afterEditWithOmission();
    door.replacing("Door.tla", "Cardinality(holder) <= 1", "Cardinality(holder) < 1");

    assertOnlyProblem(verification.run(), "MutualExclusion is violated");
  }

  @Test
  void an_omission_is_blamed_before_missing_code() throws IOException {
    Verification verification = afterEditWithOmission();
    door.replacing("Door.tla", "Release(c)\nSpec", "Release(c) \\/ Wait(c)\nSpec")
        .replacing("Door.tla", "Next ==", "Wait(c) == UNCHANGED vars\n\nNext ==");

    assertThatThrownBy(verification::run).hasMessageContaining("Force neither sets uses");
  }

  @Test
  void a_condition_or_bound_that_reads_a_primed_variable_is_not_a_branch() {
    addModule("Lit", "EXTENDS Door", "VARIABLE light",
        "If == IF holder' = {} THEN light' = 0 ELSE light' = 1",
        "Case == CASE holder' = {} -> light' = 0 [] OTHER -> light' = 1",
        "Some == \\E c \\in holder' : light' = 1",
        "Whole == Init /\\ light = 0 /\\ [][Next /\\ (If \\/ Case \\/ Some)]_<<vars, light>>");

    assertThat(omissions("Lit")).isEmpty();
  }

  @Test
  void a_variable_that_is_set_through_a_parameter_or_in_every_branch_is_not_omitted() {
    addModule("Lit", "EXTENDS Door", "VARIABLE light", "Set(variable, value) == variable' = value",
        "Switch == IF light THEN Set(light, FALSE) ELSE UNCHANGED light",
        "Whole == Init /\\ light = TRUE /\\ [][Next /\\ Switch]_<<vars, light>>");

    assertThat(omissions("Lit")).isEmpty();
  }

  @Test
  void an_omission_is_blamed_on_the_action_and_not_on_a_wrapper_with_its_own_variable() {
    door.replacing("Door.tla", "UNCHANGED uses", "UNCHANGED <<>>");
    addModule("Lit", "EXTENDS Door", "VARIABLE light",
        "Whole == Init /\\ light = TRUE /\\ [][Next /\\ UNCHANGED light]_<<vars, light>>");

    assertThat(omissions("Lit")).singleElement().asString().contains("Release neither sets uses");
  }
}
