package dev.rollcall.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationsTest {
  @ParameterizedTest
  @CsvSource({
      "PT0S, 0 s", "PT0.000000001S, 0.000001 ms", "PT0.1S, 100 ms", "PT1S, 1 s", "PT10.103S, 10.103 s", "PT90S, 90 s",
      "PT60.5S, 60.5 s", "PT90M, 90 min", "P1D, 24 h", "-PT0.5S, -500 ms", "-PT59.5S, -59.5 s", "-PT2M, -2 min",
      "PT9223372036854775807.999999999S, 9223372036854775807.999999999 s", ", null"})
  void a_duration_is_printed_exactly_and_with_its_unit(Duration time, String text) {
    assertThat(Durations.text(time)).isEqualTo(text);
  }
}
