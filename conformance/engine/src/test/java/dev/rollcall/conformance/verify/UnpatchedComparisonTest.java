package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.verify.jobs.Problem;
import dev.rollcall.conformance.verify.jobs.Problems;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a full verification compares patched with unpatched TLC on the models of a quick verification. */
@Tag("slow")
class UnpatchedComparisonTest extends DoorVerification {
  /** A true formula that the unpatched TLC wrongly evaluates to false. */
  private static final String CORRECTED = "IsFiniteSet([{} -> Nat])";
  private static final Systems SYSTEMS = new Systems(Map.of("door", CORRECT));

  private VerifyOptions full() {
    return new VerifyOptions(door.directory(), temp.resolve("traces"), temp.resolve("out"), ModelSet.FULL, 1, 1,
        "rollcall", false, false);
  }

  private List<String> differences() throws IOException, InterruptedException {
    Problems problems = new Problems(false, problem -> {});
    new JobScheduler(Plan.choose(full(), SYSTEMS, List.of()), (stage, jobs) -> Progress.NONE, problems)
        .run(JobStage.COMPARE_TLC);
    return problems.all().stream().map(Problem::text).toList();
  }

  @Test
  void a_full_verification_reports_that_patched_and_unpatched_tlc_agree() throws IOException, InterruptedException {
    keepOneSpecMutant();
    List<StageResult> stages = new ArrayList<>();
    assertThat(new Verification(full(), SYSTEMS, (stage, jobs) -> Progress.NONE, problem -> {}).reporting(stages::add)
        .run().problems()).isEmpty();
    assertThat(stages).extracting(StageResult::evidence)
        .contains("tlc2.TLC has the same verdicts and counts in 1 quick model");
  }

  @Test
  void different_verdicts_of_patched_and_unpatched_tlc_are_both_reported() throws IOException, InterruptedException {
    door.replacing("Door.tla", "Cardinality(holder) <= 1", "holder = {} \\/ " + CORRECTED);
    assertThat(differences()).singleElement().asString().contains("model Small", "engine:   no violation",
        "tlc2.TLC: a violation", "MutualExclusion is violated", "TlcHooks");
  }

  @Test
  void different_state_counts_of_patched_and_unpatched_tlc_are_both_reported()
      throws IOException, InterruptedException {
    door.replacing("Door.tla", "/\\ c \\in holder", "/\\ c \\in holder /\\ " + CORRECTED);
    assertThat(differences()).singleElement().asString().contains(
        "engine:   no violation, 25 states generated, 21 distinct states found, depth 9",
        "tlc2.TLC: no violation, 3 states generated, 3 distinct states found, depth 2");
  }
}
