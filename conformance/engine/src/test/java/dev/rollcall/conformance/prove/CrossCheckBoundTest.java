package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrossCheckBoundTest {
  /**
   * When TLC is stopped, it evaluates the last state again to build its error report. That evaluation fails if an
   * action quantifies over a state variable.
   */
  @Test
  void the_cross_check_stops_cleanly_at_its_limit_if_an_action_quantifies_over_a_state_variable(@TempDir Path temp)
      throws IOException {
    Path module = Files.writeString(temp.resolve("Grow.tla"), """
        ---- MODULE Grow ----
        EXTENDS Naturals
        VARIABLE s
        Init == s = {0}
        Add(n) == s' = s \\cup {n + 1}
        Next == \\E n \\in s : Add(n)
        ====
        """);
    TlcRun run = TlcRun.of(module, Files.writeString(temp.resolve("Grow.cfg"), "INIT Init NEXT Next"));
    assertThat(CrossChecker.run(run, 20).result()).isEqualTo(CrossCheck.Result.BOUNDED);
  }
}
