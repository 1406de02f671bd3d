package dev.rollcall.conformance.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.ReplayedSystem;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the picks and choices of a trace reach an adapter. */
class StepRequestTest {
  private static final Map<String, Value> VARS = Map.of("x", Value.of(0));
  private static final Map<String, Value> PARAMS = Map.of("n", Value.of(1));
  private static final Map<String, Value> CHOICES = Map.of("k", Value.of(2));
  private static final TraceHeader HEADER = TraceHeader.of("M", "M", "TLC", List.of("x"));
  private static final TraceState FIRST = new TraceState(0, TraceState.INIT, Map.of(), VARS);
  private static final TraceState STEP =
      new TraceState(1, "Go", PARAMS, VARS, Optional.empty(), true, new Nondeterminism(CHOICES, List.of()));

  /** Implements only the required {@code perform}. */
  private static class Plain implements SystemUnderTest {
    final List<String> steps = new ArrayList<>();

    @Override
    public StepResult perform(String action, Map<String, Value> params) {
      steps.add(TraceState.step(action, params));
      return StepResult.performed();
    }

    @Override
    public Map<String, Value> project() {
      return VARS;
    }

    @Override
    public List<InvariantViolation> violatedInvariants() {
      return List.of();
    }
  }

  private record Starting(SystemUnderTest system, boolean takesChoices) implements SystemUnderTest.Factory {
    @Override
    public Set<String> variables() {
      return VARS.keySet();
    }

    @Override
    public SystemUnderTest start(TraceHeader header, TraceState first) {
      return system;
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"true | Go(n = 1, k = 2)", "false | Go(n = 1)"})
  void an_adapter_gets_the_choices_as_parameters_only_if_it_takes_them(boolean takesChoices, String step) {
    Plain adapter = new Plain();
    adapter.perform(new Choices(new Starting(adapter, takesChoices), adapter, HEADER).request(STEP));
    assertThat(adapter.steps).containsExactly(step);
  }

  @Test
  void a_copy_of_a_state_has_the_same_request() {
    Plain adapter = new Plain();
    Choices choices = new Choices(new Starting(adapter, true), adapter, HEADER);
    assertThat(choices.request(STEP.at(5).withEnabled(List.of())))
        .isEqualTo(new StepRequest("Go", PARAMS, true, CHOICES, VARS));
  }

  @Test
  void a_replayed_system_forwards_the_whole_request() {
    List<StepRequest> received = new ArrayList<>();
    Plain adapter = new Plain() {
      @Override
      public StepResult perform(StepRequest step) {
        received.add(step);
        return StepResult.performed();
      }
    };
    StepRequest request = new StepRequest("Go", PARAMS, true, CHOICES, VARS);

    try (SystemUnderTest replayed = ReplayedSystem.factory(new Starting(adapter, true)).start(HEADER, FIRST)) {
      replayed.perform(request);
    }

    assertThat(received).containsExactly(request);
  }
}
