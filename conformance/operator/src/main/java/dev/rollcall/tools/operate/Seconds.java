package dev.rollcall.tools.operate;

import java.time.Duration;
import java.util.Locale;

/** Formats durations in seconds. */
public final class Seconds {
  private Seconds() {}

  public static double of(Duration time) {
    return time.toNanos() / 1e9;
  }

  /** Formats a duration in seconds with one decimal, independently of the locale. */
  public static String text(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", of(time));
  }

  /** Returns the seconds with millisecond precision, for JSON. */
  static double number(Duration time) {
    return time.toMillis() / 1e3;
  }
}
