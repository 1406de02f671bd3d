package dev.rollcall.conformance.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ItfMalformedTest {
  private static final String FIRST = "{'vars': ['v', 'w'], 'states': [\n{'v': 1, 'w': 2},\n";

  /** Returns the cases: a name, the input with single quotes, the error's location, and a part of its message. */
  static Stream<Arguments> inputs() {
    return Stream.of(
        arguments("an empty file", "", "1:1", "the file is empty"),
        arguments("no trace", "[1]", "1:1", "found an array. If it holds traces"),
        arguments("no trace at all", "1", "1:1", "expected a trace"),
        arguments("no JSON", "{'vars': oops}", "1:10", "not JSON"),
        arguments("no states", "{'vars': ['v']}", "1:15", "there is no \"states\""),
        arguments("empty states", "{'vars': ['v'], 'states': []}", "1:28", "\"states\" is empty"),
        arguments("no variables", "{'vars': [], 'states': [{}]}", "1:24", "no variables"),
        arguments("variable names", "{'vars': [1]}", "1:11: vars", "a name as a string, found the number 1"),
        arguments("vars twice", "{'vars': ['v'], 'vars': ['v']}", "1:23", "Duplicate field 'vars'. Remove one"),
        arguments("meta", "{'#meta': 3}", "1:11: #meta", "#meta as an object, found the number 3"),
        arguments("shape of states", "{'states': {}}", "1:12", "the states as an array"),
        arguments("truncated", FIRST + "{'v': 1,", "3:9: state 1, variable v", "truncated"),
        arguments("truncated text", FIRST + "{'v': 'ab", "3:10: state 1, variable v", "truncated"),
        arguments("truncated end", FIRST.replace("},", "}]"), "3:1", "truncated"),
        arguments("no state", FIRST + "7]}", "3:1: state 1", "a state as an object, found the number 7"),
        arguments("missing", FIRST + "{'v': 1}]}", "3:8: state 1, variable w", "does not set"),
        arguments("undeclared", "{'states': [{'v': 1}, {'v': 1, 'x': 1}]}", "1:37: state 1, variable x", "first state"),
        arguments(
            "duplicate", FIRST + "{'v': 1, 'v': 1}]}", "3:13: state 1, variable v", "Duplicate field 'v'"),
        arguments(
            "unknown tag",
            FIRST + "{'v': {'#bag': []}}]}",
            "3:8: state 1, variable v",
            "unknown tag \"#bag\""),
        arguments(
            "fraction", FIRST + "{'v': 1.5}]}", "3:7: state 1, variable v", "the fraction 1.5"),
        arguments("null", FIRST + "{'v': null}]}", "3:7: state 1, variable v", "found null"),
        arguments(
            "bigint",
            FIRST + "{'v': {'#bigint': '1x'}}]}",
            "3:19: state 1, variable v",
            "decimal digits in #bigint, with a leading - if negative, found the string \"1x\""),
        arguments(
            "set", FIRST + "{'v': {'#set': 1}}]}", "3:16: state 1, variable v", "elements of #set"),
        arguments(
            "map", FIRST + "{'v': {'#map': [1]}}]}", "3:17: state 1, variable v", "pair of #map"),
        arguments(
            "long pair",
            FIRST + "{'v': {'#map': [[1, 2, 3]]}}]}",
            "3:24: state 1, variable v",
            "the end of a [key, value] pair, found the number 3"),
        arguments(
            "map key",
            FIRST + "{'v': {'#map': [[1, 2], [1, 3]]}}]}",
            "3:29: state 1, variable v",
            "the key 1 occurs twice"),
        arguments(
            "tag with field",
            FIRST + "{'v': {'#set': [], 'a': 1}}]}",
            "3:20: state 1, variable v",
            "\"#set\" must be the only key"),
        arguments(
            "field with tag",
            FIRST + "{'v': {'a': 1, '#set': []}}]}",
            "3:16: state 1, variable v",
            "is mixed with record fields"),
        arguments(
            "record field",
            FIRST + "{'v': {'a': 1, 'a': 2}}]}",
            "3:19: state 1, variable v",
            "Duplicate field 'a'"),
        arguments(
            "index",
            FIRST + "{'#meta': {'index': 5}, 'v': 1}]}",
            "3:21: state 1, #meta",
            "expected #meta.index 1, found 5"),
        arguments(
            "quoted index",
            FIRST + "{'#meta': {'index': '1'}, 'v': 1}]}",
            "3:21: state 1, #meta",
            "expected #meta.index as an integer, found the string \"1\""),
        arguments(
            "enabled step",
            FIRST + "{'#meta': {'enabled': [3]}, 'v': 1}]}",
            "3:24: state 1, #meta",
            "an enabled step as a string, found the number 3"),
        arguments(
            "enabled twice",
            FIRST + "{'#meta': {'enabled': ['A', 'A']}, 'v': 1}]}",
            "3:32: state 1, #meta",
            "the enabled step \"A\" is listed twice"),
        arguments("loop", "{'vars': ['v'], 'loop': 'v'", "1:25", "the index of a state, found the string \"v\""),
        arguments("loop beyond", "{'vars': ['v'], 'states': [{'v': 1}], 'loop': 1}", "1:48", "the trace has 1 state"),
        arguments("loop before", "{'vars': ['v'], 'loop': -1, 'states': [{'v': 1}]}", "1:49", "\"loop\" is -1"),
        arguments(
            "trailing", FIRST.replace("},", "}]}") + "{", "3:1", "follows the end of the trace"),
        arguments("late vars", "{'states': [{'v': 1}], 'vars': ['w']}", "1:20: state 0, variable w", "does not set"),
        arguments("late vars after constants",
            "{'#meta': {'a': 1}, 'params': ['N'], 'states': [{'v': 1, 'N': 2}], 'vars': ['w']}",
            "1:64: state 0, variable w", "does not set"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("inputs")
  void a_malformed_trace_is_reported_with_location_and_problem(
      String name, String input, String place, String problem) {
    assertThatThrownBy(() -> ItfRoundTripTest.read(input.replace('\'', '"')))
        .isInstanceOf(TraceFormatException.class)
        .hasMessageStartingWith("test.itf.json:" + place + ": ")
        .hasMessageContaining(problem)
        // The message must have a second sentence, which gives the remedy.
        .hasMessageMatching("(?s).+\\. [A-Z].+");
  }

  @Test
  void a_trace_with_invalid_utf8_is_rejected(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("latin.itf.json");
    Files.write(
        file,
        "{\"vars\": [\"v\"], \"states\": [{\"v\": \"é\"}]}"
            .getBytes(StandardCharsets.ISO_8859_1));
    assertThatThrownBy(() -> ItfReader.readAll(file))
        .isInstanceOf(TraceFormatException.class)
        .hasMessageEndingWith("latin.itf.json:1:35: not UTF-8 text. Open the file, and save it as UTF-8");
  }

  @Test
  void a_missing_trace_file_is_an_error() {
    assertThatThrownBy(() -> ItfReader.readAll(Path.of("no-such.itf.json")))
        .isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void the_states_before_a_malformed_state_can_be_read() {
    String input = FIRST.replace('\'', '"') + "{\"v\": 1.5}]}";
    try (var reader = ItfReader.of("t", input)) {
      assertThat(reader.next().index()).isZero();
      assertThatThrownBy(reader::hasNext).isInstanceOf(TraceFormatException.class);
    }
  }
}
