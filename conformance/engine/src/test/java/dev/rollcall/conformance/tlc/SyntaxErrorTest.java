package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that syntax errors are reported with a location, a cause and a remedy. */
class SyntaxErrorTest {
  private static final String NO_BREAK_SPACE = Character.toString(0xA0);
  private static final String CONFIG = "INIT Init\nNEXT Next\n";

  @TempDir
  private Path directory;

  private TlcRun run(String init, String config) throws IOException {
    Files.writeString(directory.resolve("Inner.tla"),
        "---- MODULE Inner ----\nVARIABLE x\nInit ==" + init + "\nNext == x' = x\nNever == x # x\n====\n");
    return TlcRun.of(Files.writeString(directory.resolve("Outer.tla"), "---- MODULE Outer ----\nEXTENDS Inner\n====\n"),
        Files.writeString(directory.resolve("Outer.cfg"), config));
  }

  private String message(String init, String config) throws IOException {
    return Specs.error(Tlc.check(run(init, config))).message();
  }

  @Test
  void every_tlc_entry_point_reports_a_non_breaking_space_in_a_module_by_its_character_name() throws IOException {
    String expected = "Inner.tla, line 3, column 8: syntax error: the character U+00A0 (NO-BREAK SPACE) is not allowed"
        + " here. Replace it with an ordinary space";
    TlcRun run = run(NO_BREAK_SPACE + "x = 0", CONFIG);
    assertThat(Specs.error(Tlc.check(run)).message()).isEqualTo(expected);
    assertThatThrownBy(() -> Tlc.read(run)).hasMessage(expected);
    assertThatThrownBy(() -> Tlc.evaluate(run, Evaluator::spec)).hasMessage(expected);
  }

  @Test
  void each_kind_of_syntax_error_has_its_own_message() throws IOException {
    assertThat(message(" x = “a”", CONFIG)).contains("LEFT DOUBLE QUOTATION MARK", "a straight quote");
    assertThat(message(" x = \"a", CONFIG)).contains("line 3", "the line ends inside a string");
    assertThat(message(" x = 0 (* open", CONFIG)).contains("Inner.tla", "the file ends");
    assertThat(message(" x = (0", CONFIG)).startsWith("Inner.tla, line 4, column 1: syntax error: unexpected")
        .doesNotContain("Exception");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      Outer.tla | ''              | the file is empty. Begin it with the line ---- MODULE Outer ----
      Outer.tla | '  '            | the file is empty
      Outer.tla | (* a comment *) | the file has no module
      Inner.tla | ''              | the file is empty. Begin it with the line ---- MODULE Inner ----
      Inner.tla | VARIABLE x      | the file has no module
      Outer.cfg | ''              | the configuration is empty
      Outer.cfg | (* a comment *) | the configuration is empty
      """)
  void an_empty_file_is_named_with_what_it_needs(String file, String text, String problem) throws IOException {
    TlcRun run = run(" x = 0", CONFIG);
    Files.writeString(directory.resolve(file), text);

    assertThat(Specs.error(Tlc.check(run)).message()).startsWith(file).contains(problem);
    assertThatThrownBy(() -> Tlc.evaluate(run, Evaluator::spec)).hasMessageContaining(problem);
  }

  @Test
  void a_module_in_utf16_is_not_mistaken_for_an_empty_one() throws IOException {
    TlcRun run = run(" x = 0", CONFIG);
    Path inner = directory.resolve("Inner.tla");
    Files.writeString(inner, Files.readString(inner), StandardCharsets.UTF_16);

    assertThat(Specs.error(Tlc.check(run)).message()).startsWith("Inner.tla").endsWith("Save it as UTF-8");
  }

  @Test
  void a_syntax_error_in_a_set_expression_names_the_set_instead_of_a_generated_file() throws IOException {
    TlcRun run = run(" x = 0", CONFIG).withSets(List.of("{1," + NO_BREAK_SPACE + "2}"));
    assertThat(Specs.error(Tlc.check(run)).message()).startsWith("`{1,").contains("NO-BREAK SPACE")
        .doesNotContain(".tla");
  }

  @Test
  void a_non_breaking_space_in_a_configuration_is_a_syntax_error() throws IOException {
    assertThat(message(" x = 0", CONFIG + NO_BREAK_SPACE + "INVARIANT Never\n"))
        .startsWith("Outer.cfg, line 3, column 1: syntax error: the character U+00A0 (NO-BREAK SPACE)");
  }

  @Test
  void a_configuration_that_tlc_would_not_read_to_its_end_is_refused_with_the_line_and_the_cause() throws IOException {
    assertThat(message(" x = 0", "INIT Init\rNEXT Next;\rINVARIANT Never"))
        .startsWith("Outer.cfg, line 2, column 10: syntax error: the character U+003B (SEMICOLON)");
    assertThat(message(" x = 0", CONFIG + "(* (* *)\nINVARIANT Never")).contains("line 3, column 1", "this comment");
    assertThat(message(" x = 0", CONFIG + "\"\nINVARIANT Never \"\"")).contains("line 3, column 1", "this string");
    assertThat(message(" x = 0", CONFIG + "INVARIANT \"`\" Never")).contains("Outer.cfg, line 3", "in a string");
    assertThat(message(" x = 0", CONFIG + "INVARIANT Never, Init")).startsWith("Outer.cfg, line 3: The invariant , ");
  }

  @Test
  void a_semicolon_after_the_last_word_is_harmless() throws IOException {
    String config = "INVARIANT Never " + CONFIG + "; \\* the end";
    CheckResult result = Tlc.check(run(" x = 0", config));
    if (!Specs.isRefusedByOtherTlc(result, "Lexical error at line 3, column 1")) {
      assertThat(Specs.violated(result).property()).isEqualTo("Never");
    }
    assertThat(ConfigFile.of(config).checkingOnly("Never")).isEqualTo(CONFIG + "INVARIANT Never\n");
  }

  @Test
  void a_configuration_may_have_non_ascii_comments_and_strings() throws IOException {
    String config = "\\* é\n(* é\n (* é *) é *)\nCONSTANT Never = \"é\"\n" + CONFIG;
    assertThat(Tlc.check(run(" x = 0", config)).outcome()).isInstanceOf(Outcome.Passed.class);
  }

  @Test
  void an_escaped_quote_does_not_end_a_string_of_a_configuration() throws IOException {
    CheckResult result = Tlc.check(run(" x = 0", "CONSTANT Never = \"\\\"é\"\n" + CONFIG));
    if (!Specs.isRefusedByOtherTlc(result, "escape sequences are not supported")) {
      assertThat(result.outcome()).isInstanceOf(Outcome.Passed.class);
    }
  }
}
