package dev.rollcall.conformance.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClosedModelTest {
  private static final Value ONE = Value.of("c1");
  private static final Value OTHER = Value.of("c2");

  @Test
  void a_model_round_trips_through_a_trace_file() {
    TraceHeader header = TraceHeader.of("Door", "Small", "exploration", List.of("holder"))
        .withConstants(Map.of("Clients", Value.setOf(ONE, OTHER)));
    ClosedModel model = new ClosedModel(header,
        new TraceState(0, TraceState.INIT, Map.of(), Map.of("holder", Value.setOf())), List.of("Acquire", "Release"),
        List.of("Bounded"), List.of(Map.of(ONE, OTHER, OTHER, ONE)));
    String text = ItfWriter.toString(model.toTrace(), ItfWriter.Layout.COMPACT);
    try (ItfReader file = ItfReader.of("a file", text)) {
      assertThat(ClosedModel.of(Trace.read(file, 0))).isEqualTo(model);
    }
  }
}
