package dev.rollcall.conformance.explore;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * What to check, and what to do when memory runs short. Immutable.
 *
 * @param checks what the system is held to; transitions always are
 * @param heapIsFull asked now and then whether snapshots take up too much of the heap; once it says so, states
 *     are reached again by their steps instead of being kept
 * @param notices gets what a user should know during the run, from any thread
 * @param skipsEqualWork whether store failures are injected only once in steps with equal {@link Footprints}, and a
 *     variant is tried only until one check has killed it
 */
public record ExploreOptions(Set<Check> checks, BooleanSupplier heapIsFull, Consumer<String> notices,
    boolean skipsEqualWork) {
  public static final ExploreOptions ALL =
      new ExploreOptions(EnumSet.allOf(Check.class), new HeapGauge(), System.err::println);

  public ExploreOptions {
    EnumSet<Check> all = EnumSet.of(Check.TRANSITION);
    all.addAll(checks);
    checks = Collections.unmodifiableSet(all);
  }

  /** Options that skip nothing. */
  public ExploreOptions(Set<Check> checks, BooleanSupplier heapIsFull, Consumer<String> notices) {
    this(checks, heapIsFull, notices, false);
  }

  public ExploreOptions skippingEqualWork() {
    return new ExploreOptions(checks, heapIsFull, notices, true);
  }

  public ExploreOptions without(Check... left) {
    EnumSet<Check> kept = EnumSet.copyOf(checks);
    for (Check check : left) {
      kept.remove(check);
    }
    return withChecks(kept);
  }

  public ExploreOptions withChecks(Collection<Check> wanted) {
    return new ExploreOptions(Set.copyOf(wanted), heapIsFull, notices, skipsEqualWork);
  }

  public ExploreOptions withHeapIsFull(BooleanSupplier full) {
    return new ExploreOptions(checks, full, notices, skipsEqualWork);
  }

  public ExploreOptions withNotices(Consumer<String> listener) {
    return new ExploreOptions(checks, heapIsFull, listener, skipsEqualWork);
  }

  boolean has(Check check) {
    return checks.contains(check);
  }

  /**
   * Checks whether live objects fill most of the heap. Where it looks full, a collection is asked for first, but not again
   * for a while. Thread-safe.
   */
  private static final class HeapGauge implements BooleanSupplier {
    private static final double POLLS_FULL = 0.85;
    private static final double IS_FULL = 0.7;
    private static final long PAUSE_NANOS = 20_000_000_000L;

    private long notBefore = Long.MIN_VALUE;

    @Override
    public synchronized boolean getAsBoolean() {
      if (used() < POLLS_FULL || System.nanoTime() < notBefore) {
        return false;
      }
      System.gc();
      notBefore = System.nanoTime() + PAUSE_NANOS;
      return used() >= IS_FULL;
    }

    private static double used() {
      Runtime runtime = Runtime.getRuntime();
      return (double) (runtime.totalMemory() - runtime.freeMemory()) / runtime.maxMemory();
    }
  }
}
