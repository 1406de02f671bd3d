package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PinsTest {
  private static final String NEW = "{\"name\": \"Larger\", \"module\": \"Door\"},";

  @TempDir
  private Path temp;
  private DoorSpec door;

  @BeforeEach
  void addAModel() throws IOException {
    door = DoorSpec.in(temp).replacing("models.json", "\"models\": [", "\"models\": [" + NEW);
    Files.createDirectory(door.file("configs"));
    door.with("configs/door.cfgs", "CONFIG Larger EXTENDS Small", "  CONSTANTS Clients = {c1, c2, c3}");
  }

  private Manifest.Model larger() {
    return door.manifest().model("Larger").orElseThrow();
  }

  private ModelCheck.Result check() {
    return ModelCheck.run(door.directory(), larger(), shown -> {});
  }

  @Test
  void a_model_with_only_a_name_and_a_module_gets_defaults_for_its_other_fields() {
    assertThat(larger()).extracting(Manifest.Model::system, Manifest.Model::cfg, Manifest.Model::set,
        Manifest.Model::workers, Manifest.Model::liveness, Manifest.Model::isPinned)
        .containsExactly("door", "Larger.cfg", ModelSet.STANDARD, 1, false, false);
  }

  @Test
  void a_model_without_expected_results_fails_and_the_error_shows_the_command_that_records_them() {
    ModelCheck.Result found = check();
    assertThat(found.result().passed()).isTrue();
    assertThat(found.passed()).isFalse();
    assertThat(found.problems()).singleElement().asString().contains("not pinned", "check --pin Larger");
  }

  @Test
  void expected_results_go_to_a_separate_file_and_become_outdated_when_the_base_configuration_changes()
      throws IOException {
    String manifest = Files.readString(door.file("models.json"));
    assertThat(Pins.write(door.directory(), check())).isEqualTo(door.file(Pins.FILE));
    assertThat(door.file("models.json")).hasContent(manifest);
    assertThat(check().passed()).isTrue();
    assertThat(larger().distinct()).isGreaterThan(door.small().distinct());
    assertThat(larger().digestOf(door.directory())).isPresent();
    door.replacing("Small.cfg", "MaxUses = 2", "MaxUses = 1");
    assertThat(larger().digestOf(door.directory())).isEmpty();
    assertThat(check().problems()).anyMatch(problem -> problem.startsWith("distinct states"));
  }

  @Test
  void recording_expected_results_deletes_the_results_of_models_that_are_no_longer_in_the_manifest()
      throws IOException {
    door.with(Pins.FILE, "{\"Gone\": {\"distinct\": 1}}");
    Pins.write(door.directory(), check());
    assertThat(door.file(Pins.FILE)).content().contains("Larger").doesNotContain("Gone");
  }

  @Test
  void an_edit_that_changes_no_count_rewrites_only_the_line_of_the_hash() throws IOException {
    List<String> before = Files.readAllLines(Pins.write(door.directory(), check()));
    door.replacing("Door.tla", "====", "Unused == TRUE\n====");
    List<String> after = Files.readAllLines(Pins.write(door.directory(), check()));
    assertThat(after).hasSameSizeAs(before).filteredOn(line -> !before.contains(line))
        .containsExactly("     \"specHash\": \"" + larger().specHash() + "\",");
  }

  @Test
  void the_line_breaks_of_the_file_do_not_matter() throws IOException {
    Path file = Pins.write(door.directory(), check());
    Pin pin = larger().pin();
    Files.writeString(file, Files.readString(file).replaceAll("\n +", " "));
    assertThat(larger().pin()).isEqualTo(pin);
  }

  @Test
  void malformed_or_duplicate_expected_results_are_reported_with_the_name_of_their_model() {
    door.with(Pins.FILE, "{\"Small\": {\"distinct\": 21}, \"Larger\": {\"depth\": []}}");
    assertThatThrownBy(door::manifest).hasMessageContainingAll("model Small: it has pins both here and in pins.json",
        "pins.json: model Larger: \"depth\" is malformed");
    door.with(Pins.FILE, "{", "<<<<<<< HEAD");
    assertThatThrownBy(door::manifest).hasMessageContainingAll("pins.json: line 2", "restore it");
  }
}
