package dev.rollcall.conformance.explore;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A store failure to inject into one step. Immutable.
 *
 * @param call for {@link Kind#UNAVAILABLE} only: the first store call that fails; 0 is the start of the transaction
 */
public record StoreFault(Kind kind, int call) {

  public enum Kind {
    /** The store becomes unavailable at a given call; nothing is applied. */
    UNAVAILABLE,
    /** The transaction conflicts with another one; nothing is applied. */
    CONFLICT,
    /** The transaction is applied, but its outcome is reported as unknown. */
    UNKNOWN_COMMITTED,
    /** The transaction is not applied, and its outcome is reported as unknown. */
    UNKNOWN_NOT_COMMITTED
  }

  public static final StoreFault CONFLICT = new StoreFault(Kind.CONFLICT, 0);
  public static final StoreFault UNKNOWN_COMMITTED = new StoreFault(Kind.UNKNOWN_COMMITTED, 0);
  public static final StoreFault UNKNOWN_NOT_COMMITTED = new StoreFault(Kind.UNKNOWN_NOT_COMMITTED, 0);

  /** Returns a fault that makes this store call and all later ones fail. */
  public static StoreFault unavailableAt(int call) {
    return new StoreFault(Kind.UNAVAILABLE, call);
  }

  @Override
  public String toString() {
    return kind == Kind.UNAVAILABLE ? kind + " at store call " + call : kind.toString();
  }

  /** Counts the injected store failures that were triggered, by action and kind. Not thread-safe. */
  @SuppressWarnings("EnumOrdinal") // Arrays are faster, and a count is incremented at every step.
  public static final class FaultCounts {
    private final Map<String, long[]> counts = new HashMap<>();
    private long skipped;

    public void count(String action, StoreFault.Kind kind) {
      counts.computeIfAbsent(action, key -> new long[StoreFault.Kind.values().length])[kind.ordinal()]++;
    }

    /** Counts failures that were not injected, because the step has already handled them with the same input. */
    public void skip(long failures) {
      skipped += failures;
    }

    /** Returns the number of failures that were triggered or {@linkplain #skip skipped}. */
    public long covered() {
      return total() + skipped;
    }

    public void add(FaultCounts other) {
      skipped += other.skipped;
      other.counts.forEach((action, theirs) -> {
        long[] ours = counts.computeIfAbsent(action, key -> new long[theirs.length]);
        for (int i = 0; i < theirs.length; i++) {
          ours[i] += theirs[i];
        }
      });
    }

    /** Returns a sorted copy of the counts, by action and kind of failure. */
    public SortedMap<String, Map<StoreFault.Kind, Long>> counts() {
      SortedMap<String, Map<StoreFault.Kind, Long>> sorted = new TreeMap<>();
      counts.forEach((action, byKind) -> {
        Map<StoreFault.Kind, Long> copy = new EnumMap<>(StoreFault.Kind.class);
        for (StoreFault.Kind kind : StoreFault.Kind.values()) {
          copy.put(kind, byKind[kind.ordinal()]);
        }
        sorted.put(action, copy);
      });
      return sorted;
    }

    /** Returns the number of triggered failures of the given kinds, or of all kinds if none is given. */
    public long total(StoreFault.Kind... kinds) {
      long total = 0;
      for (long[] byKind : counts.values()) {
        for (StoreFault.Kind kind : kinds.length == 0 ? StoreFault.Kind.values() : kinds) {
          total += byKind[kind.ordinal()];
        }
      }
      return total;
    }
  }
}
