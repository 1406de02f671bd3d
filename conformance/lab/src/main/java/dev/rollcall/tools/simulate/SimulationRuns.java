package dev.rollcall.tools.simulate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Many runs, several side by side, and their totals, which are read after the runs or within a report of a result. */
public final class SimulationRuns {
  /** So many entries of one kind do not all find nothing to do by chance. */
  private static final int MANY = 50;

  private final MemberActions actions;
  private final boolean collects;
  private final List<SimulationResult> failures = new ArrayList<>();
  private final Map<ScheduledAction, Long> happened = new EnumMap<>(ScheduledAction.class);
  private final Map<ScheduledAction, Integer> wanted = new EnumMap<>(ScheduledAction.class);
  private Duration simulated = Duration.ZERO;
  private long checked;
  private long refused;
  private int done;

  /** @param collects whether to collect the abstract states, which takes time */
  public SimulationRuns(MemberActions actions, boolean collects) {
    this.actions = actions;
    this.collects = collects;
  }

  /**
   * Runs schedules.
   *
   * @param schedules asked for the next one before each run, by one thread at a time
   * @param each gets each result as soon as it is known, by one thread at a time
   */
  public void run(int threads, Iterator<Schedule> schedules, Consumer<SimulationResult> each) {
    ExecutorService workers = Executors.newFixedThreadPool(threads);
    try {
      List<Future<?>> running = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        running.add(workers.submit(() -> {
          for (Schedule next = next(schedules); next != null; next = next(schedules)) {
            Simulation simulation = new Simulation(next, actions, false);
            if (collects) {
              simulation.collectStates();
            }
            add(simulation.run(), each);
          }
        }));
      }
      for (Future<?> worker : running) {
        worker.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("a schedule could not be run", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } finally {
      workers.shutdownNow();
    }
  }

  private synchronized Schedule next(Iterator<Schedule> schedules) {
    return schedules.hasNext() ? schedules.next() : null;
  }

  private synchronized void add(SimulationResult result, Consumer<SimulationResult> each) {
    if (!result.isFine()) {
      failures.add(result);
    }
    result.happened().forEach((action, count) -> happened.merge(action, count, Long::sum));
    result.schedule().entries().forEach(entry -> wanted.merge(entry.action(), 1, Integer::sum));
    simulated = simulated.plus(result.simulated());
    checked += result.checked();
    refused += result.refused();
    done++;
    each.accept(result);
  }

  /** Returns how many were run. */
  public synchronized int done() {
    return done;
  }

  /** Returns the runs that failed, in the order of their seeds. */
  public synchronized List<SimulationResult> failures() {
    return failures.stream().sorted(Comparator.comparing(result -> result.schedule().seed())).toList();
  }

  /** Returns how often each fault and request happened. */
  public synchronized Map<ScheduledAction, Long> happened() {
    return Map.copyOf(happened);
  }

  /** Returns what schedules asked for many times, and never happened in any run. */
  public synchronized Set<ScheduledAction> missing() {
    return wanted.entrySet().stream().filter(asked -> asked.getValue() >= MANY).map(Map.Entry::getKey)
        .filter(action -> !happened.containsKey(action)).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns how much virtual time passed. */
  public synchronized Duration simulated() {
    return simulated;
  }

  /** Returns in how many states the safety properties were checked. */
  public synchronized long checked() {
    return checked;
  }

  /** Returns how many writes a stale fence refused. */
  public synchronized long refused() {
    return refused;
  }
}
