package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.Proofs;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.prove.CrossCheck.Effort;
import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.Proof.Status;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * These tests simulate an unsound translation. A fake proof claims that the invariant Safe holds for all constant
 * values.
 */
@Tag("slow")
class VariationsTest {
  private static final Manifest.Proof ENTRY = new Manifest.Proof("Join", "Join", "Join.cfg", ModelSet.QUICK);
  private static final Proof FORGED =
      new Proof(List.of(), List.of(new Property("Safe", Status.PROVED, "")), List.of(), 1, 0);

  @TempDir
  private Path temp;

  private TlcRun run(String definitions, String config) throws IOException {
    Files.writeString(temp.resolve("Join.tla"), """
        ---- MODULE Join ----
        EXTENDS Integers, FiniteSets, TLC
        CONSTANTS Nodes, C
        VARIABLE up
        Spec == up = {} /\\ [][\\E n \\in Nodes : up' = up \\cup {n}]_up
        """ + definitions + "\n====\n");
    Files.writeString(temp.resolve("Join.cfg"), "SPECIFICATION Spec\nINVARIANT Safe\nCONSTANTS " + config);
    return ENTRY.runIn(temp);
  }

  private Proof check(String definitions, String config) throws IOException {
    return CrossCheck.of(FORGED, run(definitions, config), Effort.STANDARD);
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
      Cardinality(up) < 3                          ; Nodes = {n1, n2} C = C   ; Nodes = {n1, n2, n3}
      Cardinality(up) < 3                          ; Nodes = {"a", "b"} C = C ; Nodes = {a, b, b1}
      Cardinality(up) < 3                          ; Nodes = {1, 2} C = C     ; Nodes = {1, 2, 3}
      Cardinality(Nodes) < 3                       ; Nodes = {n1, n2} C = C   ; Nodes = {n1, n2, n3}
      up = Nodes => up # {C}                       ; Nodes = {n1, n2} C = n2  ; Nodes = {n2}
      Cardinality(up) < 2 * C                      ; Nodes = {n1} C = 1       ; C = 0
      Cardinality(up) <= 2 - C                     ; Nodes = {n1} C = 1       ; C = 2
      Cardinality(up) < C Two == 2                 ; Nodes = {n1} C <- Two    ; C = 1
      Cardinality(up) + C >= 0 ASSUME C \\in Int   ; Nodes = {n1} C = 1       ; C = -1
      C => up = {}                                 ; Nodes = {n1} C = FALSE   ; C = TRUE
      up \\cap C = {} ASSUME C \\subseteq Nodes    ; Nodes = {n1} C = {}      ; C = {n1}
      Cardinality(up) < 3 ASSUME C = Nodes /\\ C # {} ; Nodes = {n1, n2} C = {n1, n2} ; {n1, n2, n3}
      up = Nodes => Cardinality(up) > C["a"] Ones == [n \\in Nodes |-> 1] \
          ; Nodes = {"a", "b"} C <- Ones ; Nodes = {a}
      Cardinality(up) < 3 Few == C[1] \\in Nodes => Cardinality(up) < [n \\in {2} |-> 9][Cardinality(Nodes)] \
          One == <<1>> ; Nodes = {1, 2} C <- One CONSTRAINT Few ; Nodes = {1, 2, 3}
      Cardinality(up) < 3 Alike == IF Cardinality(Nodes) = 2 THEN Permutations(Nodes) ELSE Assert(FALSE, "two") \
          ; Nodes = {n1, n2} C = C SYMMETRY Alike ; Nodes = {n1, n2, n3}
      """)
  void a_proof_fails_if_tlc_finds_a_violation_with_constant_values_close_to_the_configured_ones(String safe,
      String config, String instance)
      throws IOException {
    Proof proof = check("Safe == " + safe, config);

    assertThat(proof.holds()).as(proof.text()).isFalse();
    assertThat(proof.properties()).containsExactly(new Property("Safe", Status.OPEN, ""));
    assertThat(proof.crossCheck().problem(ENTRY).orElseThrow()).startsWith("Join is not proved: with ")
        .contains(instance + ", TLC finds that Safe is violated");
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
      Cardinality(up) < 3 ASSUME Cardinality(Nodes) < 3 ; Nodes = {n1, n2} C = C ; the assumption
      Cardinality(Nodes) < 3 ASSUME Safe                ; Nodes = {n1, n2} C = C ; the assumption
      Cardinality(up) < 3 AXIOM Cardinality(Nodes) < 3  ; Nodes = {n1, n2} C = C ; an AXIOM is false
      up = Nodes => C \\in up                           ; Nodes = {n1} C = n1    ; an element of Nodes
      up = up /\\ C >= 0 Rest == 1 - Cardinality(Nodes) ; Nodes = {n1} C <- Rest ; a natural number
      \\A n \\in up : <<1, 1>>[n] = 1                   ; Nodes = {1, 2} C = C   ; TLC reports an error
      """)
  void the_cross_check_skips_constant_values_that_the_proof_does_not_cover_and_reports_why(String safe, String config,
      String reason)
      throws IOException {
    Proof proof = check("Safe == " + safe, config);

    assertThat(proof.holds()).as(proof.text()).isTrue();
    assertThat(proof.crossCheck().details())
        .anyMatch(line -> line.matches("with Nodes = .*: skipped, .*" + reason + ".*"));
  }

  @Test
  void a_counterexample_found_with_changed_constant_values_reports_those_values_and_its_steps() throws IOException {
    CrossCheck check = check("Safe == Cardinality(up) < 3", "Nodes = {n1, n2} C = C").crossCheck();

    assertThat(check.write(ENTRY, temp).orElseThrow()).contains("violated after 3 steps", "counterexample: ");
    assertThat(check.spec().constants()).hasToString("{C=C, Nodes={n1, n2, n3}}");
  }

  @Test
  void a_property_that_is_left_to_tlc_is_checked_only_with_the_configured_constants() throws IOException {
    assertThat(check("Safe == up \\subseteq Nodes Few == Cardinality(up) < 3", "Nodes = {n1, n2} C = C INVARIANT Few")
        .holds()).isTrue();
  }

  @Test
  void the_proof_output_lists_the_other_constant_values_that_tlc_checked() throws IOException {
    TlcRun run = run("Safe == up \\subseteq Nodes", "Nodes = {n1, n2} C = C");

    assertThat(Proofs.prove(run, 1, (done, all) -> {}).crossCheck().details()).containsExactly(
        "translation check: 9 sampled initial states and steps of TLC satisfy it",
        "with Nodes = {n1}: no violation in all 2 states and 2 transitions",
        "with Nodes = {n1, n2, n3}: no violation in all 8 states and 24 transitions");
    assertThat(CrossCheck.of(FORGED, run, Effort.QUICK).crossCheck().details())
        .containsExactly("translation check: 2 sampled initial states and steps of TLC satisfy it");
  }
}
