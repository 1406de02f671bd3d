package dev.rollcall.conformance.report;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.tlc.ProgressListener;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/** Displays the progress of a stage's jobs. Implementations must be thread-safe. */
public interface Progress extends AutoCloseable {
  /** Discards all progress updates. */
  Progress NONE = new Progress() {
    @Override
    public void at(String job, String what) {}

    @Override
    public void done(String job) {}

    @Override
    public void close() {}
  };

  /** Reports a job's current status. */
  void at(String job, String what);

  /** Reports that a job has finished. */
  void done(String job);

  /** Returns a listener that reports a search's counters, or its current phase, as the job's status. */
  default ProgressListener tlc(String job) {
    return new ProgressListener() {
      private final AtomicLong generated = new AtomicLong(-1);

      @Override
      public void onProgress(ProgressListener.Progress now) {
        // Counters that stand still must not replace the phase that explains why.
        if (generated.getAndSet(now.generated()) != now.generated()) {
          at(job, String.format(Locale.ROOT, "%s, %,.0f steps/s, queue %,d, depth %d", count(now.distinct(), "state"),
              now.seconds() > 0 ? now.generated() / now.seconds() : 0, now.queued(), now.depth()));
        }
      }

      @Override
      public void onPhase(String description) {
        at(job, description);
      }
    };
  }

  /** Ends the progress display for this stage of the verification. */
  @Override
  void close();
}
