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
