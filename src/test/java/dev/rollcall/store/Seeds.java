package dev.rollcall.store;

import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;

/**
 * Supplies one fixed and one random seed to randomized tests. To reproduce a failure, override both with
 * {@code -Drollcall.seed=N}.
 */
public final class Seeds {

  private Seeds() {}

  /** Returns the seeds for a test annotated with {@code @MethodSource("dev.rollcall.store.Seeds#seeds")}. */
  public static LongStream seeds() {
    Long given = Long.getLong("rollcall.seed");
    return given != null ? LongStream.of(given) : LongStream.of(1, ThreadLocalRandom.current().nextInt(1 << 30));
  }

  /** Prints how to repeat a run with {@code seed}, and returns the same text for use in failure messages. */
  public static String announce(String test, long seed) {
    String line = test + ": seed " + seed + ", repeat with -Drollcall.seed=" + seed;
    System.out.println(line);
    return line;
  }
}
