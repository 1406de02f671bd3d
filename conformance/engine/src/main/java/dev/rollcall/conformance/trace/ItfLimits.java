package dev.rollcall.conformance.trace;

import java.util.List;
import java.util.Map;

/**
 * How large a trace may be before reading it is refused. A trace may have any number of states; these limits bound what
 * one state, and so the reader, holds in memory. Immutable.
 *
 * @param depth how deep the JSON nests; also bounds recursion
 * @param textLength characters in one string or name
 * @param integerDigits digits in one integer, a sign included
 * @param tokensPerState JSON tokens in one state, or around the states
 * @param charsPerState characters of text in one state, or around the states; also in one line of a log
 */
public record ItfLimits(int depth, int textLength, int integerDigits, int tokensPerState, long charsPerState) {

  /** Far above any state a model checker visits, far below a default heap. */
  public static final ItfLimits DEFAULT = new ItfLimits(300, 100_000, 1_000, 1_000_000, 16_000_000);

  /** Returns these limits with some replaced, by name. Throws IllegalArgumentException for a bad name or value. */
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
