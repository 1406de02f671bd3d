package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.adopt.Unobserved;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a condition that only selects a branch is not listed as an untested guard, and that a guard still is. */
class BranchConditionsTest {
  @TempDir
  Path directory;

  /** Counts 0, 1, 2, 0 and so on, and never refuses. */
  static class Dial {
    int position;

    @SpecAction
    void turn() {
      position = (position + 1) % 3;
    }
  }

  static final class Shown extends Dial {
    @SpecVariable
    int n() {
      return position;
    }
  }

  @Unobserved("n")
  static final class Hidden extends Dial {}

  /** Returns the guards without their action and location. In the formula, Up and Wrap stand for the two effects. */
  private List<String> untried(String turn, Supplier<Dial> dial) throws IOException {
    String spec = """
        ---- MODULE Dial ----
        EXTENDS Naturals
        VARIABLE n
        Below(limit) == n < limit
        Inner == n # 2 /\\ n # 0
        Init == n = 0
        Turn == %s
        Next == Turn
        ====
        """.formatted(turn.replace("Up", "n' = n + 1").replace("Wrap", "n' = 0"));
    return Conformance.of(Files.writeString(directory.resolve("Dial.tla"), spec),
        Files.writeString(directory.resolve("Dial.cfg"), "INIT Init NEXT Next"), AnnotatedSystem.of(dial))
        .check().untriedGuards().stream().map(guard -> guard.replaceAll("^Turn: | \\(Dial.*", "")).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "(n # 2 /\\ Up) \\/ (n = 2 /\\ Wrap)",
      "(n < 2 /\\ Up) \\/ (2 <= n /\\ Wrap)",
      "(n \\in {0, 1} /\\ Up) \\/ (n \\notin {0, 1} /\\ Wrap)",
      "(Below(2) /\\ Up) \\/ (~Below(2) /\\ Wrap)",
      "(Below(2) = TRUE /\\ Up) \\/ (n >= 2 /\\ Wrap)",
      "(Inner /\\ Up) \\/ (~Inner /\\ n' = (n + 1) % 3)",
      "n' \\in 0..2 /\\ ((n < 1 /\\ Up) \\/ (n = 1 /\\ Up) \\/ (n > 1 /\\ Wrap))",
      "n' \\in 0..2 /\\ \\E m \\in {n} : (m # 2 /\\ Up) \\/ (m = 2 /\\ Wrap)",
      "(n < 2 /\\ Up) \\/ Wrap"})
  void conditions_that_cover_every_case_are_tested_by_taking_each_branch(String turn) throws IOException {
    assertThat(untried(turn, Shown::new)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      (n < 2 /\\ Up) \\/ (n = 2 /\\ Wrap)                             | n < 2; n = 2
      (Below(2) /\\ Up) \\/ (~Below(1) /\\ Wrap)                      | Below(2); ~Below(1)
      (n # 2 /\\ n < 9 /\\ Up) \\/ (n = 2 /\\ Wrap)                   | n < 9
      (n # 2 /\\ n < 2 /\\ Up) \\/ (n = 2 /\\ n >= 2 /\\ Wrap)        | n # 2; n < 2; n = 2; n >= 2
      (n # 7 /\\ n' = (n + 1) % 3) \\/ (n = 7 /\\ Wrap)               | n # 7
      """)
  void a_condition_that_an_implementation_may_lack_is_still_listed(String turn, String guards) throws IOException {
    assertThat(untried(turn, Shown::new)).containsExactly(guards.split("; "));
  }

  @Test
  void a_branch_is_also_tested_if_the_variable_is_not_observed() throws IOException {
    assertThat(untried("(n # 2 /\\ n < 9 /\\ Up) \\/ (n = 2 /\\ Wrap)", Hidden::new)).containsExactly("n < 9");
  }
}
