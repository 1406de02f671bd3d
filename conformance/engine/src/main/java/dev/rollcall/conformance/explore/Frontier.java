package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.tlc.StateHandle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/**
 * The snapshots of states that wait to be explored, and for every state the step that first led to it. When
 * the heap is full, snapshots are given up and no more are kept: a state is then reached again from an
 * initial one by its steps, which are real executions too. Thread-safe.
 */
final class Frontier {
  private static final int NO_STEP = 0;
  private static final int POLL_EVERY = 4096;

  private final ExploreOptions options;
  private final Map<Long, Object> waiting = new ConcurrentHashMap<>();
  private final Map<Long, Object> initial = new ConcurrentHashMap<>();
  private final StateTable steps = new StateTable();
  private final Map<Long, Detour> detours = new LinkedHashMap<>();
  private final AtomicLong found = new AtomicLong();
  private volatile boolean spilled;
  private volatile boolean full;
  private volatile boolean hasDetours;

  Frontier(ExploreOptions options) {
    this.options = options;
  }

  void addInitial(long state, Object snapshot) {
    initial.put(state, snapshot);
    waiting.put(state, snapshot);
    steps.putIfAbsent(state, state, NO_STEP);
  }

  /** Adds a state with the step that led to it, and returns whether it is new. */
  boolean find(long state, long source, int label) {
    return steps.putIfAbsent(state, source, label + 1) < 0;
  }

  void add(long state, long source, int label, Object snapshot) {
    find(state, source, label);
    keep(state, snapshot);
  }

  /** Keeps the snapshot of a state that was found, if there is room. */
  void keep(long state, Object snapshot) {
    if (!spilled) {
      waiting.put(state, snapshot);
    }
    if (!full && found.incrementAndGet() % POLL_EVERY == 0 && options.heapIsFull().getAsBoolean()) {
      if (spilled) {
        full = true;
        options.notices().accept(String.format(Locale.ROOT,
            "%,d states fill the heap of %,d MiB even without snapshots; a larger heap has room for more",
            reached(), Runtime.getRuntime().maxMemory() >> 20));
      } else {
        spill();
      }
    }
  }

  /** Returns whether there is no room for many more states. */
  boolean isFull() {
    return full;
  }

  /** Gives up all snapshots but those of initial states. */
  synchronized void spill() {
    if (!spilled) {
      spilled = true;
      options.notices().accept(String.format(Locale.ROOT,
          "The snapshots of %,d waiting states fill the heap of %,d MiB. From here on states are reached again by their"
              + " steps, which is slower; a larger heap avoids it.",
          waiting.size(), Runtime.getRuntime().maxMemory() >> 20));
      waiting.clear();
      waiting.putAll(initial);
    }
  }

  long reached() {
    return steps.size();
  }

  boolean isReached(long state) {
    return steps.get(state) != null;
  }

  /** The snapshot of a state whose exploration begins, or null if it was given up. */
  Object take(long state) {
    return waiting.remove(state);
  }

  /** Adds a state that the system has reached by another step than TLC, perhaps after TLC had left it. */
  void detour(StateHandle state, long source, int label, Object snapshot) {
    hasDetours = true;
    synchronized (detours) {
      detours.putIfAbsent(state.fingerprint(), new Detour(state, source, label, snapshot));
    }
  }

  /** A state to which the system came only after TLC had left it, or by a step of its own choice. */
  private record Detour(StateHandle state, long source, int label, Object snapshot) {}

  /** A state still to be explored after TLC has ended; null if there is none. */
  StateHandle nextDetour() {
    synchronized (detours) {
      Iterator<Detour> found = detours.values().iterator();
      while (found.hasNext()) {
        Detour next = found.next();
        found.remove();
        if (!isReached(next.state.fingerprint())) {
          add(next.state.fingerprint(), next.source, next.label, next.snapshot);
          return next.state;
        }
      }
      return null;
    }
  }

  /** Returns whether the system has left TLC's breadth-first order, so that ways may not be shortest ones. */
  boolean hasDetours() {
    return hasDetours;
  }

  Object initial(long state) {
    return initial.get(state);
  }

  /** How a state was first reached. */
  record Way(long initial, List<Step> steps) {}

  /** One step of a way, with the state it leads to. */
  record Step(int label, long state) {}

  Way wayTo(long state) {
    List<Step> way = new ArrayList<>();
    long at = state;
    StateTable.Entry entry = steps.get(at);
    while (entry.number() != NO_STEP) {
      way.add(new Step(entry.number() - 1, at));
      at = entry.link();
      entry = steps.get(at);
    }
    Collections.reverse(way);
    return new Way(at, way);
  }

  /**
   * Leads a system again to states whose snapshots were given up, by the steps that first led there. States
   * that follow each other in a breadth-first search come nearly the same way, so the snapshots along the last
   * way are kept, and only the steps from where the ways part are taken. Used by one thread.
   */
  static final class PathReplayer {
    private final Frontier frontier;
    private final ExplorableSystem system;
    private final IntFunction<ActionInstance> instances;
    // The states along the last way, the initial one first, and what each left.
    private final List<Long> states = new ArrayList<>();
    private final List<Object> snapshots = new ArrayList<>();
    private long reached;

    /** @param instances gives the step with the number of its label */
    PathReplayer(Frontier frontier, ExplorableSystem system, IntFunction<ActionInstance> instances) {
      this.frontier = frontier;
      this.system = system;
      this.instances = instances;
    }

    /** Takes the steps to a state that was found before, and returns its snapshot. */
    Object reach(long state) {
      reached++;
      Way way = frontier.wayTo(state);
      int known = begin(way);
      cut(known);
      system.restore(snapshots.get(known - 1));
      List<Step> steps = way.steps();
      for (Step step : steps.subList(known - 1, steps.size())) {
        take(instances.apply(step.label()));
        states.add(step.state());
        snapshots.add(system.snapshot());
      }
      return snapshots.get(snapshots.size() - 1);
    }

    /** How many states of the last way, at least the initial one, are also the first of this. */
    private int begin(Way way) {
      if (states.isEmpty() || states.get(0) != way.initial()) {
        cut(0);
        states.add(way.initial());
        snapshots.add(frontier.initial(way.initial()));
      }
      int known = 1;
      while (known < states.size() && known <= way.steps().size()
          && states.get(known) == way.steps().get(known - 1).state()) {
        known++;
      }
      return known;
    }

    private void cut(int length) {
      states.subList(length, states.size()).clear();
      snapshots.subList(length, snapshots.size()).clear();
    }

    private void take(ActionInstance instance) {
      if (!(system.perform(instance.action(), instance.params()) instanceof StepResult.Performed)) {
        throw new IllegalStateException(instance + " was performed once, and is refused when done again: the system"
            + " is not deterministic, or its snapshots do not hold all that can change");
      }
    }

    long reached() {
      return reached;
    }
  }
}
