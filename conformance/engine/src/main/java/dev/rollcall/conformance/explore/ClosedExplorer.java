package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.explore.Exploration.StepCounts;
import dev.rollcall.conformance.explore.Exploration.Walked;
import dev.rollcall.conformance.explore.TraceReconstruction.StepFinding;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Explores a closed system without TLC: breadth first, by several threads, each with a system of its own. It takes every
 * step in every state, from the snapshot that execution left there, and counts what is performed and what is refused.
 * The {@linkplain GraphDigest digest} shows whether that is what the spec allows.
 *
 * <p>A state is known by 64 bits of its hash: of n states one is missed with a chance of about n²/2⁶⁵, which is 3 in a
 * million for ten million states. When the heap is full, waiting states are reached again by their steps. When
 * that does not help, the search ends.
 */
public final class ClosedExplorer implements AutoCloseable {
  /** The checks that it does by itself; the others need {@link Explorer}. */
  public static final Set<Check> CHECKS =
      Collections.unmodifiableSet(EnumSet.of(Check.TRANSITION, Check.REFUSAL, Check.HIDDEN_STATE));

  /** The fewest checks with which a digest shows whether a system conforms. */
  public static final Set<Check> STEPS = Set.of(Check.TRANSITION, Check.REFUSAL);

  private static final int BATCH = 16;
  private static final long REPORT_NANOS = 1_000_000_000L;

  private final ClosedModel model;
  private final Options options;
  private final Frontier frontier;
  private final Optional<HiddenAudit> audit;
  private final AtomicReference<StepFinding> finding = new AtomicReference<>();
  private final List<ClosedWorker> workers = new ArrayList<>();
  private final ExecutorService pool;
  private final long begin = System.nanoTime();
  private long reported = begin;

  /**
   * How to explore.
   *
   * @param threads at least 1
   * @param properties the {@linkplain ClosedSystem#violatedByStep action properties} that no step may break; where TLC
   *     checks the same graph, this finds copies that are too strict
   * @param progress called about once a second
   * @param cancelled asked every few states; true ends the search
   * @param time after which the search ends, if present
   * @param states the search ends soon after it has found more; a system without a guard may have infinitely many
   */
  public record Options(
      int threads, Set<String> properties, ProgressListener progress, BooleanSupplier cancelled,
      Optional<Duration> time,
      long states) {

    /** One thread, no limit, no display. */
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

    public Options withTime(Duration most) {
      return new Options(threads, properties, progress, cancelled, Optional.of(most), states);
    }

    public Options withStates(long most) {
      return new Options(threads, properties, progress, cancelled, time, most);
    }
  }

  /**
   * @param listener gets the system's transitions in the place of the spec's, if present
   */
  ClosedExplorer(ClosedModel model, ExplorableSystem.Factory factory, ExploreOptions checks, Options options,
      Optional<TransitionListener> listener) {
    this.model = model;
    this.options = options;
    this.frontier = new Frontier(checks);
    this.audit = checks.has(Check.HIDDEN_STATE)
        ? Optional.of(new HiddenAudit()) : Optional.empty();
    this.pool = Executors.newFixedThreadPool(options.threads());
    for (int i = 0; i < options.threads(); i++) {
      workers.add(new ClosedWorker(model, model.start(factory), frontier, audit, options.properties(), listener));
    }
  }

  /** Explores a model until its end, a limit, or the first place where the system breaks a property by itself. */
  static Exploration run(
      ClosedModel model, ExplorableSystem.Factory factory, ExploreOptions checks, Options options) {
    try (ClosedExplorer explorer = new ClosedExplorer(model, factory, checks, options, Optional.empty())) {
      return explorer.explore();
    }
  }

  /** Explores once. Throws what the listener throws. */
  Exploration explore() {
    int depth = 0;
    Outcome outcome = new Outcome.Passed();
    StateHandle initial = workers.get(0).begin();
    for (long[] level = {initial.fingerprint()}; level.length > 0 && outcome instanceof Outcome.Passed;) {
      depth++;
      outcome = expand(level, depth);
      level = workers.stream().flatMapToLong(ClosedWorker::takeFound).toArray();
    }
    return result(outcome, depth, initial);
  }

  @Override
  public void close() {
    pool.shutdownNow();
    workers.forEach(ClosedWorker::close);
  }

  /** Takes all steps from the states that are so many steps away from the start. */
  private Outcome expand(long[] level, int depth) {
    AtomicInteger next = new AtomicInteger();
    AtomicReference<Outcome> outcome = new AtomicReference<>(new Outcome.Passed());
    List<Future<?>> running = new ArrayList<>();
    for (ClosedWorker worker : workers) {
      running.add(pool.submit(() -> {
        for (int from = next.getAndAdd(BATCH); from < level.length; from = next.getAndAdd(BATCH)) {
          cut(level.length - from, depth).ifPresent(outcome::set);
          if (finding.get() != null || !(outcome.get() instanceof Outcome.Passed)) {
            return;
          }
          for (int i = from; i < Math.min(level.length, from + BATCH); i++) {
            worker.expand(level[i]).ifPresent(found -> finding.compareAndSet(null, found));
          }
        }
      }));
    }
    running.forEach(ClosedExplorer::finish);
    return finding.get() == null ? outcome.get() : new Outcome.Cancelled();
  }

  /** Returns why the search has to end, if it has to, and reports progress. One worker at a time calls the options. */
  private synchronized Optional<Outcome> cut(int queued, int depth) {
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

  private static void finish(Future<?> worker) {
    try {
      worker.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while exploring", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      } else if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  private Exploration result(Outcome outcome, int depth, StateHandle initial) {
    long performed = workers.stream().mapToLong(ClosedWorker::performed).sum();
    StepCounts counts = new StepCounts();
    workers.forEach(worker -> counts.add(worker.counts()));
    TraceReconstruction ways = new TraceReconstruction(
        model.header(), frontier, workers.get(0)::label, Map.of(initial.fingerprint(), initial));
    RunStats stats =
        new RunStats(performed + 1, performed - counts.excluded, frontier.reached(), 1, depth, seconds());
    return new Exploration(new CheckResult(model.spec(), outcome, stats, taken(), ""),
        Optional.ofNullable(finding.get()).map(ways::to), counts, new TreeMap<>(), new Walked(0, 0, ""), frontier,
        audit,
        Optional.of(workers.stream().map(ClosedWorker::digest).reduce(GraphDigest.EMPTY, GraphDigest::plus)));
  }

  private List<ActionCount> taken() {
    return model.actions().stream().map(action -> workers.stream().map(worker -> worker.count(action))
        .reduce((a, b) -> new ActionCount(action, a.taken() + b.taken(), a.newStates() + b.newStates(), false))
        .orElseThrow()).toList();
  }
}
