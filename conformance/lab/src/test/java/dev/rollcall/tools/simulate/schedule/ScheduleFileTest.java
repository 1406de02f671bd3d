package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.tools.simulate.schedule.ScheduleFile.BadScheduleException;
import java.time.Duration;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleFileTest {
  private static final String HEAD = "{\"seed\":7,\"nodes\":5,\"votes\":2,\"probes\":true,\"lasts\":\"PT5M\",";

  @Test
  void a_schedule_is_unchanged_by_writing_and_reading_it() {
    ScheduleGenerator generator = new ScheduleGenerator(5, Duration.ofMinutes(5), ScheduleGenerator.WITH_APPLICATIONS);
    for (long seed = 1; seed <= 200; seed++) {
      Schedule schedule = generator.generate(seed);
      String text = ScheduleFile.write(schedule);
      assertThat(ScheduleFile.read("schedule.json", text)).isEqualTo(schedule);
      assertThat(text).hasLineCount(schedule.entries().size() + 2);
    }
  }

  @Property(tries = 1000)
  void a_corrupted_schedule_file_either_parses_or_is_rejected_with_an_error_that_names_the_file(
      @ForAll @IntRange(max = 150) int at, @ForAll @IntRange(max = 3) int lost, @ForAll char inserted) {
    StringBuilder text = new StringBuilder(HEAD + "\"entries\":[{\"at\":\"PT1S\",\"action\":\"DriftClock\",\"nodes\":"
        + "[\"n1\"],\"drift\":0.1},{\"at\":\"PT2S\",\"action\":\"NodeCrash\"}]}");
    text.replace(at, Math.min(at + lost, text.length()), String.valueOf(inserted));
    try {
      assertThat(ScheduleFile.read("s.json", text.toString()).nodes()).isPositive();
    } catch (BadScheduleException e) {
      assertThat(e).hasMessageStartingWith("s.json");
    }
  }

  @Test
  void a_schedule_that_specifies_no_link_latencies_has_zero_latency() {
    assertThat(ScheduleFile.read("s.json", HEAD + "\"entries\":[]}").slowestTrip()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "[]", "7", "[{'roundTrip':'PT1S'}]", "[{'roundTrip':'P2D','readVersion':'PT0S'}]",
      "[{'roundTrip':'PT1S','readVersion':'PT0S','jitter':1}]"})
  void malformed_link_latencies_are_rejected(String links) {
    assertThatThrownBy(() -> ScheduleFile.read("s.json", HEAD + ("'entries':[],'links':" + links + "}")
        .replace('\'', '"'))).isInstanceOf(BadScheduleException.class).hasMessageStartingWith("s.json: links is ");
  }

  @Test
  void a_schedule_can_set_the_lease_and_the_failure_timeout() {
    String text =
        HEAD.replace("\"lasts\"", "\"lease\":\"PT2S\",\"failureTimeout\":\"PT4S\",\"lasts\"") + "\"entries\":[\n]}\n";
    Schedule schedule = ScheduleFile.read("s.json", text);
    assertThat(schedule.config().failureTimeout()).isEqualTo(Duration.ofSeconds(4));
    assertThat(ScheduleFile.write(schedule)).isEqualTo(text);
    assertThatThrownBy(() -> ScheduleFile.read("s.json", text.replace("PT4S", "PT2S")))
        .isInstanceOf(BadScheduleException.class).hasMessageStartingWith("s.json: failureTimeout is 2 s, but must be");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
      "{'at':'PT1S','action':'NodeExplode'} | s.json, entry 1: action is \"NodeExplode\"; give one of NodeStart, ",
      "{'at':'PT1S','action':'NodeCrash','nodes':['x']} | s.json, entry 1: nodes is [\"x\"]; give a list of nodes from n1",
      "{'at':'PT1S','action':'NodeCrash','rate':1} | s.json, entry 1 has an unknown field rate; remove it, or use one of "
          + "[action, at, nodes]",
      "{'at':'1s','action':'NodeCrash'} | s.json, entry 1: at is \"1s\"; give a duration from PT0S to PT720H",
      "{'at':'PT1S','action':'SlowStore'} | s.json, entry 1: latency is missing; give a duration from PT0.001S to PT1M",
      "{'at':'PT1S','action':'DriftClock','drift':11} | s.json, entry 1: drift is 11; give a number from -0.9 to 10",
      "{'at':'PT1S','action':'Request','request':'NodeJoin'} | s.json, entry 1: request is \"NodeJoin\"; give an ",
      "{'at':'PT1S','action':'Request','request':'PrimaryResign n2'} | s.json, entry 1: request is ",
      "{'at':'PT1S','action':'HangReads','keys':'locks'} | s.json, entry 1: keys is \"locks\"; give one of actors, ",
      "7 | s.json, entry 1: action is missing; give one of "})
  void the_error_for_an_invalid_schedule_entry_says_where_it_is_and_how_to_fix_it(String entry, String message) {
    assertThatThrownBy(() -> ScheduleFile.read("s.json", HEAD + "\"entries\":[" + entry.replace('\'', '"') + "]}"))
        .isInstanceOf(BadScheduleException.class).hasMessageStartingWith(message);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
      "{ | s.json is not valid JSON: ", "[] | s.json: nodes is missing; give a whole number from 1 to 100",
      "{'nodes':0} | s.json: nodes is 0; give a whole number from 1 to 100",
      "{'nodes':3} | s.json: entries is missing; give a list",
      "{'node':3} | s.json has an unknown field node; remove it, or use one of [allHostActors, defaults, "})
  void an_invalid_schedule_file_is_rejected(String text, String message) {
    assertThatThrownBy(() -> ScheduleFile.read("s.json", text.replace('\'', '"')))
        .isInstanceOf(BadScheduleException.class).hasMessageStartingWith(message);
  }
}
