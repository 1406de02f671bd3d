package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Footprints;
import dev.rollcall.conformance.explore.Footprints.Footprint;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.explore.compare.CellValues.Changes;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Avoids injecting the same store failure into a step twice with the same input. Not thread-safe.
 *
 * <p>A step's <em>footprint</em> is the set of {@linkplain Footprints cells} that any of its executions has accessed.
 * Two states are in the same <em>class</em> for a step if they agree on those cells. Steps are deterministic, so a step
 * has the same result and makes the same changes in all states of a class. Each failure is therefore injected once per
 * class. When a footprint grows, the classes of its step are discarded.
 *
 * <p>A <em>pair</em> consists of a step that waits for the outcome of its commit, and another step that runs during the
 * wait. The other step can notice the wait only in cells where the state differs from the serial execution. In the
 * serial execution, the waiting step has finished if its commit was applied, and has not started otherwise. Usually the
 * other step accesses no such cell. It then matters only through its changes to the cells that the waiting step
 * accesses afterwards. Such a pair runs once for each class of the waiting step and each distinct change. Any other
 * pair runs once for each combination of the two steps' classes.
 *
 * <p>Executions are compared cell by cell, because equal spec variables in one state would prove nothing about the
 * other states of its class. This class never reports a divergence. If it finds a difference, the caller runs the
 * ordinary check, which decides.
 */
public final class StepClasses {
  /**
   * The maximum number of cached classes and pairs, which take about 200 MB. Evicting them only causes repeated work.
   */
  public static final int MAX_ENTRIES = 1_000_000;
  private static final List<StoreFault> UNKNOWN =
      List.of(StoreFault.UNKNOWN_NOT_COMMITTED, StoreFault.UNKNOWN_COMMITTED);
  private static final long NOT_PASSED = -1;

  private final ExplorableSystem system;
  private final Footprints footprints;
  private final FaultCounts counts;
  private final int maxEntries;
  private final Map<String, Step> steps = new HashMap<>();
  private int entries;
  private State start;

  private final class Step {
    final int number = steps.size();
    final ActionInstance instance;
    final Footprint footprint = footprints.newFootprint();
    /** The part of the footprint that is accessed to resolve an applied commit. */
    final Footprint resolution = footprints.newFootprint();
    final Map<Long, StepClass> classes = new HashMap<>();
    /** The size that the footprint had when the cached classes were computed. */
    int size;
    /** The step's class in the state that is being checked, or null until needed. */
    StepClass atStart;
    // Caches the answers of mayHappenMeanwhile, by the number of the other step.
    final BitSet asked = new BitSet();
    final BitSet concurrent = new BitSet();

    Step(ActionInstance instance) {
      this.instance = instance;
    }

    StepClass classIn(State state) {
      if (atStart == null) {
        atStart = lookUp(start);
      }
      return state.changes.touch(footprint.cells()) ? lookUp(state) : atStart;
    }

    /**
     * Returns the step's class in a state. If the footprint grows later, the class stays valid for this state, but is
     * no longer returned for others.
     */
    private StepClass lookUp(State state) {
      if (size != footprint.size()) {
        size = footprint.size();
        classes.clear();
      }
      long inputs = state.values.hash(footprint.cells());
      StepClass known = classes.get(inputs);
      if (known == null) {
        known = new StepClass(changesOf(this, state));
        classes.put(inputs, known);
        entries++;
      }
      return known;
    }

    boolean mayWaitFor(Step other) {
      if (!asked.get(other.number)) {
        asked.set(other.number);
        concurrent.set(other.number, system.mayHappenMeanwhile(other.instance, instance));
      }
      return concurrent.get(other.number);
    }
  }

  /** The cached results of one step for one class of states. */
  private static final class StepClass {
    /** The effect of the step without a failure. */
    final Changes changes;
    /** The number of single store failures that the step has handled correctly, or {@code NOT_PASSED}. */
    long failures = NOT_PASSED;
    /** One entry for a commit that was not applied, and one for a commit that was; empty until needed. */
    List<Wait> waits = List.of();
    /** The cells of the footprint that the step does not access with this input; null until needed. */
    BitSet ignored;

    StepClass(Changes changes) {
      this.changes = changes;
    }

    int entries() {
      return 1 + waits.stream().mapToInt(wait -> wait.passed.length).sum();
    }
  }

  /** The cached results of a step, in one class of states, for one kind of unknown commit outcome. */
  private static final class Wait {
    final StoreFault fault;
    /** Whether the step ends in the same state as without the failure, if no other step runs during the wait. */
    boolean endsAlike;
    /**
     * The cells in which the state during the wait differs from the serial execution. Absent if the step commits
     * nothing, and so never waits.
     */
    Optional<BitSet> visible = Optional.empty();
    /** The sorted inputs of the pairs that have passed. */
    long[] passed = {};

    Wait(StoreFault fault) {
      this.fault = fault;
    }

    boolean isApplied() {
      return fault.kind() == StoreFault.Kind.UNKNOWN_COMMITTED;
    }

    boolean hasPassed(long input) {
      return Arrays.binarySearch(passed, input) >= 0;
    }

    void pass(long input) {
      passed = Arrays.copyOf(passed, passed.length + 1);
      passed[passed.length - 1] = input;
      Arrays.sort(passed);
    }
  }

  /**
   * The state that is being checked, or one of its successors. A successor's cells are predicted from the cached
   * changes, and its step is executed only when needed.
   */
  private final class State {
    final CellValues values;
    /** How it differs from the state that is being checked. */
    final Changes changes;
    /** The step that leads to a successor; otherwise null. */
    final Step step;
    // The snapshot and cell values after the step was really executed; null until then. Unlike the predicted values,
    // these have the same tokens as the snapshot.
    Object snapshot;
    CellValues executed;

    State(Object snapshot) {
      system.restore(snapshot);
      this.values = CellValues.of(footprints);
      this.changes = Changes.NONE;
      this.step = null;
      this.snapshot = snapshot;
      this.executed = values;
    }

    State(Step step, Changes changes) {
      this.values = start.values.with(changes);
      this.changes = changes;
      this.step = step;
    }

    void restore() {
      if (snapshot != null) {
        system.restore(snapshot);
        return;
      }
      start.restore();
      footprints.repeat(step.instance);
      snapshot = system.snapshot();
      executed = CellValues.of(footprints);
    }
  }

  /**
   * @param counts receives the failures that are run or skipped here
   * @param maxEntries the cache limit for classes and pairs. If it is exceeded, at least half are evicted before the
   *     next state is checked
   */
  public StepClasses(ExplorableSystem system, Footprints footprints, FaultCounts counts, int maxEntries) {
    this.system = system;
    this.footprints = footprints;
    this.counts = counts;
    this.maxEntries = maxEntries;
  }

  /**
   * Injects each single store failure into an enabled step, unless the step has already handled them in a state of the
   * same class.
   *
   * @param check runs and counts the failures, and throws if one is not handled
   */
  public void failOnce(ActionInstance instance, Object from, Runnable check) {
    begin(from);
    Step step = step(instance);
    Optional<StepClass> known = attempt(() -> withWaits(step));
    if (known.isPresent() && known.get().failures != NOT_PASSED) {
      counts.skip(known.get().failures);
      return;
    }
    long before = counts.total();
    footprints.recordInto(List.of(step.footprint));
    try {
      check.run();
    } finally {
      footprints.recordInto(List.of());
    }
    known.filter(passed -> passed.waits.stream().allMatch(wait -> wait.endsAlike))
        .ifPresent(passed -> passed.failures = counts.total() - before);
  }

  /**
   * Returns the indexes of the enabled steps that pass the check of late resolution: whichever step runs while their
   * commit outcome is unknown, the result equals a serial execution. The caller must check the other enabled steps with
   * {@link LateResolutionCheck}.
   */
  public BitSet resolveLate(Object from, List<ActionInstance> taken, List<ActionInstance> disabled) {
    begin(from);
    List<Step> all = Stream.concat(taken.stream(), disabled.stream()).map(this::step).toList();
    List<Step> enabled = all.subList(0, taken.size());
    BitSet passed = new BitSet();
    for (int i = 0; i < enabled.size(); i++) {
      Step step = enabled.get(i);
      passed.set(i, attempt(() -> resolvesLate(step, enabled, all)).orElse(false));
    }
    return passed;
  }

  private void begin(Object from) {
    if (start != null && start.snapshot == from) {
      return;
    }
    if (entries > maxEntries) {
      // Evict the classes without waits first. Most are refusals, which take only one execution to recompute.
      forget(known -> known.waits.isEmpty());
      if (entries > maxEntries / 2) {
        forget(known -> true);
      }
    }
    steps.values().forEach(step -> step.atStart = null);
    start = new State(from);
  }

  private void forget(Predicate<StepClass> which) {
    entries = 0;
    for (Step step : steps.values()) {
      step.classes.values().removeIf(which);
      entries += step.classes.values().stream().mapToInt(StepClass::entries).sum();
    }
  }

  private Step step(ActionInstance instance) {
    return steps.computeIfAbsent(instance.step(), _ -> new Step(instance));
  }

  /** Returns empty if an execution throws. The ordinary check then reports the exception. */
  private <T> Optional<T> attempt(Supplier<T> executions) {
    try {
      return Optional.of(executions.get());
    } catch (RuntimeException | Error e) {
      footprints.recordInto(List.of());
      return Optional.empty();
    }
  }

  private Changes changesOf(Step step, State state) {
    state.restore();
    perform(step);
    Changes changes = CellValues.of(footprints).since(state.executed);
    if (!changes.areWithin(step.footprint.cells())) {
      throw new IllegalStateException(step.instance + " has no classes, because not all of its writes are recorded");
    }
    return changes;
  }

  /**
   * Returns the class of an enabled step. On first use, runs the step once with each kind of unknown commit outcome,
   * with no other step during the wait.
   */
  private StepClass withWaits(Step step) {
    StepClass known = step.classIn(start);
    if (known.waits.isEmpty()) {
      CellValues finished = start.values.with(known.changes);
      known.waits = UNKNOWN.stream().map(fault -> observe(step, fault, finished)).toList();
    }
    return known;
  }

  private Wait observe(Step step, StoreFault fault, CellValues finished) {
    Wait wait = new Wait(fault);
    CellValues serial = wait.isApplied() ? finished : start.values;
    performWaiting(step, wait, () -> wait.visible = Optional.of(CellValues.of(footprints).differences(serial)));
    wait.endsAlike = CellValues.of(footprints).differences(finished).isEmpty();
    return wait;
  }

  private boolean resolvesLate(Step step, List<Step> enabled, List<Step> all) {
    StepClass known = withWaits(step);
    List<StoreFault> run = new ArrayList<>();
    long skipped = 0;
    for (Wait wait : known.waits) {
      if (wait.visible.isEmpty()) {
        continue;
      }
      State before = wait.isApplied() ? new State(step, known.changes) : start;
      // If the commit was not applied, disabled steps stay disabled.
      for (Step other : wait.isApplied() ? all : enabled) {
        if (!step.mayWaitFor(other)) {
          continue;
        }
        if (wait.hasPassed(inputOfPair(step, wait, other, before))) {
          skipped++;
        } else if (isSerial(step, wait, other, before)) {
          // Compute the input again, because the execution may have enlarged a footprint.
          wait.pass(inputOfPair(step, wait, other, before));
          entries++;
          run.add(wait.fault);
        } else {
          return false;
        }
      }
    }
    run.forEach(fault -> counts.count(step.instance.action(), fault.kind()));
    counts.skip(skipped);
    return true;
  }

  /**
   * Hashes everything that a pair's result depends on, apart from the waiting step's class. {@code before} is the state
   * in which the other step runs in the serial execution.
   */
  private long inputOfPair(Step step, Wait wait, Step other, State before) {
    Changes changes = other.classIn(before).changes;
    if (accessesAny(wait.visible.orElseThrow(), other, before)) {
      // Use a negative number, which no cell has, so that this hash differs from every hash of changes.
      return CellValues.mix(-2 - other.number, before.values.hash(other.footprint.cells()));
    }
    // If the commit was not applied, the whole step runs after the other one, so its whole footprint matters.
    return changes.hash((wait.isApplied() ? step.resolution : step.footprint).cells());
  }

  private boolean accessesAny(BitSet cells, Step step, State state) {
    if (!cells.intersects(step.footprint.cells())) {
      return false;
    }
    StepClass known = step.classIn(state);
    if (known.ignored == null) {
      Footprint accessed = footprints.newFootprint();
      state.restore();
      perform(step, accessed);
      known.ignored = (BitSet) step.footprint.cells().clone();
      known.ignored.andNot(accessed.cells());
    }
    return cells.stream().anyMatch(cell -> step.footprint.cells().get(cell) && !known.ignored.get(cell));
  }

  private boolean isSerial(Step step, Wait wait, Step other, State before) {
    List<StepResult> meanwhile = new ArrayList<>(1);
    performWaiting(step, wait, () -> {
      footprints.recordInto(List.of(other.footprint));
      meanwhile.add(system.perform(other.instance.action(), other.instance.params()));
    });
    CellValues end = CellValues.of(footprints);
    before.restore();
    StepResult serial = perform(other);
    if (!wait.isApplied()) {
      perform(step);
    }
    return meanwhile.equals(List.of(serial)) && end.differences(CellValues.of(footprints)).isEmpty();
  }

  private void performWaiting(Step step, Wait wait, Runnable meanwhile) {
    start.restore();
    footprints.recordInto(List.of(step.footprint));
    system.performUnder(wait.fault, step.instance.action(), step.instance.params(), () -> {
      footprints.recordInto(List.of());
      meanwhile.run();
      footprints.recordInto(wait.isApplied() ? List.of(step.footprint, step.resolution) : List.of(step.footprint));
    });
    footprints.recordInto(List.of());
  }

  private StepResult perform(Step step) {
    return perform(step, step.footprint);
  }

  private StepResult perform(Step step, Footprint into) {
    footprints.recordInto(List.of(into));
    StepResult result = footprints.repeat(step.instance);
    footprints.recordInto(List.of());
    return result;
  }
}
