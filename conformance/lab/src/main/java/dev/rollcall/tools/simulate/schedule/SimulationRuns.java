package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.conformance.replay.TaskFailures;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs many simulations in parallel. The totals are safe to read in the result callback, or after all runs end. */
public final class SimulationRuns {
  /** A simulation leaves its processor idle whenever it changes threads, so each processor runs several. */
  public static final int THREADS_PER_PROCESSOR = 3;

  /** If an action is scheduled this many times and never takes effect, the simulator has a bug. */
  private static final int MIN_ENTRIES_TO_EXPECT_EFFECT = 50;

  private final MemberActions actions;
  private final boolean collects;
  private final List<SimulationResult> failures = new ArrayList<>();
  private final Map<ScheduledAction, Long> happened = new EnumMap<>(ScheduledAction.class);
  private final Map<ScheduledAction, Integer> scheduled = new EnumMap<>(ScheduledAction.class);
  private final Map<String, Long> requests = new TreeMap<>();
  private Duration simulated = Duration.ZERO;
  private long checked;
  private long refused;
  private int done;

  /** @param collects whether to collect the visited abstract states, which slows the runs */
  public SimulationRuns(MemberActions actions, boolean collects) {
    this.actions = actions;
    this.collects = collects;
  }

  /**
   * Runs all schedules, and returns when they have finished.
   *
   * @param schedules read lazily, by one thread at a time
   * @param each receives each result as soon as it is available, on one thread at a time
   */
  public void run(int threads, Iterator<Schedule> schedules, Consumer<SimulationResult> each) {
    // The workers cannot rely on being interrupted, because a simulation sets and clears interrupts itself.
    AtomicBoolean hasEnded = new AtomicBoolean();
    Supplier<Boolean> worker = () -> {
      for (Schedule next = next(schedules); next != null && !hasEnded.get(); next = next(schedules)) {
        Simulation simulation = new Simulation(next, actions, false);
        if (collects) {
          simulation.collectStates();
        }
        add(simulation.run(), each);
      }
      return true;
    };
    try {
      inParallel(threads, Collections.nCopies(threads, worker), _ -> {});
    } finally {
      hasEnded.set(true);
    }
  }

  /** Runs the jobs, and returns their results in the same order. {@code each} receives them in that order too. */
  public static <T> List<T> inParallel(int threads, List<Supplier<T>> jobs, Consumer<T> each) {
    ExecutorService workers = Executors.newFixedThreadPool(threads);
    try {
      List<Future<T>> running = jobs.stream().map(job -> workers.submit(job::get)).toList();
      running.forEach(job -> each.accept(TaskFailures.await(job)));
      return running.stream().map(TaskFailures::await).toList();
    } finally {
      workers.shutdownNow();
    }
  }

  private synchronized Schedule next(Iterator<Schedule> schedules) {
    return schedules.hasNext() ? schedules.next() : null;
  }

  private synchronized void add(SimulationResult result, Consumer<SimulationResult> each) {
    if (!result.passed()) {
      failures.add(result);
    }
    result.happened().forEach((action, count) -> happened.merge(action, count, Long::sum));
    result.requests().forEach((action, count) -> requests.merge(action, count, Long::sum));
    result.schedule().entries().forEach(entry -> scheduled.merge(entry.action(), 1, Integer::sum));
    simulated = simulated.plus(result.simulated());
    checked += result.checked();
    refused += result.refused();
    done++;
    each.accept(result);
  }

  /** Returns the number of completed runs. */
  public synchronized int done() {
    return done;
  }

  /** Returns the runs that failed, in the order of their seeds. */
  public synchronized List<SimulationResult> failures() {
    return failures.stream().sorted(Comparator.comparingLong(result -> result.schedule().seed())).toList();
  }

  /** Returns how often each fault and request happened. */
  public synchronized Map<ScheduledAction, Long> happened() {
    return Map.copyOf(happened);
  }

  /** Returns how often each {@code RequestedAction} was performed. */
  public synchronized Map<String, Long> requests() {
    return new TreeMap<>(requests);
  }

  /** Returns the actions that were scheduled many times but never took effect. */
  public synchronized Set<ScheduledAction> missing() {
    return scheduled.entrySet().stream().filter(asked -> asked.getValue() >= MIN_ENTRIES_TO_EXPECT_EFFECT)
        .map(Map.Entry::getKey)
        .filter(action -> !happened.containsKey(action)).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the total virtual time of all runs. */
  public synchronized Duration simulated() {
    return simulated;
  }

  /** Returns the number of states in which the safety properties were checked. */
  public synchronized long checked() {
    return checked;
  }

  /** Returns the number of writes that were rejected because their fence was stale. */
  public synchronized long refused() {
    return refused;
  }
}
