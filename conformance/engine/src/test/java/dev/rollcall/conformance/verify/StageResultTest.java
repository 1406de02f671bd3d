package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.model.Witnesses;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.plan.WitnessFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StageResultTest {
  @TempDir
  private Path temp;

  private final List<String> displays = new ArrayList<>();
  private DoorSpec door;

  @BeforeEach
  void copySpec() {
    door = DoorSpec.in(temp);
  }

  private List<StageResult> passed(Door.Flaw ofMutant, Door.Flaw... ofProduction)
      throws IOException, InterruptedException {
    for (Manifest.Witness witness : door.manifest().witnesses()) {
      new WitnessFiles(temp.resolve("traces"))
          .write(witness, new Witnesses(door.directory(), temp.resolve("work")).find(witness).trace().orElseThrow());
    }
    Implementation production = new Implementation(Door.factory(ofProduction),
        List.of(new Implementation.Mutant("Acquire.free", Door.factory(ofMutant), Set.of("Acquire"), Check.REFUSAL)));
    VerifyOptions options = new VerifyOptions(
        door.directory(), temp.resolve("traces"), temp.resolve("out"), ModelSet.QUICK, 1, 1, "rollcall", false, true);
    List<StageResult> stages = new ArrayList<>();
    new Verification(options, new Systems(Map.of("door", production)), (stage, jobs) -> {
      displays.add(stage);
      return Progress.NONE;
    }, problem -> {}).reporting(stages::add).run();
    return stages;
  }

  @Test
  void the_first_model_mentions_no_replay_if_there_was_none() {
    Verdict.ModelRow model = new Verdict.ModelRow("Small", "", true, true, "", List.of(), 9, 9, 2, 1);
    assertThat(StageResult.ofFirstModel(model, List.of()).evidence()).isEqualTo("TLC checked Small");
  }

  @Test
  void each_stage_shows_progress_and_is_reported_when_it_passes() throws IOException, InterruptedException {
    List<StageResult> stages = passed(Door.Flaw.NO_FREE);
    assertThat(stages).extracting(StageResult::stage).containsExactly("model check", "conformance", "store failures",
        "witnesses and mutants");
    assertThat(stages.get(0).evidence()).isEqualTo("21 states of 1 model");
    assertThat(stages.get(0).properties()).contains("MutualExclusion");
    assertThat(displays).contains("specification", "replay door", "models", "conformance",
        "walks, witnesses, mutants", "walks door", "coverage", "claims");
  }

  @Test
  @Tag("slow")
  void a_run_that_injects_no_store_failure_does_not_report_that_stage() throws IOException, InterruptedException {
    door.replacing("models.json", "\"faults\": true", "\"faults\": false")
        .replacing("models.json", "\"covering\": true", "\"covering\": false");

    assertThat(passed(Door.Flaw.NO_FREE)).extracting(StageResult::stage)
        .containsExactly("model check", "conformance", "witnesses and mutants");
  }

  @Test
  @Tag("slow")
  void the_mutant_stage_does_not_pass_if_an_implementation_mutant_survives() throws IOException, InterruptedException {
    assertThat(passed(Door.Flaw.STUCK)).extracting(StageResult::stage).containsExactly("model check", "conformance",
        "store failures");
  }

  @Test
  @Tag("slow")
  void no_stage_is_reported_as_passed_after_a_failure() throws IOException, InterruptedException {
    assertThat(passed(Door.Flaw.NO_FREE, Door.Flaw.STUCK)).isEmpty();
  }
}
