package dev.rollcall.conformance.explore.search;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.graph.StateTable;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.StateHandle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/**
 * Holds the snapshots of queued states and, for every state, the step that first reached it. Once the heap is full,
 * snapshots are dropped, and each state is rebuilt by executing its path from an initial state. Thread-safe.
 */
public final class Frontier {
  private static final int NO_STEP = 0;
  private static final int POLL_EVERY = 4096;

  private final ExploreOptions options;
  private final Map<Long, Object> waiting = new ConcurrentHashMap<>();
  private final Map<Long, Object> initial = new ConcurrentHashMap<>();
  private final StateTable steps = new StateTable();
  private final Map<Long, Detour> detours = new LinkedHashMap<>();
  private final Map<Integer, ActionLabel> labels = new ConcurrentHashMap<>();
  private final Map<ActionLabel, Integer> numbers = new ConcurrentHashMap<>();
  private final AtomicInteger nextNumber = new AtomicInteger();
  private final AtomicLong found = new AtomicLong();
  private volatile boolean dropped;
  private volatile boolean full;
  private volatile boolean hasDetours;

  public Frontier(ExploreOptions options) {
    this.options = options;
  }

  /**
   * Returns the id that represents an action label in stored paths. Labels that differ only in their nondeterministic
   * choices get different ids.
   */
  int numberOf(ActionLabel label) {
    int number = numbers.computeIfAbsent(label, _ -> nextNumber.getAndIncrement());
    labels.put(number, label);
    return number;
  }

  public ActionLabel label(int number) {
    return labels.get(number);
  }

  public void addInitial(long state, Object snapshot) {
    initial.put(state, snapshot);
    waiting.put(state, snapshot);
    steps.putIfAbsent(state, state, NO_STEP);
  }

  /** Adds a state with the step that led to it, and returns whether it is new. */
  boolean discover(long state, long source, int label) {
    return steps.putIfAbsent(state, source, label + 1) < 0;
  }

  void add(long state, long source, int label, Object snapshot) {
    discover(state, source, label);
    keep(state, snapshot);
  }

  /** Stores the snapshot of a new state, unless snapshots have been dropped to save memory. */
  void keep(long state, Object snapshot) {
    if (!dropped) {
      waiting.put(state, snapshot);
    }
    if (!full && found.incrementAndGet() % POLL_EVERY == 0 && options.heapIsFull().getAsBoolean()) {
      if (dropped) {
        full = true;
        options.notices().accept(String.format(Locale.ROOT,
            "%,d states fill the heap of %,d MiB even without snapshots; a larger heap has room for more",
            reached(), Runtime.getRuntime().maxMemory() >> 20));
      } else {
        dropSnapshots();
      }
    }
  }

  /** Returns whether the heap is nearly full even without snapshots. */
  public boolean isFull() {
    return full;
  }

  /** Drops all snapshots except those of initial states, and stops storing new ones. */
  public synchronized void dropSnapshots() {
    if (!dropped) {
      dropped = true;
      options.notices().accept(String.format(Locale.ROOT,
          "The snapshots of %,d waiting states fill the heap of %,d MiB. From here on states are rebuilt by"
              + " replay, which is slower; a larger heap avoids it.",
          waiting.size(), Runtime.getRuntime().maxMemory() >> 20));
      waiting.clear();
      waiting.putAll(initial);
    }
  }

  public long reached() {
    return steps.size();
  }

  boolean isReached(long state) {
    return steps.get(state) != null;
  }

  /** Removes and returns the snapshot of a queued state, or returns null if none is stored. */
  Object take(long state) {
    return waiting.remove(state);
  }

  /**
   * Queues a state to explore after TLC finishes. The system and TLC reached this state by different steps, so TLC may
   * have expanded it already.
   */
  void detour(StateHandle state, long source, int label, Object snapshot) {
    hasDetours = true;
    synchronized (detours) {
      detours.putIfAbsent(state.fingerprint(), new Detour(state, source, label, snapshot));
    }
  }

  /** A state to explore after TLC finishes. TLC reached it by one step, but a nondeterministic system by another. */
  private record Detour(StateHandle state, long source, int label, Object snapshot) {}

  /** Returns the next state that remains unexplored after TLC has finished, or null if there is none. */
  public StateHandle nextDetour() {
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

  /** Returns whether the system and TLC reached any state by different steps. If so, shorter paths may exist. */
  public boolean hasDetours() {
    return hasDetours;
  }

  Object initial(long state) {
    return initial.get(state);
  }

  /** The path by which a state was first reached. */
  public record StatePath(long initial, List<Step> steps) {}

  /** One step of a path, with its target state. */
  public record Step(int label, long state) {}

  public StatePath pathTo(long state) {
    List<Step> path = new ArrayList<>();
    long at = state;
    StateTable.Entry entry = steps.get(at);
    while (entry.number() != NO_STEP) {
      path.add(new Step(entry.number() - 1, at));
      at = entry.link();
      entry = steps.get(at);
    }
    Collections.reverse(path);
    return new StatePath(at, path);
  }

  /**
   * Rebuilds a state whose snapshot was dropped by replaying its path. Consecutive states of a breadth-first search
   * share most of their path, so the snapshots along the previous path are reused. Not thread-safe.
   */
  static final class PathReplayer {
    private final Frontier frontier;
    private final ExplorableSystem system;
    private final IntFunction<ActionInstance> instances;
    // The states of the most recently replayed path, starting with the initial state, and their snapshots.
    private final List<Long> states = new ArrayList<>();
    private final List<Object> snapshots = new ArrayList<>();
    private long reached;

    /** Creates a replayer. {@code instances} maps the id of an action label to its step. */
    PathReplayer(Frontier frontier, ExplorableSystem system, IntFunction<ActionInstance> instances) {
      this.frontier = frontier;
      this.system = system;
      this.instances = instances;
    }

    /** Replays the path to a known state, and returns the state's snapshot. */
    Object reach(long state) {
      reached++;
      StatePath path = frontier.pathTo(state);
      int known = sharedPrefix(path);
      truncate(known);
      system.restore(snapshots.get(known - 1));
      List<Step> steps = path.steps();
      for (Step step : steps.subList(known - 1, steps.size())) {
        take(instances.apply(step.label()));
        states.add(step.state());
        snapshots.add(system.snapshot());
      }
      return snapshots.getLast();
    }

    /** Returns the length of the common prefix of this path and the last replayed path: at least one state. */
    private int sharedPrefix(StatePath path) {
      if (states.isEmpty() || states.get(0) != path.initial()) {
        truncate(0);
        states.add(path.initial());
        snapshots.add(frontier.initial(path.initial()));
      }
      int known = 1;
      while (known < states.size() && known <= path.steps().size()
          && states.get(known) == path.steps().get(known - 1).state()) {
        known++;
      }
      return known;
    }

    private void truncate(int length) {
      states.subList(length, states.size()).clear();
      snapshots.subList(length, snapshots.size()).clear();
    }

    private void take(ActionInstance instance) {
      if (!(system.perform(instance.action(), instance.params()) instanceof StepResult.Performed)) {
        throw new IllegalStateException(instance + " was performed before, but is refused on replay: the system"
            + " is not deterministic, or its snapshots omit some mutable state");
      }
    }

    long reached() {
      return reached;
    }
  }
}
