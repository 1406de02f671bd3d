package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.tlc.Outcome.Kind;
import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.tlc.Outcome.Violated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests configurations in which TLC could miss a violation. Each must be rejected or checked. */
class SoundnessTest {
  @TempDir
  private Path temp;

  private TlcRun with(TlcRun run, String... lines) throws IOException {
    String config = Files.readString(run.configFile()) + String.join("\n", lines) + "\n";
    return run.withConfigFile(Files.writeString(temp.resolve("Changed.cfg"), config));
  }

  @Test
  @Tag("slow")
  void deadlocks_are_found_if_the_configuration_enables_the_check() throws IOException {
    TlcRun run = with(Specs.counter("Deadlock"), "CHECK_DEADLOCK TRUE");
    Violated found = Specs.violated(Tlc.check(run));
    assertThat(found.kind()).isEqualTo(Kind.DEADLOCK);
    assertThat(ModelCheck.describe(found)).isEqualTo("no step is possible after 2 steps");
    assertThat(Specs.violated(TlcCluster.check(run)).kind()).isEqualTo(Kind.DEADLOCK);
    assertThat(Tlc.walk(run, new WalkOptions(1, 1, 9)).outcome())
        .isInstanceOfSatisfying(Violated.class, violated -> assertThat(violated.kind()).isEqualTo(Kind.DEADLOCK));
    assertThat(Tlc.check(run.withoutProperties()).passed()).isTrue();
  }

  @Test
  void the_configuration_can_disable_the_deadlock_check_even_if_the_run_options_enable_it() throws IOException {
    TlcRun run = with(Specs.counter("Deadlock"), "CHECK_DEADLOCK FALSE");
    assertThat(Tlc.check(run.withDeadlockCheck(true)).passed()).isTrue();
  }

  @Test
  void a_liveness_check_with_a_tlc_view_is_rejected_with_the_line_number_of_the_view() throws IOException {
    SpecError error =
        Specs.error(Tlc.check(with(Specs.lock("TemporalPasses"), "\\* VIEW", "(* of", "the *) VIEW TypeOK")));
    long line = Files.readAllLines(temp.resolve("Changed.cfg")).size();
    assertThat(error.message()).contains("VIEW", "use a configuration without it");
    assertThat(error.file()).contains("Changed.cfg");
    assertThat(error.line()).isEqualTo((int) line);
  }

  @Test
  void an_escaped_quote_in_the_configuration_does_not_hide_the_deadlock_check() throws IOException {
    TlcRun run = with(Specs.counter("Deadlock"), "CONSTANT SmallLog = \"\\\"\"", "CHECK_DEADLOCK TRUE \\* \"");
    CheckResult result = Tlc.check(run);
    if (!Specs.isRefusedByOtherTlc(result, "escape sequences are not supported")) {
      assertThat(Specs.violated(result).kind()).isEqualTo(Kind.DEADLOCK);
    }
  }
}
