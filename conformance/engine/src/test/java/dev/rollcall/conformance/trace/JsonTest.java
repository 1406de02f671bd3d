package dev.rollcall.conformance.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTest {
  @Test
  void a_syntax_error_names_the_line_on_which_the_object_begins() {
    assertThatIOException().isThrownBy(() -> Json.call(() -> Json.mapper().readTree("[\n{\"a\": 1\n]")))
        .withMessageContainingAll("starting at [line: 2, column: 1]", "at [line: 3, column: 1]");
  }

  @Test
  void text_after_the_value_is_refused_with_its_place() {
    assertThatIOException().isThrownBy(() -> Json.call(() -> Json.mapper().readTree("{}\n\n{}")))
        .withMessageStartingWith("something follows the end of the JSON value").withMessageContaining("line: 3");
  }

  @Test
  void a_document_may_be_nested_a_thousand_levels_deep() {
    String deepest = "[".repeat(1000) + "]".repeat(1000);
    assertThat(Json.mapper().writeValueAsString(Json.mapper().readTree(deepest))).isEqualTo(deepest);
    assertThatIOException().isThrownBy(() -> Json.call(() -> Json.mapper().readTree("[" + deepest + "]")));
  }

  @Test
  void a_failure_to_write_a_trace_is_an_io_exception() throws IOException {
    Trace trace = new Trace(TraceHeader.of("", "", "", List.of("v")),
        List.of(new TraceState(0, TraceState.INIT, Map.of(), Map.of("v", Value.of(1)))));
    Writer closed = Writer.nullWriter();
    closed.close();
    assertThatIOException().isThrownBy(() -> ItfWriter.write(trace, closed, ItfWriter.Layout.READABLE))
        .withMessage("Stream closed");
  }

  @Test
  void a_failure_to_read_a_trace_is_not_a_format_error() throws IOException {
    Reader closed = Reader.nullReader();
    closed.close();
    assertThatThrownBy(() -> ItfReader.open("t.itf.json", () -> closed, ItfLimits.DEFAULT, ItfOptions.DEFAULT))
        .isInstanceOf(UncheckedIOException.class).hasMessage("cannot continue reading t.itf.json");
  }
}
