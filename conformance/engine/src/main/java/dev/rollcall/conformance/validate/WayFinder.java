package dev.rollcall.conformance.validate;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the ways from a state through one event. Steps without an event are taken only if the event needs them: first
 * those that an event of its action needed before, then all that have to do with it, the fewest first. Not thread-safe.
 */
final class WayFinder {
  /** The most steps without an event before one event. */
  private static final int LONGEST = 5;

  /** The most states that one search looks at: if its steps have to do with the event, and if they need not. */
  private static final int MOST_STATES = 500;
  private static final int FEW_STATES = 50;

  /**
   * Steps without an event, and where they lead; as a way through an event, its own step comes last.
   *
   * @param unlogged the steps without an event
   * @param to the state in the end
   */
  record Way(List<ActionLabel> unlogged, StateHandle to) {
    static Way at(StateHandle state) {
      return new Way(List.of(), state);
    }

    /** Returns this way, then one more step without an event. */
    Way then(ActionLabel step, StateHandle next) {
      return then(new Way(List.of(step), next));
    }

    /** Returns this way, then the step of an event. */
    Way through(StateHandle next) {
      return new Way(unlogged, next);
    }

    Way then(Way next) {
      return new Way(Stream.concat(unlogged.stream(), next.unlogged.stream()).toList(), next.to);
    }
  }

  private final Evaluator spec;
  private final SuccessorCache successors;
  private final StepIndex index;

  /** For each action, the names of the steps that were needed before it; the most useful first. */
  private final Map<String, Set<List<String>>> habits = new HashMap<>();

  /** The event that was searched for last, and where that led to nothing: by what the steps had to do with. */
  private Optional<TraceState> latest = Optional.empty();
  private final Map<Set<Value>, Map<Map<String, Value>, Integer>> fruitless = new HashMap<>();

  WayFinder(Evaluator spec, SuccessorCache successors, StepIndex index) {
    this.spec = spec;
    this.successors = successors;
    this.index = index;
  }

  /**
   * Returns the ways with the fewest other steps; empty if a search finds none. Takes long where there is none. When
   * called again for the same event, from another state, it leaves out what led to nothing before.
   */
  List<Way> search(TraceState event, StateHandle from) {
    if (latest.isEmpty() || latest.get() != event) {
      latest = Optional.of(event);
      fruitless.clear();
    }
    List<Way> found = new ArrayList<>();
    Predicate<Way> visit = way -> found.addAll(through(event, way));
    Set<Value> names = StepIndex.names(event.params().values());
    search(from, names, MOST_STATES, fruitless(names), visit);
    if (found.isEmpty()) {
      Set<Value> more = withThoseInTheWay(names, event, from);
      search(from, more, MOST_STATES, fruitless(more), visit);
    }
    if (found.isEmpty()) {
      search(from, Set.of(), FEW_STATES, fruitless(Set.of()), visit);
    }
    found.stream().findFirst().ifPresent(way -> habits.computeIfAbsent(event.action(), action -> new LinkedHashSet<>())
        .add(way.unlogged().stream().map(ActionLabel::action).toList()));
    return found;
  }

  private Map<Map<String, Value>, Integer> fruitless(Set<Value> about) {
    return fruitless.computeIfAbsent(about, names -> new HashMap<>());
  }

  /** Adds the names that a false guard of the event compares, such as another holder. */
  private Set<Value> withThoseInTheWay(Set<Value> names, TraceState event, StateHandle from) {
    Set<Value> all = new HashSet<>(names);
    for (ActionLabel action : index.named(event, from)) {
      spec.falseConjuncts(from, action).forEach(guard -> all.addAll(StepIndex.names(guard.values().values())));
    }
    return all;
  }

  /** Returns the ways without other steps, or with the steps that such an event needed before. */
  List<Way> find(TraceState event, StateHandle from) {
    List<Way> found = through(event, Way.at(from));
    Iterator<List<String>> needed = habits.getOrDefault(event.action(), Set.of()).iterator();
    while (found.isEmpty() && needed.hasNext()) {
      take(needed.next(), event, Way.at(from), way -> found.addAll(through(event, way)));
    }
    return found;
  }

  /** Returns the ways of steps that have to do with the event. */
  List<Way> near(TraceState event, StateHandle from) {
    List<Way> ways = new ArrayList<>();
    if (!event.action().equals(TraceValidator.GIVEN)) {
      search(from, StepIndex.names(event.params().values()), FEW_STATES, way -> !ways.add(way));
    }
    return ways;
  }

  /** Returns the ways of the steps that such an event needed before. */
  List<Way> detours(TraceState event, StateHandle from) {
    List<Way> ways = new ArrayList<>();
    habits.getOrDefault(event.action(), Set.of())
        .forEach(names -> take(names, event, Way.at(from), way -> !ways.add(way)));
    return ways;
  }

  /** Takes steps of these names that have to do with the event, until a visit returns true. */
  private boolean take(List<String> names, TraceState event, Way way, Predicate<Way> visit) {
    if (names.isEmpty()) {
      return visit.test(way);
    }
    for (ActionLabel step : index.related(StepIndex.names(event.params().values()), way.to())) {
      if (step.action().equals(names.get(0))) {
        for (StateHandle to : successors.of(way.to(), step)) {
          if (take(names.subList(1, names.size()), event, way.then(step, to), visit)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private List<Way> through(TraceState event, Way before) {
    if (event.action().equals(TraceValidator.GIVEN)) {
      Map<String, Value> given = index.keyed(event.vars(), before.to().values());
      given.replaceAll((name, part) -> PartialValue.merged(part, before.to().values().get(name)));
      return List.of(before.through(spec.with(before.to(), given)));
    }
    List<Way> ways = new ArrayList<>();
    for (ActionLabel action : index.named(event, before.to())) {
      for (StateHandle to : successors.of(before.to(), action)) {
        if (shows(event, to) && index.chooses(event, action, before.to(), to)) {
          ways.add(before.through(to));
        }
      }
    }
    return ways;
  }

  /** Returns whether the state has the variables that the event shows. */
  boolean shows(TraceState event, StateHandle state) {
    Map<String, Value> values = state.values();
    return index.keyed(event.vars(), values).entrySet().stream()
        .allMatch(shown -> PartialValue.isPart(shown.getValue(), values.get(shown.getKey())));
  }

  /**
   * Takes steps without an event, the fewest first.
   *
   * @param about the names that the steps have to do with; empty for all steps
   * @param visit is given each state once, with the way there, the first state too; returns whether to stop
   */
  void search(StateHandle from, Set<Value> about, int mostStates, Predicate<Way> visit) {
    search(from, about, mostStates, new HashMap<>(), visit);
  }

  /** @param seen the states that are left out, each with the number of steps to it, unless it is reached in fewer */
  private void search(StateHandle from, Set<Value> about, int mostStates, Map<Map<String, Value>, Integer> seen,
      Predicate<Way> visit) {
    // By values, as a SYMMETRY or a VIEW makes the fingerprints of different states equal.
    Deque<Way> open = new ArrayDeque<>();
    int left = mostStates;
    if (isNearer(0, from, seen)) {
      open.add(Way.at(from));
      left--;
    }
    while (!open.isEmpty()) {
      Way next = open.remove();
      if (visit.test(next)) {
        return;
      }
      int steps = next.unlogged().size() + 1;
      Iterator<ActionLabel> related =
          steps <= LONGEST ? index.related(about, next.to()).iterator() : Collections.emptyIterator();
      while (left > 0 && related.hasNext()) {
        ActionLabel step = related.next();
        for (StateHandle to : successors.of(next.to(), step)) {
          if (left > 0 && isNearer(steps, to, seen)) {
            open.add(next.then(step, to));
            left--;
          }
        }
      }
    }
  }

  private static boolean isNearer(int steps, StateHandle state, Map<Map<String, Value>, Integer> seen) {
    Integer known = seen.get(state.values());
    if (known != null && known <= steps) {
      return false;
    }
    seen.put(state.values(), steps);
    return true;
  }
}
