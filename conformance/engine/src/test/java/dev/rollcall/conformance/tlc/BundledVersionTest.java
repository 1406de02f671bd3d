package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.SpecError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests limitations of the bundled TLC that newer versions do not have. */
class BundledVersionTest {
  private static final String[] NEWER_TLC = {"TLC 1.8.0:", Download.TLC.url(), "-Dtla2tools.jar="};

  @TempDir
  private Path directory;

  private CheckResult check(String modules, String init, String config) throws IOException {
    Path module = Files.writeString(directory.resolve("Newer.tla"), "---- MODULE Newer ----\nEXTENDS " + modules
        + "\nVARIABLE x\nInit == " + init + "\nNext == x' = 1\nZero == x = 0\nShown == [y |-> x]\n====\n");
    return Tlc.check(
        TlcRun.of(module, Files.writeString(directory.resolve("Newer.cfg"), "INIT Init NEXT Next\n" + config)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"SequencesExt | x = 0", "TLCExt | x = 0", "Json | x = 0", "TLC | x ∈ {0}",
      "TLC | x = ⟨0⟩", "TLC | x = TLCGet(\"config\")", "TLC | x = TLCSet(\"s:name\", 1)",
      "TLC | x = 0 ASSUME TLCGet(\"revision\").count = 1"})
  void a_spec_that_needs_a_newer_tlc_is_told_how_to_get_it(String modules, String init) throws IOException {
    assertThat(Specs.error(check(modules, init, "")).message()).contains(NEWER_TLC);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"Unknown | x = 0", "TLC | x = é", "TLC | x = TLCGet(\"unknown\")"})
  void an_error_in_every_version_does_not_suggest_a_newer_tlc(String modules, String init) throws IOException {
    assertThat(Specs.error(check(modules, init, "")).message()).doesNotContain(NEWER_TLC);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ALIAS Shown INVARIANT Zero", "INVARIANT Zero\nALIAS \\* Shorter.\n  Shown"})
  void an_alias_is_ignored_with_a_warning(String config) throws IOException {
    CheckResult result = check("TLC", "x = 0", config);
    assertThat(Specs.violated(result).property()).isEqualTo("Zero");
    assertThat(result.warnings()).singleElement().asString().startsWith("ALIAS is ignored");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ALIAS", "ALIAS INVARIANT Zero", "ALIAS Shown Zero", "ALIAS } INVARIANT Zero"})
  void an_alias_without_exactly_one_name_is_rejected(String config) throws IOException {
    assertThat(Specs.error(check("TLC", "x = 0", config)).message()).contains("line 2", "exactly one name");
  }

  /** The official releases stop at the first false assumption. */
  @Test
  void an_error_beside_the_decisive_one_is_a_warning() throws IOException {
    CheckResult result = check("TLC", "x = 0\nASSUME 1 = 2\nASSUME 2 = 3", "");
    assertThat(Specs.violated(result).property()).contains("line 5");
    assertThat(result.warnings()).singleElement().asString().contains("line 6", "is false");
  }

  /** The bundled TLC ignores this violation, and release 1.8.0 reports it. */
  @Test
  void a_search_that_the_spec_stops_in_a_violating_state_is_no_pass() throws IOException {
    CheckResult result = check("TLC", "x = 0\nBudget == TLCSet(\"exit\", x = 1)", "INVARIANT Zero CONSTRAINT Budget");
    assertThat(result.outcome()).isEqualTo(SpecError.STOPPED_EARLY);
  }

  @Test
  void a_keyword_of_a_newer_tlc_is_rejected_with_its_line_number() throws Exception {
    Path config = directory.resolve("Newer.cfg");
    for (String keyword : List.of("POSTCONDITION", "POSTCONDITIONS", "_PERIODIC", "_POSSIBLE", "_RL_REWARD")) {
      Files.writeString(config, "\\* ALIAS\nINIT Init\nNEXT Next\nCONSTANT MaxUses = 1\n" + keyword + " Init\n");
      SpecError error = Specs.error(Tlc.check(Specs.lock("Passes").withConfigFile(config)));
      assertThat(error.message()).startsWith(keyword).contains(NEWER_TLC);
      assertThat(error.file()).contains("Newer.cfg");
      assertThat(error.line()).isEqualTo(5);
    }
  }
}
