package dev.rollcall.conformance.tlc.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigValuesTest {
  private static final String BEFORE = "CONSTANTS A = {a, {1, \"<<\"}} B <- [M] Def Op(1, b) = 2 \\* C = -1\n";

  @ParameterizedTest
  @ValueSource(strings = {"= <<1, 2>>", "= <<>>", "= [a |-> 1]", "= -1", "= 1..3", "= A + 1", "= {1, -1}", "= {<<1>>}",
      "= SUBSET {1}", "= F(1)", "= (1 :> 2)", "= {1} \\cup {2}", "<- 1..3"})
  void an_expression_is_reported_with_its_constant_and_line(String value) {
    assertThat(ConfigValues.error("M.cfg", BEFORE + "N " + value + "\nK = 1 INIT Init").orElseThrow().message())
        .startsWith("M.cfg, line 2: TLC cannot read the value of N.").endsWith("N <- NValue");
  }

  @ParameterizedTest
  @ValueSource(strings = {"N = 1", "N", "N =", "N = {1, 2", "N = 1, K = 2"})
  void another_mistake_is_left_to_tlc(String assignment) {
    assertThat(ConfigValues.error("M.cfg", BEFORE + assignment + " INIT Init")).isEmpty();
  }
}
