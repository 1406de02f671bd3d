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

/**
 * Checks that a passing result lists the untested guards. A guard counts as tested once it is the only false guard of a
 * refused step.
 */
class UntriedGuardsTest {
  @TempDir
  Path directory;

  static class Counter {
    int count;

    @SpecAction
    boolean up() {
      return count < 2 && ++count > 0;
    }

    @SpecAction
    boolean down() {
      return count > 0 && --count >= 0;
    }

    @SpecAction(environment = true)
    void reset() {
      count = 0;
    }
  }

  static final class Shown extends Counter {
    @SpecVariable
    int n() {
      return count;
    }
  }

  @Unobserved("n")
  static final class Hidden extends Counter {}

  private List<String> untried(Supplier<Counter> counter) throws IOException {
    return Conformance.of(Files.writeString(directory.resolve("Count.tla"), """
        ---- MODULE Count ----
        EXTENDS Naturals
        VARIABLE n
        HasRoom == n < 2 /\\ n < 9
        Up == HasRoom /\\ n' = n + 1
        Down == n # 0 /\\ n' = n - 1
        Reset == n = 2 /\\ n' = 0
        Init == n = 0
        Next == Up \\/ Reset \\/ (n > 0 /\\ Down)
        ====
        """), Files.writeString(directory.resolve("Count.cfg"), "INIT Init NEXT Next"), AnnotatedSystem.of(counter))
        .check().untriedGuards();
  }

  @Test
  void redundant_guards_and_guards_of_environment_actions_are_reported_as_untested() throws IOException {
    List<String> expected = List.of("Down: n # 0 (Count.tla, line 6)", "Down: n > 0 (Count.tla, line 9)",
        "Reset: n = 2 (Count.tla, line 7)", "Up: n < 9 (Count.tla, line 4)");
    assertThat(untried(Shown::new)).isEqualTo(expected);
    assertThat(untried(Hidden::new)).isEqualTo(expected);
  }
}
