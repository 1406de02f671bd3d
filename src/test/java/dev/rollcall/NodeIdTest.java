package dev.rollcall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeIdTest {

  @ParameterizedTest
  @ValueSource(strings = {"n1", "10.0.0.7:4500", "db-3.eu_west", "-", "A"})
  void a_node_id_may_contain_letters_digits_and_some_punctuation(String value) {
    assertThat(NodeId.of(value)).hasToString(value).isEqualTo(new NodeId(value));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a/b", "a b", "a\n", "ä", "a\u0000", "n1/"})
  void an_empty_id_or_one_with_illegal_characters_is_rejected(String value) {
    assertThatThrownBy(() -> NodeId.of(value)).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'" + value.replace("\n", "\\x0a").replace("\0", "\\x00") + "'");
  }

  @Test
  void a_null_id_is_rejected() {
    assertThatThrownBy(() -> NodeId.of(null)).isInstanceOf(NullPointerException.class).hasMessage("node id is null");
  }

  @Test
  void an_id_is_at_most_128_characters_long() {
    assertThat(NodeId.of("x".repeat(128)).value()).hasSize(128);
    assertThatThrownBy(() -> NodeId.of("x".repeat(1000))).isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("node id '" + "x".repeat(128) + "...' is not");
  }

  @Test
  void ids_are_ordered_lexicographically() {
    assertThat(NodeId.of("n1")).isLessThan(NodeId.of("n10"));
    assertThat(NodeId.of("n10")).isLessThan(NodeId.of("n2"));
  }
}
