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
  void aVerifiedRunReadsLikeThis() throws IOException {
    assertThat(print(Verdicts.verified())).isEqualTo(Files.readString(GOLDEN.resolve("verified.txt")));
  }

  @Test
  void aFailedRunReadsLikeThis() throws IOException {
    assertThat(print(Verdicts.failed())).isEqualTo(Files.readString(GOLDEN.resolve("failed.txt")));
  }

  @Test
  void theVerdictLineSaysIfTheProofsDidNotRun() {
    Verdict verdict = new Verdict(true, "quick", 1, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
        List.of(Verdict.NotRun.ofProof("Cluster", "no Z3")), Map.of(), Map.of(), Map.of(), List.of(), List.of(),
        List.of(), false, List.of(), 2);
    assertThat(print(verdict)).endsWith("\nVERIFIED (quick) in 2.0 s: within these bounds, every checked step of "
        + "production is a step of the spec. The proofs did not run: no Z3.\n");
  }

  private static String brief(Verdict verdict) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new Summary(verdict, new PrintStream(bytes, true, StandardCharsets.UTF_8)).printBrief(List.of("Safe", "Absent"));
    return bytes.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
  }

  @Test
  void when_a_run_has_passed_then_the_brief_form_has_its_evidence_and_all_that_limits_it() throws IOException {
    assertThat(brief(Verdicts.verified())).isEqualTo(Files.readString(GOLDEN.resolve("brief.txt")));
  }

  @Test
  void when_a_run_has_failed_then_the_brief_form_has_every_problem_and_nothing_that_passed() {
    assertThat(brief(Verdicts.failed())).startsWith("\nNOT VERIFIED (quick)").doesNotContain("ok ")
        .contains("Cluster is not proved", "Safe is violated", "suite 'walks' diverges", "OtherStore not run");
  }

  @Test
  void when_proofs_did_not_run_then_the_brief_form_claims_no_proof() {
    Verdict verdict = new Verdict(true, "quick", 1, Verdicts.verified().models(), List.of(), List.of(), List.of(),
        List.of(), List.of(), List.of(Verdict.NotRun.ofProof("A", "no Z3"), Verdict.NotRun.ofProof("B", "no Z3")),
        Map.of(), Map.of(), Map.of(), List.of(), List.of(), List.of(), false, List.of(), 2);
    assertThat(brief(verdict)).containsPattern("Safe +not proved; holds").containsPattern("-- +proofs +not checked")
        .contains("proof of A, proof of B not run: no Z3");
  }

  @Test
  void numbersReadTheSameInEveryLocale() {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.GERMANY);
      assertThat(print(Verdicts.verified())).contains("1,000,000", "61.0s");
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void inMarkdownAFailedRunBeginsWithWhatIsWrong() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new Summary(Verdicts.failed(), new PrintStream(bytes, true, StandardCharsets.UTF_8)).printMarkdown();
    assertThat(bytes.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n"))
        .isEqualTo(Files.readString(GOLDEN.resolve("failed.md")));
  }
}
