package dev.rollcall.conformance.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ItfForeignTracesTest {

  @Test
  void an_apalache_trace_is_parsed() {
    Trace trace =
        ItfRoundTripTest.read(
            """
                {
                  "#meta": {
                    "format": "ITF",
                    "format-description": "https://apalache.informal.systems/docs/adr/015adr-trace.html",
                    "varTypes": {"boat": "Str", "side": "Str -> Set(PERSON)"},
                    "source": "MC_Boat.tla"
                  },
                  "params": ["N"],
                  "vars": ["side", "boat"],
                  "states": [
                    {"#meta": {"index": 0}, "N": 3, "boat": "E",
                     "side": {"#map": [["E", {"#set": ["c1_OF_PERSON"]}], ["W", {"#set": []}]]}},
                    {"#meta": {"index": {"#bigint": "1"}}, "N": 3, "boat": "W",
                     "side": {"#map": [["E", {"#set": []}], ["W", {"#set": ["c1_OF_PERSON"]}]]}}
                  ],
                  "loop": 0
                }
                """);
    assertThat(trace.header().source()).isEqualTo("MC_Boat.tla");
    assertThat(trace.header().vars()).containsExactly("side", "boat");
    assertThat(trace.header().constants()).isEqualTo(Map.of("N", Value.of(3)));
    assertThat(trace.states().get(0).action()).isEqualTo("Init");
    assertThat(trace.states().get(1).hasAction()).isFalse();
    assertThat(trace.states().get(1).vars()).containsOnlyKeys("side", "boat");
    assertThat(trace.states().get(1).vars().get("side"))
        .hasToString("(E :> {} @@ W :> {c1_OF_PERSON})");
  }

  @Test
  void a_quint_trace_is_parsed() {
    Trace trace =
        ItfRoundTripTest.read(
            """
                {"#meta":{"format":"ITF","source":"sum.qnt","status":"ok","timestamp":1701944461444},
                 "vars":["value"],
                 "states":[
                  {"#meta":{"index":0},"value":{"tag":"None","value":{"#tup":[]}}},
                  {"#meta":{"index":1},"value":{"tag":"Some","value":{"#bigint":"40"}}}]}
                """);
    assertThat(trace.header().notes())
        .isEqualTo(Map.of("status", "ok", "timestamp", "1701944461444"));
    assertThat(trace.states().get(1).vars().get("value"))
        .isEqualTo(Value.recOf(Map.of("tag", Value.of("Some"), "value", Value.of(40))));
  }

  @Test
  void a_trace_file_may_declare_its_variables_after_its_states() {
    Trace trace =
        ItfRoundTripTest.read(
            """
                {"description": {"any": ["thing"]},
                 "states": [{"b": 1, "a": 2}, {"a": 3, "b": 4}],
                 "vars": ["a", "b"], "#meta": {}}
                """);
    assertThat(trace.header().vars()).containsExactly("a", "b");
    assertThat(trace.steps()).isEqualTo(1);
  }

  @Test
  void a_null_action_in_a_trace_file_is_read_as_a_step_without_a_recorded_action() {
    Trace trace =
        ItfRoundTripTest.read(
            """
                {"vars": ["a"], "states": [
                  {"a": 1},
                  {"#meta": {"action": null, "params": null, "lucky": 7}, "a": 1}]}
                """);
    assertThat(trace.states().get(1).hasAction()).isFalse();
  }

  @Test
  void quint_step_metadata_is_read_as_actions_instead_of_variables() {
    Trace trace =
        ItfRoundTripTest.read(
            """
                {"vars": ["bank::total", "mbt::actionTaken", "mbt::nondetPicks", "mbt::actionTaken", "mbt::nondetPicks"],
                 "states": [
                  {"bank::total": 0, "mbt::actionTaken": "init", "mbt::nondetPicks": {"sum": {"tag": "None", "value": []}}},
                  {"bank::total": 5, "mbt::actionTaken": "deposit", "mbt::nondetPicks": {
                    "sum": {"tag": "Some", "value": {"#bigint": "5"}}, "to": {"tag": "None", "value": {"#tup": []}}}}]}
                """);
    assertThat(trace.header().vars()).containsExactly("bank::total");
    assertThat(trace.header().constants()).isEmpty();
    assertThat(trace.states()).extracting(TraceState::step).containsExactly("Init", "deposit(sum = 5)");
    assertThat(trace.states().get(1).vars()).containsOnlyKeys("bank::total");
  }

  @Test
  void the_step_metadata_of_older_quint_versions_is_recognized() {
    String states = """
        "states": [
          {"x": 0, "action_taken": "init", "nondet_picks": {}},
          {"x": 1, "action_taken": "add", "nondet_picks": {"n": {"tag": "Some", "value": 1}}}]}
        """;
    for (String declared : List.of("", ", \"action_taken\", \"nondet_picks\"")) {
      Trace trace = ItfRoundTripTest.read("{\"vars\": [\"x\"" + declared + "], " + states);
      assertThat(trace.states().get(1).step()).isEqualTo("add(n = 1)");
      assertThat(trace.states().get(1).vars()).containsOnlyKeys("x");
    }
    Trace own = ItfRoundTripTest.read("{\"vars\": [\"x\", \"action_taken\"], " + states);
    assertThat(own.states().get(1).hasAction()).as("a variable of the spec that happens to have this name").isFalse();
    assertThat(own.states().get(1).vars()).containsOnlyKeys("x", "action_taken");
  }

  @Test
  void an_undeclared_field_is_read_as_a_constant_in_the_first_state_of_a_trace_and_skipped_in_later_ones() {
    Trace trace =
        ItfRoundTripTest.read(
            """
                {"params": ["Max"], "vars": ["x", "Max"],
                 "states": [{"Max": 7, "Min": 2, "x": 2}, {"Max": 7, "x": 3, "#clock": 1.5, "note": null}]}
                """);
    assertThat(trace.header().vars()).containsExactly("x");
    assertThat(trace.header().constants()).isEqualTo(Map.of("Max", Value.of(7), "Min", Value.of(2)));
    assertThat(trace.states().get(1).vars()).isEqualTo(Map.of("x", Value.of(3)));
  }

  @Test
  void a_null_header_field_counts_as_missing() {
    Trace trace =
        ItfRoundTripTest.read(
            """
                {"#meta": null, "params": null, "vars": ["x"], "states": [{"#meta": null, "x": 1}], "loop": null}
                """);
    assertThat(trace.header().vars()).containsExactly("x");
    assertThat(trace.states().get(0).action()).isEqualTo("Init");
  }

  @Test
  void state_indices_may_start_at_any_number() {
    String states = "{\"states\": [{\"#meta\": {\"index\": 1}, \"x\": 0}, {\"#meta\": {\"index\": %s}, \"x\": 1}]}";
    assertThat(ItfRoundTripTest.read(states.formatted(2)).states()).extracting(TraceState::index).containsExactly(0, 1);
    assertThatThrownBy(() -> ItfRoundTripTest.read(states.formatted(1))).hasMessageContaining("#meta.index 2, found 1");
  }

  @Test
  void the_trace_reader_ignores_a_known_metadata_key_whose_value_has_an_unexpected_type() {
    Trace trace =
        ItfRoundTripTest.read(
            """
                {"vars": ["x"], "states": [
                  {"x": 1}, {"#meta": {"action": {"line": 12}, "params": ["n"], "enabled": true}, "x": 2}]}
                """);
    assertThat(trace.states().get(1)).isEqualTo(
        new TraceState(1, TraceState.NO_ACTION, Map.of(), Map.of("x", Value.of(2))));
  }

  @Test
  void an_unserializable_value_survives_a_round_trip() {
    Trace trace =
        ItfRoundTripTest.read(
            """
                {"vars": ["x"], "states": [{"x": {"all": {"#set": [{"#unserializable": "Nat"}, 3]}}}]}
                """);
    assertThat(trace.states().get(0).vars().get("x")).hasToString("[all |-> {3, (not written: Nat)}]");
    assertThat(ItfRoundTripTest.read(ItfWriter.toString(trace, ItfWriter.Layout.COMPACT))).isEqualTo(trace);
  }

  @Test
  void a_trace_file_may_start_with_a_byte_order_mark(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("x.itf.json"), "\uFEFF{\"vars\": [\"x\"], \"states\": [{\"x\": 1}]}");
    assertThat(ItfReader.readAll(file).steps()).isZero();
  }

  private static List<TraceState> read(Path folder, ItfOptions options, String states) throws IOException {
    Path file = folder.resolve("steps.itf.json");
    Files.writeString(file, "{\"vars\": [\"x\", \"last\"], \"states\": [" + states + "]}");
    try (TraceStream stream = TraceSource.file(file, options).open()) {
      return Trace.read(stream, Integer.MAX_VALUE - 1).states();
    }
  }

  @Test
  void the_trace_reader_can_take_the_action_of_each_step_from_a_spec_variable(@TempDir Path folder) throws IOException {
    List<TraceState> states =
        read(
            folder, ItfOptions.DEFAULT.actionFrom("last"),
            """
                {"x": 0, "last": "nothing yet"},
                {"x": 1, "last": "Reset"},
                {"x": 2, "last": {"tag": "Add", "value": {"n": 1, "to": "x"}}},
                {"x": 3, "last": {"name": "Add", "n": 1, "by": {"tag": "Some", "value": "me"}}},
                {"x": 4, "last": {"tag": "Reset", "value": {"#tup": []}}}
                """);
    assertThat(states).extracting(TraceState::step).containsExactly("Init", "Reset", "Add(n = 1, to = x)",
        "Add(by = [tag |-> Some, value |-> me], n = 1)", "Reset(value = <<>>)");
    assertThat(states.get(1).vars()).containsOnlyKeys("x");
  }

  @Test
  void the_trace_reader_can_take_action_parameters_from_a_different_variable_than_the_action_name(@TempDir Path folder)
      throws IOException {
    String states = "{\"x\": 0, \"last\": \"\"}, {\"x\": 4, \"last\": \"Add\", \"with\": {\"n\": 4}}";
    assertThat(read(folder, ItfOptions.DEFAULT.actionFrom("last", "with"), states).get(1).step())
        .isEqualTo("Add(n = 4)");
  }

  @Test
  void parameters_from_a_separate_variable_are_also_read_if_the_action_is_a_record(@TempDir Path folder)
      throws IOException {
    String states = "{\"x\": 0, \"last\": \"\"}, {\"x\": 4, \"last\": {\"tag\": \"Add\"}, \"with\": {\"n\": 4}}";
    assertThat(read(folder, ItfOptions.DEFAULT.actionFrom("last", "with"), states).get(1).step())
        .isEqualTo("Add(n = 4)");
  }

  @Test
  void an_invalid_or_missing_action_variable_is_reported_by_name(@TempDir Path folder) {
    assertThatThrownBy(
        () -> read(folder, ItfOptions.DEFAULT.actionFrom("last"), "{\"x\": 0, \"last\": 0}, {\"x\": 1, \"last\": 3}"))
        .isInstanceOf(TraceFormatException.class)
        .hasMessageContaining("state 1, variable last: the action cannot be read from the number 3. Name a variable");
    assertThatThrownBy(
        () -> read(folder, ItfOptions.DEFAULT.actionFrom("lost"), "{\"x\": 0, \"last\": 0}, {\"x\": 1, \"last\": 3}"))
        .hasMessageContaining("state 1, variable lost: the action cannot be read from it: the state does not set it");
  }

  @Test
  void a_variable_that_the_trace_reader_is_told_to_ignore_may_be_null_or_missing(@TempDir Path folder)
      throws IOException {
    assertThat(read(folder, ItfOptions.DEFAULT.ignoring("last"), "{\"x\": 0, \"last\": null}, {\"x\": 1}"))
        .extracting(TraceState::vars).containsExactly(Map.of("x", Value.of(0)), Map.of("x", Value.of(1)));
  }
}
