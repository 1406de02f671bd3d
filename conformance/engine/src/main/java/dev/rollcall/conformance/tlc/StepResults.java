package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.Value;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The results of one step, or the initial states of a model. Derives the {@link Nondeterminism} that a trace records
 * with one of them. Immutable.
 */
public final class StepResults {
  private final Function<StateHandle, List<Map<String, Value>>> alternatives;

  /** @param results all results, including those that a CONSTRAINT excludes */
  public StepResults(Collection<StateHandle> results) {
    // Most steps have one result, whose values then need no conversion.
    alternatives = results.size() <= 1 ? taken -> List.of()
        : Nondeterminism.alternativesAmong(results.stream().<Map<String, Value>>map(StateHandle::values).toList())
            .compose(StateHandle::values);
  }

  /** Returns the other initial states, as the alternatives of a trace's first state. */
  public Nondeterminism ofInitial(StateHandle first) {
    return new Nondeterminism(Map.of(), alternatives.apply(first));
  }

  /** Describes the step to one result. Evaluates the action, so TLC must still be loaded. */
  public Nondeterminism ofStep(StateHandle from, ActionLabel label, StateHandle to) {
    // Of the requests that exploration sends for this transition, take the one that leaves the least to the system.
    Map<String, Value> choices =
        new LinkedHashMap<>(Collections.max(from.choices(label, Optional.of(to)), Comparator.comparingInt(Map::size)));
    choices.keySet().removeAll(label.params().keySet());
    return new Nondeterminism(choices, alternatives.apply(to));
  }
}
