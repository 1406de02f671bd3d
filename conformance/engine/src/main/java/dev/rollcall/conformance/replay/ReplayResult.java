package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.Difference.VariableDifference;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.conformance.trace.TraceState;
import java.util.List;
import java.util.Optional;

/** The result of replaying one trace. Immutable. */
public sealed interface ReplayResult {

  /** Returns the number of steps that were performed and matched the spec. */
  int steps();

  /**
   * Every step matched the spec, and every disabled step that was tried was refused.
   *
   * @param refusals the number of refused steps; 0 if the trace does not list its enabled steps
   */
  record Conforms(int steps, long refusals) implements ReplayResult {

    /** Creates the result of a replay in which no disabled step was tried. */
    public Conforms(int steps) {
      this(steps, 0);
    }
  }

  /**
   * The implementation diverged from the spec.
   *
   * @param step the index of the state that the implementation failed to reach, or of the state where it attempted
   *     {@code tried}; the initial state is 0
   * @param expected the spec's state at that index, with the action that leads to it
   * @param tried the diverging step, if it is not part of the trace. It is a disabled step or a step with a store
   *     failure
   */
  record Diverged(
      int step, Kind kind, TraceState expected, Optional<ActionInstance> tried, Details details)
      implements ReplayResult {

    /** Creates a divergence at a step of the trace, as opposed to an additional step that the replayer tried. */
    public Diverged(int step, Kind kind, TraceState expected, Details details) {
      this(step, kind, expected, Optional.empty(), details);
    }

    /** Returns a divergence at the step that leads to the given state. */
    public static Diverged at(TraceState state, Mismatch mismatch) {
      return new Diverged(state.index(), mismatch.kind(), state, mismatch.details());
    }

    /** Returns a divergence at a step that was tried in the given state and is not part of the trace. */
    public static Diverged trying(ActionInstance tried, TraceState in, Mismatch mismatch) {
      return new Diverged(in.index(), mismatch.kind(), in, Optional.of(tried), mismatch.details());
    }

    @Override
    public int steps() {
      return tried.isPresent() ? step : Math.max(0, step - 1);
    }

    /** Returns whether another divergence has the same kind and action, possibly at another step. */
    public boolean resembles(Diverged other) {
      return kind == other.kind
          && tried.isPresent() == other.tried.isPresent()
          && failingAction().equals(other.failingAction());
    }

    private String failingAction() {
      return tried.map(ActionInstance::action).orElse(expected.action());
    }
  }

  /** The kinds of divergence. If several apply, the first in this list is reported. */
  enum Kind {
    REFUSED("the spec takes this step, but the implementation refuses it"),
    CRASHED("the implementation threw an exception"),
    STATE_DIFFERS("the implementation reaches a different state than the spec"),
    /** The implementation violates a rule for steps, or a property although its variables match the spec. */
    INVARIANT_VIOLATED("the implementation violates a property or rule"),
    PERFORMED_THOUGH_DISABLED("the implementation did what the spec forbids"),
    CHANGED_THOUGH_REFUSED("the implementation refuses what the spec forbids in this state, but changes its state"),
    HIDDEN_STATE_DIFFERS("the implementation reaches the spec's state, but its hidden state depends on the path taken"),
    NOT_ONE_EXECUTION("after an unknown outcome, the implementation does not end in the state of a single execution"),
    TORN("the step failed on an injected store failure, but changed the implementation's state"),
    RETURN_DIFFERS("the implementation returns a different value than the spec"),
    /** The step is right, but it does not prefetch all that it reads. */
    UNDECLARED_READ("the step reads keys that it has not declared, which costs an extra round trip");

    final String text;

    Kind(String text) {
      this.text = text;
    }
  }

  /**
   * The details of a divergence.
   *
   * @param reason why the implementation refused the step; empty if it did not
   * @param differences the variables that differ; for a disabled step, relative to the state before the attempt
   * @param violations the properties that the implementation violates
   * @param crash the exception that the implementation threw
   * @param note additional text for the report; may be empty
   */
  record Details(String reason, List<VariableDifference> differences, List<InvariantViolation> violations,
      Optional<Throwable> crash, String note) {

    public Details(
        String reason,
        List<VariableDifference> differences,
        List<InvariantViolation> violations,
        Optional<Throwable> crash) {
      this(reason, differences, violations, crash, "");
    }

    public Details withNote(String text) {
      return new Details(reason, differences, violations, crash, text);
    }

    public Details {
      differences = List.copyOf(differences);
      violations = List.copyOf(violations);
    }

    static Details refused(String reason) {
      return new Details(reason, List.of(), List.of(), Optional.empty());
    }

    /** Returns the details of a crash. Rethrows JVM errors that are not the implementation's fault, such as OOM. */
    static Details crashed(Throwable crash) {
      if (crash instanceof VirtualMachineError error && !(crash instanceof StackOverflowError)) {
        throw error;
      }
      return new Details("", List.of(), List.of(), Optional.of(crash));
    }
  }
}
