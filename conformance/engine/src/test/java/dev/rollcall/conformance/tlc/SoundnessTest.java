package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.tlc.Outcome.Kind;
import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.tlc.Outcome.Violated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A model does not pass where a violation can be missed; where it can, the result says so. */
class SoundnessTest {
  @TempDir
  private Path temp;

  private TlcRun with(TlcRun run, String... lines) throws IOException {
    String config = Files.readString(run.configFile()) + String.join("\n", lines) + "\n";
    return run.withConfigFile(Files.writeString(temp.resolve("Changed.cfg"), config));
  }

  @Test
  void when_the_configuration_asks_for_deadlocks_then_they_are_found() throws IOException {
    TlcRun run = with(Specs.counter("Deadlock"), "CHECK_DEADLOCK TRUE");
    Violated found = Specs.violated(Tlc.check(run));
    assertThat(found.kind()).isEqualTo(Kind.DEADLOCK);
    assertThat(ModelCheck.describe(found)).isEqualTo("no step is possible after 2 steps");
    assertThat(Specs.violated(Cluster.check(run)).kind()).isEqualTo(Kind.DEADLOCK);
    assertThat(Tlc.walk(run, new WalkOptions(1, 1, 9)).outcome())
        .isInstanceOfSatisfying(Violated.class, violated -> assertThat(violated.kind()).isEqualTo(Kind.DEADLOCK));
    assertThat(Tlc.check(run.withoutProperties()).passed()).isTrue();
  }

  @Test
  void when_the_configuration_wants_no_deadlocks_then_the_run_cannot_ask_for_them() throws IOException {
    TlcRun run = with(Specs.counter("Deadlock"), "CHECK_DEADLOCK FALSE");
    assertThat(Tlc.check(run.withDeadlockCheck(true)).passed()).isTrue();
  }

  @Test
  void when_steps_leave_the_constraint_of_a_temporal_property_then_its_pass_comes_with_a_warning() throws IOException {
    TlcRun run = with(Specs.counter("Constrained"), "PROPERTY StaysLow");
    CheckResult result = Tlc.check(run);
    assertThat(result.passed()).as(result.outcome().toString()).isTrue();
    assertThat(result.warnings()).singleElement().asString().contains("temporal properties", "[SmallLog]");
  }

  @Test
  void when_a_constraint_excludes_nothing_or_no_property_is_temporal_then_there_is_no_warning() throws IOException {
    assertThat(Tlc.check(with(Specs.lock("TemporalPasses"), "CONSTRAINT TypeOK"))).returns(true, CheckResult::passed)
        .satisfies(result -> assertThat(result.warnings()).isEmpty());
    assertThat(Tlc.check(Specs.counter("Constrained")).warnings()).isEmpty();
  }

  @Test
  void when_a_temporal_property_is_checked_under_a_view_then_it_is_refused_with_the_line() throws IOException {
    SpecError error =
        Specs.error(Tlc.check(with(Specs.lock("TemporalPasses"), "\\* VIEW", "(* of", "the *) VIEW TypeOK")));
    long line = Files.readAllLines(temp.resolve("Changed.cfg")).size();
    assertThat(error.message()).contains("VIEW", "use a configuration without it");
    assertThat(error.file()).contains("Changed.cfg");
    assertThat(error.line()).isEqualTo((int) line);
  }

  @Test
  void when_a_string_with_a_quote_precedes_the_request_for_deadlocks_then_they_are_found() throws IOException {
    TlcRun run = with(Specs.counter("Deadlock"), "CONSTANT Quote = \"\\\"\"", "CHECK_DEADLOCK TRUE \\* \"");
    assertThat(Specs.violated(Tlc.check(run)).kind()).isEqualTo(Kind.DEADLOCK);
  }
}
