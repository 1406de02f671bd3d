package dev.rollcall.conformance.exec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.exec.Answer.MalformedException;
import dev.rollcall.conformance.trace.ItfLine;
import dev.rollcall.conformance.trace.RandomDamage;
import dev.rollcall.conformance.trace.Value;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that any output of a child process is either parsed or rejected with a reason. */
class AnswerTest {
  private static final String LINE = """
      {"refused":"é","environment":["Tick"],"snapshots":true,"snapshot":[1,{"#tup":[]}],\
      "state":{"n":{"#bigint":"-7"},"s":{"#set":["a",false]},"f":{"#map":[[1,{"x":2}]]}}}""";

  private static Answer parse(String line) throws MalformedException {
    return Answer.parse(line.getBytes(UTF_8));
  }

  @Test
  void a_byte_order_mark_and_a_carriage_return_are_ignored() throws MalformedException {
    assertThat(parse("\uFEFF" + LINE + "\r")).isEqualTo(parse(LINE));
    assertThat(parse(LINE).state().orElseThrow()).containsEntry("n", Value.of(-7));
  }

  @Test
  void a_latin_1_string_is_rejected() {
    assertThatThrownBy(() -> Answer.parse(LINE.getBytes(StandardCharsets.ISO_8859_1)))
        .isInstanceOf(MalformedException.class).hasMessage("not UTF-8 text; write it as UTF-8");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ''                    | the line is empty
      listening on 8080     | not JSON
      [1]                   | expected a JSON object
      {} {}                 | something follows the object
      {"state":{"n":1}      | the line ends before the object does
      {"refuse":"no"}       | the field "refuse" is none of
      {"refused":true}      | "refused" must be a string, not the Boolean TRUE
      {"returned":{}}       | "returned" must have exactly one field
      {"state":[1]}         | "state" must be an object
      {"state":{"n":null}}  | expected a value, found null
      {"environment":[1]}   | "environment" must be an array of names
      """)
  void a_malformed_response_is_rejected_with_the_reason(String line, String reason) {
    assertThatThrownBy(() -> parse(line)).isInstanceOf(MalformedException.class).hasMessageContaining(reason);
  }

  @Test
  void a_randomly_corrupted_response_is_either_rejected_or_survives_a_serialization_round_trip() {
    int rejected = 0;
    int runs = 5_000;
    for (int seed = 0; seed < runs; seed++) {
      try {
        Value state = Value.recOf(Answer.parse(RandomDamage.of(LINE, new Random(seed))).state().orElse(Map.of()));
        assertThat(ItfLine.read(ItfLine.write(Map.of("state", state)))).containsEntry("state", state);
      } catch (MalformedException e) {
        rejected++;
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    assertThat(rejected).isBetween(runs / 2, runs - 100);
  }
}
