package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Proofs;
import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.Proof.Status;
import dev.rollcall.conformance.prove.Proof.Verdict;
import dev.rollcall.conformance.prove.translate.ProofGoal;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how unproved properties are left for TLC to check. The properties of the test module Room are inductive only
 * together with its invariant HolderIsInside.
 */
@Tag("slow")
class OptionalPropertiesTest {
  private static final String ROOM = """
      ---- MODULE Room ----
      EXTENDS FiniteSets, Naturals, Sequences, TLC
      CONSTANTS Clients, None
      VARIABLES holder, inside
      Init == holder = None /\\ inside = {}
      Enter(c) == holder = None /\\ holder' = c /\\ inside' = inside \\cup {c}
      Leave(c) == holder = c /\\ holder' = None /\\ inside' = inside \\ {c}
      Spec == Init /\\ [][\\E c \\in Clients : Enter(c) \\/ Leave(c)]_<<holder, inside>>
      TypeOK == holder \\in Clients \\cup {None} /\\ inside \\subseteq Clients
      HolderIsInside == \\A c \\in inside : c = holder
      Few == Cardinality(inside) <= 1
      Fewer == Cardinality(inside) < 1
      NotMany == Cardinality(inside) <= 2
      AtMostTwo == \\A a, b, c \\in inside : a = b \\/ b = c \\/ a = c
      Both == (holder # None => holder \\in inside) /\\ Cardinality(inside) <= 1
      Held == [][holder # None => holder \\in inside]_holder
      Alone(c) == [][(c \\in inside') => inside' = {c}]_inside
      EntersAlone == \\A c \\in Clients : Alone(c)
      Stays == \\A c \\in Clients : [][(c \\in inside) => c \\in inside']_inside
      Moves == [][holder' # holder]_inside
      Mixed == Moves /\\ \\A c \\in Clients : c \\notin inside /\\ Alone(c) /\\ <>(c \\in inside)
      Single == \\A a, b \\in inside : DOMAIN (a :> 1 @@ b :> 1) = {a}
      Finite == \\A a, b \\in inside : IsFiniteSet(inside) => a = b
      Union == \\A a, b \\in inside : (IF a = b THEN 1 ELSE None) = 1
      Listed == \\A a, b \\in inside : [i \\in 1 .. 1 |-> a] = <<b>>
      Indexed == \\A a, b \\in inside : \\A i \\in 1 .. 2 : <<a, b>>[i] = a
      Measured == \\A a, b \\in inside : Head([i \\in 1 .. 1 |-> a]) = b
      Each == \\A a \\in Clients : [](a \\in inside => inside = {a})
      Keeps(S) == [][\\A a, b \\in S' : a = b]_inside
      Called == Keeps(inside)
      Beside == [][(\\A a, b \\in inside' : a = b) /\\ Cardinality(inside) >= 0]_inside
      ====
      """;

  @TempDir
  private Path temp;

  private TlcRun run(String checked) throws IOException {
    return TlcRun.of(Files.writeString(temp.resolve("Room.tla"), ROOM), Files.writeString(temp.resolve("Room.cfg"),
        "SPECIFICATION Spec CONSTANTS Clients = {c1, c2} None = None INVARIANTS TypeOK " + checked));
  }

  private Proof prove(String checked) throws IOException {
    return Proofs.prove(run(checked), 1, (done, all) -> {});
  }

  @Test
  void an_unproved_cardinality_property_and_its_dependents_fall_back_to_tlc() throws IOException {
    Proof proof = prove("Few NotMany");
    assertThat(proof.holds()).isTrue();
    assertThat(proof.properties()).containsExactly(new Property("TypeOK", Status.PROVED, ""),
        new Property("Few", Status.LEFT,
            "counts or quantifies over sets, and does not follow from the invariants after Enter (Room.tla, line 11)"),
        new Property("NotMany", Status.LEFT, "depends on Few"));
    assertThat(proof.leftGaps()).singleElement().extracting(Gap::property, Gap::verdict)
        .containsExactly("Few", Verdict.CONFIRMED);
  }

  @Test
  void unproved_properties_with_mixed_types_or_nested_temporal_operators_fall_back_to_tlc() throws IOException {
    Proof proof = Prover.prove(run("PROPERTIES Called Beside"), 1, (done, all) -> {});
    assertThat(proof.holds()).isTrue();
    assertThat(proof.optional()).containsExactlyInAnyOrder("Called", "Beside");
    assertThat(Prover.fallback(Tlc.read(run("Single Finite Union Listed Indexed Measured AtMostTwo PROPERTY Each")))
        .optional()).extracting(ProofGoal::property)
        .containsOnly("Single", "Finite", "Union", "Listed", "Indexed", "Measured", "Each");
    assertThat(prove("Single").properties()).extracting(Property::status).containsExactly(Status.PROVED, Status.LEFT);
  }

  @Test
  void a_proof_result_still_lists_its_assumptions_about_constants_after_the_tlc_cross_check() throws IOException {
    assertThat(prove("").hypotheses())
        .containsExactly("Clients is a finite set of model values", "None is a model value outside Clients");
  }

  @Test
  void the_proof_fails_with_the_root_cause_if_a_required_property_depends_on_an_unproved_one() throws IOException {
    Proof proof = prove("Few AtMostTwo");
    assertThat(proof.holds()).isFalse();
    assertThat(proof.gaps()).extracting(Gap::property).containsExactly("Few");
    assertThat(proof.leftGaps()).isEmpty();
  }

  @Test
  void the_prover_still_assumes_a_proved_conjunct_if_another_conjunct_on_its_line_falls_back_to_tlc()
      throws IOException {
    assertThat(prove("Both PROPERTY Held").properties()).extracting(Property::status)
        .containsExactly(Status.PROVED, Status.LEFT, Status.PROVED);
  }

  @Test
  void an_unproved_quantified_action_property_falls_back_to_tlc_with_a_confirmed_counterexample() throws IOException {
    Proof proof = prove("PROPERTY EntersAlone");
    assertThat(proof.holds()).isTrue();
    assertThat(proof.crossCheck().result()).isEqualTo(CrossCheck.Result.COMPLETE);
    assertThat(proof.leftGaps()).isNotEmpty().allMatch(gap -> gap.verdict() == Verdict.CONFIRMED);
    assertThat(prove("HolderIsInside PROPERTY EntersAlone").properties()).extracting(Property::status)
        .containsOnly(Status.PROVED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Fewer", "PROPERTIES Moves EntersAlone Stays Held", "PROPERTIES EntersAlone Mixed"})
  void the_cross_check_reports_a_false_property_that_fell_back_to_tlc(String checked) throws IOException {
    TlcRun run = run(checked);
    assertThatThrownBy(() -> Proofs.prove(temp.resolve("Room.tla"), run.configFile()))
        .hasMessageFindingMatch("TLC finds that (Fewer|Stays|Mixed) is violated");
  }
}
