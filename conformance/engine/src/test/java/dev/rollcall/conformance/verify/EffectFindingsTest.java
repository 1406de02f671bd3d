package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.EffectCoverage;
import dev.rollcall.conformance.report.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EffectFindingsTest {
  private static final String SITUATION = EffectCoverage.preserving("Release", "uses");
  private static final String MUTANT = "Release.wipes-uses";
  private static final JobFindings.Explored BLIND = explored("Tiny", false, "");
  private static final JobFindings.Explored SHARP = explored("Small", true, "Release(c = c1)");

  private static JobFindings.Explored explored(String model, boolean isMet, String killer) {
    return new JobFindings.Explored("door", new Verdict.ExplorationRow(model, true, 1, 0, 0, 0, 0, 0, 0, 0), "",
        Map.of(),
        Map.of(), Map.of(), new EffectCoverage(Map.of(SITUATION, isMet), Map.of(MUTANT, killer)), List.of());
  }

  @Test
  void a_store_write_coverage_goal_is_reported_if_no_model_reaches_it() {
    assertThat(new EffectFindings("door", List.of(BLIND), Map.of()).missing()).satisfiesExactly(
        problem -> assertThat(problem).contains("door never took Release preserving a non-initial uses"),
        problem -> assertThat(problem).contains("Release.wipes-uses (door) survived"));
  }

  @Test
  void a_coverage_goal_for_store_writes_is_met_if_at_least_one_model_reaches_it() {
    for (List<JobFindings.Explored> models : List.of(List.of(BLIND, SHARP), List.of(SHARP, BLIND))) {
      EffectFindings findings = new EffectFindings("door", models, Map.of());
      assertThat(findings.missing()).isEmpty();
      assertThat(findings.mutants()).containsExactly(new Verdict.MutantRow(
          "Release.wipes-uses (door)", true, "transitions: Release(c = c1) in Small", List.of("transitions")));
    }
  }

  @Test
  void a_supposedly_unreachable_coverage_goal_is_reported_only_if_a_model_reaches_it() {
    Map<String, String> impossible = Map.of(SITUATION, "nobody enters", MUTANT, "nobody enters");
    EffectFindings excused = new EffectFindings("door", List.of(BLIND), impossible);
    assertThat(excused.missing()).isEmpty();
    assertThat(excused.mutants()).as("it is not counted as killed").isEmpty();
    assertThat(new EffectFindings("door", List.of(SHARP), impossible).missing()).hasSize(2)
        .allSatisfy(problem -> assertThat(problem).contains("listed as impossible in door (nobody enters)"));
  }
}
