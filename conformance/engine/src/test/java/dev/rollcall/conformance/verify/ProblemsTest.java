package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.prove.report.GapReport;
import dev.rollcall.conformance.verify.Problem.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A fail-fast run ends when it knows the cause, and not before. */
class ProblemsTest {
  private final Problems problems = new Problems(true, text -> {});

  private boolean areEnoughAfter(Kind kind, String text) {
    problems.add(List.of(kind.of("", text)));
    return problems.areEnough();
  }

  @Test
  void an_outdated_file_ends_no_run() {
    problems.modelsChecked();
    assertThat(areEnoughAfter(Kind.OUTDATED, "pins")).isFalse();
  }

  @Test
  void a_divergence_ends_the_run_once_the_proof_of_the_edit_holds() {
    problems.awaitProof(true);
    assertThat(areEnoughAfter(Kind.DIVERGED, "step")).isFalse();
    problems.awaitProof(false);
    assertThat(problems.areEnough()).isTrue();
  }

  @Test
  void a_failed_proof_ends_the_run_once_the_models_have_no_trace() {
    assertThat(areEnoughAfter(Kind.UNPROVED, "gap")).isFalse();
    problems.modelsChecked();
    assertThat(problems.areEnough()).isTrue();
  }

  @Test
  void a_violation_ends_the_run_at_once_and_replaces_the_advice_to_waive_a_property() {
    problems.awaitProof(true);
    areEnoughAfter(Kind.DIVERGED, "step");
    areEnoughAfter(Kind.UNPROVED, "Safe is not proved" + GapReport.WAIVER);
    assertThat(areEnoughAfter(Kind.VIOLATED, "trace")).isTrue();
    assertThat(problems.all()).extracting(Problem::text).containsExactly("trace", "step");
  }
}
