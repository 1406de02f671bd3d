package dev.rollcall.conformance.verify.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.report.Verdict.TheoremRow;
import dev.rollcall.conformance.verify.jobs.ResultCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TheoremEvidenceTest {
  private static final String MODULE = """
      ---- MODULE %s ----
      EXTENDS Naturals
      CONSTANT Max
      VARIABLE x
      Init == x = 0
      Next == x < Max /\\ x' = x + 1
      Spec == Init /\\ [][Next]_x
      FairSpec == Spec /\\ WF_x(Next)
      Typed == x \\in Nat
      Bounded == x <= Max
      Ends == <>(x = Max)
      %s
      ====
      """;
  private static final String MANIFEST = """
      {"theoremsNeedEvidence": true,
       "models": [{"name": "Small", "system": "counter", "module": "Counter", "set": "quick"},
                  {"name": "Large", "system": "counter", "module": "Counter", "set": "full"}],
       "proofs": [{"name": "Safety", "module": "Counter", "cfg": "Small.cfg", "set": "quick", "left": ["Bounded"]}]}
      """;
  private static final Map<String, Collection<String>> QUICK_RUN =
      Map.of("Small", List.of("Typed", "Bounded"), "Safety", List.of("Typed"));

  @TempDir
  private Path spec;
  @TempDir
  private Path out;
  private final List<String> unchecked = new ArrayList<>();

  @BeforeEach
  void writeManifest() throws IOException {
    write("models.json", MANIFEST);
    write("Small.cfg", "SPECIFICATION Spec CONSTANT Max = 1 INVARIANTS Typed Bounded");
    write("Large.cfg", "SPECIFICATION FairSpec CONSTANT Max = 3 PROPERTY Ends");
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(spec.resolve(file), text);
  }

  private List<TheoremRow> rows(Map<String, Collection<String>> run, String... theorems) throws IOException {
    write("Counter.tla", MODULE.formatted("Counter", "THEOREM " + String.join("\nTHEOREM ", theorems)));
    Manifest manifest = Manifest.read(spec);
    Meanings meanings = new Meanings(spec, new ResultCache(out, false, () -> true));
    return new TheoremEvidence(spec, manifest, manifest, meanings, run)
        .rows((theorem, reason) -> unchecked.add(theorem + ": " + reason));
  }

  private List<String> statuses(String... theorems) throws IOException {
    return rows(QUICK_RUN, theorems).stream().map(TheoremRow::status).toList();
  }

  @Test
  void a_theorem_has_the_status_of_its_weakest_property_also_when_it_is_read_from_the_cache() throws IOException {
    String[] theorems = {"Main == Spec => []Typed", "Spec => [](Typed /\\ Bounded)", "FairSpec => []Bounded /\\ Ends"};
    assertThat(rows(QUICK_RUN, theorems)).containsExactly(
        new TheoremRow("Main (Counter.tla, line 12)", "Spec => []Typed", "proved", List.of("Safety"), List.of("Small"),
            List.of()),
        new TheoremRow("(Counter.tla, line 13)", theorems[1], "checked", List.of("Safety"), List.of("Small"),
            List.of()),
        new TheoremRow("(Counter.tla, line 14)", theorems[2], "elsewhere", List.of(), List.of("Small"),
            List.of("Large")))
        .isEqualTo(rows(QUICK_RUN, theorems));
    assertThat(unchecked).isEmpty();
  }

  @Test
  void a_proof_that_did_not_run_proves_nothing() throws IOException {
    assertThat(rows(Map.of(), "Spec => []Typed", "Spec => []Bounded")).map(row -> row.status() + row.elsewhere())
        .containsExactly("elsewhere[Safety]", "elsewhere[Small]");
  }

  @Test
  void a_stronger_specification_or_another_formula_is_no_evidence() throws IOException {
    assertThat(statuses("Spec => []Typed /\\ Ends", "Spec => [](x < 0)", "Spec \\/ Init => []Typed", "Init => Typed"))
        .hasSize(4).containsOnly("unchecked");
    assertThat(unchecked).contains("(Counter.tla, line 12): no model or proof of its specification checks Ends",
        "(Counter.tla, line 15): it does not have the form Spec => Properties");
  }

  @Test
  void a_model_is_evidence_only_if_its_constants_satisfy_the_hypotheses() throws IOException {
    assertThat(statuses("Max = 3 /\\ FairSpec => Ends", "Max = 1 /\\ FairSpec => Ends",
        "(\\A n \\in Nat : n < Max) /\\ FairSpec => Ends")).containsExactly("elsewhere", "unchecked", "unchecked");
  }

  @Test
  void init_and_next_stand_for_the_specification_that_consists_of_them() throws IOException {
    write("Small.cfg", "INIT Init NEXT Next CONSTANT Max = 1 INVARIANTS Typed Bounded");
    assertThat(statuses("Spec => []Bounded", "[][Next]_x => []Bounded", "Init /\\ [][x' = 7]_x => []Bounded"))
        .containsExactly("checked", "unchecked", "unchecked");
  }

  @Test
  void an_invariant_that_is_overridden_or_checked_only_initially_is_no_evidence() throws IOException {
    write("Small.cfg", "SPECIFICATION Spec CONSTANTS Max = 1 Bounded <- Typed INVARIANT Bounded PROPERTY Typed");
    assertThat(statuses("Spec => []Bounded", "Spec => []Typed")).containsExactly("unchecked", "unchecked");
  }

  @Test
  void the_same_names_in_an_unrelated_module_are_no_evidence() throws IOException {
    write("Other.tla", MODULE.formatted("Other", ""));
    write("models.json", MANIFEST.replace("\"Counter\", \"set\": \"full\"", "\"Other\", \"set\": \"full\""));
    assertThat(statuses("FairSpec => Ends")).containsExactly("unchecked");
  }

  @Test
  void a_model_that_tlc_never_runs_is_no_evidence() throws IOException {
    write("models.json", MANIFEST.replace("full", "deep"));
    assertThat(statuses("FairSpec => Ends")).containsExactly("unchecked");
  }

  @Test
  void a_theorem_in_a_module_that_nothing_loads_has_no_evidence() throws IOException {
    write("Other.tla", MODULE.formatted("Other", "(* THEOREM *)\nLEMMA Spec => []Typed"));
    assertThat(statuses("Spec => []Typed")).containsExactly("proved");
    assertThat(unchecked).singleElement().asString().startsWith("(Other.tla, line 13): no model or proof extends");
  }
}
