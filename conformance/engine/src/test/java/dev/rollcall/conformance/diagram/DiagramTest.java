package dev.rollcall.conformance.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests trace diagrams. The sample trace has two processes, a private counter for each, and a shared counter. */
class DiagramTest {
  private static final Value A = Value.of("a");
  private static final Value B = Value.of("b **");

  private final List<TraceState> states = new ArrayList<>();

  private DiagramTest then(String action, Map<String, Value> params, int ofA, int ofB, int shared) {
    states.add(new TraceState(states.size(), action, new TreeMap<>(params),
        Map.of("own", Value.funOf(Map.of(A, Value.of(ofA), B, Value.of(ofB))), "shared", Value.of(shared))));
    return this;
  }

  private Trace trace() {
    then("Init", Map.of(), 0, 0, 0).then("Count", Map.of("p", A), 1, 0, 0).then("Publish", Map.of("p", A), 1, 0, 1)
        .then("Count", Map.of("p", B), 1, 1, 1).then("Send", Map.of("p", B, "to", A), 1, 1, 1)
        .then("Part", Map.of("link", Value.setOf(A, B)), 1, 1, 1).then("Read", Map.of("p", A), 2, 1, 1);
    return new Trace(TraceHeader.of("Counters", "Small", "", List.of("own", "shared")).withNote("story", "<b>ack"),
        states);
  }

  @Test
  void a_sequence_diagram_has_one_lifeline_per_process_and_shows_state_changes() {
    assertThat(SequenceDiagram.of(trace())).isEqualTo("""
        @startuml
        hide footbox
        title <U+003C>b>ack
        participant "a" as p0
        participant "b <U+002A><U+002A>" as p1
        p0 -> p0 : 1. Count
        note right
        own[a]: 0 -> 1
        end note
        p0 -> p0 : 2. Publish
        note right
        shared: 0 -> 1
        end note
        p1 -> p1 : 3. Count
        note right
        own[<U+0022>b <U+002A><U+002A><U+0022>]: 0 -> 1
        end note
        p1 -> p0 : 4. Send
        hnote over p0, p1 : 5. Part(link = {a, b <U+002A><U+002A>})
        p0 -> p0 : 6. Read
        note right
        own[a]: 1 -> 2
        end note
        @enduml
        """);
  }

  @Test
  void a_sequence_diagram_note_spans_all_lifelines_if_its_step_involves_three_processes() {
    List<Value> three = List.of(Value.of("a"), Value.of("b"), Value.of("c"));
    Value counters =
        Value.funOf(Map.of(three.get(0), Value.of(0), three.get(1), Value.of(0), three.get(2), Value.of(0)));
    Trace trace = new Trace(TraceHeader.of("Counters", "Small", "", List.of("own")), List.of(
        new TraceState(0, "Init", Map.of(), Map.of("own", counters)),
        new TraceState(1, "Part", Map.of("side", Value.setOf(three)), Map.of("own", counters))));
    assertThat(SequenceDiagram.of(trace)).contains("\nhnote across : 1. Part(side = {a, b, c})\n");
  }

  @Test
  void a_shiviz_log_orders_a_step_after_the_writes_that_it_may_have_read() {
    assertThat(ShivizLog.of(trace(), new ShivizLog.SharedState(Set.of("shared"), Set.of("Count")))).isEqualTo("""
        (?<host>\\S+) (?<clock>\\S+) (?<event>.*) \\| (?<changes>.*)

        a {"a":1} Count(p = a) | own[a]: 0 -> 1
        a {"a":2} Publish(p = a) | shared: 0 -> 1
        b+** {"b+**":1} Count(p = b **) | own["b **"]: 0 -> 1
        b+** {"a":2,"b+**":2} Send(p = b **, to = a) | (nothing)
        environment {"a":2,"b+**":2,"environment":1} Part(link = {a, b **}) | (nothing)
        a {"a":3,"b+**":2,"environment":1} Read(p = a) | own[a]: 1 -> 2
        """);
  }

  @Test
  void a_shiviz_log_treats_all_variables_as_shared_if_none_is_declared_shared() {
    assertThat(ShivizLog.of(trace(), new ShivizLog.SharedState(Set.of("other"), Set.of("Count"))))
        .contains("b+** {\"a\":2,\"b+**\":1} Count");
  }
}
