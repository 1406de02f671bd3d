package dev.rollcall.conformance.mutate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.tlc.SyntaxErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MutationTest {
  private static final List<String> MODULE = List.of(
      "---- MODULE M ----", "Plain == 1", "Take ==", "  /\\ free", "  /\\ \\/ tired", "     \\/ free \\* at last", "",
      "  /\\ taken' = TRUE", "TakeMore(n, m)  ==", "  /\\ free", "\\* about Give", "Give(n) ==", "  /\\ free",
      "  /\\ free", "====");

  @TempDir
  private Path temp;

  private Mutation read(String... lines) {
    try {
      return Mutation.read(Files.writeString(temp.resolve("M.m.mutant"), String.join("\n", lines)));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static Mutation replace(String in, String line, String with) {
    return new Mutation(Path.of("M.m.mutant"), "", "what", in, line, with);
  }

  private String applied(Mutation mutation) {
    try {
      Files.write(temp.resolve("M.tla"), MODULE);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return mutation.applyTo(ModuleFiles.definition(temp, "M", mutation.in()).orElseThrow());
  }

  private void isRejected(Mutation mutation, String problem) {
    assertThatThrownBy(() -> applied(mutation)).isInstanceOf(BadManifestException.class)
        .hasMessageStartingWith("M.m.mutant: ").hasMessageContaining(problem);
  }

  private static String moduleWith(int line, String text) {
    List<String> changed = new ArrayList<>(MODULE);
    changed.replaceAll(each -> each.replaceFirst(" ?\\\\\\*.*", ""));
    changed.set(line, text);
    return String.join("\n", changed) + "\n";
  }

  @Test
  void whitespace_around_the_fields_of_a_mutant_file_is_ignored() {
    Mutation file = read("What:  It goes wrong: badly.", "", "In:  Take", "Drop:   /\\ free  ");
    assertThat(file).isEqualTo(
        new Mutation(temp.resolve("M.m.mutant"), "", "It goes wrong: badly.", "Take", "/\\ free", ""));
  }

  @Test
  void a_mutant_file_may_have_latin_1_in_its_prose_but_not_in_a_string() throws IOException {
    String text = "What: A \"café\".\nIn: Take\nReplace: /\\ free\nWith: /\\ TRUE \\* \"café\"\n";
    Path file = Files.writeString(temp.resolve("M.m.mutant"), text, StandardCharsets.ISO_8859_1);
    assertThat(Mutation.read(file).what()).isEqualTo("A \"caf\uFFFD\".");

    Files.writeString(file, text.replace("TRUE \\*", "name ="), StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> Mutation.read(file)).isInstanceOf(BadManifestException.class)
        .hasMessageEndingWith("M.m.mutant: line 4: not UTF-8 text. Open the file, and save it as UTF-8");
  }

  @Test
  void a_mutated_module_keeps_the_invalid_strings_of_the_original() throws IOException {
    Path module = Files.writeString(temp.resolve("M.tla"), String.join("\n", MODULE).replace("== 1", "== \"é\""),
        StandardCharsets.ISO_8859_1);
    Files.writeString(module,
        replace("Take", "/\\ free", "").applyTo(ModuleFiles.definition(temp, "M", "Take").orElseThrow()));
    assertThat(SyntaxErrors.invalidString(module).orElseThrow().message()).startsWith("M.tla, line 2");
  }

  @Test
  void a_mutant_file_can_specify_a_replacement_line() {
    Mutation file = read("What: w", "In: Take", "Replace: /\\ a :> b", "With: /\\ c");
    assertThat(file.line()).isEqualTo("/\\ a :> b");
    assertThat(file.replacement()).isEqualTo("/\\ c");
  }

  @Test
  void no_mutant_file_is_read_if_the_manifest_entry_names_the_conjunct_to_remove() {
    Manifest.Mutant entry =
        new Manifest.Mutant("Take.free", "free", null, null, "M", "M.cfg", ModelSet.QUICK, "P", null);
    assertThat(Mutation.of(entry, temp))
        .isEqualTo(new Mutation(temp.resolve("models.json"), "Take.free", "Take without free", "Take", "free", ""));
  }

  @Test
  void a_malformed_line_in_a_mutant_file_is_reported_with_its_number() {
    assertThatThrownBy(() -> read("What: w", "", "Into: Take")).isInstanceOf(BadManifestException.class)
        .hasMessageContainingAll("M.m.mutant: line 3: expected one each of", "'Into: Take'");
    assertThatThrownBy(() -> read("no colon")).hasMessageContaining("line 1: ");
  }

  @Test
  void a_duplicate_field_in_a_mutant_file_is_reported_with_its_line() {
    assertThatThrownBy(() -> read("What: w", "In: A", "Drop: x", "In: B")).isInstanceOf(BadManifestException.class)
        .hasMessageContainingAll("line 4: ", "'In: B'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "What: w", "What: w|In: A", "What: w|In: A|Replace: x", "What: w|In: A|With: x",
      "What: w|In: A|Drop: x|With: y", "In: A|Drop: x"})
  void a_mutant_file_with_a_missing_field_is_rejected(String lines) {
    assertThatThrownBy(() -> read(lines.split("\\|"))).isInstanceOf(BadManifestException.class)
        .hasMessageContaining("needs What:, In:, and either Drop: or Replace: with With:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"What:|In: A|Drop: x", "What: w|In:|Drop: x", "What: w|In: A|Drop:",
      "What: w|In: A|Replace:|With: y"})
  void a_mutant_file_with_an_empty_field_is_rejected(String lines) {
    assertThatThrownBy(() -> read(lines.split("\\|"))).isInstanceOf(BadManifestException.class);
  }

  @Test
  void a_missing_mutant_file_is_reported_by_name() {
    assertThatThrownBy(() -> Mutation.read(temp.resolve("None.mutant"))).isInstanceOf(BadManifestException.class)
        .hasMessageContaining("None.mutant");
  }

  @Test
  void a_mutation_leaves_a_removed_line_blank_so_that_line_numbers_are_preserved() {
    assertThat(applied(replace("Take", "/\\ free", ""))).isEqualTo(moduleWith(3, ""));
    assertThat(applied(replace("Take", "/\\ taken' = TRUE", ""))).isEqualTo(moduleWith(7, ""));
  }

  /** A semicolon separates the lines of the definition. The line with x is dropped. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      A ==;  /\\ x                                | '  TRUE'
      A ==;  \\/ x                                | '  FALSE'
      A ==;  x                                   | '  TRUE'
      A ==;  /\\ \\E i \\in S :;       /\\ x;  /\\ b | '       TRUE'
      A ==;  /\\ a =>;       \\/ x;  /\\ b         | '       FALSE'
      A ==;  IF a THEN;  /\\ x;  ELSE b           | '  TRUE'
      A ==;  LET b == a IN;  /\\ x                | '  TRUE'
      A ==;  a \\/;  x                            | '  FALSE'
      A ==;  /\\ x;  /\\ b                        | ''
      A ==;  \\/ a;  \\/ x                        | ''
      A == /\\ a;     /\\ x                       | ''
      """)
  void a_dropped_line_that_is_a_whole_operand_leaves_a_neutral_one(String definition, String left) throws IOException {
    String text = ("---- MODULE M ----;" + definition + ";====;").replace(';', '\n');
    Files.writeString(temp.resolve("M.tla"), text);
    assertThat(replace("A", "x", "").applyTo(ModuleFiles.definition(temp, "M", "A").orElseThrow()))
        .isEqualTo(text.replaceFirst(".*x", left));
  }

  @Test
  void a_comment_can_distinguish_two_equal_lines() throws IOException {
    Files.write(temp.resolve("M.tla"), List.of("---- MODULE M ----", "A ==", "  /\\ x \\* other", "  /\\ x", "===="));
    assertThat(replace("A", "/\\ x", "/\\ y").applyTo(ModuleFiles.definition(temp, "M", "A").orElseThrow()))
        .contains("  /\\ x\n  /\\ y\n");
  }

  @Test
  void a_comment_does_not_hide_the_line_to_replace() {
    assertThat(applied(replace("Take", "\\/ free", "\\/ TRUE"))).isEqualTo(moduleWith(5, "     \\/ TRUE"));
  }

  @Test
  void a_mutation_finds_the_line_to_remove_regardless_of_its_leading_connective_and_trailing_comment() {
    assertThat(applied(replace("Take", "taken' = TRUE", ""))).isEqualTo(moduleWith(7, ""));
    assertThat(applied(replace("Take", "\\/ free \\* at last", ""))).isEqualTo(moduleWith(5, ""));
  }

  @Test
  void a_mutation_keeps_the_indentation_of_the_line_that_it_replaces() {
    assertThat(applied(replace("Take", "/\\ \\/ tired", "/\\ \\/ TRUE"))).isEqualTo(moduleWith(4, "  /\\ \\/ TRUE"));
  }

  @Test
  void a_mutation_can_replace_the_whole_of_a_single_line_definition() {
    assertThat(applied(replace("Plain", "Plain == 1", "Plain == 2"))).isEqualTo(moduleWith(1, "Plain == 2"));
  }

  @Test
  void a_mutation_is_rejected_if_the_line_to_change_is_not_in_the_named_definition() {
    isRejected(replace("Take", "/\\ unheard", ""), "'/\\ unheard' is not a line of Take; if the spec has changed");
    isRejected(replace("TakeMore", "/\\ taken' = TRUE", ""), "is not a line of TakeMore");
    isRejected(replace("TakeMore", "Give(n) ==", ""), "is not a line of TakeMore");
  }

  @Test
  void a_mutation_is_rejected_if_the_line_to_change_occurs_twice_in_the_definition() {
    isRejected(replace("Give", "/\\ free", ""), "'/\\ free' occurs more than once in Give");
    isRejected(replace("Take", "free", ""), "'free' occurs more than once in Take");
  }
}
