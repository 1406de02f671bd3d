package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An implementation, driven step by step under its spec's names. An adapter only translates: what a
 * step does, and whether it may be taken, is decided by the production code behind it. Used by one
 * thread at a time.
 *
 * <p>Anything thrown that is not an {@link UnreplayableTraceException} counts as a crash of the
 * implementation.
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
   * The same, where the caller would like to see one of the states to which the spec lets this step lead. A system that
   * chooses may go there; the default chooses as always.
   *
   * @param wanted the spec's variables in that state
   */
  default StepResult perform(String action, Map<String, Value> params, Map<String, Value> wanted) {
    return perform(action, params);
  }

  /**
   * Parameters that an action has in the spec, but that this system chooses itself: it is asked for the action without
   * them. So {@code Evict(k)} of a cache is asked for as {@code Evict}, and may lead wherever it does for any {@code
   * k}.
   */
  default Set<String> chosenParameters(String action) {
    return Set.of();
  }

  /** The spec's variables as the production objects show them: the factory's declared ones. */
  Map<String, Value> project();

  /** The spec's properties that the production objects break now; empty if none. */
  List<InvariantViolation> violatedInvariants();

  /**
   * The instances of actions that the implementation could be asked to perform, whether or not it would;
   * those of the environment are left out, as nothing can refuse them. The replayer tries each in every
   * state in which the spec disables it.
   */
  default List<ActionInstance> instances() {
    return List.of();
  }

  /**
   * Something that equals an earlier fingerprint of this system exactly if nothing has changed since,
   * whether the projection shows it or not. It must not change later. The default sees no more than the
   * projection does.
   */
  default Object fingerprint() {
    return project();
  }

  /**
   * Returns whether the {@link #fingerprint} shows more than the variables. If not, a replay takes its trace several
   * times, so that later steps can show what a single refusal has changed.
   */
  default boolean showsHiddenState() {
    return !fingerprint().equals(project());
  }

  /**
   * Returns what has changed since an earlier {@link #fingerprint}, one line for each place, for a report. The default
   * compares the fingerprints, and looks into records and collections.
   */
  default List<String> changesSince(Object fingerprint) {
    return FingerprintChanges.between(fingerprint, fingerprint());
  }

  /**
   * Returns what the adapter did in the latest step besides the action itself, such as heartbeats that it sent while
   * time passed; one line each. A divergence at that step lists them, as the spec's action does not show them.
   */
  default List<String> extraSteps() {
    return List.of();
  }

  @Override
  default void close() {}

  /** Starts systems. Safe for use by several threads. */
  interface Factory {

    /** The spec variables that every projection of these systems covers. */
    Set<String> variables();

    /**
     * The spec's other variables, which these systems do not show. Exploration tracks their possible values. A variable
     * that is in neither set is an error, so that none goes unchecked by mistake.
     */
    default Set<String> unobserved() {
      return Set.of();
    }

    /**
     * A new system in its initial state, sharing nothing with others.
     *
     * @param header the trace's header, with its constants
     * @param first the spec's initial state, for names and sizes; never to be copied into the system
     * @throws UnreplayableTraceException if the trace is not one of this system's spec
     */
    SystemUnderTest start(TraceHeader header, TraceState first);
  }

  /**
   * A property of the spec that the system's objects break.
   *
   * @param name the property's TLA+ name
   * @param explanation which objects break it, and how
   */
  record InvariantViolation(String name, String explanation) {}
}
