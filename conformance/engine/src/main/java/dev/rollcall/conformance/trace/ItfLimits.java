package dev.rollcall.conformance.trace;

import java.util.List;
import java.util.Map;

/**
 * Size limits for reading a trace. They bound the memory needed for one state, and thus for the reader; the number of
 * states is unlimited. Immutable.
 *
 * @param depth the JSON nesting depth; also bounds recursion
 * @param textLength characters in one string or name
 * @param integerDigits digits in one integer, a sign included
 * @param tokensPerState JSON tokens in one state, or in the header
 * @param charsPerState characters of text in one state, in the header, or in one line of a log
 */
public record ItfLimits(int depth, int textLength, int integerDigits, int tokensPerState, long charsPerState) {

  /** Limits that admit any realistic model-checker state, yet fit easily in a default heap. */
  public static final ItfLimits DEFAULT = new ItfLimits(300, 100_000, 1_000, 1_000_000, 16_000_000);

  /** Returns a copy with the named limits changed. Throws IllegalArgumentException for a bad name or value. */
  public ItfLimits with(Map<String, Integer> changed) {
    List<String> names = List.of("depth", "textLength", "integerDigits", "tokensPerState", "charsPerState");
    if (!names.containsAll(changed.keySet()) || changed.values().stream().anyMatch(limit -> limit < 1)
        || changed.getOrDefault("depth", 1) > 500) {
      throw new IllegalArgumentException("give one of " + names + " and a positive number, for depth at most 500");
    }
    return new ItfLimits(changed.getOrDefault("depth", depth), changed.getOrDefault("textLength", textLength),
        changed.getOrDefault("integerDigits", integerDigits), changed.getOrDefault("tokensPerState", tokensPerState),
        changed.containsKey("charsPerState") ? changed.get("charsPerState") : charsPerState);
  }
}
