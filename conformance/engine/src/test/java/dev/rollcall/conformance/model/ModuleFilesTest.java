package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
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
  void extended_and_instantiated_modules_are_found_nearest_first() throws IOException {
    module("Root", "EXTENDS Naturals, A\nB1 == INSTANCE B WITH x <- 1\n");
    module("A", "LOCAL INSTANCE C");
    module("B", "EXTENDS A");
    module("C", "EXTENDS Root"); // TLC rejects this cycle, but the search must still terminate.
    module("Other", "EXTENDS A");
    assertThat(reached("Root")).containsExactly("Root", "A", "B", "C");
  }

  @Test
  void an_edit_is_seen_even_if_it_keeps_the_size_and_the_time_of_the_file() throws IOException {
    module("Root", "A == 1");
    Path file = temp.resolve("Root.tla");
    FileTime written = Files.getLastModifiedTime(file);
    assertThat(ModuleFiles.definitions(file)).isSameAs(ModuleFiles.definitions(file));

    module("Root", "B == 1");
    Files.setLastModifiedTime(file, written);

    assertThat(ModuleFiles.definitions(file)).map(ModuleFiles.Definition::name).containsExactly("B");
    assertThat(ModuleFiles.outline(file).code()).contains("B == 1");
  }

  @Test
  void module_names_are_found_across_whitespace_and_comments() throws IOException {
    module("Root", "EXTENDS \\* the first, of two\n  A , (* and (* not *) the,\n last *)\n\n B\n,C\n\nx == 1, Other");
    for (String name : List.of("A", "B", "C", "Other")) {
      module(name, " ".repeat(100_000));
    }
    assertThat(reached("Root")).containsExactly("Root", "A", "B", "C");
  }

  @Test
  void a_comment_opener_inside_a_string_is_ignored_even_after_an_escaped_quote() throws IOException {
    module("Root", "Text == \"\\\"\" \\o \"(*\"\nA1 == INSTANCE A\n(* the end *)");
    module("A", "");
    assertThat(reached("Root")).containsExactly("Root", "A");
  }

  @Test
  void a_definition_is_found_only_by_its_full_name_at_the_start_of_a_line() throws IOException {
    module("Root", "Take(n) == 1\n  Give == 1\n\\* Keep == 1\nLose (n");
    assertThat(Stream.of("Take", "Tak", "T..e", "Give", "Keep", "Lose")
        .filter(name -> ModuleFiles.definition(temp, "Root", name).isPresent())).containsExactly("Take");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"See the configurations (*.cfg).\n", "A 5\" disk ", "\\* ", "It EXTENDS Other.\n", "---> 1 a\n"})
  void text_before_the_module_header_is_ignored(String preamble) throws IOException {
    Files.writeString(temp.resolve("Root.tla"), preamble + "---- MODULE Root ---- EXTENDS A (* \"a\" *)\n====\n");
    module("A", "");
    module("Other", "");
    assertThat(reached("Root")).containsExactly("Root", "A");
  }

  @Test
  void all_modules_in_a_file_are_scanned_but_not_the_text_between_them() throws IOException {
    module("Root",
        "---- MODULE Inner ----\n====\nINSTANCE A\n====\n(* ? INSTANCE Other\n---- MODULE Next ----\nEXTENDS B");
    for (String name : List.of("A", "B", "Other")) {
      module(name, "");
    }
    assertThat(reached("Root")).containsExactly("Root", "A", "B");
  }

  @Test
  void a_local_override_of_a_standard_module_is_a_dependency_even_if_it_is_extended_only_indirectly()
      throws IOException {
    module("Root", "EXTENDS Integers");
    module("Naturals", "");
    assertThat(reached("Root")).containsExactly("Root", "Naturals");
  }

  @Test
  void an_unterminated_comment_does_not_affect_the_next_module_that_is_read() throws IOException {
    module("Broken", "(* (* (*");
    module("Root", "(* (* nested *) *) INSTANCE A (* after an error *)");
    module("A", "");
    assertThat(reached("Broken")).containsExactly("Broken");
    assertThat(reached("Root")).containsExactly("Root", "A");
  }

  @Test
  void a_commented_out_definition_is_ignored() throws IOException {
    module("Root", "(*\nTake == 1\n*)\nTake == 2");
    assertThat(ModuleFiles.definition(temp, "Root", "Take").orElseThrow().text()).isEqualTo("Take == 2");
  }

  @Test
  void the_axiom_keyword_is_detected_anywhere_on_a_line_except_in_a_comment() throws IOException {
    module("With", "(* trusted *) AXIOM FALSE");
    module("Without", "(*\nAXIOM FALSE\n*)");
    assertThat(ModuleFiles.outline(temp.resolve("With.tla")).hasAxiom()).isTrue();
    assertThat(ModuleFiles.outline(temp.resolve("Without.tla")).hasAxiom()).isFalse();
  }
}
