package dev.rollcall.conformance.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SummaryTest {
  private static final Path GOLDEN = Path.of("src/test/resources/report");

  private static String print(Verdict verdict) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new Summary(verdict, new PrintStream(bytes, true, StandardCharsets.UTF_8)).print();
    return bytes.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
  }

  @Test
  void the_summary_of_a_verified_run_matches_the_golden_file() throws IOException {
    assertThat(print(Verdicts.verified())).isEqualTo(Files.readString(GOLDEN.resolve("verified.txt")));
  }

  @Test
  void the_summary_of_a_failed_run_matches_the_golden_file() throws IOException {
    assertThat(print(Verdicts.failed())).isEqualTo(Files.readString(GOLDEN.resolve("failed.txt")));
  }

  @Test
  void the_last_line_of_the_summary_says_that_the_proofs_were_skipped() {
    Verdict verdict = new Verdict(true, "quick", 1, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
        List.of(Verdict.NotRun.ofProof("Cluster", "no Z3")), Map.of(), Map.of(), Map.of(), List.of(), List.of(),
        List.of(), false, List.of(), 2);
    assertThat(print(verdict)).endsWith("\nVERIFIED (quick) in 2.0 s: within these bounds, every checked step of "
        + "production is a step of the spec. The proofs did not run: no Z3.\n");
  }

  @Test
  void the_brief_summary_counts_the_sampled_suites() {
    List<Verdict.SuiteRow> suites = List.of(new Verdict.SuiteRow("covering Large", true, 50, 90, 0, 1, "", true, ""),
        new Verdict.SuiteRow("covering Small", true, 5, 9, 0, 1, "", false, ""));
    Verdict verdict = new Verdict(true, "quick", 1, List.of(), List.of(), List.of(), List.of(), List.of(), suites,
        List.of(), Map.of(), Map.of(), Map.of(), List.of(), List.of(), List.of(), false, List.of(), 2);
    assertThat(brief(verdict)).contains("55 replays", "1 suite sampled");
  }

  private static String brief(Verdict verdict) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new Summary(verdict, new PrintStream(bytes, true, StandardCharsets.UTF_8)).printBrief(List.of("Safe", "Absent"));
    return bytes.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
  }

  @Test
  void the_brief_summary_of_a_passed_run_shows_its_evidence_and_limitations() throws IOException {
    assertThat(brief(Verdicts.verified())).isEqualTo(Files.readString(GOLDEN.resolve("brief.txt")));
  }

  @Test
  void the_brief_summary_of_a_failed_run_shows_every_problem_and_no_passed_check() {
    assertThat(brief(Verdicts.failed())).startsWith("\nNOT VERIFIED (quick)").doesNotContain("ok ")
        .contains("Cluster is not proved", "Safe is violated", "suite 'walks' diverges", "OtherStore not run");
  }

  @Test
  void the_brief_summary_claims_no_proof_if_the_proofs_were_skipped() {
    Verdict verdict = new Verdict(true, "quick", 1, Verdicts.verified().models(), List.of(), List.of(), List.of(),
        List.of(), List.of(), List.of(Verdict.NotRun.ofProof("A", "no Z3"), Verdict.NotRun.ofProof("B", "no Z3")),
        Map.of(), Map.of(), Map.of(), List.of(), List.of(), List.of(), false, List.of(), 2);
    assertThat(brief(verdict)).containsPattern("Safe +TLC: 1,001,234 states\n").doesNotContain("any size", "by Z3")
        .contains("proof of A, proof of B not run: no Z3");
  }

  @Test
  void the_brief_summary_omits_the_kinds_of_checks_that_the_run_did_not_have() {
    Verdict all = Verdicts.verified();
    Verdict verdict = new Verdict(true, "quick", 1, all.models(), List.of(), List.of(), List.of(),
        all.explorations().subList(1, 2), List.of(), List.of(), Map.of(), Map.of(), Map.of(), List.of(),
        all.productionMutants(), List.of(), false, List.of(), 2);
    assertThat(brief(verdict).lines().filter(line -> line.startsWith("ok"))).containsExactly(
        "ok   models checked  2 properties checked by TLC in 1,001,234 states of 2 models",
        "ok   Safe            asserted in 1,000,000 states of the implementation; TLC: 1,001,234 states",
        "ok   conformance     2,100,000 transitions of 1 model",
        "ok   mutants         1 killed in the implementation");
  }

  @Test
  void a_part_in_which_the_implementation_took_no_step_claims_nothing_about_it() {
    Verdict verdict = new Verdict(true, "quick", 1, Verdicts.verified().models(), List.of(), List.of(), List.of(),
        List.of(), List.of(), List.of(), Map.of(), Map.of(), Map.of(), List.of(), List.of(), List.of(), false,
        List.of(), 2).withScope(new Verdict.ScopeRow(List.of("Small", "Large"), List.of()));
    assertThat(brief(verdict)).contains("TLC found no violation").doesNotContain("production", "implementation");
  }

  @Test
  void the_brief_summary_shows_assumptions_in_full_unless_they_are_pinned() {
    assertThat(brief(Verdicts.verified())).contains("2 pinned assumptions").doesNotContain("ASSUME");
    assertThat(brief(Verdicts.verified().withEvidence(List.of(), Verdict.ClaimResults.NONE)))
        .contains("for any size only under ASSUME Votes > 0").doesNotContain("pinned");
  }

  @Test
  void numbers_are_formatted_the_same_in_every_locale() {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.GERMANY);
      assertThat(print(Verdicts.verified())).contains("1,000,000", "61.0s");
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void the_markdown_summary_of_a_failed_run_starts_with_its_problems() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new Summary(Verdicts.failed(), new PrintStream(bytes, true, StandardCharsets.UTF_8)).printMarkdown();
    assertThat(bytes.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n"))
        .isEqualTo(Files.readString(GOLDEN.resolve("failed.md")));
  }

  @Test
  void a_property_that_only_a_simulation_violates_is_marked_as_failed() {
    Verdict verdict = new Verdict(false, "quick", 1, Verdicts.verified().models(), List.of(), List.of(), List.of(),
        List.of(), List.of(), List.of(), Map.of(), Map.of(), Map.of(), List.of(), List.of(),
        List.of("members: Sound is violated by whole members.\nIt does not say that Safe is violated."), false,
        List.of(), 2);
    assertThat(print(verdict)).containsSubsequence("FAIL Sound", "violated by the implementation", "ok   Safe")
        .doesNotContain("ok   Sound");
  }

  @Test
  void the_command_of_a_port_stays_text_in_the_markdown_summary() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Verdict verdict = Verdicts.verified()
        .withScope(new Verdict.ScopeRow(List.of(), List.of("<i>"), "./port <b> [a](b) *c* `d` $e$\n# f"));
    new Summary(verdict, new PrintStream(bytes, true, StandardCharsets.UTF_8)).printMarkdown();
    assertThat(bytes.toString(StandardCharsets.UTF_8))
        .startsWith("### VERIFIED (port ./port &lt;b&gt; \\[a\\](b) \\*c\\* \\`d\\` \\$e\\$ # f, quick)")
        .contains("Left out: &lt;i&gt;.");
  }

  @Test
  void a_property_of_a_model_that_tlc_did_not_finish_is_explained_in_words() {
    Verdict verdict = new Verdict(false, "quick", 1,
        List.of(new Verdict.ModelRow("Small", "", false, false, "Safe", List.of("Safe", "Sound"), 9, 9, 2, 1)),
        List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), Map.of(), Map.of(), Map.of(), List.of(),
        List.of(), List.of("model Small: Safe is violated after 2 steps"), false, List.of(), 2);
    assertThat(print(verdict)).containsSubsequence("FAIL Safe", "--   Sound", "not established").doesNotContain("?");
  }

  @Test
  void only_the_details_say_how_often_each_request_was_performed() {
    Verdict verdict = Verdicts.verified().withSimulations(
        List.of(new Verdict.SimulationRow("members", true, 1, 1, 1, "", Map.of("Resign", 12L, "Greet", 0L))));
    assertThat(print(verdict)).containsSubsequence("performed Greet 0 times", "performed Resign 12 times");
    assertThat(brief(verdict)).doesNotContain("Resign");
  }
}
