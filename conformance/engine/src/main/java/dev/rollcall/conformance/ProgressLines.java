package dev.rollcall.conformance;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.TlcRun;
import java.util.Locale;
import java.util.Timer;
import java.util.TimerTask;

/**
 * Times one check, and prints its current phase at regular intervals until it is closed. A timer prints the lines,
 * because a phase may spend any time in the user's class. Thread-safe.
 */
final class ProgressLines implements ProgressListener, AutoCloseable {
  /** Marks a run whose user has set no listener of their own. */
  static final ProgressListener DEFAULT = progress -> {};

  private static final long INTERVAL_MILLIS = 10_000;

  private final long start = System.nanoTime();
  private final Timer timer = new Timer("rollcall-progress", true);
  private final TlcRun run;
  private volatile String phase = "loading the specification";

  ProgressLines(TlcRun run) {
    this.run = run;
    if (run.progress().equals(DEFAULT)) {
      timer.schedule(new TimerTask() {
        @Override
        public void run() {
          print();
        }
      }, INTERVAL_MILLIS, INTERVAL_MILLIS);
    }
  }

  /** Returns the run, which reports here unless the user has set a listener. */
  TlcRun run() {
    return run.progress().equals(DEFAULT) ? run.withProgress(this) : run;
  }

  double seconds() {
    return (System.nanoTime() - start) / 1e9;
  }

  @Override
  public void onProgress(Progress progress) {
    phase = String.format(Locale.ROOT, "%s so far, %,d waiting; if this never ends, bound the model",
        count(progress.distinct(), "state"), progress.queued());
  }

  @Override
  public void onPhase(String description) {
    phase = description;
  }

  private void print() {
    System.out.printf(Locale.ROOT, "%s, %.0f s: %s%n", run.rootModule(), seconds(), phase);
  }

  @Override
  public void close() {
    timer.cancel();
  }
}
