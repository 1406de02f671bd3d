package dev.rollcall.conformance.report;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.tlc.ProgressListener;
import java.util.Locale;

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

  /** Returns a listener that reports TLC's progress as the job's status. */
  default ProgressListener tlc(String job) {
    return p -> at(job, String.format(Locale.ROOT, "%s, %,.0f/s, queue %,d, depth %d",
        count(p.distinct(), "state"), p.seconds() > 0 ? p.generated() / p.seconds() : 0, p.queued(), p.depth()));
  }

  /** Ends the progress display for this stage of the verification. */
  @Override
  void close();
}
