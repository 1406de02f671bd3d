package dev.rollcall.store;

import java.util.stream.LongStream;

/** Supplies fixed seeds to randomized tests. {@code -Drollcall.seed=N} replaces them. */
public final class Seeds {

  private Seeds() {}

  /** Returns the seeds for a test annotated with {@code @MethodSource("dev.rollcall.store.Seeds#seeds")}. */
  public static LongStream seeds() {
    Long given = Long.getLong("rollcall.seed");
    return given != null ? LongStream.of(given) : LongStream.of(1, 2);
  }

  /** Prints how to repeat a run with {@code seed}, and returns the same text for use in failure messages. */
  public static String announce(String test, long seed) {
    String line = test + ": seed " + seed + ", repeat with -Drollcall.seed=" + seed;
    System.out.println(line);
    return line;
  }
}
