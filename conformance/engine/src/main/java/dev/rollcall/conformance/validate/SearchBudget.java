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
 * <p>It counts only the steps tried for ambiguous events, which match in several ways, because only those make the
 * search exponential. Unlike a time limit, a count gives the same result on every machine.
 */
final class SearchBudget {
  static final int MAX_STEPS = 1_000_000;
  static final Duration SLOW = Duration.ofSeconds(3);

  private final TraceState event;
  private final LongSupplier nanoTime;
  private final Consumer<String> warnings;
  private final Supplier<String> advice;
  private final long began;
  private long steps;
  private boolean hasWarned;

  /** Thrown if the search has passed the limit. */
  static final class ExhaustedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    ExhaustedException(String message) {
      super(message);
    }
  }

  /** @param advice says what the log should add to narrow the search */
  SearchBudget(TraceState event, LongSupplier nanoTime, Consumer<String> warnings, Supplier<String> advice) {
    this.event = event;
    this.nanoTime = nanoTime;
    this.warnings = warnings;
    this.advice = advice;
    this.began = nanoTime.getAsLong();
  }

  /** Records the steps that were tried in one state for an ambiguous event, which may be an earlier one. */
  void spend(int count) {
    steps += count;
    if (steps > MAX_STEPS) {
      throw new ExhaustedException(String.format(Locale.ROOT,
          "no verdict: %s stopped after %,d steps for ambiguous events. %s", search(), MAX_STEPS, advice.get()));
    }
  }

  void warnIfSlow() {
    if (!hasWarned && nanoTime.getAsLong() - began >= SLOW.toNanos()) {
      hasWarned = true;
      warnings.accept(search() + " is slow. " + advice.get());
    }
  }

  private String search() {
    return "the search for event " + event.index() + ", " + event.step() + ",";
  }
}
