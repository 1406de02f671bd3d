package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.TraceState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The verdict of a TLC run, or the reason why it has none. */
public sealed interface Outcome {

  /** Every state within the model's bounds was explored and no property is violated. */
  record Passed() implements Outcome {}

  /**
   * A property does not hold.
   *
   * @param property the property's name in the configuration. A deadlock is named {@code "Deadlock"}. An assumption is
   *     named by its formula or its module, and an assertion by its message and, if known, its location
   */
  record Violated(Kind kind, String property, Counterexample counterexample) implements Outcome {}

  enum Kind {
    /** A state predicate, listed as INVARIANT or as a PROPERTY of the form {@code []P}. */
    INVARIANT,
    /** A PROPERTY of the form {@code [][A]_v}: the last step violates it. */
    ACTION_PROPERTY,
    /** A temporal formula. Its counterexample ends in a loop or stutters forever. */
    TEMPORAL,
    /** A refinement: a PROPERTY that is a whole specification. The counterexample shows which part of it fails. */
    REFINEMENT,
    /** A state without successor. */
    DEADLOCK,
    /** An ASSUME that is false for the constants of the configuration. */
    ASSUMPTION,
    /**
     * An {@code Assert} that fails in the last state, or in a step from it. The counterexample is empty if it fails
     * in an ASSUME or in the initial predicate.
     */
    ASSERTION
  }

  /**
   * The spec cannot be checked: it does not parse, a module or a constant is missing, the
   * configuration is wrong, an expression cannot be evaluated in a state, or TLC would pass it without checking all
   * that the configuration names.
   *
   * @param file name of the file at fault, where known
   * @param line 1-based, 0 where unknown
   * @param column 1-based, 0 where unknown
   * @param trace the states up to the evaluation that failed; empty for other errors
   */
  record SpecError(String message, Optional<String> file, int line, int column, List<TraceState> trace)
      implements Outcome {
    /** The outcome of a search that TLC ended early, without a violation. TLC itself reports that as a success. */
    public static final SpecError STOPPED_EARLY = new SpecError("the search is incomplete, because TLCSet(\"exit\") or "
        + "-Dtlc2.TLC.stopAfter stopped it. Remove that limit, and bound the model with a CONSTRAINT or smaller "
        + "constants", Optional.empty(), 0, 0, List.of());
  }

  /** The run reached its time limit before the search was complete. */
  record TimedOut() implements Outcome {}

  /** The caller cancelled the run before the search was complete. */
  record Cancelled() implements Outcome {}

  /**
   * A behaviour that violates a property. Each pair of consecutive states is a step of the spec. Unlike in TLC's
   * printed trace, this holds even under symmetry.
   *
   * @param steps the states, the initial one first; empty if the violation precedes the initial state
   * @param loopStart for a temporal property: the index of the state that follows the last one
   * @param stuttering for a temporal property: whether the last state is repeated forever
   * @param loopLabel the action that closes the loop, if there is one
   */
  record Counterexample(
      List<TraceState> steps, OptionalInt loopStart, boolean stuttering, Optional<ActionLabel> loopLabel) {

    public Counterexample {
      steps = List.copyOf(steps);
    }

    /** Returns a finite counterexample, without a loop or stuttering. */
    public static Counterexample of(List<TraceState> steps) {
      return new Counterexample(steps, OptionalInt.empty(), false, Optional.empty());
    }
  }
}
