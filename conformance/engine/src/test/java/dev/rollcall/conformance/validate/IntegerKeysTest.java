package dev.rollcall.conformance.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.EventLog;
import dev.rollcall.conformance.trace.ItfLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that JSON object keys are read as integers exactly when the spec's function has only integer keys. */
class IntegerKeysTest {
  private static final String SPEC = """
      ---- MODULE Keys ----
      EXTENDS Integers, TLC
      VARIABLES f, x
      Init == f \\in {[i \\in -1..1 |-> 0], [i \\in -1..1 |-> 7]} /\\ x = <<>>
      Clocks == {<<1, 2>>, <<3, 4>>}
      Bump(i) == f' = [f EXCEPT ![i] = @ + 1] /\\ x' = x
      Grow == x' = x @@ (5 :> 1) /\\ f' = f
      Names == x' = ("1" :> 2) /\\ f' = f
      Send(c) == x' = <<{[clock |-> c], [clock |-> <<0, 0>>]}>> /\\ f' = f
      Pick == f' = f /\\ \\E c \\in Clocks : x' = c[1]
      Next == (\\E i \\in -1..1 : Bump(i)) \\/ Grow \\/ Names \\/ Pick \\/ \\E c \\in Clocks : Send(c)
      ====
      """;

  @TempDir
  Path directory;

  private void with(Consumer<TraceValidator> body) throws IOException {
    TlcRun run = TlcRun.of(Files.writeString(directory.resolve("Keys.tla"), SPEC),
        Files.writeString(directory.resolve("Keys.cfg"), "INIT Init NEXT Next"));
    TraceValidator.load(run, Set.of(), validator -> {
      body.accept(validator);
      return true;
    });
  }

  /** Returns the text of the rejection; empty if the log is accepted. */
  private String verdict(TraceValidator of, String... events) {
    try (EventLog log = EventLog.open(
        Files.writeString(directory.resolve("run.jsonl"), String.join("\n", events).replace('\'', '"')),
        ItfLimits.DEFAULT)) {
      return of.validate(log).rejection().map(rejection -> rejection.text().replaceAll("\\s+", " ")).orElse("");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String event(String action, String params, String state) {
    return "{'action': '" + action + "', 'params': {" + params + "}, 'state': {" + state + "}}";
  }

  @Test
  void numeric_json_keys_are_read_as_integers_in_logged_variables_and_parameters() throws IOException {
    with(log -> {
      assertThat(verdict(log, event("Init", "", "'f': {'0': 7}"), event("Bump", "", "'f': {'-1': 8}"))).isEmpty();
      assertThat(verdict(log, event("Given", "", "'f': {'1': 3}"), event("Bump", "", "'f': {'0': 0, '1': 4}")))
          .isEmpty();
      assertThat(verdict(log, event("Grow", "", "'x': {'5': 1}"))).isEmpty();
      assertThat(verdict(log, event("Pick", "'c': {'1': 3, '2': 4}", "'x': 3"))).isEmpty();
      assertThat(verdict(log, event("Send", "'c': {'1': 3, '2': 4}",
          "'x': [{'#set': [{'clock': {'1': 3, '2': 4}}, {'clock': {'1': 0, '2': 0}}]}]"))).isEmpty();
      assertThat(log.integerKeyed()).containsExactly("c", "f", "x");
    });
  }

  @Test
  void reading_json_keys_as_integers_does_not_hide_real_differences_between_log_and_spec() throws IOException {
    with(log -> {
      assertThat(verdict(log, event("Bump", "'i': 1", "'f': {'1': '1'}"))).contains("f[1] 1 \"1\"");
      assertThat(verdict(log, event("Bump", "'i': 1", "'f': {'01': 9, '1': 1}"))).contains("REJECTED");
      assertThat(verdict(log, event("Bump", "'i': 1", "'f': {'#map': [['1', 1]]}"))).contains("REJECTED");
      assertThat(verdict(log, event("Send", "'c': {'1': 3}", ""))).contains("No step of Send has c");
      assertThat(verdict(log, event("Pick", "'c': {'1': 3, '2': 2}", ""))).contains("makes this choice");
      assertThat(verdict(log, event("Pick", "'c': {'1': 3, '2': 4}", "'x': 1"))).contains("x 3 1");
      assertThat(verdict(log, event("Send", "", "'x': [{'#set': [{'clock': {'1': 3, '2': 4}}]}]")))
          .contains("REJECTED");
    });
  }

  @Test
  void numeric_json_keys_in_a_log_stay_strings_if_the_function_in_the_spec_has_string_keys() throws IOException {
    with(log -> {
      assertThat(verdict(log, event("Names", "", "'x': {'1': 2}"), event("Given", "", "'x': {'1': 3}"),
          event("Bump", "", "'x': {'#map': [['1', 3]]}"))).isEmpty();
      assertThat(verdict(log, event("Names", "", "'x': [2]"))).contains("REJECTED");
      assertThat(log.integerKeyed()).isEmpty();
    });
  }

  @Test
  void a_rejected_initial_state_in_a_log_is_compared_with_the_most_similar_initial_state_of_the_spec()
      throws IOException {
    with(log -> {
      for (int start : new int[] {0, 7}) {
        assertThat(verdict(log, event("Init", "", "'f': {'0': " + start + "}, 'x': 1"))).contains("x <<>> 1")
            .doesNotContain("f[0]");
      }
    });
  }
}
