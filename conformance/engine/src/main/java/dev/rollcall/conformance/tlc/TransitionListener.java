package dev.rollcall.conformance.tlc;

import java.util.List;

/**
 * Receives every transition of an exhaustive run. Callbacks block TLC, so they should be fast. An exception ends the
 * run and is reported as {@link Outcome.SpecError}.
 */
public interface TransitionListener {
  /** Called once, after the spec is loaded and before any state is computed. */
  default void onLoaded(SpecInfo spec) {}

  /** Called once per distinct initial state, on a single thread, before any transition is reported. */
  void onInitial(StateHandle state);

  /**
   * Receives all transitions from a state. An action without a transition is disabled. Workers call this concurrently,
   * but the transition that discovered a state is always reported first. Self-loops are included, except for the
   * stuttering of {@code [Next]_vars}. If TLC aborts the run at a state, that state is not reported.
   */
  void onExpanded(StateHandle state, List<Transition> steps);
}
