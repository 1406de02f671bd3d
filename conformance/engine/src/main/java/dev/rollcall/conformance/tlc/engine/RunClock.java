package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener.Progress;
import dev.rollcall.conformance.tlc.TlcRun;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Tracks a run's time limit and cancellation, and reports progress. Used only by the thread that monitors the run. */
public final class RunClock {
  private final TlcRun run;
  private final long start = System.nanoTime();
  private double nextReport = 1;

  public RunClock(TlcRun run) {
    this.run = run;
  }

  public double seconds() {
    return (System.nanoTime() - start) / 1e9;
  }

  /** Returns the outcome of a run that was cancelled or has reached its time limit; empty if it may go on. */
  public Optional<Outcome> stopReason() {
    if (run.cancelled().getAsBoolean()) {
      return Optional.of(new Outcome.Cancelled());
    }
    Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
    return run.timeLimit().filter(limit -> elapsed.compareTo(limit) >= 0).map(limit -> new Outcome.TimedOut());
  }

  /** Reports the progress if a second has passed since the last time. */
  public void report(Supplier<Progress> progress) {
    if (seconds() >= nextReport) {
      nextReport++;
      run.progress().onProgress(progress.get());
    }
  }
}
