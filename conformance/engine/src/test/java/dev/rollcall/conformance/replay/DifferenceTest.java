package dev.rollcall.conformance.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DifferenceTest {
  private static final Value ONE = Value.of(1);
  private static final Value TWO = Value.of(2);

  private static Value range(long from, long to) {
    return Value.setOf(LongStream.range(from, to).mapToObj(Value::of).toList());
  }

  @Test
  void comparing_two_equal_values_reports_no_differences() {
    assertThat(Difference.between("v", Value.seqOf(ONE), Value.seqOf(ONE))).isEmpty();
  }

  @Test
  void a_difference_between_nested_values_is_reported_with_the_path_to_the_innermost_differing_key() {
    Value left = Value.funOf(Map.of(Value.of("n1"), Value.recOf(Map.of("a", ONE, "b", ONE))));
    Value right = Value.funOf(Map.of(Value.of("n1"), Value.recOf(Map.of("a", ONE, "b", TWO))));
    assertThat(Difference.between("v", left, right))
        .containsExactly(new Difference("v[n1].b", "1", "2"));
  }

  @Test
  void a_function_and_a_record_are_compared_key_by_key() {
    Value function = Value.funOf(Map.of(Value.of("n1"), ONE, Value.of("n2"), ONE));
    assertThat(Difference.between("v", function, Value.recOf(Map.of("n1", ONE, "n2", TWO))))
        .containsExactly(new Difference("v[n2]", "1", "2"));
  }

  @Test
  void a_diff_of_two_functions_shows_a_missing_key_as_absent() {
    Value left = Value.funOf(Map.of(Value.of("n1"), ONE));
    Value right = Value.funOf(Map.of(Value.of("n2"), ONE));
    assertThat(Difference.between("v", left, right))
        .containsExactly(
            new Difference("v[n1]", "1", "(absent)"), new Difference("v[n2]", "(absent)", "1"));
  }

  @Test
  void sequences_are_compared_by_position_only_if_their_lengths_are_equal() {
    Value base = Value.seqOf(ONE, ONE);
    assertThat(Difference.between("v", base, Value.seqOf(ONE, TWO)))
        .containsExactly(new Difference("v[2]", "1", "2"));
    assertThat(Difference.between("v", base, Value.seqOf(TWO)))
        .containsExactly(new Difference("v", "<<1, 1>>", "<<2>>"));
  }

  @Test
  void a_diff_prints_small_sets_in_full_and_only_the_differing_elements_of_large_sets() {
    assertThat(Difference.between("v", range(0, 2), range(0, 1)))
        .containsExactly(new Difference("v", "{0, 1}", "{0}"));
    assertThat(Difference.between("v", range(0, 8), range(1, 9)))
        .containsExactly(
            new Difference("v contains 0", "yes", "no"),
            new Difference("v contains 8", "no", "yes"));
  }

  @Test
  void two_different_values_are_never_formatted_as_the_same_text() {
    Value a = Value.of("a");
    List<Value> atoms = List.of(ONE, Value.of("1"), Value.of("\"1\""), Value.of(-1), Value.of("-1"), Value.of(true),
        Value.of("TRUE"), a, Value.of("\"a\""), Value.of("a "), Value.of(""), Value.of("a, b"), Value.of("{}"),
        Value.setOf(), Value.of("(absent)"), new Value.Unserializable("Int"), Value.of("(not written: Int)"));
    List<Value> values = new ArrayList<>(atoms);
    atoms.forEach(atom -> values.addAll(List.of(Value.setOf(atom, Value.of("b")), Value.seqOf(atom),
        Value.recOf(Map.of("f", atom)), Value.funOf(Map.of(atom, TWO)))));
    values.addAll(List.of(Value.setOf(a, Value.of("b"), Value.of("c")), Value.setOf(Value.of(""))));
    assertThat(values.stream().map(Value::literal).map(String::strip)).doesNotHaveDuplicates();
    values.forEach(left -> values.forEach(right -> assertThat(Difference.between("v", left, right))
        .allSatisfy(part -> assertThat(part.left()).isNotEqualTo(part.right()))));
  }

  @Test
  void a_diff_quotes_numeric_strings_in_keys_and_set_elements_to_distinguish_them_from_integers() {
    assertThat(Difference.between("v", Value.funOf(Map.of(TWO, ONE)), Value.recOf(Map.of("2", ONE))))
        .containsExactly(new Difference("v[2]", "1", "(absent)"), new Difference("v[\"2\"]", "(absent)", "1"));
    Value mixed = Value.setOf(Value.of(0), ONE, TWO, Value.of("3"));
    assertThat(Difference.between("v", range(0, 4), mixed)).extracting(Difference::path)
        .containsExactly("v contains 3", "v contains \"3\"");
    assertThat(mixed).hasToString("{0, 1, 2, 3}");
  }

  @Test
  void a_return_value_mismatch_quotes_a_numeric_string_to_distinguish_it_from_an_integer() {
    assertThat(StepCheck.compare(new StepResult.Returned("n", Value.of("1")), List.of(ONE)).orElseThrow().toString())
        .contains("returned \"1\". The spec allows n = 1.");
  }
}
