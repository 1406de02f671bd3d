package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.report.Verdict.Stage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a verdict marks as failed only what has failed, and as unfinished only what was left undone. */
@Tag("slow")
class FailedRunTest extends DoorVerification {
  private static final Implementation FAULTY = new Implementation(Door.factory(Door.Flaw.NO_HOLDER), List.of(NO_FREE));

  private final List<String> announced = new ArrayList<>();

  @BeforeEach
  void shorten() throws IOException {
    keepOneSpecMutant();
  }

  @Test
  void a_run_that_continues_after_a_divergence_finishes_its_models() {
    assertThat(verify(FAULTY).unfinished()).contains(Stage.MUTANTS).doesNotContain(Stage.MODELS, Stage.EXPLORATIONS);
    assertThat(verify(CORRECT).unfinished()).isEmpty();
  }

  @Test
  void a_run_that_stops_at_a_divergence_leaves_its_replays_unfinished() {
    assertThat(verify(FAULTY, options("out", 1, true, true)).unfinished()).contains(Stage.REPLAYS, Stage.MUTANTS)
        .doesNotContain(Stage.PROOFS);
  }

  private Verdict acceptOtherCounts(Implementation code) throws IOException, InterruptedException {
    door.replacing("models.json", "\"distinct\": 21", "\"distinct\": 20");
    return new Verification(options("out", 1), new Systems(Map.of("door", code)), (stage, jobs) -> Progress.NONE,
        announced::add).accept();
  }

  @Test
  void what_is_accepted_is_not_announced_as_a_problem() throws Exception {
    assertThat(acceptOtherCounts(CORRECT).answer().text()).contains("20 -> 21");
    assertThat(announced).isEmpty();
  }

  @Test
  void what_would_be_accepted_is_no_problem_of_a_run_that_fails_for_another_reason() throws Exception {
    Verdict verdict = acceptOtherCounts(FAULTY);
    assertThat(verdict.problems()).isNotEmpty().allMatch(problem -> problem.contains("diverge"));
    assertThat(verdict.models()).singleElement().matches(Verdict.ModelRow::passed);
  }
}
