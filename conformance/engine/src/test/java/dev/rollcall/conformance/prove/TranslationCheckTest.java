package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.prove.CrossCheck.Translation;
import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.Proof.Status;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tests simulate a faulty Z3 translation by translating a different module from the one that TLC runs. */
class TranslationCheckTest {
  private static final Manifest.Proof ENTRY = new Manifest.Proof("Count", "Count", "Count.cfg", ModelSet.QUICK);
  private static final String MODULE = """
      ---- MODULE Count ----
      EXTENDS Integers
      CONSTANTS Max, None
      ASSUME Max > 0
      VARIABLE x
      Init == x = 0
      Raise == x < Max /\\ x' = x + 1
      Reset == x = Max /\\ x' = 0
      Next == Raise \\/ Reset
      Safe == x >= 0
      ====
      """;

  @TempDir
  private Path temp;

  private TlcRun run(String module) {
    try {
      Files.writeString(temp.resolve("Count.tla"), module);
      Files.writeString(temp.resolve("Count.cfg"), "INIT Init NEXT Next INVARIANT Safe CONSTANTS Max = 40 None = None");
      return ENTRY.runIn(temp);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static TraceState state(int index, Value x) {
    return new TraceState(index, index == 0 ? TraceState.INIT : "Reset", Map.of(), Map.of("x", x));
  }

  private Translation check(String module, Value from, Value to) {
    return TranslationCheck.of(Tlc.read(run(module)),
        List.of(List.of(state(0, Value.of(0))), List.of(state(0, from), state(1, to))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
      Max > 0  ; Max > 50 ; the constants of the configuration
      == x = 0 ; == x = 1 ; an initial state: x = 0
      x >= 0   ; x < 40   ; a reachable state, by its types or invariants: x = 40
      x = Max  ; x > Max  ; a step that TLC takes from this state: x = 40 Reset: x: 40 -> 0
      x' = 0   ; x' = x   ; a step that TLC takes from this state: x = 40 Reset: x: 40 -> 0
      """)
  void the_translation_check_reports_a_state_or_step_that_the_z3_encoding_excludes(String right, String wrong,
      String dropped) {
    assertThat(check(MODULE.replace(right, wrong), Value.of(40), Value.of(0)).dropped())
        .isEqualToNormalizingWhitespace(dropped);
  }

  @Test
  void the_translation_check_reports_a_tlc_state_that_does_not_fit_the_types_of_the_z3_encoding() {
    assertThat(check(MODULE, Value.of("None"), Value.of(0)).dropped()).startsWith("a reachable state");
  }

  @Test
  @Tag("slow")
  void the_translation_check_does_not_count_an_undecided_sample_as_checked() {
    assertThat(check(MODULE, Value.of(40), Value.of(0))).isEqualTo(new Translation(2, 0, ""));
    assertThat(check(MODULE, Value.of(40), new Value.Unserializable("Nat"))).isEqualTo(new Translation(1, 1, ""));
    Value large = Value.setOf(LongStream.range(0, 1000).mapToObj(Value::of).toList());
    assertThat(check(MODULE, Value.of(40), large)).isEqualTo(new Translation(1, 1, ""));
  }

  @Test
  @Tag("slow")
  void a_string_that_is_spelled_like_a_model_value_does_not_fail_the_translation_check() {
    TlcRun run = run(MODULE.substring(0, MODULE.indexOf("Init")) + """
        Init == x = "None"
        Next == x' = "on"
        Safe == Max > 0
        ====
        """);

    assertThat(CrossCheck.of(Prover.prove(run, 1, (done, all) -> {}), run, CrossCheck.Effort.STANDARD).crossCheck()
        .translation()).isEqualTo(new Translation(1, 2, ""));
  }

  /**
   * TLC runs the correct module, while the prover translates a copy in which the action Reset is never enabled. The
   * sampling must find that action, although it accounts for only one of the model's 41 steps.
   */
  @Test
  void a_proof_fails_if_its_z3_translation_omits_an_action_even_though_no_property_is_violated() {
    Proof claimed = new Proof(List.of(), List.of(new Property("Safe", Status.PROVED, "")), List.of(), 1, 0);
    Spec wrong = Tlc.read(run(MODULE.replace("x = Max", "x > Max")));

    Proof proof = CrossChecker.check(claimed, run(MODULE), () -> wrong, CrossCheck.Effort.QUICK);

    assertThat(proof.holds()).isFalse();
    assertThat(proof.text()).startsWith("0 of 1 property proved").endsWith("\ntranslation check: failed");
    assertThat(proof.crossCheck().problem(ENTRY).orElseThrow())
        .startsWith("Count is not proved: the translation for Z3 excludes a step").contains("Reset:");
  }
}
