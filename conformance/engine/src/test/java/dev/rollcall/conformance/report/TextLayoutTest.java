package dev.rollcall.conformance.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextLayoutTest {
  @ParameterizedTest
  @CsvSource({"1, trace, 1 trace", "0, trace, 0 traces", "1200, refused try, '1,200 refused tries'", "2, way, 2 ways",
      "2, witness, 2 witnesses"})
  void a_noun_agrees_with_its_number(long number, String noun, String expected) {
    assertThat(TextLayout.count(number, noun)).isEqualTo(expected);
  }

  @Test
  void only_a_word_that_is_longer_than_a_line_is_split() {
    assertThat(TextLayout.wrap("in Elect.inFlight() now", 18)).containsExactly("in", "  Elect.inFlight()", "  now");
    assertThat(TextLayout.wrap("in Elect.inFlight()", 12)).containsExactly("in Elect.inF", "  light()");
  }
}
