package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationsTest {
  @TempDir
  private Path temp;
  private DoorSpec door;

  @BeforeEach
  void copyTheSpec() throws IOException {
    door = DoorSpec.in(temp);
    Files.createDirectory(door.file("configs"));
  }

  private Configurations with(String... lines) {
    return Configurations.in(door.with("configs/door.cfgs", lines).directory());
  }

  @Test
  void a_tlc_configuration_that_extends_another_can_override_entries_and_add_or_remove_them() {
    door.with("Base.cfg", "SPECIFICATION Spec (* (* VIEW *) V *)", "CONSTANT A = {\"x = 1\", \"VIEW\"} B=1",
        "  C <- Other \\* D = 4", "CONSTRAINTS Low High", "SYMMETRY Same", "INVARIANT I J", "PROPERTY P");
    Configurations all = with("\\* Two levels.", "CONFIG One EXTENDS Base", "  WITHOUT SYMMETRY",
        "  WITHOUT PROPERTIES", "  WITHOUT I Low C", "  CONSTANTS E = e  B <- Two", "CONFIG sub/Two EXTENDS One",
        "  SPECIFICATION Fair", "  INVARIANTS K");
    assertThat(all.text("sub/Two.cfg")).isEqualTo("""
        SPECIFICATION Fair
        CONSTANTS
          A = {"x = 1", "VIEW"}
          B <- Two
          E = e
        CONSTRAINT High
        INVARIANTS
          J
          K
        """);
    assertThat(all.file("sub/Two.cfg")).hasFileName("Two.cfg").hasContent(all.text("sub/Two.cfg"));
  }

  @Test
  void a_syntax_error_is_reported_where_it_is_written() {
    door.with("Base.cfg", "CONSTANT A = 1;", "INVARIANT I");
    Configurations all = with("CONFIG One EXTENDS Base", "  CONSTANT A = 2", "CONFIG Two", "  (* INVARIANT I");
    assertThatThrownBy(() -> all.text("One.cfg")).hasMessageContainingAll("Base.cfg", "line 1, column 15", "SEMICOLON");
    assertThatThrownBy(() -> all.text("Two.cfg")).hasMessageContainingAll("door.cfgs", "line 4, column 3", "comment");
  }

  @Test
  void an_empty_base_is_named_as_the_cause_of_an_error() {
    door.with("Base.cfg", "");

    assertThatThrownBy(() -> with("CONFIG One EXTENDS Base", "  WITHOUT I").text("One.cfg"))
        .hasMessageContaining("its base Base.cfg is empty");
  }

  @Test
  void an_override_cannot_drop_the_properties_after_a_misspelt_keyword() {
    for (String entry : List.of("CONSTANT A = {1}", "SPECIFICATION Spec")) {
      door.with("Base.cfg", entry, "INVARIANTT I");
      assertThatThrownBy(() -> with("CONFIG One EXTENDS Base", entry).text("One.cfg"))
          .hasMessageContainingAll("Base.cfg", "unexpected INVARIANTT");
    }
  }

  @Test
  void a_configuration_inherits_the_properties_of_theorems_without_hypotheses() throws IOException {
    String base = "SPECIFICATION Spec\n\\* INHERITS THEOREMS OF Claims\nINVARIANT I\n";
    door.with("Base.cfg", base).with("Claims.tla", "---- MODULE Claims ----", "THEOREM Spec => []I",
        "THEOREM Named == Spec =>", "  /\\ [] J", "\\* /\\ []Hidden", "  /\\ P (* note *)",
        "THEOREM N = 1 /\\ Spec => Special", "THEOREM Spec => Q /\\ R => S", "====");
    Configurations all = with("CONFIG Less EXTENDS Base", "  WITHOUT I P", "CONFIG States",
        "  \\* INHERITS INVARIANTS OF Claims");
    String whole = base + "INVARIANT J\nPROPERTY P\n";
    assertThat(all.file("Base.cfg")).hasFileName("Base.cfg").hasContent(whole);
    assertThat(all.text("Less.cfg")).isEqualTo("SPECIFICATION Spec\nINVARIANTS\n  J\n");
    assertThat(all.text("States.cfg")).isEqualTo("INVARIANTS\n  I\n  J\n");
    assertThat(all.incompleteBase("Less.cfg")).isEqualTo(Map.of(door.file("Base.cfg"), whole));

    door.replacing("Base.cfg", base, whole);
    assertThat(Configurations.in(door.directory()).incompleteBase("Less.cfg")).isEmpty();
  }

  @Test
  void a_configuration_with_a_latin_1_comment_inherits_properties_but_is_not_rewritten() throws IOException {
    door.with("Claims.tla", "---- MODULE Claims ----", "THEOREM Spec => []I", "====");
    Files.writeString(door.file("Base.cfg"), "\\* INHERITS THEOREMS OF Claims\n\\* café\n",
        StandardCharsets.ISO_8859_1);
    Configurations all = Configurations.in(door.directory());

    assertThat(all.text("Base.cfg")).endsWith("INVARIANT I\n");
    assertThatThrownBy(() -> all.incompleteBase("Base.cfg"))
        .hasMessage(door.file("Base.cfg") + ":2:7: not UTF-8 text. Open the file, and save it as UTF-8");
  }

  @Test
  void a_latin_1_string_in_a_derived_configuration_is_refused_at_its_own_line() throws IOException {
    Path file = Files.createDirectories(door.file("configs")).resolve("Latin.cfgs");
    Files.writeString(file, """
        CONFIG Good EXTENDS Small \\* café
          CONSTANTS MaxUses = 1 \\* "café"
        CONFIG Bad EXTENDS Small
          CONSTANTS Clients = {"é", "ë"}
        """, StandardCharsets.ISO_8859_1);
    Configurations all = Configurations.in(door.directory());

    assertThat(all.text("Good.cfg")).contains("MaxUses = 1");
    assertThatThrownBy(() -> all.text("Bad.cfg"))
        .hasMessageEndingWith("Latin.cfgs: line 4: syntax error: not UTF-8 text. Open the file, and save it as UTF-8");
  }

  @Test
  void a_comment_in_another_encoding_does_not_change_a_model() throws IOException {
    String before = door.small().specHash(door.directory());
    Path file = door.file("Small.cfg");
    Files.writeString(file, "\\* café\n" + Files.readString(file), StandardCharsets.ISO_8859_1);
    assertThat(door.small().specHash(door.directory())).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "CONFIG Mine EXTENDS Tiny | line 1: CONFIG Mine: its base Tiny.cfg is neither a file nor in configs/*.cfgs",
      "CONFIG Mine EXTENDS Other;CONFIG Other EXTENDS Mine | its bases form a cycle",
      "CONFIG Mine EXTENDS Small;WITHOUT Typo | line 1: CONFIG Mine: WITHOUT Typo: its base has no Typo",
      "CONFIG Mine EXTENDS Small;MaxUses = 3 | expected a keyword such as CONSTANTS before MaxUses",
      "CONFIG Mine EXTENDS Small;CONSTANTS MaxUses 3 | expected Name = value",
      "CONFIG Mine;\\* INHERITS THEOREMS OF Dor | Dor.tla, which does not exist",
      "CONFIG Mine;\\* INHERITS THEOREMS OF Door | Door.tla, which has no theorem of the form",
      "CONFIG Mine extends Small | line 1: expected CONFIG Name",
      "CONSTANTS MaxUses = 3;CONFIG Mine | line 1: expected CONFIG Name",
      "CONFIG Mine;CONFIG Mine | it is also defined in",
      "CONFIG Mine;CONFIG Small | CONFIG Small: there is also a file Small.cfg",
      "CONFIG Mine;CONFIG Spare | line 2: CONFIG Spare: no entry of models.json uses it"})
  void an_invalid_or_unused_configuration_is_reported_with_its_line(String lines, String message) {
    door.with("configs/door.cfgs", lines.split(";"))
        .replacing("models.json", "\"models\": [", "\"models\": [{\"name\": \"Mine\", \"module\": \"Door\"},");
    assertThatThrownBy(door::manifest).isInstanceOf(BadManifestException.class)
        .hasMessageContainingAll(door.file("configs/door.cfgs").toString(), message);
  }

  @Test
  void a_local_scratch_configuration_need_not_be_listed_in_the_manifest() {
    assertThat(door.with("Small.local.cfg", "SPECIFICATION Spec").manifest().models()).hasSize(1);
  }
}
