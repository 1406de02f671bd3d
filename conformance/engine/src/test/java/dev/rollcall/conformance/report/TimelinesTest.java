package dev.rollcall.conformance.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TimelinesTest {
  private static final Verdict ANY = Verdicts.failed();

  @Test
  void a_divergence_or_a_counterexample_is_cut_to_its_headline() {
    assertThat(Timelines.omittedFrom("it diverges:\n\nDIVERGED  at step 1,\n    Join\n\n   1  Join", ANY))
        .isEqualTo("it diverges:\nDIVERGED  at step 1,\n    Join");
    assertThat(Timelines.omittedFrom("model A: no step is possible after 1 step\n   1  Join", ANY))
        .isEqualTo("model A: no step is possible after 1 step");
  }

  @Test
  void a_problem_without_a_timeline_keeps_its_remedy() {
    assertThat(Timelines.omittedFrom("Join has no mutant\nAdd one", ANY)).endsWith("Add one");
  }

  @Test
  void the_answer_does_not_repeat_the_timeline_of_a_simulation() {
    Verdict verdict = Verdict.unreadable("quick", 1, "members: no recovery\n0.5 * n1 crashes")
        .withSimulations(List.of(new Verdict.SimulationRow("members", false, 1, 1, 1, "")))
        .with(Checkout.UNKNOWN,
            new Verdict.Answer("implementation", "It differs: no recovery\n0.5 * n1 crashes\nChanged: Join", ""));
    assertThat(Timelines.omittedFromAnswer(verdict).answer().text())
        .isEqualTo("It differs: no recovery\nChanged: Join");
  }
}
