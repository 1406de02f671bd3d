package dev.rollcall.conformance.replay;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListedStepTest {
  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {
      "Put; Put(k = 1); true",
      "Put; PutAll(k = 1); false",
      "Put(v = 2); Put(k = 1, v = 2); true",
      "Put(k = 1); Put(k = 10, v = 1); false",
      "Put(k = {1, 2}); Put(k = {1, 2}, v = 3); true",
      "Put(k = a); Put(k = a, b, v = 3); false",
      "Put(k = a, x = b); Put(k = a, x = b, v = 3); true",
  })
  void a_request_matches_a_step_that_has_its_action_and_all_its_parameters(
      String request, String listed, boolean matches) {
    assertThat(ListedStep.parse(request).isPartOf(ListedStep.parse(listed))).isEqualTo(matches);
  }
}
