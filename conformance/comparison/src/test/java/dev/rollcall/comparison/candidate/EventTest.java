package dev.rollcall.comparison.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.comparison.candidate.Event.Kind;
import org.junit.jupiter.api.Test;

class EventTest {
  @Test
  void an_event_survives_printing_and_parsing() {
    for (Kind kind : Kind.values()) {
      Event event = new Event("n12", kind, 34, -56);
      assertThat(Event.parse(event.line())).contains(event);
    }
  }

  @Test
  void a_truncated_line_is_not_parsed_as_an_event() {
    String line = new Event("n1", Kind.FENCED_WRITE, 7, 123456).line();
    for (int length = 0; length < line.length(); length++) {
      assertThat(Event.parse(line.substring(0, length))).isEmpty();
    }
  }
}
