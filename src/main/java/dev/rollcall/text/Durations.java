package dev.rollcall.text;

import java.math.BigDecimal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Formats durations for messages. It never rounds, because a message may compare a setting with its limit. */
public final class Durations {
  private Durations() {}

  /** Returns a text such as {@code 3 ms}, {@code 10.103 s}, {@code 5 min} or {@code 24 h}, in any locale. */
  public static String text(@Nullable Duration time) {
    if (time == null) {
      return "null";
    }
    long whole = time.toSeconds();
    BigDecimal seconds = BigDecimal.valueOf(whole).add(BigDecimal.valueOf(time.toNanosPart(), 9));
    if (time.isZero()) {
      return "0 s";
    } else if (seconds.abs().compareTo(BigDecimal.ONE) < 0) {
      return seconds.movePointRight(3).stripTrailingZeros().toPlainString() + " ms";
    } else if (time.toNanosPart() != 0 || whole % 60 != 0) {
      return seconds.stripTrailingZeros().toPlainString() + " s";
    }
    return whole % 3600 == 0 ? time.toHours() + " h" : time.toMinutes() + " min";
  }
}
