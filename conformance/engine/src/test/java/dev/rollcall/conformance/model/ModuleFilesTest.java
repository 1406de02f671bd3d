package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModuleFilesTest {
  @TempDir
  private Path temp;

  private void module(String name, String text) throws IOException {
    Files.writeString(temp.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + text + "\n====\n");
  }

  private List<String> reached(String root) {
    return ModuleFiles.of(temp, root).stream().map(file -> file.getFileName().toString().replace(".tla", "")).toList();
  }

  @Test
  void when_modules_extend_and_instantiate_others_then_all_are_reached_the_nearest_first() throws IOException {
    module("Root", "EXTENDS Naturals, A\nB1 == INSTANCE B WITH x <- 1\n");
    module("A", "LOCAL INSTANCE C");
    module("B", "EXTENDS A");
    module("C", "EXTENDS Root"); // TLC refuses it, and this ends.
    module("Other", "EXTENDS A");
    assertThat(reached("Root")).containsExactly("Root", "A", "B", "C");
  }

  @Test
  void when_spaces_lines_and_comments_stand_between_names_then_all_are_found() throws IOException {
    module("Root", "EXTENDS \\* the first, of two\n  A , (* and (* not *) the,\n last *)\n\n B\n,C\n\nx == 1, Other");
    for (String name : List.of("A", "B", "C", "Other")) {
      module(name, " ".repeat(100_000));
    }
    assertThat(reached("Root")).containsExactly("Root", "A", "B", "C");
  }

  @Test
  void when_a_string_holds_a_quote_then_no_comment_begins_within_strings() throws IOException {
    module("Root", "Text == \"\\\"\" \\o \"(*\"\nA1 == INSTANCE A\n(* the end *)");
    module("A", "");
    assertThat(reached("Root")).containsExactly("Root", "A");
  }

  @Test
  void when_a_definition_is_looked_for_then_its_whole_name_counts_at_the_beginning_of_a_line() throws IOException {
    module("Root", "Take(n) == 1\n  Give == 1\n\\* Keep == 1\nLose (n");
    assertThat(Stream.of("Take", "Tak", "T..e", "Give", "Keep", "Lose")
        .filter(name -> ModuleFiles.definition(temp, "Root", name).isPresent())).containsExactly("Take");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"See the configurations (*.cfg).\n", "A 5\" disk ", "\\* ", "It EXTENDS Other.\n", "---> 1 a\n"})
  void when_text_precedes_the_header_then_it_is_no_part_of_the_module(String preamble) throws IOException {
    Files.writeString(temp.resolve("Root.tla"), preamble + "---- MODULE Root ---- EXTENDS A (* \"a\" *)\n====\n");
    module("A", "");
    module("Other", "");
    assertThat(reached("Root")).containsExactly("Root", "A");
  }

  @Test
  void when_a_file_has_several_modules_then_all_count_but_not_the_text_between_them() throws IOException {
    module("Root",
        "---- MODULE Inner ----\n====\nINSTANCE A\n====\n(* ? INSTANCE Other\n---- MODULE Next ----\nEXTENDS B");
    for (String name : List.of("A", "B", "Other")) {
      module(name, "");
    }
    assertThat(reached("Root")).containsExactly("Root", "A", "B");
  }

  @Test
  void when_a_file_replaces_what_a_standard_module_extends_then_it_is_reached() throws IOException {
    module("Root", "EXTENDS Integers");
    module("Naturals", "");
    assertThat(reached("Root")).containsExactly("Root", "Naturals");
  }

  @Test
  void when_a_module_ends_within_nested_comments_then_the_next_one_is_read_correctly() throws IOException {
    module("Broken", "(* (* (*");
    module("Root", "(* (* nested *) *) INSTANCE A (* after an error *)");
    module("A", "");
    assertThat(reached("Broken")).containsExactly("Broken");
    assertThat(reached("Root")).containsExactly("Root", "A");
  }

  @Test
  void when_a_definition_is_commented_out_then_the_real_one_is_found() throws IOException {
    module("Root", "(*\nTake == 1\n*)\nTake == 2");
    assertThat(ModuleFiles.definition(temp, "Root", "Take").orElseThrow().text()).isEqualTo("Take == 2");
  }

  @Test
  void when_an_axiom_does_not_begin_its_line_then_it_is_found_but_none_in_a_comment() throws IOException {
    module("With", "(* trusted *) AXIOM FALSE");
    module("Without", "(*\nAXIOM FALSE\n*)");
    assertThat(ModuleFiles.outline(temp.resolve("With.tla")).hasAxiom()).isTrue();
    assertThat(ModuleFiles.outline(temp.resolve("Without.tla")).hasAxiom()).isFalse();
  }
}
