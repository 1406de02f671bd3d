package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The spec states that an implementation may be in, given the observations so far. Each state comes with one path that
 * leads to it. If all variables are observed, there is exactly one state. Immutable.
 *
 * @param states the possible states, keyed by their variables; not empty
 * @param length the number of steps that were performed or refused since the start
 * @param refusals for reports, a message about each refusal that ruled out states
 */
public record PossibleStates(Map<Map<String, Value>, Possible> states, int length, List<String> refusals) {
  static final int MAX_STATES = 1_000;
  private static final int MAX_SHOWN = 10;

  public PossibleStates {
    if (states.size() > MAX_STATES) {
      throw new UnreplayableTraceException(String.format(Locale.ROOT,
          "more than %,d states of the spec are possible at once, which is the limit. Observe more variables or use"
              + " smaller constants. Bound unobserved variables with guards in Next, as a CONSTRAINT does not bound"
              + " the implementation",
          MAX_STATES));
    }
  }

  /**
   * A step to request from the implementation.
   *
   * @param request the step, plus an extra parameter for each nondeterministic choice
   * @param wanted the next state that the implementation should choose; empty if every possible current state disables
   *     the step
   */
  public record Move(ActionInstance step, ActionInstance request, Map<String, Value> wanted) {}

  /** A spec state that the implementation may be in, with the path that leads to it. */
  public static final class Possible {
    public final StateHandle state;
    /** Whether every state on the path to this one satisfies the model's CONSTRAINTs. */
    public final boolean isInModel;
    // The predecessor and the step from it. Both are null in an initial state.
    private final Possible before;
    private final ActionLabel label;

    Possible(StateHandle initial) {
      this.state = initial;
      this.isInModel = true;
      this.before = null;
      this.label = null;
    }

    Possible(Possible before, Transition step, ActionInstance request) {
      this.state = step.to();
      this.isInModel = before.isInModel && !step.isExcluded();
      this.before = before;
      this.label = Successors.label(step, request);
    }

    ActionLabel label() {
      return label;
    }

    public List<TraceState> behaviour() {
      Deque<Possible> path = new ArrayDeque<>();
      for (Possible at = this; at != null; at = at.before) {
        path.push(at);
      }
      List<TraceState> states = new ArrayList<>();
      for (Possible at : path) {
        states.add(new TraceState(states.size(), at.label == null ? TraceState.INIT : at.label.action(),
            at.label == null ? Map.of() : at.label.params(), at.state.values()).withEnabled(at.state.enabled()));
      }
      return states;
    }
  }

  static PossibleStates initial(List<Possible> states) {
    return new PossibleStates(distinct(states), 0, List.of());
  }

  /** Returns the spec states that the implementation may be in after it has performed a step. */
  PossibleStates performed(List<Possible> successors) {
    return new PossibleStates(distinct(successors), length + 1, refusals);
  }

  /** Returns the states that remain possible after a refusal: those in which the refused step is disabled. */
  PossibleStates refused(ActionInstance step, List<Possible> disabling) {
    List<String> all = new ArrayList<>(refusals);
    all.add("In state " + (length - refusals.size()) + " the implementation refused " + step + ", which ruled out "
        + (states.size() - disabling.size()) + " of " + states.size() + " possible states.");
    return new PossibleStates(distinct(disabling), length + 1, all);
  }

  private static Map<Map<String, Value>, Possible> distinct(List<Possible> all) {
    Map<Map<String, Value>, Possible> states = new LinkedHashMap<>();
    all.forEach(each -> states.merge(each.state.values(), each,
        (first, second) -> second.isInModel && !first.isInModel ? second : first));
    return states;
  }

  /** Returns whether any state in this set satisfies the CONSTRAINTs. The search expands only such sets. */
  public boolean isInModel() {
    return states.values().stream().anyMatch(each -> each.isInModel);
  }

  /** Returns a deduplication key for this set of states, which ignores the paths that led to them. */
  public Object key() {
    return states.values().stream().map(each -> List.of(each.state.values(), each.isInModel))
        .collect(Collectors.toSet());
  }

  /** Lists the values of some variables in each state, for a report. */
  String text(Set<String> variables) {
    List<String> lines = new ArrayList<>(refusals);
    lines.add("Not observed: " + String.join(", ", variables) + ". The table shows one behaviour that agrees with the"
        + " implementation until its last row. Before that row, "
        + (states.size() == 1 ? "1 state was" : states.size() + " states were") + " possible:");
    states.keySet().stream().limit(MAX_SHOWN).forEach(state -> lines
        .add(variables.stream().map(name -> name + " = " + state.get(name))
            .collect(Collectors.joining(", ", "  ", ""))));
    if (states.size() > MAX_SHOWN) {
      lines.add("  and " + (states.size() - MAX_SHOWN) + " more");
    }
    return String.join("\n", lines);
  }
}
