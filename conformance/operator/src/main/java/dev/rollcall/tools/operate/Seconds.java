package dev.rollcall.tools.operate;

import java.time.Duration;
import java.util.Locale;

/** Formats durations in seconds. */
public final class Seconds {
  private Seconds() {}

  public static double of(Duration time) {
    return time.toNanos() / 1e9;
  }

  /** Returns a text with one decimal, whatever the locale. */
  public static String text(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", of(time));
  }

  /** Returns a number with milliseconds, for JSON. */
  static double number(Duration time) {
    return time.toMillis() / 1e3;
  }
}
