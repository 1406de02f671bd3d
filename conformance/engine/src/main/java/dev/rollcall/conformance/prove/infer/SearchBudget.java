package dev.rollcall.conformance.prove.infer;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/** The time limit and progress reporting of a lemma search. The clock starts at construction. */
final class SearchBudget {
  private final long start = System.nanoTime();
  private final Duration limit;
  private final Consumer<String> progress;
  private String activity = "starting";
  private boolean isSpent;

  /** Thrown when the time limit is reached. */
  static final class Spent extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  SearchBudget(Duration limit, Consumer<String> progress) {
    this.limit = limit;
    this.progress = progress;
  }

  void report(String next) {
    activity = next;
    progress.accept(next);
    check();
  }

  /** Returns the most recently reported activity. */
  String activity() {
    return activity;
  }

  /** Returns whether {@link #check} has ended the search. */
  boolean isSpent() {
    return isSpent;
  }

  /** Throws {@link Spent} after the time limit, and a {@link CancellationException} if the thread is interrupted. */
  void check() {
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException("interrupted while searching for lemmas");
    } else if (Duration.ofNanos(System.nanoTime() - start).compareTo(limit) >= 0) {
      isSpent = true;
      throw new Spent();
    }
  }
}
