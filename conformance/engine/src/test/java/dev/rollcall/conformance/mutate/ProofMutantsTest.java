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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
  void when_the_proof_needs_a_guard_then_its_mutant_leaves_a_gap() {
    assertThat(run(FREE)).containsExactly(new Result(FREE, true, "OneIsInside may not hold after Acquire"));
  }

  @Test
  void when_a_mutant_is_proved_then_it_fails_unless_the_manifest_says_why() {
    Manifest.Mutant unlisted = mutant("Acquire.limit", "UsesAreLimited", null);
    Manifest.Mutant listed = mutant("Acquire.limit", "UsesAreLimited", "not in this proof");
    assertThat(run(unlisted))
        .containsExactly(new Result(unlisted, false, "proved, though it breaks UsesAreLimited"));
    assertThat(run(listed)).containsExactly(new Result(listed, true, "proved, too: not in this proof"));
  }

  @Test
  void when_the_manifest_says_that_a_mutant_is_proved_and_it_is_not_then_it_fails() {
    Manifest.Mutant listed = mutant("Acquire.free", "OneIsInside", "counts");
    assertThat(run(listed)).containsExactly(new Result(listed, false,
        "OneIsInside may not hold after Acquire, though models.json says why it is proved: counts"));
  }

  @Test
  void when_a_property_may_fall_back_to_tlc_then_it_does_so_for_mutants_unless_a_proof_is_required() {
    door.replacing("Door.tla", "UsesAreLimited ==", """
        Nested(S) == []((\\A a, b \\in S : a = b) /\\ \\A c \\in Clients : uses[c] > MaxUses => holder = {})
        NotInductive == Nested(holder)
        UsesAreLimited ==""")
        .with("Any.cfg", "SPECIFICATION Spec", "CONSTANTS Clients = {c1, c2} MaxUses = 2", "INVARIANT TypeOK",
            "PROPERTY NotInductive");
    Manifest.Mutant listed = mutant("Acquire.free", "NotInductive", "left to TLC");
    Manifest.Mutant unlisted = mutant("Acquire.free", "NotInductive", null);
    Manifest.Proof strict = new Manifest.Proof("Any", "Door", "Any.cfg", ModelSet.QUICK, Set.of(), null);

    assertThat(run(listed, unlisted)).extracting(Result::finding)
        .containsExactly("proved, too: left to TLC", "NotInductive may not hold after Acquire");
    assertThat(new ProofMutants(door.directory(), List.of(strict), temp.resolve("work")).run(List.of(listed), 1,
        result -> {})).singleElement().extracting(Result::finding).asString().startsWith("inconclusive");
  }

  @Test
  void when_a_mutant_has_a_case_without_a_true_arm_then_it_leaves_a_gap() {
    door.with("mutants/Acquire.case.mutant", "What: w", "In: Acquire", "Replace: /\\ holder = {}",
        "With: /\\ (CASE holder = {} -> holder' = {c})");
    assertThat(run(mutant("Acquire.case", "OneIsInside", null))).singleElement().extracting(Result::finding).asString()
        .startsWith("the Assert or CASE (Door.tla, line ");
  }

  @Test
  void when_a_mutant_does_not_parse_then_it_fails_alone() {
    door.with("mutants/Acquire.typo.mutant", "What: w", "In: Acquire", "Replace: /\\ holder = {}", "With: /\\ hodler");
    assertThat(run(mutant("Acquire.typo", "OneIsInside", null), FREE)).extracting(Result::passed)
        .containsExactly(false, true);
  }

  @Test
  void when_no_proof_is_about_the_changed_module_then_the_mutant_is_left_out() {
    ProofMutants none = new ProofMutants(door.directory(), List.of(), temp.resolve("work"));
    assertThat(none.run(List.of(FREE), 1, result -> {})).isEmpty();
  }

  @Test
  void when_the_unmutated_spec_is_not_proved_either_then_the_mutant_fails() {
    door.replacing("Door.tla", "\\A a, b \\in holder : a = b", "holder = {}");
    assertThat(run(FREE)).containsExactly(new Result(FREE, false, "inconclusive: the unmutated spec is not proved "
        + "either: OneIsInside may not hold after Acquire. Complete that proof first"));
  }
}
