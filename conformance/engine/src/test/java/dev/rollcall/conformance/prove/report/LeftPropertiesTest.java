package dev.rollcall.conformance.prove.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Proofs;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.prove.CrossCheck;
import dev.rollcall.conformance.prove.Proof;
import dev.rollcall.conformance.prove.Prover;
import dev.rollcall.conformance.prove.report.LeftProperties.Mismatch;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All properties of the test module hold for two clients, but only TypeOK can be proved. */
@Tag("slow")
class LeftPropertiesTest {
  private static final String SEATS = """
      ---- MODULE Seats ----
      EXTENDS FiniteSets, Naturals
      CONSTANT Clients
      VARIABLE seated
      Toggle(c) == seated' = IF c \\in seated THEN seated \\ {c} ELSE seated \\cup {c}
      Spec == seated = {} /\\ [][\\E c \\in Clients : Toggle(c)]_seated
      TypeOK == seated \\subseteq Clients
      RECURSIVE Size(_)
      Size(S) == IF S = {} THEN 0 ELSE 1 + Size(S \\ {CHOOSE c \\in S : TRUE})
      Counted == Cardinality(seated) <= 2
      Recursive == Size(seated) <= 2
      Always == [](Size(seated) <= 2)
      CountedSteps == [][Cardinality(seated') <= 2]_seated
      RecursiveSteps == [][Size(seated') <= 2]_seated
      Live == <>[](seated \\subseteq Clients)
      ====
      """;
  private static final long WHOLE_MODEL = CrossCheck.BOUND;
  private static final long PART_OF_MODEL = 2;

  @TempDir
  private Path temp;

  private Path spec() throws IOException {
    return Files.writeString(temp.resolve("Seats.tla"), SEATS);
  }

  private Path cfg(String checked) throws IOException {
    return Files.writeString(temp.resolve("Seats.cfg"),
        "SPECIFICATION Spec CONSTANT Clients = {a, b} INVARIANT TypeOK " + checked);
  }

  private static List<String> mismatches(TlcRun run, Proof proof, long bound, String... left) {
    Proof checked = CrossCheck.of(proof, run, bound);
    assertThat(checked.holds()).as(checked.text()).isTrue();
    Manifest.Proof entry = new Manifest.Proof("Any", "Seats", "Seats.cfg", ModelSet.QUICK, Set.of(left), null);
    return LeftProperties.inManifest(entry, run).mismatches(checked).stream().map(Mismatch::text).toList();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      INVARIANT | Counted      | Counted (Seats.tla, line 10), or add an invariant
      PROPERTY  | CountedSteps | CountedSteps (Seats.tla, line 13), or add an invariant
      INVARIANT | Recursive    | Rewrite Recursive (Seats.tla, line 11), or add it to "left"
      PROPERTY  | Always       | Rewrite Always (Seats.tla, line 12), or add it to "left"
      """)
  void an_invariant_or_a_counterexample_to_induction_needs_the_list_although_the_whole_model_is_checked(
      String keyword, String name, String edit) throws IOException {
    TlcRun run = TlcRun.of(spec(), cfg(keyword + " " + name));
    Proof proof = Prover.prove(run, 1, (done, all) -> {});
    assertThat(mismatches(run, proof, WHOLE_MODEL)).singleElement().asString()
        .startsWith("Any: " + name + " is not proved").contains(edit);
    assertThat(mismatches(run, proof, PART_OF_MODEL, name)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"PROPERTY Live, Live", "PROPERTY RecursiveSteps, RecursiveSteps", "CHECK_DEADLOCK TRUE, CHECK_DEADLOCK"})
  void a_temporal_property_needs_the_list_only_if_a_part_of_the_model_is_checked(String entry, String name)
      throws IOException {
    TlcRun run = TlcRun.of(spec(), cfg(entry));
    Proof proof = Prover.prove(run, 1, (done, all) -> {});
    assertThat(mismatches(run, proof, WHOLE_MODEL)).isEmpty();
    assertThat(mismatches(run, proof, PART_OF_MODEL)).singleElement().asString()
        .startsWith("Any: " + name + " is not proved").contains("only a part of the model", "add it to \"left\"");
    assertThat(mismatches(run, proof, PART_OF_MODEL, name)).isEmpty();
  }

  @Test
  void the_java_api_fails_with_the_counterexample_to_induction() {
    assertThatThrownBy(() -> Proofs.prove(spec(), cfg("Counted"))).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("Counted is not proved", "TLC confirms this counterexample", "Proofs.infer");
  }

  @Test
  void a_refusal_of_the_model_names_its_line() {
    assertThatThrownBy(() -> Proofs.prove(spec(), cfg("PROPERTY Counted")))
        .hasMessageStartingWith("Seats.cfg, line 1: Counted is a state predicate");
  }

  @Test
  void inference_fails_if_an_invariant_stays_unproved() {
    assertThatThrownBy(() -> Proofs.infer(spec(), cfg("Recursive"))).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("Recursive is not proved", "move it from " + temp.resolve("Seats.cfg"));
  }
}
