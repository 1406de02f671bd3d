package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpecErrorTest {
  private static SpecError error(TlcRun run) {
    return Specs.error(Tlc.check(run));
  }

  @Test
  void a_parse_error_is_reported_with_its_location() {
    SpecError error = error(Specs.run("Unparsable", "InitNext"));
    assertThat(error.file()).contains("Unparsable.tla");
    assertThat(error.line()).isEqualTo(5);
    assertThat(error.column()).isEqualTo(16);
  }

  @Test
  void an_undefined_name_is_reported_with_its_location() {
    SpecError error = error(Specs.run("Undefined", "InitNext"));
    assertThat(error.message()).contains("Unknown operator: `y'");
    assertThat(error.file()).contains("Undefined.tla");
    assertThat(error.line()).isEqualTo(5);
  }

  @Test
  void a_missing_module_is_reported_with_the_module_that_needs_it() {
    SpecError error = error(Specs.run("LacksModule", "InitNext"));
    assertThat(error.message()).contains("NoSuchModule");
    assertThat(error.file()).contains("LacksModule.tla");
  }

  @Test
  void a_missing_root_module_or_configuration_is_reported_by_name() {
    assertThat(error(Specs.run("Nowhere", "InitNext")).message()).contains("Nowhere.tla");
    assertThat(error(Specs.lock("Nowhere")).message()).contains("LockNowhere.cfg");
  }

  @Test
  void a_configuration_error_names_the_configuration_file() {
    SpecError missing = error(Specs.lock("MissingConstant"));
    assertThat(missing.message()).contains("MaxUses");
    assertThat(missing.file()).contains("LockMissingConstant.cfg");
    assertThat(error(Specs.lock("UnknownInvariant")).message()).contains("NoSuchThing");
    SpecError broken = error(Specs.lock("BrokenConfig"));
    assertThat(broken.file()).contains("LockBrokenConfig.cfg");
    assertThat(broken.line()).isEqualTo(2);
  }

  @Test
  void a_constant_of_the_wrong_type_is_an_error() {
    assertThat(error(Specs.lock("WrongConstant")).message()).contains("integer 7");
  }

  @Test
  void an_evaluation_error_is_reported_with_its_location_and_trace() {
    SpecError error = error(Specs.counter("EvaluationError"));
    assertThat(error.message()).containsAnyOf("out of domain", "out of bounds");
    assertThat(error.file()).contains("Counter.tla");
    assertThat(error.line()).isEqualTo(15);
    assertThat(error.trace()).hasSize(3);
    assertThat(error.trace().get(2).vars()).containsEntry("n", Value.of(2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"N = 1..3", "N = -1", "N = <<1, 2>>", "N = [a |-> 1]", "N = {1, -1}", "N = SUBSET {1}",
      "N <- {1, 2}", "N <- 3", "N = 1 INVARIANT x < 2", "N = 1 INVARIANT Below(2)", "N = 1 PROPERTY []Init",
      "N = {a, b} SYMMETRY Permutations(N)"})
  void an_expression_in_a_configuration_is_to_be_defined_in_the_module(String text, @TempDir Path temp)
      throws IOException {
    Path module = Files.writeString(temp.resolve("M.tla"), """
        ---- MODULE M ----
        EXTENDS Naturals, TLC
        CONSTANT N
        VARIABLE x
        Init == x = 0
        Next == x' = x
        Below(n) == x < n
        ====
        """);
    Path config = Files.writeString(temp.resolve("M.cfg"), "INIT Init NEXT Next CONSTANT " + text);
    assertThat(error(TlcRun.of(module, config)).message()).contains("If you wrote an expression, define it");
  }

  @Test
  void a_step_that_forgets_a_variable_is_shown_with_its_action(@TempDir Path temp) throws IOException {
    Path module = Files.writeString(temp.resolve("Room.tla"), """
        ---- MODULE Room ----
        VARIABLES door, lamp
        Init == door = 0 /\\ lamp = FALSE
        Leave(to) == door' = to
        Next == \\E to \\in {1, 2} : Leave(to)
        ====
        """);
    SpecError error = error(TlcRun.of(module, Files.writeString(temp.resolve("Room.cfg"), "INIT Init NEXT Next")));
    assertThat(error.trace()).extracting(TraceState::step).containsExactly("Init", "Leave(to = 1)");
  }

  @Test
  void temporal_properties_under_symmetry_are_rejected() {
    assertThat(error(Specs.lock("TemporalSymmetric")).message()).contains("SYMMETRY");
  }
}
