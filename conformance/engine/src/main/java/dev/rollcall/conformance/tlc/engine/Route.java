package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.engine.ActionTable.LabelledAction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;

/** Restricts TLC's search to the behaviours that take a given sequence of steps, which may revisit a state. */
final class Route {
  private final ITool tool;
  private final ActionTable actions;
  private final List<String> steps;
  /** Maps a state's fingerprint to the prescribed steps that leave that state. Filled before the search starts. */
  private final Map<Long, Set<String>> exits = new ConcurrentHashMap<>();

  Route(ITool tool, ActionTable actions, List<String> steps) {
    this.tool = tool;
    this.actions = actions;
    this.steps = steps;
  }

  /** Follows the prescribed step sequence from an initial state, as far as the spec allows it. */
  void beginAt(TLCState initial) {
    Map<Long, TLCState> reached = Map.of(initial.fingerPrint(), initial);
    for (String step : steps) {
      Map<Long, TLCState> next = new HashMap<>();
      reached.forEach((fingerprint, state) -> {
        exits.computeIfAbsent(fingerprint, any -> new HashSet<>()).add(step);
        for (LabelledAction action : matching(state, Set.of(step))) {
          StateVec successors = tool.getNextStates(action.action(), state);
          for (int i = 0; i < successors.size(); i++) {
            next.putIfAbsent(successors.elementAt(i).fingerPrint(), successors.elementAt(i));
          }
        }
      });
      reached = next;
    }
  }

  /** Returns the actions that the search takes in this state. */
  List<LabelledAction> from(TLCState state) {
    return matching(state, exits.getOrDefault(state.fingerPrint(), Set.of()));
  }

  private List<LabelledAction> matching(TLCState state, Set<String> wanted) {
    return actions.in(state).stream().filter(action -> wanted.contains(action.label().step())).toList();
  }
}
