package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the advice for a module whose PlusCal algorithm is not translated. */
class PlusCalTest {
  private static final String ALGORITHM =
      "(* --algorithm Count\nvariables n = 0;\nbegin Up: n := n + 1;\nend algorithm *)\n";
  private static final String ADVICE = "The PlusCal algorithm in Count.tla, line 3, is not translated yet";
  private static final String SPEC = "SPECIFICATION Spec";

  @TempDir
  private Path temp;

  private TlcRun run(String module, String body, String config) throws IOException {
    Path directory = Files.createDirectories(temp.resolve("my $HOME's `specs` \"&\" \\!"));
    Files.writeString(directory.resolve(module + ".tla"),
        "---- MODULE " + module + " ----\nEXTENDS Naturals\n" + body + "\n====\n");
    return TlcRun.of(directory, module, Files.writeString(directory.resolve(module + ".cfg"), config));
  }

  private static String error(TlcRun run) {
    return Specs.error(Tlc.check(run)).message();
  }

  @ParameterizedTest
  @ValueSource(strings = {
      ALGORITHM,
      "(* --fair algorithm Count { variables n = 0; { Up: n := n + 1 } } *)",
      ALGORITHM + "\\* BEGIN TRANSLATION\n\\* END TRANSLATION",
      ALGORITHM + "Small == n < 5"})
  void an_untranslated_algorithm_gets_the_advice_to_translate_it(String body) throws IOException {
    assertThat(error(run("Count", body, SPEC))).contains(ADVICE).doesNotContain("expression");
  }

  @ParameterizedTest
  @ValueSource(strings = {"INIT Init NEXT Next", "CONSTANT defaultInitValue = defaultInitValue " + SPEC,
      "CONSTANT Up <- Down " + SPEC, "INVARIANT Small"})
  void the_advice_does_not_depend_on_the_configuration(String config) throws IOException {
    assertThat(error(run("Count", ALGORITHM, config))).contains(ADVICE);
  }

  @ParameterizedTest
  @ValueSource(strings = {", Count", "C == INSTANCE Count\nSpec == C!Spec", "VARIABLE m\nINSTANCE Count WITH n <- m"})
  void the_advice_names_the_imported_module_that_has_the_algorithm(String body) throws IOException {
    run("Count", ALGORITHM, "");
    assertThat(error(run("Model", body, SPEC))).contains(ADVICE);
  }

  @Test
  void a_comment_that_mentions_the_keyword_is_no_algorithm() throws IOException {
    assertThat(error(run("Count", "\\* No --algorithm is used here.", SPEC))).doesNotContain("PlusCal");
  }

  @Test
  void the_advised_command_translates_the_module_and_later_errors_get_no_such_advice() throws Exception {
    TlcRun run = run("Count", ALGORITHM, SPEC);
    String command = error(run).lines().reduce((first, last) -> last).orElseThrow().strip();
    assertThat(command).startsWith("java ");
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", command);
    shell.environment().merge("PATH", Path.of(System.getProperty("java.home"), "bin").toString(),
        (others, java) -> java + File.pathSeparator + others);

    assertThat(shell.redirectErrorStream(true).redirectOutput(temp.resolve("log").toFile()).start().waitFor()).isZero();

    assertThat(run.configFile()).hasContent(SPEC);
    assertThat(Tlc.check(run).passed()).isTrue();
    Files.writeString(run.configFile(), SPEC + " INVARIANT Typo");
    assertThat(error(run)).contains("Typo").doesNotContain("PlusCal");
    assertThat(error(run("Model", ", Count\nSmall == m < 5", SPEC))).contains("`m'").doesNotContain("PlusCal");
  }
}
