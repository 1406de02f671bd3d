package dev.rollcall.conformance.preflight;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A stub implementation that copies each next state from the spec, and records the actions and values that it sees. It
 * can diverge from the spec only if the conformance engine misinterprets the spec. Thread-safe.
 */
final class SpecSampler implements ExplorableSystem.Factory {
  private final Map<String, Map<String, Samples>> actions = new LinkedHashMap<>();
  private final Map<String, Samples> variables = new LinkedHashMap<>();
  private Map<String, Value> constants = Map.of();
  private boolean isClosed;
  private long steps;
  private long firstStepNanos;

  /** Returns whether sampling has run for enough steps and enough time. The clock starts at the first step. */
  synchronized boolean hasSampled(int minSteps, Duration time) {
    return steps >= minSteps && Duration.ofNanos(System.nanoTime() - firstStepNanos).compareTo(time) >= 0;
  }

  /** Stops recording. A run that has reached its time limit may still be taking a step. */
  synchronized void close() {
    isClosed = true;
  }

  /** Returns the sampled parameter values, by action and parameter name. */
  Map<String, Map<String, Samples>> actions() {
    return actions;
  }

  /** Returns the sampled values of each variable. */
  Map<String, Samples> seen() {
    return variables;
  }

  Map<String, Value> constants() {
    return constants;
  }

  @Override
  public Set<String> variables() {
    return variables.keySet();
  }

  @Override
  public synchronized ExplorableSystem start(TraceHeader header, TraceState first) {
    if (!isClosed) {
      constants = header.constants();
      sample(variables, first.vars());
    }
    return new Recording(first.vars());
  }

  private synchronized void sample(String action, Map<String, Value> params, Map<String, Value> after) {
    if (isClosed) {
      return;
    }
    if (steps++ == 0) {
      firstStepNanos = System.nanoTime();
    }
    sample(actions.computeIfAbsent(action, key -> new LinkedHashMap<>()), params);
    sample(variables, after);
  }

  private static void sample(Map<String, Samples> samples, Map<String, Value> values) {
    values.forEach((name, value) -> samples.computeIfAbsent(name, key -> new Samples()).add(value));
  }

  /** A stub implementation that sets its state to whatever the spec expects after each step. */
  private final class Recording implements ExplorableSystem {
    private Map<String, Value> state;

    Recording(Map<String, Value> state) {
      this.state = state;
    }

    @Override
    public StepResult perform(String action, Map<String, Value> params) {
      return StepResult.refused("no expected state was given");
    }

    @Override
    public StepResult perform(String action, Map<String, Value> params, Map<String, Value> wanted) {
      sample(action, params, wanted);
      state = wanted;
      return StepResult.performed();
    }

    @Override
    public Map<String, Value> project() {
      return state;
    }

    @Override
    public List<InvariantViolation> violatedInvariants() {
      return List.of();
    }

    @Override
    public Object snapshot() {
      return state;
    }

    @Override
    public Object hiddenState() {
      return "";
    }

    @Override
    public void restore(Object snapshot) {
      @SuppressWarnings("unchecked") // snapshot() always returns such a map.
      Map<String, Value> earlier = (Map<String, Value>) snapshot;
      state = earlier;
    }
  }
}
