package dev.rollcall.conformance.mutate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpecMutantsTest {
  @TempDir
  private Path temp;
  private DoorSpec door;

  @BeforeEach
  void copyTheSpec() {
    door = DoorSpec.in(temp);
  }

  private SpecMutants.Result run(String name, String violates) {
    return new SpecMutants(door.directory(), temp.resolve("work"))
        .run(new Manifest.Mutant(name, null, null, null, "Door", "Small.cfg", ModelSet.QUICK, violates, null));
  }

  @Test
  void a_mutant_that_lacks_a_guard_is_killed_when_tlc_finds_the_expected_property_violation() {
    SpecMutants.Result verdict = run("Acquire.free", "MutualExclusion");
    assertThat(verdict.killed()).isTrue();
    assertThat(verdict.what()).isEqualTo("A client enters though another is inside.");
    assertThat(verdict.finding()).isEqualTo("TLC refuted MutualExclusion in 3 states");
    assertThat(temp.resolve("work/Acquire.free/Door.tla")).content().doesNotContain("  /\\ holder = {}\n  /\\ uses[c]");
  }

  @Test
  void an_action_property_can_kill_a_mutant() {
    door.with("mutants/Acquire.uses.mutant", "What: It counts down.", "In: Acquire",
        "Replace: /\\ uses' = [uses EXCEPT ![c] = @ + 1]", "With: /\\ uses' = [uses EXCEPT ![c] = 1 - @]");
    assertThat(run("Acquire.uses", "UsesNeverFall").killed()).isTrue();
  }

  @Test
  void a_mutant_is_checked_only_against_its_declared_property() {
    SpecMutants.Result verdict = run("Acquire.free", "UsesAreLimited");
    assertThat(verdict.killed()).isFalse();
    assertThat(verdict.finding()).startsWith("survived: TLC found nothing wrong in ")
        .contains("may be too small", "vacuous");
  }

  @Test
  void a_failed_assert_does_not_kill_a_mutant() {
    door.replacing("Door.tla", "FiniteSets", "FiniteSets, TLC").with("mutants/Acquire.loud.mutant", "What: w",
        "In: Acquire", "Replace: /\\ holder = {}", "With: /\\ Assert(holder = {}, \"taken\")");
    SpecMutants.Result verdict = run("Acquire.loud", "MutualExclusion");
    assertThat(verdict.killed()).isFalse();
    assertThat(verdict.finding()).contains("Assert \"taken\"");
  }

  @Test
  void a_mutant_that_does_not_parse_is_not_killed() {
    door.with("mutants/Acquire.typo.mutant", "What: w", "In: Acquire", "Replace: /\\ holder = {}", "With: /\\ hodler");
    SpecMutants.Result verdict = run("Acquire.typo", "MutualExclusion");
    assertThat(verdict.killed()).isFalse();
    assertThat(verdict.finding())
        .startsWith(door.file("mutants/Acquire.typo.mutant") + ": TLC could not check the mutated text in ")
        .contains(temp.resolve("work/Acquire.typo/Door.tla") + ": line 17", "hodler").containsOnlyOnce("Door.tla");
  }

  private SpecMutants.Result runDropping(String line) {
    return new SpecMutants(door.directory(), temp.resolve("work")).run(new Manifest.Mutant("Acquire.part", line, null,
        null, "Door", "Small.cfg", ModelSet.QUICK, "MutualExclusion", null));
  }

  @Test
  void an_error_in_a_mutant_without_a_file_names_its_manifest_entry() {
    door.replacing("Door.tla", "/\\ uses[c] < MaxUses", "/\\ (uses[c]\n     < MaxUses)");
    String entry = door.file("models.json") + ": Acquire.part: ";
    assertThat(runDropping("< MaxUses)").finding()).startsWith(entry + "TLC could not check the mutated text in ");
    assertThatThrownBy(() -> runDropping("gone")).hasMessageStartingWith(entry + "'gone' is not a line of Acquire");
  }

  @Test
  void an_error_in_the_configuration_names_the_line_that_the_user_wrote() {
    door.replacing("Small.cfg", "MaxUses = 2", "MaxUses <- Typo");
    assertThat(run("Acquire.free", "MutualExclusion").finding()).startsWith("inconclusive: ")
        .contains("either: Small.cfg, line 4: ");
  }

  @Test
  void an_error_that_the_unmutated_spec_has_too_is_not_blamed_on_the_mutant() {
    door.replacing("Door.tla", "Cardinality(holder)", "Cardinality(hodler)");
    assertThat(run("Acquire.free", "MutualExclusion").finding()).startsWith("inconclusive: the unmutated spec")
        .contains("Door.tla, line ", "hodler");
  }

  @Test
  void a_mutant_that_drops_the_only_conjunct_is_killed() {
    door.replacing("Door.tla", "Acquire(c) ==\n  /\\ holder = {}",
        "Vacant ==\n  /\\ holder = {}\nAcquire(c) ==\n  /\\ Vacant")
        .with("mutants/Vacant.free.mutant", "What: w", "In: Vacant", "Drop: holder = {}");
    assertThat(run("Vacant.free", "MutualExclusion").killed()).isTrue();
  }

  @Test
  void a_mutant_is_rejected_if_its_configuration_does_not_check_its_property() {
    assertThatThrownBy(() -> run("Acquire.free", "EachWasInside")).isInstanceOf(BadManifestException.class)
        .hasMessageContainingAll(door.file("models.json").toString(), "Acquire.free",
            "Small.cfg does not check EachWasInside", "[MutualExclusion, UsesAreLimited, UsesNeverFall]");
  }

  @Test
  void a_mutant_of_an_unknown_definition_is_rejected() {
    door.with("mutants/Steal.free.mutant", "What: w", "In: Steal", "Drop: x");
    assertThatThrownBy(() -> run("Steal.free", "MutualExclusion")).isInstanceOf(BadManifestException.class)
        .hasMessageContainingAll("Steal.free.mutant", "no module that Door uses defines Steal");
  }

  @Test
  void a_mutant_is_not_killed_if_the_unmutated_spec_violates_the_same_invariant() {
    door.replacing("Door.tla", "Cardinality(holder) <= 1", "\\A c \\in Clients : uses[c] = 0");
    SpecMutants.Result verdict = run("Acquire.free", "MutualExclusion");
    assertThat(verdict.killed()).isFalse();
    assertThat(verdict.finding()).startsWith(
        "inconclusive: the unmutated spec does not pass Small.cfg either: MutualExclusion is violated after 1 step");
  }

  @Test
  void a_mutant_is_not_killed_if_the_unmutated_spec_violates_the_same_temporal_property() {
    door.replacing("Door.tla", "UsesAreLimited ==", "IsEntered == <>(holder # {})\nUsesAreLimited ==")
        .replacing("Small.cfg", "  UsesNeverFall", "  IsEntered");
    assertThat(run("Acquire.free", "IsEntered").finding()).startsWith("inconclusive: ");
  }

  @Test
  void an_infinite_unmutated_model_is_checked_only_to_the_depth_at_which_its_mutant_failed() {
    door.replacing("Door.tla", "  /\\ uses[c] < MaxUses\n", "");
    assertThat(run("Acquire.free", "MutualExclusion").killed()).isTrue();
  }
}
