package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Proofs;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.prove.CrossCheck.Result;
import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.Proof.Status;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Most tests use a fake proof result that marks every property as proved, to simulate an unsound translation. */
class CrossCheckTest {
  private static final Manifest.Proof ENTRY = new Manifest.Proof("Count", "Count", "Count.cfg", ModelSet.QUICK);
  private static final Proof FORGED = new Proof(List.of(),
      List.of(new Property("TypeOK", Status.PROVED, ""), new Property("Safe", Status.PROVED, "")), List.of(), 1, 0);
  private static final String COUNTER = "Init == x = 0\nNext == x' = x + 1\n";
  private static final String SAFE = "INVARIANT Safe";

  @TempDir
  private Path temp;

  private TlcRun run(String definitions, String config) throws IOException {
    Files.writeString(temp.resolve("Count.tla"),
        "---- MODULE Count ----\nEXTENDS Integers, FiniteSets, TLC\nVARIABLE x\n"
            + definitions + "\nTypeOK == x \\in Nat\nSpec == Init /\\ [][Next]_x\n====\n");
    Files.writeString(temp.resolve("Count.cfg"), "SPECIFICATION Spec\nINVARIANT TypeOK\n" + config);
    return ENTRY.runIn(temp);
  }

  @Test
  void a_constraint_that_leaves_no_fair_behaviour_is_bad_input() throws IOException {
    TlcRun run = run(COUNTER + "Fair == Init /\\ [][Next]_x /\\ WF_x(Next)\nSafe == <>(x < 0)\nLow == x < 3", "");
    Files.writeString(run.configFile(), "SPECIFICATION Fair INVARIANT TypeOK PROPERTY Safe CONSTRAINT Low");
    assertThatThrownBy(() -> CrossCheck.of(FORGED, run, 100)).isInstanceOf(SpecErrorException.class)
        .hasMessageContaining("no fair behaviour");
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
      x = 0     ; x' = x + 1                           ; x < 3       ; INVARIANT ; Safe is violated after 3 steps
      x = 0     ; x' = x + 1                           ; [][x' < 3]_x; PROPERTY  ; Safe is violated after 3 steps
      x = 0     ; x' = 1 - x                           ; <>(x = 2)   ; PROPERTY  ; Safe is violated
      x = 0     ; Assert(x < 2, "high") /\\ x' = x + 1 ; TRUE        ; INVARIANT ; high
      x = 0     ; x' = <<1>>[x + 1]                    ; TRUE        ; INVARIANT ; out of domain
      x = 0     ; \\E n \\in Nat : x' = n              ; TRUE        ; INVARIANT ; make it a CONSTANT
      x \\in {} ; x' = x                               ; TRUE        ; INVARIANT ; TLC finds no initial state
      x = 0     ; x' = x                               ; TRUE ASSUME 1 > 2 ; INVARIANT ; is false for the constants
      """)
  void a_violation_or_error_in_tlc_invalidates_the_whole_proof(
      String init, String next, String safe, String section, String problem) throws IOException {
    TlcRun run = run("Init == " + init + "\nNext == " + next + "\nSafe == " + safe, section + " Safe");
    Proof proof = CrossCheck.of(FORGED, run, 100);
    assertThat(proof.holds()).isFalse();
    assertThat(proof.text()).startsWith("0 of 2 properties proved").contains("TLC cross-check: failed after ");
    assertThat(proof.crossCheck().problem(ENTRY).orElseThrow()).startsWith("Count is not proved: ").contains(problem);
  }

  @Test
  void the_tlc_cross_check_of_an_infinite_model_stops_exactly_at_the_transition_limit() throws IOException {
    TlcRun run = run(COUNTER + "Safe == x < 100", SAFE);
    Proof proof = CrossCheck.of(FORGED, run, 100);
    assertThat(proof.holds()).isTrue();
    assertThat(proof.text()).contains("\nTLC cross-check: no violation in the first 100 states and 99 transitions; "
        + "further states and temporal properties are not checked");
    assertThat(CrossCheck.of(FORGED, run, 101).properties()).contains(new Property("Safe", Status.OPEN, ""));
  }

  @Test
  @Tag("slow")
  void initial_states_count_towards_the_transition_limit_of_the_tlc_cross_check() throws IOException {
    CrossCheck check = CrossChecker.run(run("Init == x \\in 0..999999\nNext == x' = x\nSafe == x < 200", SAFE), 100);
    assertThat(check.result()).isEqualTo(Result.BOUNDED);
    assertThat(check.states()).isEqualTo(100);
  }

  @Test
  void an_error_in_the_last_step_before_the_transition_limit_fails_the_tlc_cross_check() throws IOException {
    assertThat(CrossChecker.run(run(COUNTER + "Safe == Assert(x < 99, \"high\")", SAFE), 100).failed()).isTrue();
  }

  @Test
  @Tag("slow")
  void a_cross_check_reports_a_timeout_that_occurs_after_it_has_checked_some_states() throws IOException {
    TlcRun run = run(COUNTER + "Safe == x >= 0", SAFE);
    Duration limit = Duration.ofSeconds(1);
    CrossCheck check = CrossChecker.run(run.withTimeLimit(limit), Long.MAX_VALUE);
    // On a loaded machine, TLC may need longer to start.
    for (int retry = 1; retry <= 6 && check.states() == 0; retry++) {
      check = CrossChecker.run(run.withTimeLimit(limit.multipliedBy(1L << retry)), Long.MAX_VALUE);
    }
    assertThat(check.result()).isEqualTo(Result.TIMED_OUT);
    assertThat(check.text()).contains("before the time limit; further states and temporal properties are not checked");
  }

  @Test
  @Tag("slow")
  void a_cross_check_that_times_out_before_the_first_state_fails() throws IOException {
    TlcRun run = run("Init == x \\in 0..999999 /\\ x < 0\nNext == x' = x\nSafe == TRUE", SAFE);
    assertThat(CrossChecker.run(run.withTimeLimit(Duration.ZERO), 100).problem(ENTRY).orElseThrow())
        .contains("no initial state");
  }

  @Test
  void a_cross_check_that_explores_all_states_is_reported_as_complete() throws IOException {
    TlcRun run = run("Init == x = 0\nNext == x < 3 /\\ x' = x + 1\nSafe == x <= 3", SAFE);
    Proof proof = Proofs.prove(run, 1, (done, all) -> {});
    assertThat(proof.holds()).isTrue();
    assertThat(proof.text()).contains("\nTLC cross-check: no violation in all 4 states and 3 transitions\n");
  }

  @Test
  void the_proof_fails_with_a_trace_if_tlc_refutes_a_property_that_the_prover_left_to_it() throws IOException {
    run(COUNTER + "RECURSIVE Sum(_)\nSum(i) == IF i = 0 THEN 0 ELSE i + Sum(i - 1)\nSafe == Sum(x) <= 2", SAFE);
    assertThatThrownBy(() -> Proofs.prove(temp.resolve("Count.tla"), temp.resolve("Count.cfg")))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("Count is not proved: TLC finds that Safe is violated after 2 steps\n")
        .hasMessageContaining("x: 1 -> 2");
  }
}
