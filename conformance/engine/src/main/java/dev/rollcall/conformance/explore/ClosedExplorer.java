package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.explore.Exploration.Walked;
import dev.rollcall.conformance.explore.compare.HiddenStateCheck;
import dev.rollcall.conformance.explore.counterexample.TraceReconstruction;
import dev.rollcall.conformance.explore.search.ClosedWorker;
import dev.rollcall.conformance.explore.search.Frontier;
import dev.rollcall.conformance.explore.search.StepCounts;
import dev.rollcall.conformance.explore.search.StepFinding;
import dev.rollcall.conformance.replay.TaskFailures;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.RunStats;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.TransitionListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Explores a {@link ClosedSystem} breadth first without TLC, with one system per thread. Every step is tried in every
 * state, starting from that state's snapshot. The resulting {@linkplain GraphDigest digest} must equal the spec's.
 *
 * <p>States are identified by 64 bits of their hash. The probability of missing one of n states is about n²/2⁶⁵, or 3
 * in a million for ten million states. When the heap fills up, snapshots are dropped and queued states are rebuilt by
 * replay. If it fills up again, the search ends.
 */
public final class ClosedExplorer implements AutoCloseable {
  /** The checks that this class runs itself. The others need {@link Explorer}. */
  public static final Set<Check> CHECKS =
      Collections.unmodifiableSet(EnumSet.of(Check.TRANSITION, Check.REFUSAL, Check.HIDDEN_STATE));

  /** Equal state graph digests prove conformance to the spec only if these checks have run. */
  public static final Set<Check> STEPS = Set.of(Check.TRANSITION, Check.REFUSAL);

  private static final int BATCH = 16;
  private static final long GRACE_SECONDS = 3;
  private static final long REPORT_NANOS = 1_000_000_000L;

  private final ClosedModel model;
  private final Options options;
  private final Frontier frontier;
  private final Optional<HiddenStateCheck> audit;
  private final AtomicReference<StepFinding> finding = new AtomicReference<>();
  private final List<ClosedWorker> workers = new ArrayList<>();
  private final ExecutorService pool;
  private final long begin = System.nanoTime();
  private long reported = begin;

  /**
   * The settings and limits of an exploration without TLC.
   *
   * @param threads at least 1
   * @param properties the {@linkplain ClosedSystem#violatedByStep action properties} to check on each step
   * @param progress invoked about once a second
   * @param cancelled polled every few states; true ends the search
   * @param time the time limit, if any
   * @param states the approximate state limit; a system with a missing guard may have infinitely many states
   */
  public record Options(
      int threads, Set<String> properties, ProgressListener progress, BooleanSupplier cancelled,
      Optional<Duration> time,
      long states) {

    /** One thread, no limits and no progress reports. */
    public static final Options DEFAULT =
        new Options(1, Set.of(), shown -> {}, () -> false, Optional.empty(), Long.MAX_VALUE);

    public Options withThreads(int count) {
      return new Options(count, properties, progress, cancelled, time, states);
    }

    public Options withProgress(ProgressListener listener) {
      return new Options(threads, properties, listener, cancelled, time, states);
    }

    public Options withCancellation(BooleanSupplier asked) {
      return new Options(threads, properties, progress, asked, time, states);
    }

    public Options withProperties(Set<String> names) {
      return new Options(threads, names, progress, cancelled, time, states);
    }

    public Options withTime(Duration limit) {
      return new Options(threads, properties, progress, cancelled, Optional.of(limit), states);
    }

    public Options withStates(long limit) {
      return new Options(threads, properties, progress, cancelled, time, limit);
    }
  }

  /** Creates an explorer. It reports each transition to the listener, as TLC otherwise would. */
  ClosedExplorer(ClosedModel model, ExplorableSystem.Factory factory, ExploreOptions checks, Options options,
      Optional<TransitionListener> listener) {
    this.model = model;
    this.options = options;
    this.frontier = new Frontier(checks);
    this.audit = checks.has(Check.HIDDEN_STATE)
        ? Optional.of(new HiddenStateCheck()) : Optional.empty();
    this.pool = Executors.newFixedThreadPool(options.threads());
    for (int i = 0; i < options.threads(); i++) {
      ClosedSystem system = InstrumentedSystem.configured(model.start(factory), checks);
      workers.add(new ClosedWorker(model.spec(), system, frontier, audit, options.properties(), listener));
    }
  }

  /** Explores a model until it is exhausted, a limit is reached, or a check fails. */
  static Exploration run(
      ClosedModel model, ExplorableSystem.Factory factory, ExploreOptions checks, Options options) {
    try (ClosedExplorer explorer = new ClosedExplorer(model, factory, checks, options, Optional.empty())) {
      return explorer.explore();
    }
  }

  /** Runs the search, and propagates the listener's exceptions. Must be called only once. */
  Exploration explore() {
    int depth = 0;
    Outcome outcome = new Outcome.Passed();
    StateHandle initial = workers.get(0).begin();
    for (long[] level = {initial.fingerprint()}; level.length > 0 && outcome instanceof Outcome.Passed;) {
      depth++;
      outcome = new Level(level, depth).expand();
      level = workers.stream().flatMapToLong(ClosedWorker::takeFound).toArray();
    }
    return result(outcome, depth, initial);
  }

  @Override
  public void close() {
    pool.shutdownNow();
    awaitWorkers();
    workers.forEach(ClosedWorker::close);
  }

  /**
   * Waits for the workers, which may still be using their systems after an interrupt. The wait has a limit, because a
   * step may hang.
   */
  private void awaitWorkers() {
    boolean isInterrupted = Thread.interrupted();
    try {
      pool.awaitTermination(GRACE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      isInterrupted = true;
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** One breadth-first level, whose states the workers expand in parallel. */
  private final class Level {
    private final long[] states;
    private final int depth;
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicReference<Outcome> outcome = new AtomicReference<>(new Outcome.Passed());

    Level(long[] states, int depth) {
      this.states = states;
      this.depth = depth;
    }

    Outcome expand() {
      // Waits for all workers even if one fails: the caller then uses their systems, which are not thread-safe.
      TaskFailures.await(CompletableFuture.allOf(workers.stream()
          .map(worker -> CompletableFuture.runAsync(() -> expandWith(worker), pool))
          .toArray(CompletableFuture<?>[]::new)));
      return finding.get() == null ? outcome.get() : new Outcome.Cancelled();
    }

    private void expandWith(ClosedWorker worker) {
      try {
        for (int from = next.getAndAdd(BATCH); from < states.length; from = next.getAndAdd(BATCH)) {
          checkLimits(states.length - from, depth).ifPresent(outcome::set);
          if (finding.get() != null || !(outcome.get() instanceof Outcome.Passed)) {
            return;
          }
          for (int i = from; i < Math.min(states.length, from + BATCH); i++) {
            // Check the pool instead of the interrupt flag, because the system under test may set or clear that flag.
            if (pool.isShutdown()) {
              return;
            }
            worker.expand(states[i]).ifPresent(found -> finding.compareAndSet(null, found));
          }
        }
      } finally {
        // If this worker has failed, the others must not finish the level.
        next.set(states.length);
      }
    }
  }

  /** Reports progress, and returns an outcome if a limit is reached. Synchronized to serialize the callbacks. */
  private synchronized Optional<Outcome> checkLimits(int queued, int depth) {
    if (System.nanoTime() - reported > REPORT_NANOS) {
      reported = System.nanoTime();
      long generated = workers.stream().mapToLong(ClosedWorker::performed).sum();
      options.progress().onProgress(
          new ProgressListener.Progress(generated, frontier.reached(), queued, depth, seconds()));
    }
    if (frontier.reached() > options.states() || frontier.isFull() || options.cancelled().getAsBoolean()) {
      return Optional.of(new Outcome.Cancelled());
    }
    return options.time().filter(limit -> seconds() > limit.toMillis() / 1e3).map(limit -> new Outcome.TimedOut());
  }

  private double seconds() {
    return (System.nanoTime() - begin) / 1e9;
  }

  private Exploration result(Outcome outcome, int depth, StateHandle initial) {
    long performed = workers.stream().mapToLong(ClosedWorker::performed).sum();
    StepCounts counts = new StepCounts();
    workers.forEach(worker -> counts.add(worker.counts()));
    TraceReconstruction traces = new TraceReconstruction(
        model.header(), frontier, workers.get(0)::label, Map.of(initial.fingerprint(), initial));
    RunStats stats =
        new RunStats(performed + 1, performed - counts.excluded(), frontier.reached(), 1, depth, seconds());
    return counts.result(new CheckResult(model.spec(), outcome, stats, taken(), ""),
        Optional.ofNullable(finding.get()).map(traces::to), new TreeMap<>(), new Walked(0, 0, ""), frontier,
        audit,
        Optional.of(workers.stream().map(ClosedWorker::digest).reduce(GraphDigest.EMPTY, GraphDigest::plus)));
  }

  private List<ActionCount> taken() {
    return model.actions().stream().map(action -> workers.stream().map(worker -> worker.count(action))
        .reduce((a, b) -> new ActionCount(action, a.taken() + b.taken(), a.newStates() + b.newStates(), false))
        .orElseThrow()).toList();
  }
}
