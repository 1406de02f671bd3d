package dev.rollcall.conformance.explore;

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
 * The states of the specification that agree with everything that an implementation has shown since its start, each
 * with one behaviour that leads there. If all variables are observed, there is exactly one. Immutable.
 *
 * @param states by their variables; not empty
 * @param length the number of steps that were performed or refused since the start
 * @param refusals those that ruled out states, as sentences for a report
 */
record PossibleStates(Map<Map<String, Value>, Possible> states, int length, List<String> refusals) {
  /** The most states that may be possible at once. */
  static final int MOST = 1_000;
  private static final int MOST_SHOWN = 10;

  PossibleStates {
    if (states.size() > MOST) {
      throw new UnreplayableTraceException(String.format(Locale.ROOT,
          "more than %,d states of the spec are possible at once, which is the limit. Observe more variables or use"
              + " smaller constants. Bound unobserved variables with guards in Next, as a CONSTRAINT does not bound"
              + " the implementation",
          MOST));
    }
  }

  /**
   * A step to ask the implementation for.
   *
   * @param request the step with the choices that the implementation is offered
   * @param wanted where it is to go if it has a choice; empty if no possible state allows the step
   */
  record Move(ActionInstance step, ActionInstance request, Map<String, Value> wanted) {}

  /** A state at the end of a behaviour of the specification. */
  static final class Possible {
    final StateHandle state;
    /** Whether the whole behaviour stays within the model's CONSTRAINTs. */
    final boolean isInModel;
    // Both are null in an initial state.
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

    List<TraceState> behaviour() {
      Deque<Possible> way = new ArrayDeque<>();
      for (Possible at = this; at != null; at = at.before) {
        way.push(at);
      }
      List<TraceState> states = new ArrayList<>();
      for (Possible at : way) {
        states.add(new TraceState(states.size(), at.label == null ? TraceState.INIT : at.label.action(),
            at.label == null ? Map.of() : at.label.params(), at.state.values()).withEnabled(at.state.enabled()));
      }
      return states;
    }
  }

  static PossibleStates initial(List<Possible> states) {
    return new PossibleStates(distinct(states), 0, List.of());
  }

  /** Returns the set after a step that was performed. */
  PossibleStates performed(List<Possible> successors) {
    return new PossibleStates(distinct(successors), length + 1, refusals);
  }

  /** Returns the set after a refusal, which leaves the states that disable the step. */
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

  /** Returns whether exploration goes on from here. The other states stay possible, but are no reason to go on. */
  boolean isInModel() {
    return states.values().stream().anyMatch(each -> each.isInModel);
  }

  /** Returns a value that is equal for equal sets, whichever behaviours led to them. */
  Object key() {
    return states.values().stream().map(each -> List.of(each.state.values(), each.isInModel))
        .collect(Collectors.toSet());
  }

  /** Lists the values of some variables in each state, for a report. */
  String text(Set<String> variables) {
    List<String> lines = new ArrayList<>(refusals);
    lines.add("Not observed: " + String.join(", ", variables) + ". The table shows one behaviour that agrees with the"
        + " implementation until its last row. Before that row, "
        + (states.size() == 1 ? "1 state was" : states.size() + " states were") + " possible:");
    states.keySet().stream().limit(MOST_SHOWN).forEach(state -> lines
        .add(variables.stream().map(name -> name + " = " + state.get(name))
            .collect(Collectors.joining(", ", "  ", ""))));
    if (states.size() > MOST_SHOWN) {
      lines.add("  and " + (states.size() - MOST_SHOWN) + " more");
    }
    return String.join("\n", lines);
  }
}
