package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.Violated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Regression tests for the bugs of the bundled TLC that the engine works around. */
class CorrectionsTest {
  @TempDir
  private Path directory;

  private CheckResult faults(String config, int workers) throws IOException {
    Path file = Files.writeString(directory.resolve("Faults.cfg"), config + "\n");
    return Tlc.check(Specs.run("Faults", "InitNext").withConfigFile(file).withWorkers(workers));
  }

  @RepeatedTest(10)
  @Tag("slow")
  void a_liveness_violation_is_always_found_with_several_workers() {
    Violated violated = Specs.violated(Tlc.check(Specs.run("Blink", "Blink").withWorkers(2)));
    assertThat(violated.property()).isEqualTo("GoesOnOnce");
  }

  @ParameterizedTest
  @ValueSource(strings = {"KeysAreLost", "UpdateIsLost", "FilterCanStep"})
  void violations_hidden_by_evaluation_bugs_of_older_tlc_versions_are_found(
      String invariant, @TempDir Path temp) throws IOException {
    Path config = Files.writeString(temp.resolve("Shared.cfg"), "INIT Init\nNEXT Next\nINVARIANT " + invariant + "\n");
    Violated violated = Specs.violated(Tlc.check(Specs.run("Shared", "InitNext").withConfigFile(config)));
    assertThat(violated.property()).isEqualTo(invariant);
  }

  @Test
  void function_sets_with_an_empty_domain_are_equal() throws IOException {
    assertThat(Specs.violated(faults("SPECIFICATION Spec INVARIANT EmptyPartsCount", 1)).property())
        .isEqualTo("EmptyPartsCount");
  }

  @ParameterizedTest
  @ValueSource(strings = {"INVARIANT SetsAreJudgedRightly", "PROPERTY NeverNegative", "PROPERTY FalseLeadsAnywhere",
      "PROPERTY ProductReachesSix"})
  void patched_tlc_accepts_the_true_properties_that_unpatched_tlc_wrongly_reports_as_violated(String property)
      throws IOException {
    assertThat(faults("SPECIFICATION FairSpec " + property, 1).outcome()).isEqualTo(new Outcome.Passed());
  }

  @Test
  void a_false_temporal_formula_is_still_violated_under_double_negation() throws IOException {
    assertThat(Specs.violated(faults("SPECIFICATION FairSpec PROPERTY AlwaysSmall", 1)).property())
        .isEqualTo("AlwaysSmall");
  }

  @ParameterizedTest
  @ValueSource(strings = {"INIT Pairs NEXT PutUnsorted INVARIANT SetIsIntact",
      "SPECIFICATION Marking PROPERTY BoundSetIsIntact"})
  @Tag("slow")
  void an_unsorted_set_loses_no_elements_when_several_tlc_workers_share_it(String config) throws IOException {
    CheckResult result = faults(config, 4);
    assertThat(result.outcome().getClass()).isEqualTo(Outcome.Passed.class);
    assertThat(result.stats().distinct()).isEqualTo(16);
  }

  @ParameterizedTest
  @ValueSource(strings = {"BrokenInside", "BrokenBeside"})
  void a_counterexample_ends_in_the_violating_state_even_if_another_step_fails_to_evaluate(String next)
      throws IOException {
    Violated violated = Specs.violated(faults("INIT Init NEXT " + next + " INVARIANT Small", 1));
    assertThat(violated.counterexample().steps()).extracting(state -> state.action() + " " + state.vars().get("x"))
        .endsWith("Count 1", "Count 2");
  }

  @Test
  void an_evaluation_error_in_an_invariant_is_located_correctly_even_if_an_action_also_has_an_error()
      throws IOException {
    Outcome.SpecError error = Specs.error(faults("INIT Init NEXT BrokenBeside INVARIANT Undefined", 1));
    assertThat(error.message()).contains("Tail");
    assertThat(Files.readAllLines(Specs.DIRECTORY.resolve("Faults.tla")).get(error.line() - 1))
        .startsWith("Undefined ==");
  }

  @Test
  void an_oversized_temporal_formula_is_rejected_instead_of_ignored() throws IOException {
    assertThat(Specs.error(faults("SPECIFICATION Spec PROPERTY FairlyReachesSeven", 1)).message())
        .contains("disjunctive normal form");
  }

  @Test
  void a_liveness_property_that_is_undefined_in_an_initial_state_is_an_error() throws IOException {
    assertThat(Specs.error(faults("SPECIFICATION Spec PROPERTY UndefinedAtOnce", 1)).message()).contains("Head");
  }

  private CheckResult drawing(String constants) throws IOException {
    Files.writeString(directory.resolve("Draw.tla"), """
        ---- MODULE Draw ----
        EXTENDS Naturals, TLC
        CONSTANT C
        VARIABLE x
        R == INSTANCE Randomization
        One == 1
        RandomLooking == 2
        Element == RandomElement(1..1000000)
        Sample(n) == R!RandomSubset(n, 1..1000000)
        Subset == LET some == Sample(2) IN some
        Init == x = <<C, One>>
        Next == UNCHANGED x
        Differs == x # <<C, One>>
        ====
        """);
    return Tlc.check(TlcRun.of(directory, "Draw", Files.writeString(directory.resolve("Draw.cfg"),
        "INIT Init NEXT Next INVARIANT Differs CONSTANTS " + constants)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"C <- Element", "C <- Subset", "C = 1 One <- Element", "C = 1 One <- [Draw] Element"})
  void overriding_a_constant_with_a_definition_that_draws_a_random_value_is_rejected(String constants)
      throws IOException {
    assertThat(Specs.error(drawing(constants)).message()).contains("is random", "in the module instead");
  }

  @Test
  void a_spec_may_have_definitions_with_random_values_if_no_constant_is_overridden_with_them() throws IOException {
    assertThat(Specs.violated(drawing("C <- RandomLooking")).property()).isEqualTo("Differs");
  }
}
