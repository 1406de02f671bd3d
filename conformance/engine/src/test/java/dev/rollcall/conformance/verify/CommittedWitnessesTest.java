package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.Definitions;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the replay that precedes all models. In the model Empty, nobody is inside, so no guard is needed. */
class CommittedWitnessesTest extends DoorVerification {
  @BeforeEach
  void addTheModel() throws IOException {
    keepOneSpecMutant();
    door.replacing("Door.tla", "Next ==", "IsEmpty == holder = {}\n\nNext ==")
        .with("Empty.cfg", "SPECIFICATION Spec", "CONSTANTS Clients = {c1, c2} MaxUses = 2", "CONSTRAINT IsEmpty")
        .replacing("models.json", "\"models\": [", """
            "models": [{"name": "Empty", "module": "Door", "set": "quick", "distinct": 1, "transitions": 0,
              "depth": 1},""");
    Definitions.write(door.directory());
  }

  private Verdict verifyOnly(String name, Door.Flaw... flaws) throws IOException, InterruptedException {
    Systems systems = new Systems(Map.of("door", new Implementation(Door.factory(flaws), List.of(NO_FREE))));
    return new Verification(options("out", 1, true, false), systems, (stage, jobs) -> Progress.NONE, problem -> {})
        .limitedTo(List.of(name)).run();
  }

  @Test
  @Tag("slow")
  void a_single_model_replays_the_witnesses_of_its_system() throws Exception {
    assertThat(verifyOnly("Empty").suites()).extracting(Verdict.SuiteRow::traces).containsExactly(2L);
    assertOnlyProblem(verifyOnly("Empty", Door.Flaw.NO_FREE), "suite 'witnesses of door' diverges");
  }

  @ParameterizedTest
  @ValueSource(strings = {"door", "Empty"})
  void a_trace_that_an_edit_leaves_valid_finds_a_bug_before_any_model_is_checked(String name) throws Exception {
    door.replacing("Door.tla", "uses[c] < MaxUses", "MaxUses > uses[c]");

    Verdict verdict = verifyOnly(name, Door.Flaw.NO_FREE);

    assertThat(verdict.answer().text()).contains("Broken guard: holder = {}");
    assertThat(verdict.models()).isEmpty();
  }

  @Test
  @Tag("slow")
  void a_trace_that_an_edit_has_outdated_is_no_divergence() throws Exception {
    door.replacing("Door.tla", "  /\\ holder = {}\n  /\\ uses[c]", "  /\\ uses[c]");
    Definitions.write(door.directory());

    Verdict verdict = verifyOnly("Empty", Door.Flaw.NO_FREE);

    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.notRun()).extracting(Verdict.NotRun::name).containsExactly("2 witnesses of door");
  }

  @Test
  @Tag("slow")
  void a_trace_with_other_variables_is_left_out_with_a_note() throws Exception {
    Path file = temp.resolve("traces/EachWasInside.itf.json");
    Files.writeString(file, Files.readString(file).replace("\"uses\"", "\"visits\""));

    Verdict verdict = verifyOnly("Empty");

    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.notRun()).extracting(Verdict.NotRun::name).containsExactly("1 witness of door");
  }
}
