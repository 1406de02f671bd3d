package dev.rollcall.conformance.mutate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.mutate.ProofMutants.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ProofMutantsTest {
  private static final Manifest.Mutant FREE = mutant("Acquire.free", "OneIsInside", null);

  @TempDir
  private Path temp;
  private DoorSpec door;

  @BeforeEach
  void writeAProof() {
    door = DoorSpec.in(temp)
        .replacing("Door.tla", "UsesAreLimited ==",
            "TypeOK == holder \\subseteq Clients /\\ uses \\in [Clients -> Nat]\n"
                + "OneIsInside == \\A a, b \\in holder : a = b\n"
                + "UsesAreLimited ==")
        .with("Any.cfg", "SPECIFICATION Spec", "CONSTANTS", "  Clients = {c1, c2}", "  MaxUses = 2",
            "INVARIANTS", "  TypeOK", "  OneIsInside");
  }

  private static Manifest.Mutant mutant(String name, String violates, String unproved) {
    return new Manifest.Mutant(name, null, null, null, "Door", "Any.cfg", ModelSet.QUICK, violates, unproved);
  }

  private List<Result> run(Manifest.Mutant... mutants) {
    return new ProofMutants(door.directory(), List.of(new Manifest.Proof("Any", "Door", "Any.cfg", ModelSet.QUICK)),
        temp.resolve("work")).run(List.of(mutants), 2, result -> {});
  }

  @Test
  void dropping_a_guard_that_the_proof_needs_yields_a_counterexample_to_induction() {
    assertThat(run(FREE)).containsExactly(new Result(FREE, true, "OneIsInside may not hold after Acquire"));
  }

  @Test
  void a_mutant_must_break_the_proof_unless_the_manifest_explains_why_the_proof_still_holds() {
    Manifest.Mutant unlisted = mutant("Acquire.limit", "UsesAreLimited", null);
    Manifest.Mutant listed = mutant("Acquire.limit", "UsesAreLimited", "not in this proof");
    assertThat(run(unlisted))
        .containsExactly(new Result(unlisted, false, "proved, though it breaks UsesAreLimited"));
    assertThat(run(listed)).containsExactly(new Result(listed, true, "proved, too: not in this proof"));
  }

  @Test
  void a_failure_is_reported_if_a_mutant_breaks_a_proof_that_the_manifest_expects_to_hold() {
    Manifest.Mutant listed = mutant("Acquire.free", "OneIsInside", "counts");
    assertThat(run(listed)).containsExactly(new Result(listed, false,
        "OneIsInside may not hold after Acquire, though models.json says why it is proved: counts"));
  }

  @Test
  void an_unproved_property_of_a_mutant_falls_back_to_tlc_only_if_the_manifest_lists_it() {
    door.replacing("Door.tla", "UsesAreLimited ==", """
        Nested(S) == []((\\A a, b \\in S : a = b) /\\ \\A c \\in Clients : uses[c] > MaxUses => holder = {})
        NotInductive == Nested(holder)
        UsesAreLimited ==""")
        .with("Any.cfg", "SPECIFICATION Spec", "CONSTANTS Clients = {c1, c2} MaxUses = 2", "INVARIANT TypeOK",
            "PROPERTY NotInductive");
    Manifest.Mutant listed = mutant("Acquire.free", "NotInductive", "left to TLC");
    Manifest.Mutant unlisted = mutant("Acquire.free", "NotInductive", null);
    Manifest.Proof leaving = new Manifest.Proof("Any", "Door", "Any.cfg", ModelSet.QUICK, Set.of("NotInductive"), null);

    assertThat(new ProofMutants(door.directory(), List.of(leaving), temp.resolve("work"))
        .run(List.of(listed, unlisted), 2, result -> {})).extracting(Result::finding)
        .containsExactly("proved, too: left to TLC", "NotInductive may not hold after Acquire");
    assertThat(run(listed)).singleElement().extracting(Result::finding).asString().startsWith("inconclusive");
  }

  @Test
  void a_mutant_with_a_non_exhaustive_case_expression_is_not_proved() {
    door.with("mutants/Acquire.case.mutant", "What: w", "In: Acquire", "Replace: /\\ holder = {}",
        "With: /\\ (CASE holder = {} -> holder' = {c})");
    assertThat(run(mutant("Acquire.case", "OneIsInside", null))).singleElement().extracting(Result::finding).asString()
        .startsWith("the Assert or CASE (Door.tla, line ");
  }

  @Test
  void a_mutant_that_does_not_parse_does_not_affect_other_mutants() {
    door.with("mutants/Acquire.typo.mutant", "What: w", "In: Acquire", "Replace: /\\ holder = {}", "With: /\\ hodler");
    List<Result> results = run(mutant("Acquire.typo", "OneIsInside", null), FREE);
    assertThat(results).extracting(Result::passed).containsExactly(false, true);
    assertThat(results.get(0).finding()).startsWith(door.file("mutants/Acquire.typo.mutant") + ": ")
        .contains(temp.resolve("work/Acquire.typo/Door.tla") + ": line 17");
  }

  @Test
  void a_mutant_is_skipped_if_no_proof_uses_its_module() {
    ProofMutants none = new ProofMutants(door.directory(), List.of(), temp.resolve("work"));
    assertThat(none.run(List.of(FREE), 1, result -> {})).isEmpty();
  }

  @Test
  void a_mutant_is_inconclusive_if_the_unmutated_spec_is_not_proved_either() {
    door.replacing("Door.tla", "\\A a, b \\in holder : a = b", "holder = {}");
    assertThat(run(FREE)).containsExactly(new Result(FREE, false, "inconclusive: the unmutated spec is not proved "
        + "either: OneIsInside may not hold after Acquire. Complete that proof first"));
  }
}
