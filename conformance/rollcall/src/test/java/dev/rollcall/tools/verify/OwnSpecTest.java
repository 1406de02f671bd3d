package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code validate} and {@code export} with {@code --spec FILE.tla}. */
class OwnSpecTest {
  private static final String UP = "{\"action\": \"Up\", \"params\": {\"n\": \"a\"}}\n";

  @TempDir
  Path temp;
  private Path spec;
  private Path log;

  @BeforeEach
  void writeSpec() throws IOException {
    spec = CounterFiles.write(temp);
    log = temp.resolve("run.jsonl");
  }

  private CommandRun validate(String text, String... options) throws IOException {
    Files.writeString(log, text);
    return run("validate", Stream.concat(Stream.of(options), Stream.of(log.toString())).toArray(String[]::new));
  }

  private CommandRun run(String command, String... more) {
    return CommandRun
        .of(Stream.concat(Stream.of(command, "--spec", spec.toString()), Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void a_log_with_a_latin_1_string_is_refused_with_its_line() throws IOException {
    Files.writeString(log, UP + UP.replace("\"a\"", "\"é\""), StandardCharsets.ISO_8859_1);

    CommandRun run = run("validate", log.toString());

    assertThat(run.err()).contains("run.jsonl:2:35: not UTF-8 text. Open the file, and save it as UTF-8");
    assertThat(run.exit()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void a_log_with_a_byte_order_mark_and_windows_line_endings_is_accepted(String charset) throws IOException {
    Files.writeString(log, "\uFEFF" + """
        {"action": "Init", "state": {"count": {"a": 0, "b": 0}}}

        {"action": "Up", "state": {"count": {"b": 1}}, "meta": {"time": 1.5}}
        {"action": "Up", "params": {"n": "b"}, "state": {"count": {"#map": [["b", {"#bigint": "2"}]]}}}
        """.replace("\n", "\r\n"), Charset.forName(charset));

    CommandRun run = run("validate", log.toString());

    assertThat(run.out()).as(run.err()).contains("VERIFIED", "behaviour of Counter: 2 events");
    assertThat(run.exit()).isZero();
  }

  @Test
  void validate_reports_a_variable_as_unchecked_if_the_log_sets_it_without_an_action() throws IOException {
    CommandRun run = validate("{\"action\": \"Given\", \"state\": {\"count\": {\"b\": 1}}}\n" + UP);

    assertThat(run.out()).as(run.err()).contains("VERIFIED", "not checked: count, as set by 1 Given event");
  }

  @Test
  void an_impossible_event_is_reported_with_its_line_and_the_failed_guard() throws IOException {
    CommandRun run = validate(UP + "\n" + UP + UP);

    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out()).contains("REJECTED  event 4", "count[n] < Max", log + ":4", "--unlogged");
  }

  @Tag("slow")
  @Test
  void a_log_that_needs_too_wide_a_search_gets_no_verdict_but_the_parameters_to_log() throws IOException {
    Files.writeString(spec, """
        ---- MODULE Counter ----
        EXTENDS Naturals
        VARIABLE x
        Init == x = 0
        Up(n) == x' = (x + n) % 30
        Stop == x = 99 /\\ x' = x
        Next == Stop \\/ \\E n \\in 1..200 : Up(n)
        ====
        """);
    Files.writeString(spec.resolveSibling("Counter.cfg"), "INIT Init NEXT Next");

    CommandRun run = validate("{\"action\": \"Up\"}\n".repeat(200) + "{\"action\": \"Stop\"}\n");

    assertThat(run.err()).contains("run.jsonl:201: no verdict: the search for event 201, Stop, stopped after "
        + "1,000,000 steps for ambiguous events. Add these parameters to the log: n of Up");
    assertThat(run.out()).isEmpty();
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
  }

  @Test
  void a_log_with_a_wrong_variable_value_is_rejected() throws IOException {
    CommandRun run = validate("{\"action\": \"Up\", \"state\": {\"count\": {\"a\": 2}}}");

    assertThat(run.exit()).isEqualTo(1);
  }

  @Test
  void validate_infers_the_missing_steps_of_an_action_that_is_declared_as_unlogged() throws IOException {
    CommandRun run = validate(UP.repeat(3), "--unlogged", "Clear");

    assertThat(run.exit()).isZero();
    assertThat(run.out()).contains("3 events, and these unlogged steps: 1 Clear");
  }

  @Test
  void validation_uses_the_constants_of_the_given_configuration() throws IOException {
    Path cfg = Files.writeString(temp.resolve("Three.cfg"), CounterFiles.config(3));

    assertThat(validate(UP.repeat(3), "--cfg", cfg.toString()).exit()).isZero();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      INFO started                           | Write each event on one line
      {"action": "Up"                        | the line ends before its JSON does
      {"action": "Up"} {"action": "Up"}      | the line continues after its event
      {"action": "Up", "vars": {}}           | unknown field "vars"
      {"state": {}}                          | the event has no "action"
      {"action": "Up", "params": ["a"]}      | expected "params" as an object
      {"action": "Up", "state": {"cont": 1}} | the variables of the spec are count
      {"action": "Init"}                     | only the first event
      """)
  void a_malformed_line_is_reported_with_its_location_and_a_remedy(String line, String message) throws IOException {
    CommandRun run = validate(UP + line + "\n" + UP);

    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: " + log + ":2:").contains(message).hasLineCount(1);
  }

  @Test
  void an_unknown_variable_in_the_initial_state_is_bad_input() throws IOException {
    CommandRun run = validate("{\"action\": \"Init\", \"state\": {\"cont\": 1}}\n" + UP);

    assertThat(run.err()).startsWith("error: " + log + ":1:").contains("cont");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n \n", "{\"action\": \"Init\"}\n"})
  void validate_reports_an_input_error_for_a_log_without_steps(String text) throws IOException {
    CommandRun run = validate(text);

    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains(log + " has no steps");
  }

  @Test
  void the_error_for_a_missing_configuration_suggests_the_cfg_option() throws IOException {
    Files.delete(temp.resolve("Counter.cfg"));

    assertThat(validate(UP).err()).contains("Counter.cfg", "--cfg");
  }

  @Test
  void a_module_with_a_syntax_error_is_bad_input() throws IOException {
    Files.writeString(spec, Files.readString(spec).replace("Init ==", "Init"));

    for (CommandRun run : List.of(validate(UP), run("export", "--out", temp.toString()))) {
      assertThat(run.exit()).isEqualTo(2);
      assertThat(run.err()).contains("Counter").doesNotContain("bug in rollcall");
    }
  }

  @Test
  void a_command_that_needs_a_manifest_rejects_a_single_module() {
    CommandRun run = run("mutants");

    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("a directory with a models.json");
  }

  @Test
  void exported_traces_cover_every_transition() throws IOException {
    assertThat(run("export", "--out", temp.toString()).exit()).isZero();

    Set<String> transitions = new HashSet<>();
    for (Path file : TraceFiles.in(temp.resolve("traces/covering-Counter"))) {
      ItfReader.readAll(file).states().stream().skip(1).forEach(to -> transitions.add(to.step() + to.vars()));
    }
    // The model has 9 states. Each state has two transitions, one per counter.
    assertThat(transitions).hasSize(18);
  }

  @Test
  void validate_converts_string_keys_to_integers_where_needed_and_reports_the_conversion_once() throws IOException {
    spec = Files.writeString(temp.resolve("Slots.tla"), """
        ---- MODULE Slots ----
        EXTENDS Naturals
        VARIABLE s
        Init == s = [at |-> [i \\in 1..2 |-> 0]]
        Fill(i) == s' = [s EXCEPT !.at[i] = 1]
        Next == \\E i \\in 1..2 : Fill(i)
        ====
        """);
    Files.writeString(temp.resolve("Slots.cfg"), "INIT Init NEXT Next");
    String event = "{'action': 'Fill', 'params': {'i': 1}, 'state': {'s': {'at': {'1': 1}}}}\n".replace('\'', '"');

    CommandRun passed = validate(event + event);
    CommandRun rejected = validate(event.replace("\"1\": 1", "\"1\": \"1\""));

    assertThat(passed.exit()).as(passed.out()).isZero();
    assertThat(rejected.exit()).isEqualTo(1);
    assertThat(rejected.out()).containsIgnoringWhitespaces("s.at[1] 1 \"1\"");
    assertThat(List.of(passed.out(), rejected.out()))
        .allSatisfy(out -> assertThat(out).containsOnlyOnce("read as integers").contains("integer keys, in: s"));
    assertThat(validate("{\"action\": \"Fill\", \"params\": {\"i\": \"1\"}}").out()).doesNotContain("note:")
        .contains("No step of Fill has i = \"1\". The spec has 1: log the value with that type.");
  }

  @Test
  void an_overlong_line_is_rejected_with_its_location_and_the_option_to_raise_the_limit() throws IOException {
    String lines = UP + " ".repeat(200) + UP;

    CommandRun run = validate(lines, "--limit", "charsPerState=100");

    assertThat(run.err()).contains("run.jsonl:2: the line has more than 100 characters", "--limit charsPerState=N");
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(validate(lines, "--limit", "charsPerState=" + (199 + UP.length())).exit()).isZero();
    assertThat(CommandRun.of("validate", "--limit", "charsPerState=10", log.toString()).err())
        .contains("run.jsonl:1: the line has more than 10 characters");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lines=5", "textLength=0", "depth=501"})
  void validate_rejects_a_limit_option_with_an_unknown_name_or_an_out_of_range_value(String limit) throws IOException {
    CommandRun run = validate(UP, "--limit", limit);

    assertThat(run.err()).contains("--limit: give one of [depth, textLength,");
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
  }
}
