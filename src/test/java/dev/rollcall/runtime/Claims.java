package dev.rollcall.runtime;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks mutual exclusion for a role, actor or lock. Terms and epochs only increase. So if a process claims an old term
 * after a newer term was claimed, there were two owners at once. Not thread-safe.
 */
public final class Claims {
  /** How many recent terms are kept per role, actor or lock. Claims to older terms are still checked against these. */
  private static final int MAX_TERMS = 64;

  private final Map<String, NavigableMap<Long, Claim>> claims = new HashMap<>();
  private final Set<String> reported = new HashSet<>();

  /** The first process seen holding a term or epoch. It was seen no later than {@code byNanos}. */
  private record Claim(String claimant, long byNanos) {}

  /**
   * Records that a process claimed the term or epoch {@code number} between the two instants. Returns any violations of
   * mutual exclusion, but only once per role, actor or lock.
   */
  public List<String> add(String subject, long number, String claimant, long beforeNanos, long afterNanos) {
    List<String> violations = new ArrayList<>();
    NavigableMap<Long, Claim> known = claims.computeIfAbsent(subject, any -> new TreeMap<>());
    Claim same = known.get(number);
    if (same != null && !same.claimant.equals(claimant)) {
      violations.add(number + " of " + subject + ": of " + same.claimant + ", but claimed by " + claimant);
    }
    known.tailMap(number, false).forEach((newer, claim) -> {
      if (claim.byNanos - beforeNanos < 0) {
        violations.add(number + " of " + subject + ": claimed by " + claimant + " "
            + (beforeNanos - claim.byNanos) / 1_000 + " us after " + newer + " by " + claim.claimant);
      }
    });
    if (same == null) {
      known.put(number, new Claim(claimant, afterNanos));
      if (known.size() > MAX_TERMS) {
        known.pollFirstEntry();
      }
    }
    return violations.isEmpty() || reported.add(subject) ? violations : List.of();
  }
}
