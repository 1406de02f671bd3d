package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the models of a manifest that have no state. */
@Tag("slow")
class EmptyModelsTest extends DoorVerification {
  private Verdict accept() throws IOException, InterruptedException {
    keepOneSpecMutant();
    clearCache(); // The first model without a cached result is loaded ahead of the others.
    return new Verification(options("out", 1), new Systems(Map.of("door", CORRECT)), (stage, jobs) -> Progress.NONE,
        problem -> {}).accept();
  }

  @Test
  void a_model_without_an_initial_state_is_bad_input_and_is_not_pinned() throws Exception {
    door.with("Full.cfg", "SPECIFICATION Spec", "CONSTANTS Clients = {c1, c2} MaxUses = 2", "CONSTRAINT BothAreInside")
        .replacing("models.json", "\"specHash\": \"\"}", """
            "specHash": ""}, {"name": "Full", "module": "Door", "set": "quick", "conformance": false}""");
    Verdict verdict = accept();
    assertOnlyProblem(verdict, "model Full", "no initial state", "CONSTRAINT BothAreInside");
    assertThat(verdict.badInput()).isTrue();
    assertThat(door.file(Pins.FILE)).doesNotExist();
  }

  @Test
  void a_model_of_assumptions_passes_as_the_first_model_and_has_a_report() throws Exception {
    door.with("Sums.tla", "---- MODULE Sums ----", "ASSUME {} \\subseteq {1}", "====").with("Sums.cfg")
        .replacing("models.json", "\"models\": [", """
            "models": [{"name": "Sums", "system": "door", "module": "Sums", "set": "quick", "conformance": false},""");
    Verdict verdict = accept();
    assertThat(verdict.problems()).isEmpty();
    verdict.write(temp.resolve("out/verdict.json"));
    RunPage page = new RunPage(door.directory(), List.of(), header -> List.of());
    assertThatNoException().isThrownBy(() -> page.addRun(temp.resolve("traces"), temp.resolve("out")));
  }
}
