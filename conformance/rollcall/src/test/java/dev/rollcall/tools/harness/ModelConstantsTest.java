package dev.rollcall.tools.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadTraceConstantException;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ModelConstantsTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  private final Map<String, Value> vars = new HashMap<>(Map.of(
      "registry", functionOf("n1", "n2"), "running", functionOf("n1", "n2")));
  private final Map<String, Value> constants = new HashMap<>();

  private static Value functionOf(String... arguments) {
    Map<Value, Value> entries = new HashMap<>();
    Stream.of(arguments).forEach(argument -> entries.put(Value.of(argument), Value.of("x")));
    return Value.funOf(entries);
  }

  private ModelConstants read() {
    TraceHeader header = TraceHeader.of("ClusterMembership", "", "", List.copyOf(vars.keySet()));
    return ModelConstants.of(header.withConstants(constants), new TraceState(0, TraceState.INIT, Map.of(), vars));
  }

  private void isRejected(String constant, String problem) {
    assertThatThrownBy(this::read).isInstanceOf(BadTraceConstantException.class)
        .hasMessageStartingWith("constant \"" + constant + "\": ").hasMessageContaining(problem);
  }

  @Test
  void a_trace_without_constants_defaults_to_one_required_failure_vote_and_no_process_pauses() {
    ModelConstants read = read();
    assertThat(read.nodes()).containsExactlyInAnyOrder(N1, N2);
    assertThat(read.nodeOf()).isEqualTo(Map.of("n1", N1, "n2", N2));
    assertThat(read.votes()).isEqualTo(1);
    assertThat(read.pauses()).isFalse();
  }

  @Test
  void the_trace_constants_set_the_failure_vote_threshold_and_enable_process_pauses() {
    constants.put("Votes", Value.of(2));
    constants.put("Faults", Value.setOf(Value.of("cut"), Value.of("pause")));
    assertThat(read().votes()).isEqualTo(2);
    assertThat(read().pauses()).isTrue();
  }

  @Test
  void the_second_process_of_a_node_shares_the_node_id_of_the_first() {
    vars.put("running", functionOf("n1", "n2", "n1b"));
    constants.put("First", Value.of("n1"));
    constants.put("Second", Value.of("n1b"));
    assertThat(read().nodeOf()).isEqualTo(Map.of("n1", N1, "n2", N2, "n1b", N1));
  }

  static Stream<Value> noVotes() {
    return Stream.of(Value.of(0), Value.of(-1), Value.of("2"), Value.of(true), Value.setOf(),
        Value.of(BigInteger.ONE.shiftLeft(31)), Value.of(BigInteger.ONE.shiftLeft(32).add(BigInteger.ONE)));
  }

  @ParameterizedTest
  @MethodSource("noVotes")
  void a_vote_count_that_is_not_a_positive_integer_is_rejected(Value votes) {
    constants.put("Votes", votes);
    isRejected("Votes", "expected a positive number, found " + votes.describe());
  }

  @Test
  void a_faults_constant_that_is_not_a_set_is_rejected() {
    constants.put("Faults", Value.of("pause"));
    isRejected("Faults", "expected a set");
  }

  @Test
  void a_process_must_be_named_after_a_node_or_be_declared_as_the_second_process_of_a_node() {
    vars.put("running", functionOf("n1", "n2", "n1b"));
    constants.put("First", Value.of("n1"));
    isRejected("Second", "whose id it shares");
  }

  @Test
  void the_constants_must_name_the_node_of_a_second_process() {
    vars.put("running", functionOf("n1", "n2", "n1b"));
    constants.put("Second", Value.of("n1b"));
    isRejected("First", "found nothing");
  }

  @Test
  void a_second_process_for_an_unknown_node_is_rejected() {
    vars.put("running", functionOf("n1", "n2", "n1b"));
    constants.put("First", Value.of("n9"));
    constants.put("Second", Value.of("n1b"));
    isRejected("Second", "is not named like a node");
  }

  @Test
  void a_trace_whose_first_state_does_not_define_the_nodes_or_the_processes_is_rejected() {
    vars.remove("running");
    isRejected("running", "expected a function in the first state, found nothing");
    vars.put("registry", Value.of("n1"));
    isRejected("registry", "expected a function in the first state");
  }
}
