package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that no action escapes a kind of check. The liveness model starts without {@code Release}. */
class ActionEvidenceTest extends DoorVerification {
  @BeforeEach
  void requireEvidence() {
    door.with("Stuck.tla", "---- MODULE Stuck ----", "EXTENDS Door",
        "StuckNext == \\E c \\in Clients : Acquire(c) \\/ (MaxUses = 0 /\\ Release(c))", "====")
        .with("Stuck.cfg", "INIT Init NEXT StuckNext CONSTANTS Clients = {c1, c2} MaxUses = 2", "CHECK_DEADLOCK FALSE")
        .replacing("models.json", "\"models\":", "\"actionsNeedEvidence\": true, \"exemptions\": [], \"models\":");
    addModel("'name': 'Stuck', 'module': 'Stuck', 'system': 'door', 'set': 'quick', 'liveness': true, "
        + "'distinct': 3, 'transitions': 2, 'depth': 2");
  }

  private void addModel(String fields) {
    door.replacing("models.json", "\"models\": [", "\"models\": [{" + fields.replace('\'', '"') + "},");
  }

  private void addModelWithAllActions(String fields) {
    addModel(fields + ", 'module': 'Door', 'cfg': 'Small.cfg', 'distinct': 21, 'transitions': 24, 'depth': 9, "
        + "'actions': {'Acquire': 12, 'Release': 12}");
  }

  private void exemptReleaseFromLiveness() {
    door.replacing("models.json", "\"exemptions\": [",
        "'exemptions': [{'name': 'Release', 'system': 'door', 'from': 'liveness', 'reason': 'It blocks nothing.'}"
            .replace('\'', '"'));
  }

  @Test
  @Tag("slow")
  void an_action_that_no_liveness_model_enables_needs_a_reason() {
    assertOnlyProblem(verify(), "action Release is enabled in no liveness model of door", "\"from\": \"liveness\"");

    exemptReleaseFromLiveness();
    assertThat(verify().problems()).isEmpty();
  }

  @Test
  @Tag("slow")
  void a_reason_must_go_once_the_evidence_exists() {
    exemptReleaseFromLiveness();
    addModelWithAllActions("'name': 'Live', 'set': 'quick', 'liveness': true");

    assertOnlyProblem(verify(), "but that evidence exists");
  }

  @Test
  void an_action_that_meets_no_store_failure_is_reported() {
    exemptReleaseFromLiveness();
    door.replacing("models.json", "\"faults\": true", "\"faults\": false")
        .replacing("models.json", "\"covering\": true", "\"covering\": false");

    assertThat(verify().answer().text())
        .contains("action Acquire meets no store failure", "action Release meets no store failure", "\"faults\": true");
  }

  @Test
  @Tag("slow")
  void a_liveness_model_does_not_count_as_an_exploration() {
    door.replacing("models.json", "\"liveness\": false", "\"liveness\": true");

    assertThat(verify().problems()).filteredOn(problem -> problem.startsWith("action Release never fires")).hasSize(1);
  }

  @Test
  @Tag("slow")
  void one_note_names_what_only_a_larger_set_checks_and_the_command() {
    door.replacing("models.json", "\"faults\": true", "\"faults\": false")
        .replacing("models.json", "\"covering\": true", "\"covering\": false");
    addModelWithAllActions("'name': 'Faulty', 'set': 'standard', 'liveness': false, 'faults': true");
    addModelWithAllActions("'name': 'Live', 'set': 'full', 'liveness': true");

    Verdict verdict = verify();

    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.notRun()).contains(new Verdict.NotRun(
        "store failures of Acquire, store failures of Release, liveness of Release",
        "left to the full set; run rollcall verify --full"));
  }

  @Test
  @Tag("slow")
  void an_action_that_members_never_take_is_reported_also_from_the_cache() throws IOException, InterruptedException {
    exemptReleaseFromLiveness();
    SimulationStage onlyAcquires = new SimulationStage() {
      @Override
      public String name() {
        return "acquiring";
      }

      @Override
      public Result run(VerifyOptions options, List<Path> witnesses, IntFunction<Progress> progress) {
        return new Result(new Verdict.SimulationRow(name(), true, 1, 1, 0, ""), Optional.empty(), Map.of(),
            Set.of("Acquire"));
      }
    };

    for (int run = 0; run < 2; run++) {
      Verdict verdict = new Verification(options("out", 1), new Systems(Map.of("door", CORRECT)),
          (name, jobs) -> Progress.NONE, problem -> {}).simulating(onlyAcquires).run();
      assertOnlyProblem(verdict, "action Release is never taken by whole members");
    }
  }
}
