package dev.rollcall.conformance.tlc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.prove.TemporaryModule;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Different strings of a specification stay different, or are refused. Comments may be in any encoding. */
class EncodingTest {
  private static final String MODULE = """
      ---- MODULE Door ----
      CONSTANT Guest
      VARIABLE inside
      Init == inside = "Zoë"
      Next == inside' = Guest
      OnlyTheOwner == inside = "Zoë"
      ====
      """;
  private static final String CONFIG = "INIT Init NEXT Next\nCONSTANT Guest = \"Zoé\"\nINVARIANT OnlyTheOwner\n";
  private static final String REFUSAL = ": syntax error: not UTF-8 text. Open the file, and save it as UTF-8";

  @TempDir
  private Path temp;

  private TlcRun run(String module, Charset ofModule, String config, Charset ofConfig) throws IOException {
    return TlcRun.of(Files.writeString(temp.resolve("Door.tla"), module, ofModule),
        Files.writeString(temp.resolve("Door.cfg"), config, ofConfig));
  }

  private static void assertIntrusion(TlcRun run, String owner, String guest) {
    assertThat(Tlc.check(run).outcome()).isInstanceOfSatisfying(Outcome.Violated.class,
        violated -> assertThat(violated.counterexample().steps()).map(state -> state.vars().get("inside"))
            .containsExactly(Value.of(owner), Value.of(guest)));
  }

  private static void assertRefusal(TlcRun run, String place) {
    assertThat(Specs.error(Tlc.check(run)).message()).isEqualTo(place + REFUSAL);
    assertThatThrownBy(() -> Tlc.evaluate(run, Evaluator::spec)).hasMessageContaining(place + REFUSAL);
    assertThatThrownBy(() -> Tlc.read(run)).hasMessageContaining(place + REFUSAL);
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, ''", "UTF-8, \uFEFF", "UTF-16LE, \uFEFF", "UTF-16BE, \uFEFF"})
  void accents_stay_distinct_with_a_byte_order_mark_and_crlf(Charset encoding, String mark) throws IOException {
    assertIntrusion(run(mark + MODULE.replace("\n", "\r\n"), UTF_8, mark + CONFIG.replace("\n", "\r\n"), encoding),
        "Zoë", "Zoé");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\\* \"café\"", "\\* café", "(* \"café\" (* \"é *) é\" *)", "(* é*)"})
  void a_latin_1_comment_is_ignored_even_if_it_has_quotes(String comment) throws IOException {
    TlcRun run = run(MODULE.replace("====\n", ""), UTF_8, CONFIG.replace("INVARIANT OnlyTheOwner\n", ""), UTF_8);
    Files.writeString(temp.resolve("Door.tla"), comment + "\n====\n\"é\"\n", ISO_8859_1, StandardOpenOption.APPEND);
    Files.writeString(run.configFile(), comment + "\nINVARIANT OnlyTheOwner", ISO_8859_1, StandardOpenOption.APPEND);

    assertIntrusion(run, "Zoë", "Zoé");
  }

  @Test
  void a_genuine_replacement_character_is_an_ordinary_character() throws IOException {
    assertIntrusion(run(MODULE.replace('ë', '\uFFFD'), UTF_8, CONFIG.replace("é", "\uFFFD\uFFFD"), UTF_8), "Zo\uFFFD",
        "Zo\uFFFD\uFFFD");
  }

  @Test
  void a_latin_1_string_in_a_module_is_refused() throws IOException {
    assertRefusal(run(MODULE.replace("Guest\nV", "Guest \\* é\nV"), ISO_8859_1, CONFIG, UTF_8), "Door.tla, line 4");
  }

  @Test
  void a_latin_1_string_in_a_configuration_is_refused() throws IOException {
    assertRefusal(run(MODULE, UTF_8, "\\* é\r\n" + CONFIG, ISO_8859_1), "Door.cfg, line 3");
  }

  @Test
  @Tag("slow")
  void a_distributed_run_refuses_a_latin_1_string() throws IOException {
    TlcRun run = run(MODULE, ISO_8859_1, CONFIG, UTF_8);
    assertThat(Specs.error(Distributed.check(TlcCluster.ofProcesses().of(run))).message())
        .isEqualTo("Door.tla, line 4" + REFUSAL);
  }

  @Test
  void a_latin_1_name_is_refused() throws IOException {
    assertRefusal(run(MODULE.replace("VARIABLE inside", "VARIABLE é"), ISO_8859_1, CONFIG, UTF_8),
        "Door.tla, line 3, column 10");
  }

  @Test
  void a_latin_1_string_in_another_module_is_refused_only_if_that_module_is_used() throws IOException {
    Files.writeString(temp.resolve("Names.tla"), "---- MODULE Names ----\nName == \"é\"\n====\n", ISO_8859_1);

    assertIntrusion(run(MODULE, UTF_8, CONFIG, UTF_8), "Zoë", "Zoé");
    assertRefusal(run(MODULE.replace("CONSTANT", "EXTENDS Names CONSTANT"), UTF_8, CONFIG, UTF_8), "Names.tla, line 2");
  }

  @Test
  void a_copy_of_a_latin_1_string_is_refused_too() throws IOException {
    Path overlay = Files.createDirectory(temp.resolve("overlay"));
    Files.writeString(overlay.resolve("Door.tla"), MODULE, ISO_8859_1);

    assertThat(errorOfCopy(run(MODULE, UTF_8, CONFIG, UTF_8).withOverlay(overlay)))
        .isEqualTo("Door.tla, line 4" + REFUSAL);
    assertThat(errorOfCopy(run(MODULE, UTF_8, CONFIG, ISO_8859_1))).isEqualTo("Door.cfg, line 2" + REFUSAL);
  }

  private static String errorOfCopy(TlcRun run) {
    return Specs.error(TemporaryModule.apply(run, "", "", Tlc::check)).message();
  }
}
