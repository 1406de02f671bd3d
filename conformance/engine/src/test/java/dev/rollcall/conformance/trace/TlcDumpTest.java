package dev.rollcall.conformance.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a file from TLC's {@code -dumpTrace json} is either parsed, or rejected with a location and a remedy. */
class TlcDumpTest {
  private static final String DUMP = """
      {"vars":["x"],"counterexample":{"action":[
      [[2,{"x":["é"]}],{"name":"Clear"},[1,{"x":[]}]],
      [[1,{"x":[]}],{"name":"Add","context":{"e":"é"}},[2,{"x":["é"]}]]],
      "state":[[2,{"x":["é"]}],[1,{"x":[]}]]}}
      """;
  private static final String LOCATED_WITH_REMEDY = "(?s).*dump\\.json:\\d+:\\d+: .+\\. [A-Z].+";

  @TempDir
  private Path directory;

  private Path file() {
    return directory.resolve("dump.json");
  }

  private TlcDump read(String text) throws IOException {
    return TlcDump.read(Files.writeString(file(), text), ItfLimits.DEFAULT);
  }

  @Test
  void steps_are_ordered_by_the_numbers_of_their_states() throws IOException {
    assertThat(read(DUMP).steps()).extracting(TlcDump.Step::action).containsExactly("Add", "Clear");
  }

  @Test
  void an_earlier_dump_without_the_wrapper_is_the_same_dump() throws IOException {
    TlcDump wrapped = read(DUMP);
    String earlier = DUMP.substring(DUMP.indexOf("{\"action\""), DUMP.lastIndexOf('}'));

    assertThat(read(earlier)).isEqualTo(wrapped);
    assertThat(TlcDump.isDump(file())).isTrue();
    assertThatThrownBy(() -> ItfReader.of("dump.json", earlier)).hasMessageContaining("-dumpTrace json");
  }

  @Test
  void a_step_from_the_last_state_to_itself_is_stuttering() throws IOException {
    TlcDump dump = read(DUMP.replace("\"Clear\"},[1,{\"x\":[]}]", "\"Add\"},[2,{\"x\":[\"é\"]}]"));

    assertThat(dump.stutters()).isTrue();
    assertThat(dump.steps()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void a_byte_order_mark_and_carriage_returns_change_nothing(Charset charset) throws IOException {
    TlcDump plain = read(DUMP);
    Files.writeString(file(), "\uFEFF" + DUMP.replace("\n", "\r\n"), charset);

    assertThat(TlcDump.isDump(file())).isTrue();
    assertThat(TlcDump.read(file(), ItfLimits.DEFAULT)).isEqualTo(plain);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ]]}}                   | ]]                 | truncated
      ]]}}                   | ]]}}{}             | something follows
      "name"                 | "title"            | has no "name"
      {"e":"é"}              | 1                  | "context" is not an object
      "state"                | "other"            | state 1 is missing
      [2,                    | [3,                | state 2 is missing
      [2,                    | [0,                | counted from 1, found the number 0
      "action"               | "other"            | no step leads from state 1 to state 2
      }},[2,{"x":["é"]}]     | }},[1,{"x":[]}]    | no step leads from state 1 to state 2
      [2,{"x":["é"]}],{"name | [1,{"x":[]}],{"name | two steps leave state 1
      []}]]}}                | [1]}]]}}           | state 1: the state has other values
      """)
  void a_damaged_dump_is_recognized_and_rejected(String old, String damage, String problem) throws IOException {
    assertThatThrownBy(() -> read(DUMP.replace(old, damage))).isInstanceOf(TraceFormatException.class)
        .hasMessageContaining(problem).hasMessageMatching(LOCATED_WITH_REMEDY);
    assertThat(TlcDump.isDump(file())).isTrue();
  }

  @Test
  void the_input_limits_apply() throws IOException {
    Files.writeString(file(), DUMP);

    assertThatThrownBy(() -> TlcDump.read(file(), ItfLimits.DEFAULT.with(Map.of("depth", 4))))
        .hasMessageContaining("--limit depth=N");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[]", "{\"seed\":1}", "{\"counterexample\":{},\"states\":[{\"x\":1}]}",
      "{\"action\":\"Add\",\"state\":[1]}"})
  void other_files_are_not_dumps(String text) throws IOException {
    assertThat(TlcDump.isDump(Files.writeString(file(), text))).isFalse();
  }

  @Test
  void the_itf_reader_names_the_commands_that_accept_a_dump() {
    assertThatThrownBy(() -> ItfReader.of("dump.json", DUMP)).hasMessageContainingAll("-dumpTrace json", "replay");
  }

  @Test
  @Tag("slow")
  void a_randomly_corrupted_dump_is_either_rejected_or_still_a_path() throws IOException {
    int rejected = 0;
    int runs = 2_000;
    for (int seed = 0; seed < runs; seed++) {
      Files.write(file(), RandomDamage.of(DUMP, new Random(seed)));
      try {
        boolean isRecognized = TlcDump.isDump(file());
        assertIsPath(TlcDump.read(file(), ItfLimits.DEFAULT));
        assertThat(isRecognized).isTrue();
      } catch (TraceFormatException e) {
        assertThat(e).as("seed %d", seed).hasMessageMatching(LOCATED_WITH_REMEDY);
        rejected++;
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    assertThat(rejected).isBetween(runs / 2, runs - 50);
  }

  private static void assertIsPath(TlcDump dump) {
    TlcDump.State state = dump.initial();
    for (TlcDump.Step step : dump.steps()) {
      assertThat(step.from()).isEqualTo(state);
      state = step.to();
    }
  }
}
