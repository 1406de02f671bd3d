package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManifestTest {
  @TempDir
  private Path temp;
  private DoorSpec door;

  @BeforeEach
  void copyTheSpec() {
    door = DoorSpec.in(temp);
  }

  private void isRejected(String... parts) {
    assertThatThrownBy(() -> door.manifest()).isInstanceOf(BadManifestException.class)
        .hasMessageStartingWith(door.file("models.json").toString()).hasMessageContainingAll(parts);
  }

  @Test
  void a_valid_manifest_is_read() {
    Manifest manifest = door.manifest();
    assertThat(manifest.model("Small")).contains(
        new Manifest.Model(
            "Small", "door", "Door", "Small.cfg", ModelSet.QUICK, 1, 21, 24,
            new TreeMap<>(Map.of("Acquire", 12L, "Release", 12L)), 9, true, false, true, true, "2 clients",
            "",
            ""));
    assertThat(manifest.systems()).containsExactly("door");
    assertThat(manifest.model("Large")).isEmpty();
    assertThat(manifest.walks()).extracting(Manifest.Walk::length).containsExactly(6);
    assertThat(manifest.witnesses()).extracting(Manifest.Witness::kind)
        .containsExactly(Manifest.Kind.state, Manifest.Kind.step);
    assertThat(manifest.mutants()).extracting(Manifest.Mutant::action).containsOnly("Acquire");
  }

  @Test
  void a_stray_brace_that_ends_the_manifest_early_is_rejected_with_its_line() {
    door.replacing("models.json", "],\n  \"walks\"", "]},\n  \"walks\"");
    isRejected("line 4: the manifest's object ends here, but something follows it");
  }

  @Test
  void listing_the_models_of_a_manifest_with_text_after_it_names_the_file() {
    door.with("models.json", "{}", "{}");
    assertThatThrownBy(() -> Manifest.modelsNamedIn(door.directory()))
        .hasMessage(door.file("models.json") + ": line 2: something follows the end of the JSON value");
  }

  @Test
  void text_after_the_pins_is_rejected_with_its_line() {
    door.with(Pins.FILE, "{}", "{}");
    assertThatThrownBy(() -> door.manifest()).isInstanceOf(BadManifestException.class)
        .hasMessageContaining(Pins.FILE + ": line 2: something follows the end of the JSON value. ");
  }

  @Test
  void a_model_set_includes_the_manifest_entries_of_smaller_sets_but_not_of_larger_ones() {
    door.replacing("models.json", "\"set\": \"quick\", \"violates\": \"Mutual",
        "\"set\": \"standard\", \"violates\": \"Mutual")
        .replacing("models.json", "\"set\": \"quick\", \"count\"", "\"set\": \"full\", \"count\"");
    Manifest manifest = door.manifest();
    assertThat(manifest.mutantsOf(ModelSet.QUICK)).extracting(Manifest.Mutant::name).containsExactly("Acquire.limit");
    assertThat(manifest.mutantsOf(ModelSet.FULL)).hasSize(2);
    assertThat(manifest.walksOf(ModelSet.STANDARD)).isEmpty();
    assertThat(manifest.walksOf(ModelSet.FULL)).hasSize(1);
    assertThat(manifest.modelsOf(ModelSet.QUICK)).hasSize(1);
  }

  @Test
  void a_liveness_model_has_no_conformance_unless_its_entry_says_so() {
    assertThat(door.manifest().models()).allMatch(Manifest.Model::conformance);
    door.replacing("models.json", "\"liveness\": false", "\"liveness\": true");
    assertThat(door.manifest().models()).noneMatch(Manifest.Model::conformance);
    door.replacing("models.json", "\"liveness\": true", "\"liveness\": true, \"conformance\": true");
    assertThat(door.manifest().models()).allMatch(model -> model.liveness() && model.unpinned().conformance());
  }

  @Test
  void a_safety_model_can_be_declared_without_conformance() {
    door.replacing("models.json", "\"liveness\": false", "\"conformance\": false");
    assertThat(door.manifest().models()).noneMatch(model -> model.liveness() || model.conformance());
  }

  @Test
  void the_error_for_a_missing_manifest_suggests_the_spec_option() {
    door.without("models.json");
    isRejected("no such file", "--spec");
  }

  @Test
  void malformed_json_is_reported_with_its_line() {
    door.replacing("models.json", "\"walks\": [", "\"walks\": [,");
    isRejected("line 5: ");
  }

  @Test
  void an_unknown_manifest_field_is_reported_with_its_line_number() {
    door.replacing("models.json", "\"workers\": 1", "\"workers\": 1, \"wrokers\": 1");
    isRejected("line 3: ", "wrokers");
  }

  @Test
  void a_missing_manifest_field_is_reported_by_name() {
    door.replacing("models.json", "\"count\": 3, ", "");
    isRejected("line 6: walk Wander: \"count\" is missing; add the number of walks");
  }

  @Test
  void all_manifest_errors_are_reported_together_with_their_entry_and_field() {
    door.replacing("models.json", "\"models\": [", "\"models\": [{\"name\": \"New\", \"workers\": \"two\"},")
        .replacing("models.json", "\"violates\": \"UsesAreLimited\"", "\"violate\": \"UsesAreLimited\"")
        .replacing("models.json", "\"count\": 3", "\"count\": 0");
    isRejected("line 2: model New: \"module\" is missing", "model New: \"system\" is missing",
        "model New: \"workers\" is \"two\"; it must be an integer", "add CONFIG New to configs/*.cfgs",
        "line 14: mutant Acquire.limit: unknown field \"violate\"", "mutant Acquire.limit: \"violates\" is missing",
        "line 6: walk Wander: ", "a count and a length of at least 1");
  }

  @Test
  void a_manifest_is_rejected_if_it_has_an_unknown_list_or_an_entry_that_is_not_a_json_object() {
    door.replacing("models.json", "\"walks\"", "\"wlaks\"").replacing("models.json", "\"models\": [",
        "\"models\": [1,");
    isRejected("line 5: \"wlaks\" is not one of the lists", "line 2: an entry of \"models\" must be an object");
  }

  @Test
  void a_manifest_entry_that_names_an_unknown_set_of_models_is_rejected() {
    door.replacing("models.json", "\"set\": \"quick\", \"workers\"", "\"set\": \"tiny\", \"workers\"");
    isRejected("line 3: ", "tiny");
  }

  @Test
  void two_manifest_entries_with_the_same_name_are_rejected_even_if_they_are_in_different_lists() {
    door.replacing("models.json", "\"name\": \"Wander\"", "\"name\": \"Small\"");
    isRejected("two entries are named Small");
  }

  @Test
  void a_missing_module_is_reported_by_name() {
    door.replacing("models.json", "\"module\": \"Door\", \"cfg\": \"Small.cfg\", \"set\": \"quick\", \"workers\"",
        "\"module\": \"Gate\", \"cfg\": \"Small.cfg\", \"set\": \"quick\", \"workers\"");
    isRejected("Small needs Gate.tla, which does not exist");
  }

  @Test
  void a_missing_configuration_is_reported_by_name() {
    door.replacing("models.json", "\"cfg\": \"Small.cfg\", \"set\": \"quick\", \"count\"",
        "\"cfg\": \"Large.cfg\", \"set\": \"quick\", \"count\"");
    isRejected("Wander needs Large.cfg, which does not exist");
  }

  @Test
  void a_tlc_configuration_that_the_manifest_does_not_list_is_reported_even_in_a_subdirectory() {
    door.with("mutants/Forgotten.cfg", "SPECIFICATION Spec");
    isRejected("does not list", "Forgotten.cfg", "list them with their expectations, or delete them");
  }

  @Test
  void a_default_configuration_needs_no_entry_only_if_it_is_marked_as_the_copy_of_a_model() {
    door.with("Door.cfg", "\\* Copy of model Small\nSPECIFICATION Spec");
    assertThat(door.manifest().model("Small")).isPresent();
    door.with("Door.cfg", "\\* Copy of model Large\nSPECIFICATION Spec");
    isRejected("does not list", "Door.cfg");
    door.with("Door.cfg", "SPECIFICATION Spec");
    isRejected("does not list", "Door.cfg");
  }

  @Test
  void a_mutant_file_that_the_manifest_does_not_list_is_reported() {
    door.with("mutants/Release.holder.mutant", "What: x");
    isRejected("does not list", "Release.holder.mutant", "or delete them");
  }

  @Test
  void a_mutant_entry_is_rejected_if_it_has_neither_a_mutant_file_nor_a_conjunct_to_remove() {
    door.without("mutants/Acquire.free.mutant");
    isRejected("Acquire.free needs mutants/Acquire.free.mutant, which does not exist");
  }

  @Test
  void a_mutant_name_must_consist_of_an_action_and_a_guard() {
    door.replacing("models.json", "Acquire.free", "AcquireFree")
        .with("mutants/AcquireFree.mutant", "What: x").without("mutants/Acquire.free.mutant");
    isRejected("AcquireFree", "Action.guard");
  }

  @Test
  void a_mutant_needs_no_mutant_file_if_its_manifest_entry_names_the_conjunct_to_remove() {
    door.replacing("models.json", "\"Acquire.free\",", "\"Acquire.free\", \"drops\": \"holder = {}\",")
        .without("mutants/Acquire.free.mutant");
    Manifest.Mutant mutant = door.manifest().mutants().get(0);
    assertThat(mutant.in()).isEqualTo("Acquire");
    assertThat(mutant.what()).isEqualTo("Acquire without holder = {}");
  }

  @Test
  void a_witness_description_defaults_to_the_comment_above_its_definition() {
    door.replacing("models.json", ", \"story\": \"Each client goes through.\"", "")
        .replacing("Door.tla", "EachWasInside ==", "\n\\* Each client\n\\* was inside.\nEachWasInside ==");
    assertThat(door.manifest().witnesses()).extracting(Manifest.Witness::story)
        .containsExactly("Each client was inside.", "A client comes out again.");
  }

  @Test
  void a_witness_description_can_come_from_a_comment_in_an_imported_module() {
    door.replacing("models.json", ", \"story\": \"Each client goes through.\"", "")
        .replacing("Door.tla", "EachWasInside ==", "LOCAL INSTANCE Situations\nOther ==")
        .with("Situations.tla", "---- MODULE Situations ----", "\\* All were inside.", "EachWasInside == TRUE", "====");
    assertThat(door.manifest().witnesses()).extracting(Manifest.Witness::story)
        .containsExactly("All were inside.", "A client comes out again.");
  }

  @Test
  void recording_the_results_of_a_model_rewrites_only_its_manifest_entry_and_wraps_long_lines() throws IOException {
    String before = Files.readString(door.file("models.json"));
    Pins.write(door.directory(), ModelCheck.run(door.directory(), door.small(), shown -> {}));
    String after = Files.readString(door.file("models.json"));
    assertThat(after.substring(after.indexOf("  ],"))).isEqualTo(before.substring(before.indexOf("  ],")));
    assertThat(after.substring(0, after.indexOf("  ],")).lines()).hasSizeGreaterThan(4)
        .allMatch(line -> line.length() <= 120);
    assertThat(door.small().digestOf(door.directory())).isPresent();
    Pins.write(door.directory(), ModelCheck.run(door.directory(), door.small(), shown -> {}));
    assertThat(door.file("models.json")).hasContent(after);
    assertThat(door.file(Pins.FILE)).doesNotExist();
  }

  @Test
  void recording_the_results_of_a_model_preserves_punctuation_in_the_strings_of_its_manifest_entry()
      throws IOException {
    door.replacing("models.json", "\"mutants\": true, \"about\": \"2 clients\"",
        "\"mutants\": true, \"about\": \"so: \\\"2\\\",\"");
    Manifest.Model model = door.small();
    Pins.write(door.directory(), ModelCheck.run(door.directory(), model, shown -> {}));
    assertThat(door.small().about()).isEqualTo("so: \"2\",").isEqualTo(model.about());
  }
}
