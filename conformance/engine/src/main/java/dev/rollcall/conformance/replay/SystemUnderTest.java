package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.trace.Remedy;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An adapter that drives an implementation step by step, using the names of its spec. The adapter only translates: the
 * implementation decides whether a step is allowed and what it does. Used by one thread at a time.
 *
 * <p>Any exception other than {@link UnreplayableTraceException} counts as a crash of the implementation.
 */
public interface SystemUnderTest extends AutoCloseable {

  /**
   * Takes one step of the implementation.
   *
   * @param action the action's TLA+ name
   * @param params its parameters by name
   * @throws UnknownActionException if the adapter has no such action
   * @throws BadParameterException if a parameter is missing, not known, or of the wrong shape
   */
  StepResult perform(String action, Map<String, Value> params);

  /**
   * Takes one step, with a hint for a nondeterministic system. The default ignores the hint.
   *
   * @param wanted the spec's variables in the successor state that the caller would like the system to choose
   */
  default StepResult perform(String action, Map<String, Value> params, Map<String, Value> wanted) {
    return perform(action, params);
  }

  /**
   * Takes one step, for a system that must tell parameters from picks or choices. The default passes them all as
   * parameters. A system that wraps another should forward this method.
   */
  default StepResult perform(StepRequest step) {
    return perform(step.action(), step.paramsAndChoices(), step.wanted());
  }

  /**
   * Announces which disabled steps the engine will try next. It tries them in this order, and stops at the first that
   * fails its check. A remote system can send them in one round trip. The default ignores the hint.
   */
  default void expectRefusals(List<ActionInstance> steps) {}

  /**
   * Returns the action parameters that this system chooses itself. Requests omit them. For example, a cache is asked
   * for {@code Evict} instead of {@code Evict(k)}, and may pick any {@code k}.
   */
  default Set<String> chosenParameters(String action) {
    return Set.of();
  }

  /** Returns the current values of the {@linkplain Factory#variables variables}, read from the implementation. */
  Map<String, Value> project();

  /** Returns the spec's invariants that the implementation currently violates. */
  List<InvariantViolation> violatedInvariants();

  /**
   * Returns all steps that can be requested from the implementation. Each step is tried wherever the spec disables it.
   * Environment steps are omitted, because they cannot be refused.
   */
  default List<ActionInstance> instances() {
    return List.of();
  }

  /**
   * Returns an immutable snapshot of the system, including internal state outside the spec variables. Two snapshots
   * must be equal if and only if the system is unchanged. The default returns only the values of the spec variables.
   */
  default Object fingerprint() {
    return project();
  }

  /**
   * Returns whether the {@link #fingerprint} includes internal state beyond the spec variables. If not, each trace is
   * replayed several times, so that later steps can expose a side effect of a single refused step.
   */
  default boolean showsHiddenState() {
    return !fingerprint().equals(project());
  }

  /**
   * Returns the changes since an earlier {@link #fingerprint}, one per line, for a report. The default compares the
   * fingerprints, descending into records and collections.
   */
  default List<String> changesSince(Object fingerprint) {
    return FingerprintChanges.between(fingerprint, fingerprint());
  }

  /**
   * Returns a line for each extra operation that the adapter ran in the latest step, such as a heartbeat while time
   * passed. The spec's action does not show these operations, so a divergence report lists them.
   */
  default List<String> extraSteps() {
    return List.of();
  }

  @Override
  default void close() {}

  /** Starts systems under test. Must be thread-safe. */
  interface Factory {

    /** Returns the names of the spec variables whose values the adapter reads from the implementation. */
    Set<String> variables();

    /**
     * Returns the spec variables that the adapter does not read from the implementation. Exploration tracks their
     * possible values instead. Every variable must be listed here or in {@link #variables}, so that none goes unchecked
     * by mistake.
     */
    default Set<String> unobserved() {
      return Set.of();
    }

    /**
     * Returns whether the system accepts nondeterministic choices as extra parameters. A choice is the value of an
     * existentially quantified variable inside an action.
     */
    default boolean takesChoices() {
      return false;
    }

    /** Returns the Java class that implements an action, for the message of a divergence. By default it is unknown. */
    default Optional<String> javaClassOf(String action) {
      return Optional.empty();
    }

    /** Returns the advice to print if the {@link #variables} differ from the spec's. */
    default String adviceOnVariables() {
      return Remedy.of(
          "Report every variable of the spec under \"state\", and no other. To replay without a variable, use"
              + " --ignore, or --action-from and --params-from if it holds the action or its arguments. To explore"
              + " without one, declare it under \"unobserved\"",
          "Show every variable of the spec, in an annotated adapter with @SpecVariable, and no other. To explore"
              + " without a variable, declare it with @Unobserved, or in a child process under \"unobserved\"");
    }

    /**
     * Returns a new system in its initial state, which shares no mutable state with other systems.
     *
     * @param header the trace's header, with its constants
     * @param first the spec's initial state, from which the adapter may read names and sizes, such as the set of nodes.
     *     It must not be copied into the system
     * @throws UnreplayableTraceException if the trace belongs to another spec
     */
    SystemUnderTest start(TraceHeader header, TraceState first);
  }

  /** A violated property of the spec: its TLA+ name, and a text that says which objects violate it and how. */
  record InvariantViolation(String name, String explanation) {}
}
