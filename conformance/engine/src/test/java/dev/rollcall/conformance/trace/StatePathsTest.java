package dev.rollcall.conformance.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.replay.Difference;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatePathsTest {
  private static Map<String, Value> state(int n) {
    String text = """
        {"m::s": {"a": N, "ab": 0, "two words": N, "log": [{"at": N, "by": "me"}, N], "f": {"#map": [[[1, 2], N]]}}}""";
    return ItfLine.read(text.replace("N", String.valueOf(n)));
  }

  @Test
  void each_path_that_a_divergence_prints_can_be_found_and_removed() {
    List<String> paths = Difference.betweenStates(state(1), state(2)).get(0).parts().stream().map(Difference::path)
        .toList();

    assertThat(paths).hasSize(5).allSatisfy(path -> assertThat(StatePaths.find(state(1), path)).contains(Value.of(1)));
    assertThat(StatePaths.without(state(1), paths)).isEqualTo(StatePaths.without(state(2), paths));
    assertThat(StatePaths.find(StatePaths.without(state(1), paths), "m::s[ab]")).contains(Value.of(0));
  }

  @Test
  void a_path_that_names_nothing_removes_nothing() {
    for (String path : List.of("m::s.", "m::s.a.b", "m::s.lo", "m::s.log[3]", "m::s[a", "s.a")) {
      assertThat(StatePaths.find(state(1), path)).as(path).isEmpty();
      assertThat(StatePaths.without(state(1), List.of(path))).isEqualTo(state(1));
    }
  }
}
