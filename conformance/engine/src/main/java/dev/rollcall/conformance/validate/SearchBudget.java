package dev.rollcall.conformance.validate;

import dev.rollcall.conformance.trace.TraceState;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits the search for one event, and warns if it is slow. Not thread-safe.
 *
 * <p>It counts alternatives: the further steps that must be tried for an event because the log omits a parameter or a
 * result. Only they make the search exponential. Unlike a time limit, a count gives the same result on every machine.
 */
final class SearchBudget {
  static final int MAX_ALTERNATIVES = 1_000_000;
  static final Duration SLOW = Duration.ofSeconds(3);

  private final TraceState event;
  private final LongSupplier nanoTime;
  private final Consumer<String> warnings;
  private final Supplier<String> advice;
  private final long began;
  private long alternatives;
  private boolean hasWarned;

  /** @param advice says what the log should add to narrow the search */
  SearchBudget(TraceState event, LongSupplier nanoTime, Consumer<String> warnings, Supplier<String> advice) {
    this.event = event;
    this.nanoTime = nanoTime;
    this.warnings = warnings;
    this.advice = advice;
    this.began = nanoTime.getAsLong();
  }

  /**
   * Records the steps that were tried in one state for one event, which may be an earlier one.
   *
   * @throws IllegalArgumentException if the search has passed the limit
   */
  void tried(int steps) {
    alternatives += Math.max(0, steps - 1);
    if (alternatives > MAX_ALTERNATIVES) {
      throw new IllegalArgumentException(String.format(Locale.ROOT,
          "no verdict: %s stopped after %,d alternative steps. %s", search(), MAX_ALTERNATIVES, advice.get()));
    } else if (!hasWarned && nanoTime.getAsLong() - began >= SLOW.toNanos()) {
      hasWarned = true;
      warnings.accept(search() + " is slow. " + advice.get());
    }
  }

  private String search() {
    return "the search for event " + event.index() + ", " + event.step() + ",";
  }
}
