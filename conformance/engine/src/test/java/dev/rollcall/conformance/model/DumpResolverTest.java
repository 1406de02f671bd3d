package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfLimits;
import dev.rollcall.conformance.trace.TlcDump;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceFormatException;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code Shapes.json} is the unedited output of TLC 1.8.0 for {@code -dumpTrace json Shapes.json Shapes}. */
class DumpResolverTest {
  private static final Path SHAPES = Path.of("src/test/resources/dump/Shapes.json");
  private static final TlcRun MODEL =
      TlcRun.of(SHAPES.resolveSibling("Shapes.tla"), SHAPES.resolveSibling("Shapes.cfg"));

  @TempDir
  private Path directory;
  private final List<String> warnings = new ArrayList<>();

  private Trace resolve(TlcDump dump, TlcRun model, String... ignored) {
    return DumpResolver.resolve(dump, model.withMessages(message -> warnings.add(message.toString())), Set.of(ignored));
  }

  private Trace shapes(Path file, String... ignored) throws IOException {
    return resolve(TlcDump.read(file, ItfLimits.DEFAULT), MODEL, ignored);
  }

  /** Resolves one step from x = 0 in a module with the given definitions. */
  private Trace step(String action, Value to, String definitions) throws IOException {
    TlcRun model = TlcRun.of(Files.writeString(directory.resolve("M.tla"),
        "---- MODULE M ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\n" + definitions + "\n====\n"),
        Files.writeString(directory.resolve("M.cfg"), "INIT Init NEXT Next"));
    TlcDump.State first = new TlcDump.State(1, Map.of("x", Value.of(0)));
    TlcDump.Step step = new TlcDump.Step(first, action, Map.of(), new TlcDump.State(2, Map.of("x", to)));
    return resolve(new TlcDump("dump.json", first, List.of(step), false), model);
  }

  @Test
  void the_specification_supplies_the_values_the_constants_and_the_enabled_steps() throws IOException {
    Trace trace = shapes(SHAPES);

    TraceState opened = trace.states().get(1);
    assertThat(opened.vars().get("kinds").toString()).contains("set |-> {a, z}", "seq |-> <<z, a>>", "(0 :> {0} @@");
    assertThat(trace.header().constants()).containsEntry("Nodes", opened.vars().get("open"));
    assertThat(opened.enabled().orElseThrow()).containsExactly("Close(n = n1)", "Close(n = n2)");
  }

  @Test
  void a_lasso_names_real_actions_and_ends_with_the_step_that_closes_it() throws IOException {
    Trace trace = shapes(SHAPES);

    assertThat(trace.states()).extracting(TraceState::step)
        .containsExactly("Init", "Open(link = {n1, n2})", "Close(n = n2)", "Close(n = n1)");
    assertThat(trace.header().notes().get("story")).endsWith("Steps 1 to 3 repeat forever.");
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      "seq":["z","a"]    ; "seq":["a","z"] ; state 1: it is not an initial state: kinds is
      "set":["a","z"]    ; "set":["a","a"] ; not an initial state
      "0":[0]            ; "2":[0]         ; not an initial state
      2..3               ; 2..4            ; not an initial state
      -1, TRUE           ; TRUE, -1        ; not an initial state
      n2 :> 0            ; n2              ; not an initial state
      {}, <<>>           ; <<>>, {}        ; not an initial state
      "open":["n1"]      ; "open":["n3"]   ; state 2: Next does not lead to state 3: open is <<n3>> in the file, but {n
      "link":["n2","n1"] ; "link":["n1"]   ; state 1: the specification has no step Open(link = <<n1>>)
      "Next"             ; "Open"          ; state 2: the specification has no step Open
      "Next"             ; "Unknown"       ; state 2: the specification has no step Unknown
      "kinds"            ; "alias"         ; without ALIAS
      """)
  void a_forged_dump_is_rejected(String old, String forged, String problem) throws IOException {
    Path file = Files.writeString(directory.resolve("forged.json"), Files.readString(SHAPES).replace(old, forged));

    assertThatThrownBy(() -> shapes(file)).isInstanceOf(TraceFormatException.class)
        .hasMessageContainingAll("forged.json", problem, "Shapes.tla and Shapes.cfg", "--cfg");
  }

  @Test
  void the_name_decides_between_actions_with_the_same_effect() throws IOException {
    Trace trace = step("B", Value.of(1), "A == x' = 1  B == x' = 1  Next == A \\/ B");

    assertThat(trace.states().get(1).step()).isEqualTo("B");
  }

  @Test
  void the_name_of_an_action_also_denotes_the_actions_inside_it() throws IOException {
    Trace trace = step("B", Value.of(1), "A(n) == x' = n  B == x' = 5 \\/ \\E n \\in {x + 1} : A(n)  Next == B");

    assertThat(trace.states().get(1).step()).isEqualTo("A(n = 1)");
  }

  @Test
  void a_value_that_the_specification_leaves_ambiguous_is_rejected() {
    assertThatThrownBy(() -> step("Next", Value.seqOf(), "Next == x' = {} \\/ x' = <<>>"))
        .hasMessageContaining("state 2: several states have this JSON");
  }

  @Test
  void a_false_assumption_is_an_error() {
    assertThatThrownBy(() -> step("Next", Value.of(1), "ASSUME FALSE  Next == x' = 1"))
        .isInstanceOf(BadSpecException.class).hasMessageContaining("ASSUME is false");
  }

  @Test
  void a_dump_may_end_in_a_state_whose_steps_cannot_be_evaluated() throws IOException {
    Trace trace = step("Next", Value.of("text"), "Next == x < 1 /\\ x' = \"text\"");

    assertThat(trace.states().get(1).enabled()).isEmpty();
    assertThat(warnings).singleElement().asString().contains("not tried in state 2");
  }

  @Test
  void a_trace_without_one_of_its_variables_lists_no_enabled_steps() throws IOException {
    Trace trace = shapes(SHAPES, "open");

    assertThat(trace.header().vars()).containsExactly("kinds");
    assertThat(trace.states()).allMatch(state -> state.enabled().isEmpty());
    assertThat(warnings).singleElement().asString().contains("ignored variable");
  }

  @Test
  void a_step_lists_its_other_results_so_that_a_program_is_not_blamed_for_taking_one() throws IOException {
    Trace trace = step("Next", Value.of(1), "Next == x' \\in {1, 2}");

    assertThat(trace.states().get(1).nondeterminism().alternatives()).containsExactly(Map.of("x", Value.of(2)));
  }
}
