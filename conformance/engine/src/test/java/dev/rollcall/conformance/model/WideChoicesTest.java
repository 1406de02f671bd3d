package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the export of a step that chooses among many values. */
class WideChoicesTest {
  private static final int VALUES = 60;
  /** Count counts its own evaluations. Back is disabled if they exceed a multiple of the values. */
  private static final String SPEC = """
      ---- MODULE Wide ----
      EXTENDS Naturals, TLC
      VARIABLES x, y
      ASSUME TLCSet(1, 0)
      S == 1..%s
      Count == x = 0 /\\ TLCSet(1, TLCGet(1) + 1)
      Set(v, to) == v = to
      Among(T) == \\E k \\in T : Count /\\ x' = k
      Take(T) == \\E k \\in T : x' = k
      Init == x = 0 /\\ y = 0
      Pick == %s
      Back == x + y > 0 /\\ TLCGet(1) < 20 * %1$s /\\ x' = 0 /\\ y' = 0
      Next == Pick \\/ Back
      ====
      """;

  @TempDir
  Path directory;

  private TlcRun model(String pick) throws IOException {
    return TlcRun.of(Files.writeString(directory.resolve("Wide.tla"), SPEC.formatted(VALUES, pick)),
        Files.writeString(directory.resolve("Wide.cfg"), "INIT Init NEXT Next"));
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "x = 0 /\\ \\E k \\in S : Count /\\ x' = k /\\ y' = 0",
      "x = 0 /\\ y' = 0 /\\ Among(S)",
      "x = 0 /\\ \\E j \\in {0, 1} : y' = j /\\ Among(S)",
      "x = 0 /\\ \\E k \\in S : Count /\\ x' = 1 + (k % 2) /\\ y' = 0",
      "\\E k \\in {i \\in S : x = 0 /\\ Count} : x' = k /\\ y' = 0"})
  void an_export_evaluates_each_choice_a_constant_number_of_times(String pick) throws IOException {
    TlcRun run = model(pick).withDeadlockCheck(true);

    assertThat(new CoveringTraces().explore(run).outcome()).isInstanceOf(Outcome.Passed.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "x = 0 /\\ y' = 0 /\\ (x' = 7 \\/ Take(S) \\/ Take(50..80))",
      "x = 0 /\\ \\E k \\in S : x' \\in {k, k + 1} /\\ \\E j \\in {0, k} : y' = j",
      "x = 0 /\\ y' \\in {1, 2} /\\ \\E k \\in S : x' = k + y'",
      "x = 0 /\\ y' \\in {20, 21} /\\ \\E k \\in 1..y' : x' = k",
      "x = 0 /\\ x' \\in 1..3 /\\ \\E k \\in S : IF k > 30 THEN x' = 2 /\\ y' = k ELSE y' = k",
      "x = 0 /\\ \\E k \\in S : Set(x', k) /\\ (k > 5 \\/ y' = 1) /\\ y' = 1"})
  void the_choices_of_all_transitions_equal_those_that_are_found_one_at_a_time(String pick) throws IOException {
    TlcRun run = model(pick);
    List<List<Map<String, Value>>> together = new ArrayList<>();
    assertThat(Tlc.check(run.withTransitions(new TransitionListener() {
      @Override
      public void onInitial(StateHandle state) {}

      @Override
      public void onExpanded(StateHandle state, List<Transition> steps) {
        if (together.isEmpty()) {
          together.addAll(choices(state, steps));
        }
      }
    })).outcome()).isInstanceOf(Outcome.Passed.class);

    List<List<Map<String, Value>>> alone = Tlc.evaluate(run, spec -> {
      StateHandle first = spec.initialStates().get(0);
      return choices(first, first.steps());
    });

    assertThat(together).isEqualTo(alone).anyMatch(ways -> ways.get(0).containsKey("k"));
  }

  private static List<List<Map<String, Value>>> choices(StateHandle from, List<Transition> steps) {
    return steps.stream().map(step -> from.choices(step.label(), Optional.of(step.to()))).toList();
  }
}
