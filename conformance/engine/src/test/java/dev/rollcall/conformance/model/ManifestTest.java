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
  void when_a_manifest_fits_its_files_then_it_is_read() {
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
  void when_a_set_is_chosen_then_it_holds_those_before_it_and_not_those_after_it() {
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
  void when_there_is_no_manifest_then_the_option_for_its_directory_is_named() {
    door.without("models.json");
    isRejected("no such file", "--spec");
  }

  @Test
  void when_the_json_is_broken_then_its_line_is_reported() {
    door.replacing("models.json", "\"walks\": [", "\"walks\": [,");
    isRejected("line 5: ");
  }

  @Test
  void when_a_field_is_unknown_then_its_line_is_reported() {
    door.replacing("models.json", "\"workers\": 1", "\"workers\": 1, \"wrokers\": 1");
    isRejected("line 3: ", "wrokers");
  }

  @Test
  void when_a_field_is_missing_then_it_is_named() {
    door.replacing("models.json", "\"count\": 3, ", "");
    isRejected("line 6: walk Wander: \"count\" is missing; add the number of walks");
  }

  @Test
  void when_there_are_several_problems_then_all_are_reported_with_their_entry_and_field() {
    door.replacing("models.json", "\"models\": [", "\"models\": [{\"name\": \"New\", \"workers\": \"two\"},")
        .replacing("models.json", "\"violates\": \"UsesAreLimited\"", "\"violate\": \"UsesAreLimited\"")
        .replacing("models.json", "\"count\": 3", "\"count\": 0");
    isRejected("line 2: model New: \"module\" is missing", "model New: \"system\" is missing",
        "model New: \"workers\" is \"two\"; it must be an integer", "add CONFIG New to configs/*.cfgs",
        "line 14: mutant Acquire.limit: unknown field \"violate\"", "mutant Acquire.limit: \"violates\" is missing",
        "line 6: walk Wander: ", "a count and a length of at least 1");
  }

  @Test
  void when_a_list_is_unknown_or_holds_no_objects_then_it_is_named() {
    door.replacing("models.json", "\"walks\"", "\"wlaks\"").replacing("models.json", "\"models\": [",
        "\"models\": [1,");
    isRejected("line 5: \"wlaks\" is not one of the lists", "line 2: an entry of \"models\" must be an object");
  }

  @Test
  void when_a_set_is_unknown_then_it_is_named() {
    door.replacing("models.json", "\"set\": \"quick\", \"workers\"", "\"set\": \"tiny\", \"workers\"");
    isRejected("line 3: ", "tiny");
  }

  @Test
  void when_two_entries_have_one_name_then_they_are_rejected_across_kinds() {
    door.replacing("models.json", "\"name\": \"Wander\"", "\"name\": \"Small\"");
    isRejected("two entries are named Small");
  }

  @Test
  void when_a_module_is_not_there_then_it_is_named() {
    door.replacing("models.json", "\"module\": \"Door\", \"cfg\": \"Small.cfg\", \"set\": \"quick\", \"workers\"",
        "\"module\": \"Gate\", \"cfg\": \"Small.cfg\", \"set\": \"quick\", \"workers\"");
    isRejected("Small needs Gate.tla, which is not there");
  }

  @Test
  void when_a_configuration_is_not_there_then_it_is_named() {
    door.replacing("models.json", "\"cfg\": \"Small.cfg\", \"set\": \"quick\", \"count\"",
        "\"cfg\": \"Large.cfg\", \"set\": \"quick\", \"count\"");
    isRejected("Wander needs Large.cfg, which is not there");
  }

  @Test
  void when_a_configuration_is_not_listed_then_it_is_named_wherever_it_is() {
    door.with("mutants/Forgotten.cfg", "SPECIFICATION Spec");
    isRejected("does not list", "Forgotten.cfg", "list them with what they must show, or delete them");
  }

  @Test
  void when_the_file_of_a_mutant_is_not_listed_then_it_is_named() {
    door.with("mutants/Release.holder.mutant", "What: x");
    isRejected("does not list", "Release.holder.mutant", "or delete them");
  }

  @Test
  void when_a_mutant_has_neither_a_file_nor_a_conjunct_then_it_is_named() {
    door.without("mutants/Acquire.free.mutant");
    isRejected("Acquire.free needs mutants/Acquire.free.mutant, which is not there");
  }

  @Test
  void when_a_mutant_is_not_named_for_an_action_and_a_guard_then_it_is_rejected() {
    door.replacing("models.json", "Acquire.free", "AcquireFree")
        .with("mutants/AcquireFree.mutant", "What: x").without("mutants/Acquire.free.mutant");
    isRejected("AcquireFree", "Action.guard");
  }

  @Test
  void when_an_entry_says_which_conjunct_a_mutant_drops_then_it_needs_no_file() {
    door.replacing("models.json", "\"Acquire.free\",", "\"Acquire.free\", \"drops\": \"holder = {}\",")
        .without("mutants/Acquire.free.mutant");
    Manifest.Mutant mutant = door.manifest().mutants().get(0);
    assertThat(mutant.in()).isEqualTo("Acquire");
    assertThat(mutant.what()).isEqualTo("Acquire without holder = {}");
  }

  @Test
  void when_a_witness_has_no_story_then_the_comment_above_its_definition_tells_it() {
    door.replacing("models.json", ", \"story\": \"Each client goes through.\"", "")
        .replacing("Door.tla", "EachWasInside ==", "\n\\* Each client\n\\* was inside.\nEachWasInside ==");
    assertThat(door.manifest().witnesses()).extracting(Manifest.Witness::story)
        .containsExactly("Each client was inside.", "A client comes out again.");
  }

  @Test
  void when_another_module_defines_a_witness_then_the_comment_there_tells_its_story() {
    door.replacing("models.json", ", \"story\": \"Each client goes through.\"", "")
        .replacing("Door.tla", "EachWasInside ==", "LOCAL INSTANCE Situations\nOther ==")
        .with("Situations.tla", "---- MODULE Situations ----", "\\* All were inside.", "EachWasInside == TRUE", "====");
    assertThat(door.manifest().witnesses()).extracting(Manifest.Witness::story)
        .containsExactly("All were inside.", "A client comes out again.");
  }

  @Test
  void when_a_model_is_pinned_then_its_entry_has_short_lines_and_the_rest_stays() throws IOException {
    String before = Files.readString(door.file("models.json"));
    Manifest.pin(door.directory(), ModelCheck.run(door.directory(), door.small(), shown -> {}));
    String after = Files.readString(door.file("models.json"));
    assertThat(after.substring(after.indexOf("  ],"))).isEqualTo(before.substring(before.indexOf("  ],")));
    assertThat(after.substring(0, after.indexOf("  ],")).lines()).hasSizeGreaterThan(4)
        .allMatch(line -> line.length() <= 120);
    assertThat(door.small().digestOf(door.directory())).isPresent();
    Manifest.pin(door.directory(), ModelCheck.run(door.directory(), door.small(), shown -> {}));
    assertThat(door.file("models.json")).hasContent(after);
    assertThat(door.file(Pins.FILE)).doesNotExist();
  }

  @Test
  void when_a_model_is_pinned_then_its_texts_stay_as_they_are() throws IOException {
    door.replacing("models.json", "\"mutants\": true, \"about\": \"2 clients\"",
        "\"mutants\": true, \"about\": \"so: \\\"2\\\",\"");
    Manifest.Model model = door.small();
    Manifest.pin(door.directory(), ModelCheck.run(door.directory(), model, shown -> {}));
    assertThat(door.small().about()).isEqualTo("so: \"2\",").isEqualTo(model.about());
  }
}
