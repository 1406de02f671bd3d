package dev.rollcall.tools.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadTraceConstantException;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ActorConstantsTest {
  private static final ActorId A1 = ActorId.of("a1");
  private static final ActorId A2 = ActorId.of("a2");
  private static final Value HOST =
      Value.funOf(Map.of(Value.of("a1"), Value.of("None"), Value.of("a2"), Value.of("None")));

  private static ActorConstants read(Value host, Value batchSize) {
    return read(host, batchSize, Value.setOf(Value.of("a2")));
  }

  private static ActorConstants read(Value host, Value batchSize, Value releasable) {
    TraceHeader header = TraceHeader.of("ActorMigration", "", "", List.of("host"))
        .withConstants(
            Map.of("BatchSize", batchSize, "Releasable", releasable, "Forgettable",
                Value.setOf(Value.of("a1"), Value.of("a2"))));
    return ActorConstants.of(header, new TraceState(0, TraceState.INIT, Map.of(), Map.of("host", host)));
  }

  @Test
  void the_actor_set_is_read_from_the_first_trace_state_and_the_other_constants_from_the_trace_header() {
    assertThat(read(HOST, Value.of(2)))
        .isEqualTo(new ActorConstants(
            List.of(A1, A2), 2, Set.of(A2), Set.of(A1, A2), Long.MAX_VALUE));
  }

  @Test
  void migration_batches_cover_every_assignment_of_actors_to_nodes_up_to_the_batch_size() {
    List<NodeId> nodes = List.of(NodeId.of("n1"), NodeId.of("n2"));
    assertThat(read(HOST, Value.of(1)).batches(nodes).keySet().stream().map(Value::toString))
        .containsExactlyInAnyOrder("(a1 :> n1)", "(a1 :> n2)", "(a2 :> n1)", "(a2 :> n2)");
    assertThat(read(HOST, Value.of(2)).batches(nodes)).hasSize(8)
        .containsEntry(Value.funOf(Map.of(Value.of("a1"), Value.of("n1"), Value.of("a2"), Value.of("n2"))),
            Map.of(A1, nodes.get(0), A2, nodes.get(1)));
  }

  @Test
  void deletion_batches_cover_every_set_of_deletable_actors_up_to_the_batch_size() {
    assertThat(read(HOST, Value.of(1)).forgettableBatches().values()).containsExactlyInAnyOrder(Set.of(A1), Set.of(A2));
    assertThat(read(HOST, Value.of(2)).forgettableBatches()).hasSize(3)
        .containsEntry(Value.setOf(Value.of("a1"), Value.of("a2")), Set.of(A1, A2));
  }

  static Stream<Value> noSizes() {
    return Stream.of(Value.of(0), Value.of(-1), Value.of("2"));
  }

  @ParameterizedTest
  @MethodSource("noSizes")
  void a_batch_size_that_is_not_a_positive_integer_is_rejected(Value size) {
    assertThatThrownBy(() -> read(HOST, size)).isInstanceOf(BadTraceConstantException.class)
        .hasMessageContaining("expected a positive number, found " + size.describe());
  }

  @Test
  void a_trace_is_rejected_unless_it_gives_the_releasable_actors_as_a_set() {
    assertThatThrownBy(() -> read(HOST, Value.of(1), Value.of("a2"))).isInstanceOf(BadTraceConstantException.class)
        .hasMessageContaining("expected a set, found the string \"a2\"");
  }

  @Test
  void a_trace_whose_host_variable_is_not_a_function_is_rejected() {
    assertThatThrownBy(() -> read(Value.of("n1"), Value.of(1))).isInstanceOf(BadTraceConstantException.class)
        .hasMessageContaining("expected a function in the first state");
  }
}
