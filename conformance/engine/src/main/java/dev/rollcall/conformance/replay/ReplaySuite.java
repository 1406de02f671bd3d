package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.trace.TraceSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Replays many traces in parallel, and reports results in trace order. Thread-safe if the replayer is. */
public final class ReplaySuite {
  private final Replayer replayer;
  private final Options options;

  /**
   * The settings of a suite.
   *
   * @param threads the number of traces to replay concurrently, at least 1
   * @param stopAtFirstFailure whether to skip the traces after the first one that diverges
   */
  public record Options(int threads, boolean stopAtFirstFailure) {
    public Options {
      if (threads < 1) {
        throw new IllegalArgumentException("threads must be at least 1, not " + threads);
      }
    }
  }

  /** A callback that is invoked after each trace, in trace order, on the thread that runs the suite. */
  @FunctionalInterface
  public interface Progress {
    void traceDone(long traces, long steps, long failures);
  }

  /** A trace that diverged. Its source can be reopened to write a report. */
  public record Failure(TraceSource trace, Diverged diverged) {}

  /**
   * The result of a suite.
   *
   * @param traces the number of traces replayed, at least 1
   * @param steps the number of steps that matched the spec
   * @param elapsed wall-clock time
   * @param failures the traces that diverged, in order
   */
  public record Summary(
      long traces, long steps, Duration elapsed, ActionCoverage coverage, List<Failure> failures) {

    public Summary {
      failures = List.copyOf(failures);
    }

    /** Returns the number of disabled steps that were tried and refused. */
    public long refusals() {
      return coverage.refusals().total();
    }

    public boolean passed() {
      return failures.isEmpty();
    }
  }

  public ReplaySuite(Replayer replayer, Options options) {
    this.replayer = replayer;
    this.options = options;
  }

  /**
   * Replays all traces, or up to the first failure.
   *
   * @throws EmptySuiteException if there is no trace
   * @throws IOException if a trace cannot be read
   * @throws dev.rollcall.conformance.trace.TraceFormatException if a trace is malformed
   * @throws UnreplayableTraceException if a trace does not fit the adapter
   * @throws OtherResultException if no divergence is found, but the system's choices leave a trace undecided
   * @throws InterruptedException if interrupted while waiting for a trace
   */
  public Summary run(Collection<TraceSource> traces, Progress progress) throws IOException, InterruptedException {
    if (traces.isEmpty()) {
      throw new EmptySuiteException();
    }
    ExecutorService threads = Executors.newFixedThreadPool(options.threads());
    try {
      // A queue releases each result once it is counted, which saves memory in a large suite.
      Queue<Future<Replayed>> replays = new ArrayDeque<>();
      traces.forEach(trace -> replays.add(threads.submit(() -> replay(trace))));
      return summary(replays, progress);
    } catch (StoreOutageException e) {
      // The running replays must get the chance to delete their keys before the process exits.
      threads.shutdownNow();
      threads.awaitTermination(1, TimeUnit.MINUTES);
      throw e;
    } finally {
      threads.shutdownNow();
    }
  }

  private record Replayed(TraceSource trace, ReplayResult result, ActionCoverage coverage) {}

  private Replayed replay(TraceSource trace) throws IOException {
    ActionCoverage coverage = new ActionCoverage();
    return new Replayed(trace, replayer.replay(trace, coverage), coverage);
  }

  private Summary summary(Queue<Future<Replayed>> replays, Progress progress) throws IOException, InterruptedException {
    long start = System.nanoTime();
    long done = 0;
    long steps = 0;
    ActionCoverage coverage = new ActionCoverage();
    List<Failure> failures = new ArrayList<>();
    List<OtherResultException> unfinished = new ArrayList<>();
    while (!replays.isEmpty()) {
      done++;
      Replayed replayed;
      try {
        replayed = await(replays.remove());
      } catch (OtherResultException e) {
        // Go on, because a later trace may show a divergence.
        unfinished.add(e);
        continue;
      }
      steps += replayed.result.steps();
      coverage.add(replayed.coverage);
      if (replayed.result instanceof Diverged diverged) {
        failures.add(new Failure(replayed.trace, diverged));
      }
      progress.traceDone(done, steps, failures.size());
      if (!failures.isEmpty() && options.stopAtFirstFailure()) {
        break;
      }
    }
    if (failures.isEmpty() && !unfinished.isEmpty()) {
      throw new OtherResultException("no verdict: " + unfinished.size() + " of " + done
          + (done == 1 ? " trace" : " traces") + " cannot decide whether the implementation conforms. The first is\n"
          + unfinished.get(0).getMessage());
    }
    return new Summary(done, steps, Duration.ofNanos(System.nanoTime() - start), coverage, failures);
  }

  private static Replayed await(Future<Replayed> replay) throws IOException, InterruptedException {
    try {
      return replay.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException io) {
        throw io;
      }
      throw TaskFailures.unchecked(e.getCause());
    }
  }

  /** Thrown if a suite has no traces, because it would pass without checking anything. */
  public static final class EmptySuiteException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public EmptySuiteException() {
      super("there are no traces to replay. Generate them first, or correct the path");
    }
  }
}
