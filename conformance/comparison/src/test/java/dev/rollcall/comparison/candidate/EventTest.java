package dev.rollcall.comparison.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.comparison.candidate.Event.Kind;
import org.junit.jupiter.api.Test;

class EventTest {
  @Test
  void when_an_event_is_printed_then_it_is_parsed_unchanged() {
    for (Kind kind : Kind.values()) {
      Event event = new Event("n12", kind, 34, -56);
      assertThat(Event.parse(event.line())).contains(event);
    }
  }

  @Test
  void when_a_line_is_truncated_then_it_is_no_event() {
    String line = new Event("n1", Kind.FENCED_WRITE, 7, 123456).line();
    for (int length = 0; length < line.length(); length++) {
      assertThat(Event.parse(line.substring(0, length))).isEmpty();
    }
  }
}
