package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigFileTest {
  @TempDir
  private Path temp;

  private ConfigFile config(String... lines) throws IOException {
    return ConfigFile.read(Files.writeString(temp.resolve("Test.cfg"), String.join("\n", lines)));
  }

  @Test
  void properties_are_found_in_all_sections_in_any_order() throws IOException {
    ConfigFile config =
        config("PROPERTY Live CONSTANTS Max = 2", "INVARIANTS A B (* not (* even *) X *)", "  C \\* nor D",
            "SPECIFICATION Spec PROPERTIES", "Step", "CHECK_DEADLOCK FALSE");
    assertThat(config.properties()).containsExactly("Live", "A", "B", "C", "Step");
    assertThat(config.isInvariant("C")).isTrue();
    assertThat(config.isInvariant("Live")).isFalse();
    assertThat(config.isInvariant("D")).isFalse();
  }

  @Test
  void keywords_of_newer_tlc_versions_are_not_parsed_as_property_names() throws IOException {
    for (String keyword : List.of("POSTCONDITION", "POSTCONDITIONS", "_PERIODIC", "_POSSIBLE", "_RL_REWARD")) {
      ConfigFile config = config("INVARIANT A", keyword + " B", "SPECIFICATION Spec");
      assertThat(config.properties()).as(keyword).containsExactly("A");
      assertThat(config.checkingNothing()).as(keyword).isEqualTo("SPECIFICATION Spec\n");
    }
  }

  @Test
  void checking_a_single_property_disables_the_deadlock_check() throws IOException {
    assertThat(config("CHECK_DEADLOCK TRUE", "INVARIANT A", "INIT Init").checkingOnly("A"))
        .isEqualTo("INIT Init\nINVARIANT A\n");
    assertThat(config("CHECK_DEADLOCK FALSE", "INVARIANT A", "INIT Init").checkingOnly("A"))
        .startsWith("CHECK_DEADLOCK FALSE\n");
  }

  @Test
  void checking_a_single_property_preserves_constants_and_specification() throws IOException {
    ConfigFile config = config("INVARIANTS A", " B", "CONSTANTS N = {{a, b}, {\"c, (* d\"}} \\* why", "  Max <- Two",
        "PROPERTIES C", "SPECIFICATION Spec");
    assertThat(config.checkingOnly("B"))
        .isEqualTo("CONSTANTS N = {{a, b}, {\"c, (* d\"}} Max <- Two\nSPECIFICATION Spec\nINVARIANT B\n");
    assertThat(config.checkingOnly("C")).endsWith("\nPROPERTY C\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"(* \\* *)", "(* 5\" *)", "CONSTANT Quote = \"\\\"\"", "CONSTANT S = {s}", "\\* old Mac\r"})
  void a_property_after_an_unusual_comment_or_string_is_still_parsed(String before) {
    assertThat(ConfigFile.of(before + "INVARIANT A (* \" *)").properties()).containsExactly("A");
  }
}
