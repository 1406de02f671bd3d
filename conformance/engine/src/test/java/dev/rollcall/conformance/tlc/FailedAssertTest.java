package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.Kind;
import dev.rollcall.conformance.tlc.Outcome.Violated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailedAssertTest {
  @TempDir
  private Path temp;

  private TlcRun model(String formula, String config) throws IOException {
    Path module = Files.writeString(temp.resolve("M.tla"), """
        ---- MODULE M ----
        EXTENDS Naturals, TLC
        VARIABLE x
        Low(n) == Assert(n < 2, "too high")
        Init == x = 0
        Next == x' = (x + 1) %% 4
        Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
        F == %s
        ====
        """.formatted(formula));
    return TlcRun.of(module, Files.writeString(temp.resolve("M.cfg"), config)).withWorkers(1);
  }

  private static void assertViolated(Outcome outcome, String name, String values) {
    assertThat(outcome).isInstanceOfSatisfying(Violated.class, violated -> {
      assertThat(violated.kind()).isEqualTo(Kind.ASSERTION);
      assertThat(violated.property()).startsWith(name);
      assertThat(violated.counterexample().steps().stream().map(state -> String.valueOf(state.vars().get("x")))
          .collect(Collectors.joining(" "))).matches(values);
    });
  }

  /** If the Assert is in a constraint, only TLC 1.8.0 adds the state on which it fails. */
  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
      Low(x) /\\ Next    ; INIT Init NEXT F                ; 0 1 2
      x = 2 /\\ Low(x)   ; INIT F NEXT Next                ; ``
      Low(x)             ; SPECIFICATION Spec INVARIANT F  ; 0 1 2
      Low(x + 2)         ; SPECIFICATION Spec INVARIANT F  ; 0
      [][Low(x')]_x      ; SPECIFICATION Spec PROPERTY F   ; 0 1 2
      Low(x)             ; SPECIFICATION Spec CONSTRAINT F ; 0 1( 2)?
      TRUE ASSUME Low(2) ; SPECIFICATION Spec              ; ``
      """)
  void a_failed_assert_is_a_violation_in_a_search_and_in_a_walk(String formula, String config, String values)
      throws IOException {
    TlcRun run = model(formula, config);
    assertViolated(Tlc.check(run).outcome(), "Assert \"too high\"", values);
    assertViolated(Tlc.walk(run, new WalkOptions(1, 1, 5)).outcome(), "Assert \"too high\"", values);
  }

  @Test
  void a_failed_assert_in_a_temporal_property_has_the_trace_from_the_initial_state() throws IOException {
    assertViolated(Tlc.check(model("[]<>Low(x)", "SPECIFICATION Spec PROPERTY F")).outcome(), "Assert", "0 1 2");
  }

  @Test
  void a_long_message_is_cut_in_the_name_and_complete_in_the_output() throws IOException {
    String message = "long ".repeat(60) + "end";
    CheckResult result = Tlc.check(model("Assert(FALSE, \"" + message + "\")", "INIT Init NEXT F"));
    assertThat(Specs.violated(result).property()).endsWith("... (M.tla:8)").hasSizeLessThan(130);
    assertThat(result.output()).anySatisfy(text -> assertThat(text).contains(message));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
      Low(x) /\\ Next  ; INIT Init NEXT F               ; 0 1 2
      x = 2 /\\ Low(x) ; INIT F NEXT Next               ; ``
      Low(x + 2)       ; SPECIFICATION Spec INVARIANT F ; 0
      """)
  void a_distributed_run_and_an_unpatched_tlc_agree(String formula, String config, String values) throws IOException {
    TlcRun run = model(formula, config);
    CheckResult result = TlcCluster.check(run);
    assertViolated(result.outcome(), "Assert \"too high\"", values);
    assertThat(UnpatchedTlc.difference(run, result)).isEmpty();
  }
}
