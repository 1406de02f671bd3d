package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Unpatched TLC keeps only the low byte of a character, in fingerprints and on disk. */
class NonAsciiStringsTest {
  @TempDir
  private Path directory;

  private CheckResult check(String init, String next, String invariant) throws IOException {
    Path module = Files.writeString(directory.resolve("Text.tla"), String.join("\n", "---- MODULE Text ----",
        "EXTENDS Naturals, Sequences, TLC", "VARIABLE x", "Init == " + init, "Next == " + next,
        "Inv == " + invariant, "===="));
    Path config = Files.writeString(directory.resolve("Text.cfg"), "INIT Init NEXT Next INVARIANT Inv");
    return Tlc.check(TlcRun.of(module, config).withWorkers(1));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      "Zoë" | "Zoǫ"
      "å" | "日"
      "ë" :> 1 | "ǫ" :> 1
      """)
  void states_that_differ_only_in_a_high_byte_are_distinct(String first, String second) throws IOException {
    CheckResult result = check("x = (" + first + ")", "x' = (" + second + ")", "x = (" + first + ")");
    assertThat(Specs.violated(result).counterexample().steps()).hasSize(2);
  }

  /** The queue holds 16,384 states in memory. Concatenation reads the text, whereas equality compares only an ID. */
  @ParameterizedTest
  @ValueSource(strings = {"Zoë", "日ǫ!", "ÿ00eb"})
  @Tag("slow")
  void a_string_survives_the_disk_queue(String text) throws IOException {
    CheckResult result = check("x \\in (1..20000) \\X {\"" + text + "\"}",
        "Assert(x[2] \\o \"!\" = \"" + text + "!\", x) /\\ UNCHANGED x", "TRUE");
    assertThat(result.passed()).as("%s", result.outcome()).isTrue();
    assertThat(result.stats().distinct()).isEqualTo(20_000);
  }

  @Test
  @Tag("slow")
  void a_violation_behind_a_state_on_disk_is_found() throws IOException {
    CheckResult result = check("x \\in (1..20000) \\X {\"Zoë\"}",
        "x' = IF x[1] = 10000 THEN <<0, x[2] \\o \"!\">> ELSE x", "x[2] # \"Zoë!\"");
    assertThat(Specs.violated(result).property()).isEqualTo("Inv");
  }
}
