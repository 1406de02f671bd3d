package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ActionPropertiesTest {
  @TempDir
  private Path temp;

  private <T> T with(String properties, Function<ActionProperties, T> body) throws IOException {
    Files.writeString(temp.resolve("Pair.tla"), """
        ---- MODULE Pair ----
        EXTENDS Naturals
        VARIABLES x, y
        Init == x = 0 /\\ y = 0
        Next == UNCHANGED <<x, y>>
        Keeps == [][x = 2 => UNCHANGED y]_<<x, y>>
        Grows == [][x' > x]_y
        Divides == [][1 \\div x = 1]_y
        Both == Init /\\ [][Next]_x
        Each == \\A n \\in {1, 2} : [][x' # n]_x
        Named == Keeps /\\ [][x' # 1]_x
        ====
        """);
    Path cfg = Files.writeString(temp.resolve("Pair.cfg"), "INIT Init NEXT Next PROPERTIES " + properties);
    return Tlc.withActionProperties(TlcRun.of(temp, "Pair", cfg), evaluators -> body.apply(evaluators.get()));
  }

  private static Map<String, Value> state(int x, int y) {
    return Map.of("x", Value.of(x), "y", Value.of(y));
  }

  @Test
  void a_cached_result_hides_no_violation_although_a_variable_is_read_only_in_later_steps() throws IOException {
    with("Keeps Grows", formulas -> {
      for (int i = 0; i < 2 * 81; i++) {
        int x = i / 27 % 3;
        int y = i / 9 % 3;
        int nextX = i / 3 % 3;
        int nextY = i % 3;
        List<String> violated = formulas.violatedBy(state(x, y), state(nextX, nextY));
        assertThat(violated.contains("Keeps")).isEqualTo(x == 2 && nextY != y);
        assertThat(violated.contains("Grows")).isEqualTo(nextX <= x && nextY != y);
      }
      return true;
    });
  }

  @Test
  void a_property_with_other_conjuncts_is_not_listed_as_checked() throws IOException {
    List<String> names = with("Both Keeps Each", ActionProperties::names);
    assertThat(names).containsExactly("Keeps", "Each");
  }

  @Test
  void a_conjunct_with_its_own_name_is_checked_as_part_of_its_property() throws IOException {
    List<String> violated = with("Named", formulas -> formulas.violatedBy(state(2, 0), state(2, 1)));
    assertThat(violated).containsExactly("Named");
  }

  @Test
  void an_error_in_a_formula_names_its_property() {
    assertThatThrownBy(() -> with("Divides", formulas -> formulas.violatedBy(state(0, 0), state(0, 1))))
        .isInstanceOf(Evaluator.SpecErrorException.class).hasMessageContaining("Divides");
  }
}
