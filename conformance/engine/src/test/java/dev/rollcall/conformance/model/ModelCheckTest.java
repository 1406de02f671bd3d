package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.RunStats;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelCheckTest {
  @TempDir
  private Path temp;
  private DoorSpec door;

  @BeforeEach
  void copyTheSpec() {
    door = DoorSpec.in(temp);
  }

  private ModelCheck.Result check() {
    return ModelCheck.run(door.directory(), door.small(), progress -> {});
  }

  private Manifest.Model model(int workers, int depth, boolean liveness) {
    return new Manifest.Model("M", "door", "Door", "Small.cfg", ModelSet.QUICK, workers, 21, 24, new TreeMap<>(), depth,
        false, liveness,
        false, false, "", "", "");
  }

  private static CheckResult passed(ActionCount... coverage) {
    return new CheckResult(SpecInfo.NONE, new Outcome.Passed(), new RunStats(25, 24, 21, 1, 9, 0.1), List.of(coverage),
        "");
  }

  private ModelCheck.Result verdict(boolean liveness, ActionCount... coverage) {
    return ModelCheck.compare(door.directory(), model(1, 9, liveness), passed(coverage));
  }

  @Test
  void a_model_passes_if_tlc_finds_the_expected_state_and_transition_counts() {
    ModelCheck.Result verdict = check();
    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.passed()).isTrue();
    assertThat(verdict.properties()).containsExactly("MutualExclusion", "UsesAreLimited", "UsesNeverFall");
    assertThat(verdict.pin().actions()).isEqualTo(Map.of("Acquire", 12L, "Release", 12L));
  }

  @Test
  void a_count_mismatch_reports_both_the_count_that_tlc_found_and_the_expected_count() {
    door.replacing("models.json", "\"distinct\": 21, \"transitions\": 24", "\"distinct\": 20, \"transitions\": 30")
        .replacing("models.json", "\"Acquire\": 12, \"Release\": 12}, \"depth\": 9",
            "\"Acquire\": 17, \"Knock\": 1, \"Release\": 12}, \"depth\": 8");
    ModelCheck.Result verdict = check();
    assertThat(verdict.passed()).isFalse();
    assertThat(verdict.problems()).hasSize(4);
    assertThat(verdict.problems().subList(0, 3)).allSatisfy(p -> assertThat(p).contains("pin what was found"));
    assertThat(verdict.problems().get(0)).startsWith("distinct states: found 21, the manifest says 20.");
    assertThat(verdict.problems().get(1)).startsWith("transitions: found 24, the manifest says 30.");
    assertThat(verdict.problems().get(2)).startsWith("depth: found 9, the manifest says 8.");
    assertThat(verdict.problems().get(3)).isEqualTo("transitions by action: Acquire 12, not 17; Knock 0, not 1");
  }

  @Test
  void the_depth_is_not_compared_when_tlc_has_several_workers() {
    assertThat(ModelCheck.compare(door.directory(), model(1, 0, false), passed()).problems())
        .singleElement().asString().startsWith("depth: found 9, the manifest says 0");
    assertThat(ModelCheck.compare(door.directory(), model(2, 0, false), passed()).problems()).isEmpty();
  }

  @Test
  void a_model_check_reports_a_violated_property_without_also_reporting_state_count_mismatches() {
    door.replacing("Door.tla", "  /\\ holder = {}\n  /\\ uses[c] < MaxUses", "  /\\ uses[c] < MaxUses");
    ModelCheck.Result verdict = check();
    assertThat(verdict.problems()).containsExactly("MutualExclusion is violated after 2 steps");
    assertThat(verdict.isSpecError()).isFalse();
  }

  @Test
  void a_parse_error_is_reported_with_file_and_line() {
    door.replacing("Door.tla", "/\\ UNCHANGED uses", "/\\ UNCHANGED usse");
    ModelCheck.Result verdict = check();
    assertThat(verdict.isSpecError()).isTrue();
    assertThat(verdict.problems()).singleElement().asString().startsWith("Door.tla, line 25: ").contains("usse");
  }

  @Test
  void the_message_for_a_false_assume_statement_does_not_mention_a_trace_length() {
    door.replacing("Door.tla", "Init ==", "ASSUME Small == MaxUses < 2\nInit ==");
    assertThat(check().problems()).singleElement().asString().contains("Door", "is false").doesNotContain("-1 step");
  }

  @Test
  void a_model_check_accepts_a_step_without_a_name() {
    door.replacing("Door.tla", "Acquire(c) \\/ Release(c)",
        "Acquire(c) \\/ (c \\in holder /\\ holder' = {} /\\ UNCHANGED uses)");
    door.replacing("models.json", "\"Release\": 12", "\"Next\": 12");
    assertThat(check().problems()).isEmpty();
  }

  @Test
  void a_deadlock_fails_a_model_and_names_the_file_that_can_allow_it() {
    door.replacing("Small.cfg", "CHECK_DEADLOCK FALSE", "");
    assertThat(check().problems()).containsExactly("no step is possible after 8 steps. If this deadlock is intended, "
        + "add CHECK_DEADLOCK FALSE to " + door.file("Small.cfg"));
  }

  @Test
  void the_deadlock_of_a_derived_configuration_names_its_block() throws IOException {
    Files.createDirectory(door.file("configs"));
    door.replacing("Small.cfg", "CHECK_DEADLOCK FALSE", "")
        .with("configs/door.cfgs", "", "CONFIG Once EXTENDS Small", "  CONSTANTS MaxUses = 1")
        .replacing("models.json", "\"Small.cfg\", \"set\": \"quick\", \"workers\"",
            "\"Once.cfg\", \"set\": \"quick\", \"workers\"");
    assertThat(check().problems()).singleElement().asString()
        .endsWith("add CHECK_DEADLOCK FALSE to CONFIG Once in " + door.file("configs/door.cfgs") + ", line 2");
  }

  @Test
  void a_pin_outlasts_allowing_a_deadlock_but_not_forbidding_it_again() throws IOException {
    Pins.write(door.directory(), check());
    assertThat(door.small().digestOf(door.directory())).isPresent();
    door.replacing("Small.cfg", "CHECK_DEADLOCK FALSE", "");
    assertThat(door.small().digestOf(door.directory())).isEmpty();

    door.replacing("models.json", door.small().specHash(), door.small().specHash(door.directory()));
    door.replacing("Small.cfg", "INVARIANTS", "CHECK_DEADLOCK FALSE\nINVARIANTS");
    assertThat(door.small().isEdited(door.directory())).isFalse();
    door.replacing("Small.cfg", "MaxUses = 2", "MaxUses = 3");
    assertThat(door.small().isEdited(door.directory())).isTrue();
  }

  @Test
  void a_liveness_model_records_the_actions_that_it_enables() {
    assertThat(verdict(false, row("Acquire", 3)).pin().actions()).isEqualTo(Map.of("Acquire", 3L));
    assertThat(verdict(true, row("Acquire", 5)).pin().actions()).isEqualTo(Map.of("Acquire", 5L));
  }

  @Test
  void the_description_of_a_tlc_outcome_includes_its_location_if_known() {
    assertThat(ModelCheck.describe(new Outcome.SpecError("broken", Optional.of("A.tla"), 0, 0, List.of())))
        .isEqualTo("A.tla: broken");
    assertThat(ModelCheck.describe(new Outcome.SpecError("broken", Optional.empty(), 0, 0, List.of())))
        .isEqualTo("broken");
    assertThat(ModelCheck.describe(new Outcome.TimedOut())).contains("time limit");
    assertThat(ModelCheck.describe(new Outcome.Cancelled())).contains("far more states");
  }

  @Test
  void a_run_that_exceeds_its_state_limit_is_cancelled_and_still_reports_progress() {
    List<Long> shown = new ArrayList<>();
    TlcRun run = TlcRun.of(Path.of("tla"), "Any", Path.of("Any.cfg")).withProgress(p -> shown.add(p.distinct()));
    TlcRun limited = ModelCheck.upTo(100, run);
    limited.progress().onProgress(new ProgressListener.Progress(200, 100, 5, 3, 1));
    assertThat(limited.cancelled().getAsBoolean()).isFalse();
    limited.progress().onProgress(new ProgressListener.Progress(300, 101, 5, 3, 2));
    assertThat(limited.cancelled().getAsBoolean()).isTrue();
    assertThat(shown).containsExactly(100L, 101L);
  }

  private static ActionCount row(String action, long taken) {
    return new ActionCount(action, taken, 0, false);
  }
}
