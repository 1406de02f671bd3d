package dev.rollcall.conformance.explore.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CanonicalHashTest {
  private static final Value A = Value.of("a");
  private static final Value B = Value.of("b");
  private static final VariableMap.Names X_AND_Y = new VariableMap.Names(List.of("x", "y"));

  private final CanonicalHash plain = new CanonicalHash(List.of());
  private final CanonicalHash symmetric = new CanonicalHash(List.of(Map.of(A, B, B, A)));

  private static List<Long> hash(CanonicalHash of, Value x, Value y) {
    of.state(new VariableMap(X_AND_Y, new Value[] {x, y}));
    return List.of(of.high(), of.low());
  }

  @Test
  void states_that_differ_have_different_hashes() {
    List<Value> values = List.of(A, B, Value.of(0), Value.of(1), Value.of("1"), Value.of(true), Value.of("TRUE"),
        Value.setOf(), Value.setOf(A), Value.setOf(A, B), Value.setOf(Value.setOf(A), B), Value.seqOf(A, B),
        Value.seqOf(B, A), Value.funOf(Map.of(A, B)), Value.funOf(Map.of(B, A)), Value.funOf(Map.of(A, A, B, B)));
    Set<List<Long>> hashes = new HashSet<>();
    values.forEach(x -> values.forEach(y -> hashes.add(hash(plain, x, y))));
    assertThat(hashes).hasSize(values.size() * values.size());
  }

  @Test
  void strings_that_differ_in_a_high_byte_or_an_unpaired_surrogate_have_different_hashes() {
    assertThat(List.of("ë", "ǫ", "?", "\uD83D", "\uDE00", "😀")).map(text -> hash(plain, Value.of(text), A))
        .doesNotHaveDuplicates();
  }

  @Test
  void equal_values_have_the_same_hash_in_any_representation() {
    Value sequence = Value.seqOf(A, B);
    Value function = Value.funOf(Map.of(Value.of(1), A, Value.of(2), B));
    assertThat(hash(plain, sequence, A)).isEqualTo(hash(new CanonicalHash(List.of()), function, A));
    assertThat(hash(plain, Value.recOf(Map.of("a", B)), A))
        .isEqualTo(hash(new CanonicalHash(List.of()), Value.funOf(Map.of(A, B)), A));
  }

  @Test
  void the_hash_does_not_depend_on_the_order_of_variables() {
    plain.state(new VariableMap(new VariableMap.Names(List.of("y", "x")), new Value[] {B, A}));
    List<Long> turned = List.of(plain.high(), plain.low());
    assertThat(turned).isEqualTo(hash(plain, A, B));
  }

  @Test
  void symmetric_states_have_the_same_hash() {
    assertThat(hash(symmetric, A, Value.setOf(A))).isEqualTo(hash(symmetric, B, Value.setOf(B)))
        .isNotEqualTo(hash(symmetric, A, Value.setOf(B)));
    assertThat(hash(plain, A, A)).isNotEqualTo(hash(plain, B, B));
  }

  @Test
  void two_transitions_have_the_same_hash_only_if_they_are_equal_up_to_symmetry() {
    assertThat(transition(A, A, B)).isEqualTo(transition(B, B, A)).isNotEqualTo(transition(A, B, B))
        .isNotEqualTo(transition(A, A, A));
  }

  private GraphDigest transition(Value from, Value process, Value to) {
    List<Long> source = hash(symmetric, from, Value.of(0));
    int permutation = symmetric.permutation();
    List<Long> target = hash(symmetric, from, Value.setOf(to));
    return symmetric.transition(source.get(0), source.get(1), symmetric.step("Go", Map.of("p", process)), permutation,
        target.get(0), target.get(1));
  }

  @Test
  void graph_digests_are_added_as_128_bit_integers_and_survive_printing_and_parsing() {
    GraphDigest most = new GraphDigest(0, -1);
    assertThat(most.plus(new GraphDigest(0, 1))).isEqualTo(new GraphDigest(1, 0));
    assertThat(GraphDigest.parse(most.toString())).isEqualTo(most).hasToString("0000000000000000ffffffffffffffff");
  }
}
