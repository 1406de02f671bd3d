package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.Violated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the bundled TLC by itself would miss, or get wrong. */
class CorrectionsTest {
  @TempDir
  private Path directory;

  private CheckResult faults(String config, int workers) throws IOException {
    Path file = Files.writeString(directory.resolve("Faults.cfg"), config + "\n");
    return Tlc.check(Specs.run("Faults", "InitNext").withConfigFile(file).withWorkers(workers));
  }

  @RepeatedTest(10)
  void when_several_workers_check_a_temporal_property_then_its_violation_is_found_each_time() {
    Violated violated = Specs.violated(Tlc.check(Specs.run("Blink", "Blink").withWorkers(2)));
    assertThat(violated.property()).isEqualTo("GoesOnOnce");
  }

  @ParameterizedTest
  @ValueSource(strings = {"KeysAreLost", "UpdateIsLost", "FilterCanStep"})
  void when_older_versions_of_tlc_evaluate_an_expression_wrongly_then_its_violation_is_found_all_the_same(
      String invariant, @TempDir Path temp) throws IOException {
    Path config = Files.writeString(temp.resolve("Shared.cfg"), "INIT Init\nNEXT Next\nINVARIANT " + invariant + "\n");
    Violated violated = Specs.violated(Tlc.check(Specs.run("Shared", "InitNext").withConfigFile(config)));
    assertThat(violated.property()).isEqualTo(invariant);
  }

  @Test
  void when_two_sets_of_functions_have_an_empty_domain_then_they_are_equal() throws IOException {
    assertThat(Specs.violated(faults("SPECIFICATION Spec INVARIANT EmptyPartsCount", 1)).property())
        .isEqualTo("EmptyPartsCount");
  }

  @ParameterizedTest
  @ValueSource(strings = {"INVARIANT SetsAreJudgedRightly", "PROPERTY NeverNegative", "PROPERTY FalseLeadsAnywhere",
      "PROPERTY ProductReachesSix"})
  void when_tlc_would_reject_a_true_property_then_it_passes(String property) throws IOException {
    assertThat(faults("SPECIFICATION FairSpec " + property, 1).outcome()).isEqualTo(new Outcome.Passed());
  }

  @Test
  void when_a_doubly_negated_temporal_formula_is_false_then_it_is_still_violated() throws IOException {
    assertThat(Specs.violated(faults("SPECIFICATION FairSpec PROPERTY AlwaysSmall", 1)).property())
        .isEqualTo("AlwaysSmall");
  }

  @ParameterizedTest
  @ValueSource(strings = {"INIT Pairs NEXT PutUnsorted INVARIANT SetIsIntact",
      "SPECIFICATION Marking PROPERTY BoundSetIsIntact"})
  void when_workers_share_an_unsorted_set_then_it_keeps_its_elements(String config) throws IOException {
    CheckResult result = faults(config, 4);
    assertThat(result.outcome().getClass()).isEqualTo(Outcome.Passed.class);
    assertThat(result.stats().distinct()).isEqualTo(16);
  }

  @ParameterizedTest
  @ValueSource(strings = {"BrokenInside", "BrokenBeside"})
  void when_another_step_cannot_be_evaluated_then_the_counterexample_still_ends_in_the_violation(String next)
      throws IOException {
    Violated violated = Specs.violated(faults("INIT Init NEXT " + next + " INVARIANT Small", 1));
    assertThat(violated.counterexample().steps()).extracting(state -> state.action() + " " + state.vars().get("x"))
        .endsWith("Count 1", "Count 2");
  }

  @Test
  void when_an_invariant_and_another_step_cannot_be_evaluated_then_the_error_is_located_in_the_invariant()
      throws IOException {
    Outcome.SpecError error = Specs.error(faults("INIT Init NEXT BrokenBeside INVARIANT Undefined", 1));
    assertThat(error.message()).contains("Tail");
    assertThat(Files.readAllLines(Specs.DIRECTORY.resolve("Faults.tla")).get(error.line() - 1))
        .startsWith("Undefined ==");
  }

  @Test
  void when_a_temporal_formula_is_too_large_then_it_is_refused_and_not_dropped() throws IOException {
    assertThat(Specs.error(faults("SPECIFICATION Spec PROPERTY FairlyReachesSeven", 1)).message())
        .contains("disjunctive normal form");
  }

  @Test
  void when_an_eventuality_cannot_be_evaluated_in_an_initial_state_then_the_run_does_not_pass() throws IOException {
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
  void when_a_constant_is_overridden_by_a_random_value_then_the_model_is_rejected(String constants) throws IOException {
    assertThat(Specs.error(drawing(constants)).message()).contains("is random", "in the module instead");
  }

  @Test
  void when_no_override_uses_the_random_definitions_then_the_model_is_checked() throws IOException {
    assertThat(Specs.violated(drawing("C <- RandomLooking")).property()).isEqualTo("Differs");
  }
}
