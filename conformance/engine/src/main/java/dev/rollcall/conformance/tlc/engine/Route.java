package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.engine.ActionTable.LabelledAction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tlc2.tool.TLCState;

/** Restricts TLC's search to the behaviours that take given sequences of steps, which may revisit a state. */
final class Route {
  private final ActionTable actions;
  private final List<List<String>> sequences;
  private final boolean takesAllExits;
  /** Maps a state's fingerprint to the prescribed steps that leave that state. Filled before the search starts. */
  private final Map<Long, Set<String>> exits = new ConcurrentHashMap<>();

  private Route(ActionTable actions, List<List<String>> sequences, boolean takesAllExits) {
    this.actions = actions;
    this.sequences = sequences;
    this.takesAllExits = takesAllExits;
  }

  /** Returns the restriction of {@link TlcRun#along} or {@link TlcRun#around}, if the run has one. */
  static Optional<Route> of(TlcRun run, ActionTable actions) {
    return run.routesAround().isEmpty() ? run.route().map(steps -> new Route(actions, List.of(steps), false))
        : Optional.of(new Route(actions, run.routesAround(), true));
  }

  /** Follows each sequence from an initial state, as far as the spec allows it. */
  void beginAt(TLCState initial) {
    sequences.forEach(steps -> follow(initial, steps));
  }

  private void follow(TLCState initial, List<String> steps) {
    Map<Long, TLCState> reached = Map.of(initial.fingerPrint(), initial);
    for (String step : steps) {
      Map<Long, TLCState> next = new HashMap<>();
      reached.forEach((fingerprint, state) -> {
        exits.computeIfAbsent(fingerprint, _ -> new HashSet<>()).add(step);
        for (LabelledAction action : matching(state, Set.of(step))) {
          // The search takes this step again, and reports an error in it with its trace.
          actions.evaluableSuccessors(action, state).stream().map(ActionTable.Successor::state)
              .filter(TLCState::allAssigned).forEach(to -> next.putIfAbsent(to.fingerPrint(), to));
        }
      });
      reached = next;
    }
    reached.keySet().forEach(last -> exits.putIfAbsent(last, new HashSet<>()));
  }

  /** Returns the actions that the search takes in this state. */
  List<LabelledAction> from(TLCState state) {
    Set<String> prescribed = exits.get(state.fingerPrint());
    if (prescribed == null) {
      return List.of();
    }
    return takesAllExits ? actions.in(state) : matching(state, prescribed);
  }

  private List<LabelledAction> matching(TLCState state, Set<String> wanted) {
    return actions.in(state).stream().filter(action -> wanted.contains(action.label().step())).toList();
  }
}
