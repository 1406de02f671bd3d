package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No default encoding reads both kinds of file correctly, so an unpatched lexer fails this test in every locale. */
class EncodingTest {
  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
  void accents_in_a_module_and_its_configuration_stay_distinct(Charset encoding, @TempDir Path temp)
      throws IOException {
    Path module = Files.writeString(temp.resolve("Door.tla"), """
        ---- MODULE Door ----
        CONSTANT Guest
        VARIABLE inside
        Init == inside = "Zoë"
        Next == inside' = Guest
        OnlyTheOwner == inside = "Zoë"
        ====
        """, encoding);
    Path config = Files.writeString(temp.resolve("Door.cfg"),
        "CONSTANT Guest = \"Zoé\" INIT Init NEXT Next INVARIANT OnlyTheOwner\n", encoding);
    Files.writeString(config, "\\* café\n", StandardCharsets.ISO_8859_1, StandardOpenOption.APPEND);

    assertThat(ConfigFile.text(config)).contains("Zoé", "café");
    assertThat(Tlc.check(TlcRun.of(module, config)).outcome()).isInstanceOfSatisfying(Outcome.Violated.class,
        violated -> assertThat(violated.counterexample().steps()).map(state -> state.vars().get("inside"))
            .containsExactly(Value.of("Zoë"), Value.of("Zoé")));
  }
}
