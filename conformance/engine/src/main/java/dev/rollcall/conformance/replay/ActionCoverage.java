package dev.rollcall.conformance.replay;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts each action's conforming steps, and its refusals in states where it is disabled. Not thread-safe. */
public final class ActionCoverage {
  private final SortedMap<String, Long> counts = new TreeMap<>();
  private final RefusalCounts refusals = new RefusalCounts();

  public void count(String action) {
    count(action, 1);
  }

  public void count(String action, long steps) {
    counts.merge(action, steps, Long::sum);
  }

  public void add(ActionCoverage other) {
    other.counts.forEach((action, count) -> counts.merge(action, count, Long::sum));
    refusals.add(other.refusals);
  }

  /** Returns the number of steps of each action, sorted by name; an unmodifiable view. */
  public Map<String, Long> counts() {
    return Collections.unmodifiableMap(counts);
  }

  /** Returns which of the given actions were never performed, in sorted order. */
  public Set<String> missing(Collection<String> actions) {
    Set<String> missing = new TreeSet<>(actions);
    missing.removeAll(counts.keySet());
    return missing;
  }

  /** Returns the counts of disabled steps that the implementation refused. */
  public RefusalCounts refusals() {
    return refusals;
  }

  /**
   * Counts refusals of disabled steps, by action and reason. Each reason identifies a guard, so a missing reason
   * reveals an untested guard. Not thread-safe.
   */
  public static final class RefusalCounts {
    // A hash map for speed: it is updated dozens of times in every state.
    private final Map<String, Map<String, long[]>> counts = new HashMap<>();
    private long total;

    public void count(String action, String reason) {
      count(action, reason, 1);
    }

    public void add(RefusalCounts other) {
      other.counts.forEach(
          (action, reasons) -> reasons.forEach((reason, count) -> count(action, reason, count[0])));
    }

    public void count(String action, String reason, long count) {
      counts.computeIfAbsent(action, key -> new HashMap<>())
          .computeIfAbsent(reason, key -> new long[1])[0] += count;
      total += count;
    }

    public long total() {
      return total;
    }

    /** Returns which of the given refusal reasons never occurred, formatted like {@code Acquire for "it is taken"}. */
    public List<String> missing(Map<String, Set<String>> reasons) {
      return new TreeMap<>(reasons).entrySet().stream().flatMap(action -> action.getValue().stream().sorted()
          .filter(reason -> !counts.getOrDefault(action.getKey(), Map.of()).containsKey(reason))
          .map(reason -> action.getKey() + " for " + reason)).toList();
    }

    /** Returns a sorted copy of the refusal counts, by action and reason. */
    public SortedMap<String, SortedMap<String, Long>> counts() {
      SortedMap<String, SortedMap<String, Long>> sorted = new TreeMap<>();
      counts.forEach((action, reasons) -> {
        SortedMap<String, Long> byReason = new TreeMap<>();
        reasons.forEach((reason, count) -> byReason.put(reason, count[0]));
        sorted.put(action, byReason);
      });
      return sorted;
    }
  }
}
