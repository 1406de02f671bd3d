package dev.rollcall.tools.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rule of {@link Guarantee#NO_SPLIT_BRAIN}, for simulations, threads and processes. There were two owners if two
 * processes claim a role at one instant or in one term, or if one claims an old term after a newer term was claimed.
 * The same holds for an actor or a lock, and its epochs. Not thread-safe.
 */
public final class OwnershipClaims {
  /** How many recent terms are kept per role, actor or lock. Claims to older terms are still checked against these. */
  private static final int MAX_TERMS = 64;

  private final Map<String, NavigableMap<Long, Claim>> firstOfTerm = new HashMap<>();
  private final Map<String, Claim> latest = new HashMap<>();

  private record Claim(long term, Object claimant, long from, long to) {
    boolean contradicts(Claim known) {
      boolean isSimultaneous = from == known.to && to == known.from;
      boolean isOutdated = term < known.term && known.to - from < 0;
      return isOutdated || ((isSimultaneous || term == known.term) && !claimant.equals(known.claimant));
    }
  }

  /**
   * Records that a process claimed the term at some time between two instants, and describes the violation, if any. The
   * instants are readings of one clock or counter, and are equal if the time is known exactly.
   */
  public Optional<String> add(String subject, long term, Object claimant, long from, long to) {
    Claim claim = new Claim(term, claimant, from, to);
    NavigableMap<Long, Claim> terms = firstOfTerm.computeIfAbsent(subject, _ -> new TreeMap<>());
    List<Claim> rivals = new ArrayList<>(terms.tailMap(term).values());
    rivals.add(latest.getOrDefault(subject, claim));
    latest.put(subject, claim);
    terms.putIfAbsent(term, claim);
    if (terms.size() > MAX_TERMS) {
      terms.pollFirstEntry();
    }
    for (Claim rival : rivals) {
      if (claim.contradicts(rival)) {
        List<String> both = Stream.of(claimant, rival.claimant).map(Object::toString).sorted().toList();
        return Optional.of(String.join(" and ", both) + " both claim " + subject + ": " + claimant + " in term " + term
            + ", when " + rival.claimant + " has already claimed term " + rival.term);
      }
    }
    return Optional.empty();
  }
}
